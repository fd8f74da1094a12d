package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.core.cypher.Staleness;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.Release;
import dev.hedgerow.query.Releases;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets queries wait until main has a position of PostgreSQL's log.
 *
 * <p>The checkpoint of a graph advances only with its own changes, so it can stay before a position
 * that its follower has long passed. A reader then stores a {@link SourceStore.Wish}, which the
 * follower answers with a checkpoint, on whichever server it runs.
 */
final class AwaitedPositions implements Staleness.Positions {
    private static final Pattern POSITION =
            Pattern.compile("([0-7]?\\p{XDigit}{1,7})/(\\p{XDigit}{1,8})");
    private static final Duration TIMEOUT_MAX = Duration.ofMinutes(5);

    /** A reader's own write mostly arrives in this time, and then no checkpoint is requested. */
    private static final Duration GRACE = Duration.ofMillis(10);

    private static final Duration POLL = Duration.ofMillis(100);

    private final SourceContext context;
    private final Store store;

    AwaitedPositions(SourceContext context) {
        this.context = context;
        this.store = context.core().store();
    }

    @Override
    public String await(Graph graph, String position, Duration timeout, Runnable check) {
        return await(graph, parse(position), timeout, check, now -> reached(now, graph));
    }

    @Override
    public void catchUp(Graph graph, Duration timeout) {
        String id = graph.id().value();
        Optional<SourceStore.Settings> source =
                context.read(now -> SourceStore.SETTINGS.find(now, id));
        Optional<String> slot =
                source.filter(each -> !SourceContext.isTable(each.address()))
                        .flatMap(SourceStore.Settings::slot);
        Optional<Long> head =
                slot.flatMap(name -> {
                    try (ChangeLog log = context.feed(name).log(name)) {
                        return log.extent().map(ChangeLog.Extent::head);
                    }
                });
        if (head.isPresent()) {
            var _ =
                    await(
                            graph,
                            head.get(),
                            timeout,
                            ResourceAccount.current()::checkpoint,
                            now -> SourceLag.position(now, id));
            return;
        }
        source.flatMap(each -> context.read(now -> SourceLag.of(now, id, each, context.now())))
                .ifPresent(lag -> {
                    throw HedgerowException.of(
                            Failure.WRONG_STATE,
                            "The graph must be equal to its source, but %s: see 'hedgerow source show'"
                                    .formatted(lag.reason()));
                });
    }

    private String await(
            Graph graph,
            long wanted,
            Duration timeout,
            Runnable check,
            ToLongFunction<Reader> position) {
        String id = graph.id().value();
        Deadline deadline =
                context.clock().deadline(timeout).min(context.clock().deadline(TIMEOUT_MAX));
        Deadline grace = context.clock().deadline(GRACE);
        try (var changes =
                store.watch(
                        List.of(
                                KeyRange.single(SourceStore.CHECKPOINT.key(id)),
                                KeyRange.single(SourceStore.QUERIES.key(id))))) {
            while (true) {
                boolean asks = grace.passed(context.clock());
                try (var now = store.snapshot()) {
                    SourceStore.Settings settings = followed(now, id);
                    long reached = position.applyAsLong(now);
                    if (reached >= wanted) {
                        return settings.position(reached);
                    }
                    if (deadline.passed(context.clock())
                            || SourceStore.PAUSE.find(now, id).isPresent()) {
                        throw behind(now, graph, settings, wanted);
                    }
                }
                check.run();
                if (asks) {
                    context.write(tx -> ask(tx, id, wanted));
                }
                var _ = changes.await(asks ? POLL : GRACE);
            }
        }
    }

    private static long parse(String position) {
        Matcher parts = POSITION.matcher(position);
        if (!parts.matches()) {
            throw Call.invalid(
                    "'minSourcePosition' must be a position such as 0/16B3748, got '%.40s': pass the result of SELECT pg_current_wal_lsn()"
                            .formatted(position));
        }
        return Long.parseLong(parts.group(1), 16) << 32 | Long.parseLong(parts.group(2), 16);
    }

    private static SourceStore.Settings followed(Reader reader, String graph) {
        return SourceStore.SETTINGS
                .find(reader, graph)
                .filter(each -> each.slot().isPresent() && !SourceContext.isTable(each.address()))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "'minSourcePosition' needs a graph that follows PostgreSQL: see 'hedgerow source show'"));
    }

    private long reached(Reader reader, Graph graph) {
        String id = graph.id().value();
        return hidingRelease(reader, graph)
                .map(each -> new SourceLag(store).positionAt(id, each.commit()))
                .orElseGet(() -> SourceLag.position(reader, id));
    }

    private static Optional<Release> hidingRelease(Reader reader, Graph graph) {
        return Releases.find(reader, graph, Branch.MAIN)
                .filter(each ->
                        !each.commit().isAfter(SourceStore.changed(reader, graph.id().value())));
    }

    /** Asks for a checkpoint, and then for the refresh of the queries that are behind it. */
    private static void ask(Transaction tx, String graph, long position) {
        var _ = followed(tx, graph);
        if (SourceStore.require(SourceStore.CHECKPOINT, tx.snapshot(), graph).position()
                < position) {
            if (SourceStore.WISHES
                    .find(tx, graph)
                    .filter(each -> each.position() <= position)
                    .isEmpty()) {
                SourceStore.WISHES.put(tx, graph, new SourceStore.Wish(position));
            }
            return;
        }
        StaleQueries queries = StaleQueries.of(tx, graph);
        if (!queries.awaiting(position).equals(queries)) {
            SourceStore.QUERIES.put(tx, graph, queries.awaiting(position));
            // wakes the sensor
            SourceStore.DEMAND.put(tx, graph, SourceStore.require(SourceStore.DEMAND, tx, graph));
        }
    }

    private HedgerowException behind(
            Reader reader, Graph graph, SourceStore.Settings settings, long wanted) {
        String reason =
                SourceLag.of(reader, graph.id().value(), settings, context.now())
                        .map(SourceStore.Period::reason)
                        .or(() -> hidingRelease(reader, graph).map(_ -> "a release is pinned"))
                        .orElse(
                                "the log has not reached it. Check that it is a position of the source's database");
        return HedgerowException.of(
                Failure.BEHIND,
                "The graph lacks the position %s of its source: %s"
                        .formatted(settings.position(wanted), reason));
    }
}
