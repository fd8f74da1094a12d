package dev.hedgerow.sources;

import dev.hedgerow.connectors.Connector;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.TableRows;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.sources.SourceStore.Checkpoint;
import dev.hedgerow.sources.SourceStore.Definition;
import dev.hedgerow.sources.SourceStore.Settings;
import dev.hedgerow.sources.SourceStore.Witness;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Runs the {@link StaleQueries} of a followed source again, while its tables go on following.
 *
 * <p>The log can show a commit before other sessions see it. So this too reads the snapshot of a
 * new replication slot, which has every commit that is in the log.
 */
final class QueryRefresh {
    private final SourceContext context;
    private final String id;
    private final GreenBranch green;
    private final Instant begun;
    private final Settings settings;
    private final Definition definition;
    private final Checkpoint checkpoint;
    private final Set<String> skipped;
    private final Map<String, StaleQueries.Mark> due = new TreeMap<>();

    QueryRefresh(RefreshSource operation, Graph graph, Steps steps) {
        context = operation.context();
        id = graph.id().value();
        begun = context.now();
        green = new GreenBranch(operation, graph, steps, GreenBranch.Winner.MAIN);
        steps.commit("begin " + steps.epoch(), green::claim);
        try (var now = context.core().store().snapshot()) {
            settings = SourceStore.require(SourceStore.SETTINGS, now, id);
            definition = SourceStore.require(SourceStore.DEFINITION, now, id);
            checkpoint = SourceStore.require(SourceStore.CHECKPOINT, now, id);
            skipped = SourceStore.skipped(now, id);
            due.putAll(StaleQueries.of(now, id).marks());
        }
        due.values()
                .removeIf(each ->
                        each.start().isAfter(begun)
                                && each.since().plus(settings.limit()).isAfter(begun));
    }

    void run() {
        context.write(this::fence);
        if (!due.isEmpty()) {
            green.run(this::refresh);
        }
        context.write(tx -> SourceStore.REBUILDS.delete(tx, id));
    }

    private void refresh() {
        var mapping = new MappedTables(definition.tables());
        List<TableMap> queries = connected(mapping.queries());
        String slot = settings.slot().orElseThrow();
        Connector.Followable.Snapshot snapshot =
                context.feed(slot).snapshot(slot, mapping.all(), settings.tenant());
        try (Database database = snapshot.database()) {
            // the follower decides whether these are still the graph's database and tables
            if (!checkpoint
                            .witness()
                            .map(Witness::server)
                            .equals(Optional.of(snapshot.start().server()))
                    || !snapshot.start().layouts().equals(definition.layouts())) {
                throw SourceContext.superseded();
            }
            green.create();
            var _ =
                    green.attach(
                            mapping,
                            queries,
                            some ->
                                    TableRows.all(
                                            database,
                                            mapping,
                                            some,
                                            settings.tenant(),
                                            skipped,
                                            context.expressions()));
        }
        green.publish(
                "refresh of %s at %s"
                        .formatted(
                                queries.stream()
                                        .map(TableMap::table)
                                        .collect(Collectors.joining(", ")),
                                settings.position(snapshot.start().position())),
                tx -> record(tx, Optional.of(tx.stamp())));
        // rows without a difference make no commit
        context.write(tx -> record(tx, Optional.empty()));
    }

    /** The due queries, and those that refer to them or to which they refer. */
    private List<TableMap> connected(List<TableMap> queries) {
        var names = new HashSet<>(due.keySet());
        for (int before = 0; before < names.size(); ) {
            before = names.size();
            for (TableMap query : queries) {
                for (TableMap.ForeignKey link : query.links()) {
                    if (queries.stream().anyMatch(each -> each.table().equals(link.target()))
                            && (names.contains(query.table()) || names.contains(link.target()))) {
                        names.addAll(List.of(query.table(), link.target()));
                    }
                }
            }
        }
        return queries.stream().filter(each -> names.contains(each.table())).toList();
    }

    /** Records the refresh. If main has won a conflict, the queries stay stale, and run again. */
    private void record(Transaction tx, Optional<CommitTimestamp> changed) {
        fence(tx);
        StaleQueries.refresh(
                tx, id, green.hasLost() ? Map.of() : due, checkpoint.position(), begun, changed);
    }

    private void fence(Transaction tx) {
        green.fence(tx, settings, definition);
        if (SourceStore.require(SourceStore.DEMAND, tx, id).count() != checkpoint.demand()) {
            throw SourceContext.superseded();
        }
        green.checkMayCommit(tx, settings);
    }
}
