package dev.hedgerow.sources;

import dev.hedgerow.api.Source;
import dev.hedgerow.core.cypher.Staleness;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.sources.SourceStore.Period;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.time.Instant;
import java.util.Optional;

/** Since when, and why, a graph is behind its source. */
record SourceLag(Store store) implements Staleness.Upstream {
    /** A source is stale while a snapshot is pending, and behind while its log is late. */
    enum State {
        FRESH,
        STALE,
        BEHIND,
        PAUSED,
        LOST
    }

    @Override
    public KeyRange catalog() {
        return SourceStore.SETTINGS.range();
    }

    @Override
    public Optional<Staleness.Status> status(Reader reader, GraphId graph, CommitTimestamp commit) {
        String id = graph.value();
        return SourceStore.SETTINGS
                .find(reader, id)
                .map(settings -> {
                    Optional<Period> behind = of(reader, id, settings, store.time());
                    boolean isLatest = commit.isAfter(SourceStore.changed(reader, id));
                    long position = isLatest ? position(reader, id) : positionAt(id, commit);
                    return new Staleness.Status(
                            ResponseFormats.word(
                                    behind.isEmpty() ? State.FRESH : state(reader, id)),
                            position == 0
                                    ? Optional.empty()
                                    : Optional.of(settings.position(position)),
                            behind.map(SourceLag::view),
                            isLatest);
                });
    }

    /** The state of a source that is known not to be fresh. */
    static State state(Reader now, String id) {
        if (SourceStore.PAUSE.find(now, id).isPresent()) {
            return State.PAUSED;
        }
        return SourceStore.isStale(now, id) || StaleQueries.of(now, id).since().isPresent()
                ? State.STALE
                : State.BEHIND;
    }

    static Source.Period view(Period period) {
        return new Source.Period(
                ResponseFormats.time(period.from()),
                period.to().map(ResponseFormats::time),
                period.reason());
    }

    /**
     * The log position before which main's tables and queries have every transaction; 0 if unknown.
     */
    static long position(Reader reader, String graph) {
        return Math.min(
                SourceStore.CHECKPOINT
                        .find(reader, graph)
                        .map(SourceStore.Checkpoint::position)
                        .orElse(0L),
                StaleQueries.of(reader, graph).position().orElse(Long.MAX_VALUE));
    }

    /** The {@link #position} as of a commit. */
    long positionAt(String graph, CommitTimestamp commit) {
        try (var then = store.snapshot(KeyRange.all(SourceStore.CHECKPOINT.space()), commit)) {
            return position(then, graph);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            return 0;
        }
    }

    /** Why main lacks changes of its source, or can lack them. */
    public static Optional<Period> of(
            Reader reader, String graph, SourceStore.Settings settings, Instant now) {
        Optional<SourceStore.Pause> pause = SourceStore.PAUSE.find(reader, graph);
        if (pause.isPresent()) {
            return since(
                    pause.get().since(),
                    pause.get().isFailure() ? failure(reader, graph) : "it is paused");
        }
        SourceStore.Demand demand = SourceStore.require(SourceStore.DEMAND, reader, graph);
        SourceStore.Checkpoint checkpoint =
                SourceStore.require(SourceStore.CHECKPOINT, reader, graph);
        if (demand.count() > checkpoint.demand()) {
            boolean hasFailed =
                    SourceStore.FAULT
                            .find(reader, graph)
                            .filter(each -> each.time().isAfter(demand.since()))
                            .isPresent();
            return since(
                    demand.since(),
                    demand.reason()
                            + (hasFailed
                                    ? ", and a snapshot has failed"
                                    : ", and a snapshot is pending"));
        }
        if (settings.slot().isEmpty()) {
            return Optional.empty();
        }
        Optional<SourceStore.Heartbeat> beat =
                SourceStore.HEARTBEAT.find(reader, settings.slot().get());
        Instant heard = beat.map(SourceStore.Heartbeat::time).orElse(demand.since());
        Optional<Period> reported =
                beat.flatMap(each ->
                        each.delayed().containsKey(graph)
                                ? since(
                                        each.time(),
                                        "main is not accepting commits (%s)"
                                                .formatted(each.delayed().get(graph)))
                                : each.behindSince()
                                        .flatMap(time ->
                                                since(
                                                        time,
                                                        each.problem().isPresent()
                                                                ? "its log cannot be read"
                                                                : "its log is not applied yet")));
        return reported.or(() ->
                        since(heard, "no server reports on its log")
                                .filter(_ -> FeedStatus.isSilent(heard, now)))
                .or(() ->
                        checkpoint
                                .backlog()
                                .map(SourceStore.Backlog::since)
                                .filter(time -> time.plus(FeedStatus.LAG_MAX).isBefore(now))
                                .flatMap(time -> since(time, "its log is not applied yet")))
                .or(() -> queries(reader, graph));
    }

    private static Optional<Period> queries(Reader reader, String graph) {
        StaleQueries stale = StaleQueries.of(reader, graph);
        return stale.since()
                .flatMap(time ->
                        since(
                                time,
                                "a refresh of %s %s"
                                        .formatted(
                                                String.join(", ", stale.marks().keySet()),
                                                SourceStore.FAULT
                                                                .find(reader, graph)
                                                                .filter(each ->
                                                                        each.time().isAfter(time))
                                                                .isPresent()
                                                        ? "has failed"
                                                        : "is pending")));
    }

    private static String failure(Reader reader, String graph) {
        return switch (SourceStore.FAULT
                .find(reader, graph)
                .map(SourceStore.Fault::code)
                .orElse(Failure.INTERNAL)) {
            case CONFIRMATION_REQUIRED -> "it waits for the confirmation of a rebuild";
            case MIGRATION_REQUIRED -> "it waits for a migration";
            default -> "a failure has paused it";
        };
    }

    private static Optional<Period> since(Instant time, String reason) {
        return Optional.of(new Period(time, Optional.empty(), reason, false));
    }
}
