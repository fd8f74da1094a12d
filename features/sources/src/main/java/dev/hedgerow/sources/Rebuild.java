package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.Connector;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.FileSnapshot;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.TableRows;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.sources.SourceStore.Backlog;
import dev.hedgerow.sources.SourceStore.Checkpoint;
import dev.hedgerow.sources.SourceStore.Definition;
import dev.hedgerow.sources.SourceStore.Demand;
import dev.hedgerow.sources.SourceStore.Settings;
import dev.hedgerow.sources.SourceStore.Witness;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Loads a snapshot of a source on a {@link GreenBranch}, and publishes it together with its
 * checkpoint. A snapshot does not outlast its connection, so a worker that takes over begins again.
 */
final class Rebuild {
    /**
     * A snapshot on the branch.
     *
     * @param start empty if no log continues it
     * @param counts its difference from main
     */
    private record Loaded(Definition definition, Optional<ChangeLog.Start> start, Counts counts) {
        long position() {
            return start.map(ChangeLog.Start::position).orElse(0L);
        }
    }

    private final SourceContext context;
    private final Graph graph;
    private final Steps steps;
    private final String id;
    private final GreenBranch green;
    private final Instant begun;
    private final Settings settings;
    private final Definition definition;
    private final SourceSchema previous;
    private final Set<String> skipped;
    private final long demand;
    private final long floor;
    private final Optional<Verifier> verifier;

    /** The fingerprints of its tables, if they cannot be followed. */
    private Optional<Map<String, String>> awaited = Optional.empty();

    Rebuild(RefreshSource operation, Graph graph, Steps steps) {

        this.context = operation.context();
        this.graph = graph;
        this.steps = steps;
        id = graph.id().value();
        begun = context.now();
        green = new GreenBranch(operation, graph, steps, GreenBranch.Winner.BRANCH);
        steps.commit("begin " + steps.epoch(), this::begin);
        try (var now = context.core().store().snapshot()) {
            settings = SourceStore.require(SourceStore.SETTINGS, now, id);
            definition = SourceStore.require(SourceStore.DEFINITION, now, id);
            skipped = SourceStore.skipped(now, id);
            demand = SourceStore.require(SourceStore.DEMAND, now, id).count();
            floor = settings.slot().map(slot -> SourceStore.released(now, slot)).orElse(0L);
            verifier =
                    SourceStore.VERIFICATION
                            .find(now, id)
                            .map(each -> new Verifier(context, id, each));
        }
        previous = SourceSchema.parse(definition.schema());
    }

    private void begin(Transaction tx) {
        if (SourceStore.PAUSE.find(tx, id).isPresent()) {
            throw HedgerowException.of(
                    Failure.PRECONDITION_FAILED,
                    "The source of %s is paused: resume it with 'hedgerow source resume'"
                            .formatted(graph.entry().name()));
        }
        // the follower must not pass the snapshot
        if (!SourceStore.isStale(tx, id)) {
            SourceStore.raiseDemand(tx, id, "a refresh was started", begun, Duration.ZERO);
        }
        green.claim(tx);
        SourceStore.PIN.put(tx, id, new SourceStore.Pin(0));
    }

    Optional<Map<String, String>> awaited() {
        return awaited;
    }

    static Map<String, String> fingerprints(
            Set<String> tables, Map<String, ChangeLog.Layout> catalog) {
        return tables.stream()
                .collect(
                        Collectors.toMap(
                                table -> table,
                                table ->
                                        Optional.ofNullable(catalog.get(table))
                                                .map(each -> each.columns() + each.catalog())
                                                .orElse("")));
    }

    void run() {
        green.run(() -> {
            context.write(tx -> green.checkMayCommit(tx, settings));
            publish(SourceContext.isFiles(settings.address()) ? loadFiles() : loadTables());
        });
    }

    private Loaded loadFiles() {
        try (FileSnapshot files =
                context.files(
                        SourceContext.principal(graph),
                        settings.address(),
                        previous,
                        bytes -> steps.progress().at(bytes, "bytes"))) {
            SourceSchema declared = files.schema();
            requireConsent(
                    declared.dropped(previous).stream()
                            .map(each -> each + " is missing from the files, and would be dropped")
                            .toList());
            prepare(declared);
            return new Loaded(
                    new Definition(
                            List.of(),
                            Schemas.print(declared.declared()),
                            Map.of(),
                            files.notes(),
                            false,
                            Optional.empty()),
                    Optional.empty(),
                    green.load(declared.names().keySet(), _ -> files.rows()));
        }
    }

