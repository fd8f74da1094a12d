package dev.hedgerow.sources;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The queries of a followed source whose tables have changed. A mark is stored with the checkpoint
 * that passes its change, and only a refresh that began after the mark removes it.
 *
 * @param marks by the name of a query
 * @param changed a timestamp just before the last commit of a refresh
 */
record StaleQueries(Map<String, Mark> marks, CommitTimestamp changed) {
    private static final StaleQueries NONE = new StaleQueries(Map.of(), CommitTimestamp.ZERO);

    /**
     * @param stamp differs after each further change
     * @param position the graph has the query's rows for all changes before it
     * @param since the first change that it lacks
     * @param due when the quiet period ends
     * @param isAwaited whether a reader waits, so that there is no quiet period
     */
    record Mark(long stamp, long position, Instant since, Instant due, boolean isAwaited) {
        Instant start() {
            return isAwaited ? since : due;
        }
    }

    static StaleQueries of(Reader reader, String graph) {
        return SourceStore.QUERIES.find(reader, graph).orElse(NONE);
    }

    /** Empty, like {@link #position} and {@link #due}, if no query is stale. */
    Optional<Instant> since() {
        return marks.values().stream().map(Mark::since).min(Comparator.naturalOrder());
    }

    OptionalLong position() {
        return marks.values().stream().mapToLong(Mark::position).min();
    }

    Optional<Instant> due() {
        return marks.values().stream().map(Mark::start).min(Comparator.naturalOrder());
    }

    static void mark(
            Transaction tx,
            String graph,
            Collection<String> queries,
            long position,
            Instant now,
            Duration quiet) {
        if (queries.isEmpty()) {
            return;
        }
        StaleQueries before = of(tx, graph);
        var marks = new TreeMap<>(before.marks);
        var mark = new Mark(tx.stamp().value(), position, now, now.plus(quiet), false);
        queries.forEach(each ->
                marks.merge(
                        each,
                        mark,
                        (old, _) ->
                                new Mark(
                                        mark.stamp(),
                                        old.position(),
                                        old.since(),
                                        mark.due(),
                                        old.isAwaited())));
        SourceStore.QUERIES.put(tx, graph, new StaleQueries(marks, before.changed));
    }

    /** A copy in which each query that lacks a change before the position is awaited. */
    StaleQueries awaiting(long position) {
        var next = new TreeMap<>(marks);
        next.replaceAll((_, each) ->
                each.position() < position
                        ? new Mark(each.stamp(), each.position(), each.since(), each.due(), true)
                        : each);
        return new StaleQueries(next, changed);
    }

    /**
     * Removes the marks that a refresh has met. Idempotent.
     *
     * @param met as they were when it began
     * @param position of the graph at that time
     */
    static void refresh(
            Transaction tx,
            String graph,
            Map<String, Mark> met,
            long position,
            Instant begun,
            Optional<CommitTimestamp> changed) {
        StaleQueries before = of(tx, graph);
        var marks = new TreeMap<>(before.marks);
        met.forEach((query, old) ->
                marks.computeIfPresent(
                        query,
                        (_, now) ->
                                now.stamp() == old.stamp()
                                        ? null
                                        : now.since().isBefore(begun)
                                                ? new Mark(
                                                        now.stamp(),
                                                        position,
                                                        begun,
                                                        now.due(),
                                                        false)
                                                : now));
        SourceStore.QUERIES.put(tx, graph, new StaleQueries(marks, changed.orElse(before.changed)));
    }

    /** After a snapshot of all tables. */
    static void clear(Transaction tx, String graph) {
        SourceStore.QUERIES
                .find(tx, graph)
                .ifPresent(each ->
                        SourceStore.QUERIES.put(
                                tx, graph, new StaleQueries(Map.of(), each.changed)));
    }
}
