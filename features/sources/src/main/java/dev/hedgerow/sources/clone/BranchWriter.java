package dev.hedgerow.sources.clone;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.exports.ExportReader;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes the schemas, rows and snapshots of an origin to a branch. */
record BranchWriter(CommitPolicy policy, Core core, Graph graph, String branch, Progress progress) {
    /** A smaller load reports no progress. */
    private static final int REPORTED_ROWS_MIN = 10_000;

    /** The sort buffers of a load grow with its rows, up to this. */
    private static final long BUFFER_BYTES_MAX = 64 << 20;

    private static final int ROW_BYTES = 512;

    Counts load(
            List<RowSource> sources,
            LoadRequest.Mode mode,
            String actor,
            String message,
            long total) {
        long most = Math.min(BUFFER_BYTES_MAX, core.queries().load().share() / 4);
        var reserved = new AtomicLong();
        try {
            return core.queries()
                    .withMemory(
                            ResourceAccount.current().owner(),
                            account ->
                                    account.bind(() -> {
                                        LoadRequest.Progress report =
                                                (rows, _) -> {
                                                    long needed = Math.min(most, rows * ROW_BYTES);
                                                    account.reserve(
                                                            Math.max(
                                                                    0,
                                                                    needed
                                                                            - reserved
                                                                                    .getAndAccumulate(
                                                                                            needed,
                                                                                            Math
                                                                                                    ::max)));
                                                    account.checkpoint();
                                                    if (rows >= REPORTED_ROWS_MIN) {
                                                        progress.report(rows, total, "rows", "");
                                                    }
                                                };
                                        return graph.load(
                                                        policy,
                                                        new LoadRequest(
                                                                        branch,
                                                                        sources,
                                                                        message,
                                                                        actor,
                                                                        Optional.empty(),
                                                                        report)
                                                                .mode(mode))
                                                .orThrow()
                                                .counts();
                                    }));
        } finally {
            sources.forEach(RowSource::close);
        }
    }

    void changeSchema(Schema schema, String actor) {
        int version =
                core.store()
                        .transact(tx ->
                                graph.changeSchema(
                                        policy, tx, branch, schema, Optional.empty(), actor))
                        .version();
        try {
            graph.completeSchema(
                    policy,
                    branch,
                    version,
                    actor,
                    (done, total) -> progress.report(done, total, "rows", "converted"));
        } catch (HedgerowException e) {
            graph.abandonSchema(branch, version);
            throw e;
        }
    }

    /**
     * Makes schema, rows and migration records those of a snapshot. It keeps the types where it
     * can, so that local branches still merge with main.
     */
    void synchronize(ExportReader snapshot) {
        if (!takes(snapshot.schema())) {
            replace(List.of(), _ -> false, 0);
            if (!takes(snapshot.schema())) {
                changeSchema(Schemas.parse("schema.pg", Schemas.TYPED), Delta.ORIGIN);
                changeSchema(snapshot.schema(), Delta.ORIGIN);
            }
        }
        replace(snapshot.sources(), snapshot::hasRows, snapshot.manifest().rows());
        replaceMigrations(snapshot.manifest().migrations(), Delta.ORIGIN);
    }

    void replaceMigrations(List<AppliedMigration> records, String actor) {
        graph.replaceMigrations(policy, branch, records, actor);
    }

    private boolean takes(Schema schema) {
        try {
            changeSchema(schema, Delta.ORIGIN);
            return true;
        } catch (HedgerowException e) {
            if (e.failure() != Failure.SCHEMA_INVALID) {
                throw e;
            }
            return false;
        }
    }

    /** A sync compares only the types of which it has rows, so deletions empty the others. */
    private void replace(List<RowSource> rows, Predicate<String> hasRows, long total) {
        try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
            Schema schema = view.schema();
            var sources = new ArrayList<>(rows);
            Stream.of(schema.nodes(), schema.edges(), schema.node(Schema.QUERIES).stream().toList())
                    .<EntityType>flatMap(List::stream)
                    .filter(type -> !hasRows.test(type.name()))
                    .forEach(type -> sources.add(RowSource.of("snapshot", view.deletions(type))));
            var _ = load(sources, LoadRequest.Mode.SYNC, Delta.ORIGIN, "snapshot", total);
        }
    }
}