    private Loaded loadTables() {
        if (settings.slot().isEmpty()) {
            try (Database database =
                    context.unsealed(settings.address(), settings.password()).open()) {
                return load(database, plan(database), Optional.empty());
            }
        }
        String slot = settings.slot().get();
        Connector.Followable connector = context.feed(slot);
        SourcePlan plan;
        try (Database catalog = connector.open()) {
            plan = plan(catalog);
        }
        plan = traced(connector, plan);
        requireFollowable(connector, slot, plan);
        connector.prepare(
                slot,
                plan.tables(),
                () ->
                        context.write(tx -> {
                            // nothing would drop the slot of a removed source
                            fence(tx);
                            SourceStore.members(tx, slot)
                                    .forEach(
                                            member -> Retention.recordLostLog(context, tx, member));
                        }));
        Connector.Followable.Snapshot snapshot =
                connector.snapshot(slot, plan.tables(), settings.tenant());
        Loaded loaded;
        try (Database database = snapshot.database()) {
            long position = snapshot.start().position();
            context.write(tx -> {
                fence(tx);
                SourceStore.PIN.put(tx, id, new SourceStore.Pin(position));
            });
            verifier.ifPresent(each -> each.catchUp(position, steps.progress()));
            SourcePlan current = traced(connector, plan(database));
            if (!new MappedTables(plan.tables())
                    .watched()
                    .containsAll(new MappedTables(current.tables()).watched())) {
                throw HedgerowException.of(
                        Failure.TRANSACTION_CONFLICT,
                        "A table or view was replaced while the snapshot began; a new snapshot will be taken");
            }
            loaded = load(database, current, Optional.of(snapshot.start()));
        }
        new Divergence(context, graph, green.name(), definition, loaded.definition())
                .requireConfirmation(snapshot.start().server(), loaded.counts(), this::fence);
        return loaded;
    }

    private SourcePlan traced(Connector.Followable connector, SourcePlan plan) {
        return plan.then(connector.trace(plan.tables(), settings.tenant())).orThrow();
    }

    /**
     * Fails if the tables cannot be followed. Their fingerprints are read before the second check,
     * so the follower notices any later correction.
     */
    private void requireFollowable(Connector.Followable connector, String slot, SourcePlan plan) {
        if (connector.obstacles(plan.tables(), settings.tenant()).isEmpty()) {
            return;
        }
        Set<String> tables = new MappedTables(plan.tables()).watched();
        Map<String, String> seen = fingerprints(tables, connector.layouts(slot, tables));
        List<Violation> obstacles = connector.obstacles(plan.tables(), settings.tenant());
        if (!obstacles.isEmpty()) {
            awaited = Optional.of(seen);
            throw HedgerowException.refused(
                    Failure.SCHEMA_INVALID,
                    "The tables cannot be followed: " + obstacles.getFirst(),
                    obstacles);
        }
    }

    private SourcePlan plan(Database database) {
        SourcePlan plan =
                SourcePlan.evolve(
                        database,
                        definition.tables(),
                        definition.growingTables(),
                        context.expressions());
        // without its column, a table would give the graph the rows of all tenants
        settings.tenant()
                .ifPresent(tenant -> {
                    var mapping = new MappedTables(plan.tables());
                    List<String> shared = new MappedTables(definition.tables()).unfiltered(tenant);
                    plan.with(
                                    List.of(),
                                    mapping.unfiltered(tenant).stream()
                                            .filter(table ->
                                                    !mapping.find(table)
                                                            .orElseThrow()
                                                            .isAmong(shared))
                                            .map(table ->
                                                    new Violation(
                                                            table,
                                                            "the tenant column no longer exists",
                                                            "add the source again with --replace and another --where"))
                                            .toList())
                            .orThrow();
                });
        requireConsent(plan.drift());
        return plan.orThrow();
    }

    private void requireConsent(List<String> drift) {
        if (!drift.isEmpty() && !definition.mayMigrate()) {
            throw HedgerowException.of(
                    Failure.MIGRATION_REQUIRED,
                    ("The source needs a migration: %s."
                                    + " Run %s to apply it; earlier commits keep the values.")
                            .formatted(
                                    drift.stream().limit(20).collect(Collectors.joining("; ")),
                                    ShellWords.cited(
                                            "hedgerow source migrate", graph.entry().name())));
        }
    }

    private Loaded load(Database database, SourcePlan plan, Optional<ChangeLog.Start> start) {
        String schema = plan.schema();
        SourceSchema declared = SourceSchema.parse(schema);
        context.write(tx -> GraphMarks.addDerivations(tx, graph.id(), plan.derivations()));
        prepare(declared);
        return new Loaded(
                new Definition(
                        plan.tables(),
                        schema,
                        start.map(ChangeLog.Start::layouts).orElse(Map.of()),
                        definition.notes(),
                        false,
                        Optional.of(definition.growingTables())),
                start,
                load(database, new MappedTables(plan.tables()), declared));
    }

