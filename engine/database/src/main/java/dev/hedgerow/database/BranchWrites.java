package dev.hedgerow.database;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.database.host.ApplySchema;
import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.database.host.CheckedMerges;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.Program;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.MigrationLine;
import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.Times;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.ExportedMigrations;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep.Category;
import dev.hedgerow.schema.Schemas;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** The writes of a {@link Session} that do not go through Cypher. An instance serves one call. */
final class BranchWrites {
    /** The number of rows that a plan checks. The migration checks all rows. */
    private static final long SAMPLED_ROWS = 10_000;

    private static final MergePreview.Page ONLY_CONFLICTS =
            new MergePreview.Page(
                    Difference.Selection.first(0), MergeConflict.LISTED_MAX, Optional.empty());

    private final Program program;
    private final Engine engine;
    private final Graph graph;
    private final String branch;
    private final String message;
    private final String actor;
    private final Schema schema;

    BranchWrites(Program program, Graph graph, String branch, String message) {
        this.program = program;
        this.engine = program.engine();
        this.graph = graph;
        this.branch = branch;
        this.message = message;
        this.actor = program.origin().actor();
        this.schema = graph.schema(branch);
    }

    MergeOutcome merge(MergeRequest.Source source, String from, MergeOptions options) {
        var request =
                new MergeRequest(
                        source,
                        from,
                        branch,
                        options.resolutions(schema.isOpen(), actor),
                        options.fallback,
                        options.heads,
                        CheckResult.withReason(message, options.reason),
                        actor,
                        options.key.map(this::key));
        if (options.isDryRun) {
            MergePreview preview =
                    engine.preview(
                            program.origin(),
                            program.account(),
                            graph,
                            () -> graph.previewMerge(request, ONLY_CONFLICTS));
            return VersionControlMapper.dryRun(request, preview, schema);
        }
        return VersionControlMapper.outcome(
                engine.merges()
                        .merge(
                                TRUSTED,
                                program.origin(),
                                program.account(),
                                graph,
                                request,
                                CheckedMerges.Gate.ofProgram(request, options.reason),
                                _ -> program.requireOpen()),
                schema);
    }

    WriteResult revertTo(String version, boolean revertsChecks, String given) {
        String reason = CheckResult.reason(Optional.of(given));
        var request =
                new MergeRequest.RevertTo(
                        branch,
                        ViewAddress.parse(version),
                        Optional.empty(),
                        CheckResult.withReason(message, reason),
                        actor,
                        Optional.empty());
        return VersionControlMapper.written(
                engine.merges()
                        .revertTo(
                                program.origin(),
                                program.account(),
                                graph,
                                request.revertingChecks(revertsChecks),
                                CheckedMerges.Gate.ofProgram(request.asMerge(), reason),
                                (condition, checked) ->
                                        graph.revertTo(
                                                TRUSTED.and(condition),
                                                checked,
                                                _ -> program.requireOpen()))
                        .orThrow(),
                schema);
    }

    WriteResult unify(String into) {
        var request =
                new WriteRequest(
                        branch,
                        List.of(),
                        Optional.empty(),
                        message.isEmpty() ? "Unify duplicates with " + into : message,
                        actor,
                        Optional.empty());
        return VersionControlMapper.written(
                engine.unify(TRUSTED, program.account(), graph, into, request), schema);
    }

    WriteResult load(Load load) {
        Optional<LoadRequest.Tables> tables = tables(load);
        var sources = new ArrayList<RowSource>();
        try {
            load.sources.forEach(each -> sources.add(open(each)));
            LoadRequest request =
                    new LoadRequest(
                                    branch,
                                    sources,
                                    message,
                                    actor,
                                    load.idempotencyKey.map(this::key),
                                    (_, _) -> program.requireOpen())
                            .mode(LoadRequest.Mode.valueOf(load.mode.name()))
                            .ofTables(tables);
            if (load.isDryRun) {
                LoadRequest.Preview preview = graph.previewLoad(request);
                return new WriteResult(
                        preview.head().toString(),
                        VersionControlMapper.counts(preview.counts(), schema),
                        false);
            }
            List<AppliedMigration> records = MigrationLine.commonRecords(sources);
            boolean adopts = ExportedMigrations.shouldAdopt(graph, branch, records);
            var committed = graph.load(TRUSTED, request).orThrow();
            if (adopts) {
                graph.replaceMigrations(TRUSTED, branch, records, actor);
            }
            return VersionControlMapper.written(committed, schema);
        } finally {
            sources.forEach(RowSource::close);
        }
    }

    /** Describes the tables for an open graph, which has no schema to supply keys and types. */
    private Optional<LoadRequest.Tables> tables(Load load) {
        List<String> files =
                load.sources.stream()
                        .filter(Load.Table.class::isInstance)
                        .map(each -> ((Load.Table) each).file.toString())
                        .toList();
        if (!schema.isOpen() || files.isEmpty()) {
            if (!load.keys.isEmpty()) {
                throw new DatabaseException(
                        ErrorCode.INVALID_REQUEST,
                        "Cannot use key() with a typed graph or JSON Lines, which define their own keys");
            }
            return Optional.empty();
        }
        if (files.size() < load.sources.size()) {
            throw new DatabaseException(
                    ErrorCode.INVALID_REQUEST,
                    "Cannot load JSON Lines and tables into an open graph together: use two loads");
        }
        return Optional.of(
                new LoadRequest.Tables(
                        load.keys, files.stream().filter(file -> !Parquet.isNamed(file)).toList()));
    }

    private RowSource open(Load.Source source) {
        return switch (source) {
            case Load.Lines(Path file) -> JsonLines.open(file);
            case Load.Table table -> {
                var layout =
                        new CsvLayout(
                                table.hasNodes ? CsvLayout.Shape.NODE : CsvLayout.Shape.EDGE,
                                table.type,
                                table.file,
                                table.columns,
                                new HashSet<>(table.ignored),
                                CsvLayout.NULL_WORDS);
                yield Parquet.isNamed(table.file.toString())
                        ? Parquet.of(
                                layout, table.file, schema.isOpen() ? Times.OBJECTS : Times.TEXT)
                        : Csv.open(layout);
            }
        };
    }

    List<SchemaStep> planSchema(String text) {
        return graph
                .planSchema(branch, Schemas.parse("schema", text), SAMPLED_ROWS)
                .steps()
                .stream()
                .map(each ->
                        new SchemaStep(
                                each.step().toString(),
                                each.step().category() == Category.SOFT_DROP,
                                each.rows(),
                                ApiErrors.violations(each.first()),
                                each.obstacles(),
                                each.complete()))
                .toList();
    }

    void applySchema(String text) {
        Schema requested = Schemas.parse("schema", text);
        var operation =
                engine.store()
                        .transact(tx -> {
                            var plan = graph.planSchema(branch, requested, SAMPLED_ROWS);
                            ApplySchema.requirePossible(graph.entry().name(), plan.steps());
                            var request =
                                    new ApplySchema.Request(
                                            graph.id().value(),
                                            branch,
                                            text,
                                            0,
                                            ApplySchema.notAdditive(plan.steps()),
                                            false);
                            return engine.applySchema()
                                    .start(tx, graph, request, requested, plan, program.origin());
                        });
        var _ = program.await(operation);
    }

    private IdempotencyKey key(String text) {
        return new IdempotencyKey(text, engine.environment().clock().instant());
    }
}