    /**
     * The queries that attach to other rows come second. Stale ones differ from the graph anyway.
     */
    private Counts load(Database database, MappedTables mapping, SourceSchema declared) {
        List<TableMap> attached =
                mapping.queries().stream()
                        .filter(each ->
                                settings.slot().isPresent() || mapping.extendedBy(each).isPresent())
                        .toList();
        Function<List<TableMap>, Iterator<Row>> rows =
                tables ->
                        TableRows.all(
                                database,
                                mapping,
                                tables,
                                settings.tenant(),
                                skipped,
                                context.expressions());
        Set<String> types = declared.names().keySet();
        types.removeAll(
                new AttachedRows(
                                attached.stream()
                                        .filter(each -> mapping.extendedBy(each).isEmpty())
                                        .toList())
                        .types());
        Counts counts =
                green.load(
                        types,
                        _ ->
                                rows.apply(
                                        mapping.all().stream()
                                                .filter(each -> !attached.contains(each))
                                                .toList()));
        Counts ofQueries = green.attach(mapping, attached, rows);
        return verifier.isPresent()
                        && context.read(now -> StaleQueries.of(now, id)).since().isPresent()
                ? counts
                : counts.plus(ofQueries);
    }

    /** Creates the branch, with the schema of the snapshot. */
    private void prepare(SourceSchema declared) {
        // before the fork, so that the merge cannot keep a row of another writer
        context.write(tx -> {
            fence(tx);
            int version = graph.findBranch(tx, Branch.MAIN).orElseThrow().schemaVersion();
            requireConsent(
                    declared.takenOver(previous, graph.schema(version)).stream()
                            .map(each -> each + " exists in the graph, and would be overwritten")
                            .toList());
            Graphs.reserve(tx, graph.id(), declared.namesWith(previous));
        });
        green.create();
        String branch = green.name();
        Schema next = declared.applyTo(graph.schema(branch), previous);
        SchemaMigrationResult change =
                context.core()
                        .store()
                        .transact(tx ->
                                graph.changeSchema(
                                        GreenBranch.OWN_WRITES,
                                        tx,
                                        branch,
                                        next,
                                        Optional.empty(),
                                        SourceContext.ACTOR));
        graph.completeSchema(
                GreenBranch.OWN_WRITES,
                branch,
                change.version(),
                SourceContext.ACTOR,
                (done, total) -> steps.progress().at(done, total, "rows converted"));
    }

    private void publish(Loaded loaded) {
        String message =
                "snapshot of the source"
                        + (loaded.position() == 0
                                ? ""
                                : " at " + settings.position(loaded.position()));
        green.publish(message, tx -> record(tx, loaded, tx.stamp()));
        context.write(tx -> {
            // a snapshot without a difference makes no commit
            SourceStore.CHECKPOINT
                    .find(tx, id)
                    .filter(each -> each.demand() < demand)
                    .ifPresent(each -> record(tx, loaded, each.changed()));
        });
        graph.fillIndexes(Branch.MAIN, _ -> steps.progress().check());
        var output = new TreeMap<String, Object>(Map.of("commit", green.head().toString()));
        verifier.ifPresent(_ -> output.put("differences", GraphViews.counts(loaded.counts())));
        steps.output(output);
    }

    private void record(Transaction tx, Loaded loaded, CommitTimestamp changed) {
        fence(tx);
        green.checkMayCommit(tx, settings);
        int losses =
                SourceStore.require(SourceStore.CHECKPOINT, tx, id)
                        .backlog()
                        .map(Backlog::losses)
                        .orElse(0);
        SourceStore.CHECKPOINT.put(
                tx,
                id,
                new Checkpoint(
                        demand,
                        loaded.position(),
                        changed,
                        loaded.start()
                                .map(each ->
                                        Witness.ofSnapshot(each.server(), each.position(), floor)),
                        loaded.start().map(_ -> new Backlog(begun, losses))));
        Demand now = SourceStore.require(SourceStore.DEMAND, tx, id);
        SourceStore.DEMAND.put(tx, id, new Demand(now.count(), begun, now.due(), now.reason()));
        SourceStore.DEFINITION.put(tx, id, loaded.definition());
        List.of(SourceStore.REBUILDS, SourceStore.PIN, SourceStore.DOUBT)
                .forEach(each -> each.delete(tx, id));
        StaleQueries.clear(tx, id);
        verifier.ifPresent(each -> each.report(tx, loaded.counts()));
        Graphs.reserve(tx, graph.id(), SourceSchema.parse(loaded.definition().schema()).names());
    }

    private void fence(Transaction tx) {
        green.fence(tx, settings, definition);
    }
}
