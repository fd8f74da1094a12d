package dev.hedgerow.sources;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.Connector;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.FileSnapshot;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.TableRows;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.database.host.SavedQuery.Kind;
import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.query.Queries;
import dev.hedgerow.reviews.ReviewResource;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.sources.SourceStore.Backlog;
import dev.hedgerow.sources.SourceStore.Checkpoint;
import dev.hedgerow.sources.SourceStore.Definition;
import dev.hedgerow.sources.SourceStore.Demand;
import dev.hedgerow.sources.SourceStore.Green;
import dev.hedgerow.sources.SourceStore.Settings;
import dev.hedgerow.sources.SourceStore.Witness;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Blue-green: loads a snapshot on a branch, runs the checks there, and merges it into main together
 * with its checkpoint. A snapshot does not outlast its connection, so a worker that takes over
 * begins again.
 */
final class Rebuild {
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(10);
    private static final int MERGES_MAX = 3;

    /**
     * A snapshot on the branch.
     *
     * @param head its difference from main; a later commit of the branch is not the source's
     * @param start empty if no log continues it
     */
    private record Loaded(
            Definition definition, Optional<ChangeLog.Start> start, WriteOutcome.Committed head) {
        long position() {
            return start.map(ChangeLog.Start::position).orElse(0L);
        }
    }

    private final RefreshSource operation;
    private final SourceContext context;
    private final Graph graph;
    private final Steps steps;
    private final String id;
    private final String branch;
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
        this.operation = operation;
        this.context = operation.context();
        this.graph = graph;
        this.steps = steps;
        id = graph.id().value();
        branch =
                Authorizer.SOURCE_BRANCHES
                        + "%s-%d"
                                .formatted(
                                        steps.id().value().toLowerCase(Locale.ROOT), steps.epoch());
        begun = context.now();
        context.read(now -> SourceStore.GREEN.find(now, id))
                .ifPresent(old -> operation.deleteBranch(graph, old.branch()));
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

    /** A position as its database writes it. */
    public static String position(Settings settings, long position) {
        return SourceContext.isTable(settings.address())
                ? new CommitTimestamp(position).toString()
                : "%X/%X".formatted(position >>> 32, position & 0xFFFFFFFFL);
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
        SourceStore.GREEN.put(tx, id, new Green(branch));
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
        try {
            context.write(tx -> context.checkMayCommit(tx, graph, settings.allowProtected()));
            publish(SourceContext.isFiles(settings.address()) ? loadFiles() : loadTables());
        } catch (RuntimeException | AssertionError e) {
            if (!(e instanceof HedgerowException known
                    && known.failure() == Failure.CHECK_FAILED)) {
                operation.deleteBranch(graph, branch);
            }
            throw e;
        }
        operation.deleteBranch(graph, branch);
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
            return new Loaded(
                    new Definition(
                            List.of(),
                            Schemas.print(declared.declared()),
                            Map.of(),
                            files.notes(),
                            false,
                            Optional.empty()),
                    Optional.empty(),
                    load(declared, files.rows()));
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
        requireFollowable(connector, slot, plan);
        Connector.Followable.Snapshot snapshot =
                connector.snapshot(
                        slot,
                        plan.tables(),
                        settings.tenant(),
                        () ->
                                context.write(tx -> {
                                    // nothing would drop the slot of a removed source
                                    fence(tx);
                                    SourceStore.members(tx, slot)
                                            .forEach(member -> Retention.lose(context, tx, member));
                                }));
        Loaded loaded;
        try (Database database = snapshot.database()) {
            long position = snapshot.start().position();
            context.write(tx -> {
                fence(tx);
                SourceStore.PIN.put(tx, id, new SourceStore.Pin(position));
            });
            verifier.ifPresent(each -> each.catchUp(position, steps.progress()));
            loaded = load(database, plan(database), Optional.of(snapshot.start()));
        }
        new Divergence(context, graph, branch, definition, loaded.definition())
                .requireConfirmation(
                        snapshot.start().server(), loaded.head().counts(), this::fence);
        return loaded;
    }

    /**
     * The fingerprints are older than the second check, so the follower sees any later correction.
     */
    private void requireFollowable(Connector.Followable connector, String slot, SourcePlan plan) {
        if (connector.obstacles(plan.tables(), settings.tenant()).isEmpty()) {
            return;
        }
        Set<String> tables =
                plan.tables().stream().map(TableMap::table).collect(Collectors.toSet());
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
                SourcePlan.evolve(database, definition.tables(), definition.growingTables());
        // without its column, a table would give the graph the rows of all tenants
        settings.tenant()
                .ifPresent(tenant -> {
                    List<String> shared = SourcePlan.without(definition.tables(), tenant.column());
                    plan.with(
                                    List.of(),
                                    SourcePlan.without(plan.tables(), tenant.column()).stream()
                                            .filter(table -> !shared.contains(table))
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
                                    + " Run 'hedgerow source migrate %s' to apply it; earlier commits keep the values.")
                            .formatted(
                                    drift.stream().limit(20).collect(Collectors.joining("; ")),
                                    graph.entry().name()));
        }
    }

    private Loaded load(Database database, SourcePlan plan, Optional<ChangeLog.Start> start) {
        String schema = plan.schema();
        return new Loaded(
                new Definition(
                        plan.tables(),
                        schema,
                        start.map(ChangeLog.Start::layouts).orElse(Map.of()),
                        definition.notes(),
                        false,
                        Optional.of(definition.growingTables())),
                start,
                load(
                        SourceSchema.parse(schema),
                        TableRows.all(database, plan.tables(), settings.tenant(), skipped)));
    }

    private WriteOutcome.Committed load(SourceSchema declared, Iterator<Row> rows) {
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
        var _ = graph.createBranch(CreateBranch.of(branch, SourceContext.ACTOR));
        Schema next = declared.applyTo(graph.schema(branch), previous);
        SchemaMigrationResult change =
                context.core()
                        .store()
                        .transact(tx ->
                                graph.changeSchema(
                                        TRUSTED,
                                        tx,
                                        branch,
                                        next,
                                        Optional.empty(),
                                        SourceContext.ACTOR));
        graph.completeSchema(
                TRUSTED,
                branch,
                change.version(),
                SourceContext.ACTOR,
                (done, total) -> steps.progress().at(done, total, "rows converted"));
        try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
            var snapshot = new SnapshotRows(rows, declared.names().keySet(), view);
            return graph.load(
                            TRUSTED,
                            new LoadRequest(
                                    branch,
                                    List.of(snapshot),
                                    "snapshot",
                                    SourceContext.ACTOR,
                                    Optional.empty(),
                                    (done, _) -> steps.progress().at(done, "rows"),
                                    LoadRequest.Mode.SYNC,
                                    Optional.empty(),
                                    LoadRequest.IdMap.NONE))
                    .orThrow();
        }
    }

    private void publish(Loaded loaded) {
        String message =
                "snapshot of the source"
                        + (loaded.position() == 0
                                ? ""
                                : " at " + position(settings, loaded.position()));
        CommitTimestamp head = loaded.head().commit();
        for (int attempt = 1; ; attempt++) {
            // Steady writers must not starve the source. In the end, their commits count as later
            // than the snapshot, and a commit runs no checks.
            boolean isLast = attempt == MERGES_MAX;
            CommitTimestamp main = graph.head(Branch.MAIN);
            var checks =
                    GraphQueries.all(graph, main).stream()
                            .filter(each -> each.kind() == Kind.CHECK)
                            .toList();
            if (!checks.isEmpty()) {
                // the branch becomes the result of the merge, which can be too large for a preview
                head =
                        merge(
                                        TRUSTED,
                                        MergeRequest.of(Branch.MAIN, branch, SourceContext.ACTOR)
                                                .otherwise(new MergeRequest.Resolution.Ours())
                                                .ifHead(head))
                                .orElseThrow();
                check(checks, head);
            }
            requireOnlyOwnCommits();
            var request =
                    MergeRequest.of(branch, Branch.MAIN, SourceContext.ACTOR)
                            .message(message)
                            .otherwise(new MergeRequest.Resolution.Theirs())
                            .ifHeads(
                                    new MergeRequest.Heads(
                                            Optional.of(head),
                                            Optional.of(main)
                                                    .filter(_ -> !checks.isEmpty() && !isLast)));
            Optional<CommitTimestamp> commit =
                    merge(CommitPolicy.ofSource(tx -> record(tx, loaded, tx.stamp())), request);
            if (commit.isPresent()) {
                finish(loaded, commit.get());
                return;
            }
        }
    }

    private void finish(Loaded loaded, CommitTimestamp commit) {
        context.write(tx -> {
            // a snapshot without a difference makes no commit
            SourceStore.CHECKPOINT
                    .find(tx, id)
                    .filter(each -> each.demand() < demand)
                    .ifPresent(each -> record(tx, loaded, each.changed()));
        });
        graph.fillIndexes(Branch.MAIN, _ -> steps.progress().check());
        var output = new TreeMap<String, Object>(Map.of("commit", commit.toString()));
        verifier.ifPresent(
                _ -> output.put("differences", GraphViews.counts(loaded.head().counts())));
        steps.output(output);
    }

    /**
     * The merge has the rights of the source, which must not carry anything else into a protected
     * main.
     */
    private void requireOnlyOwnCommits() {
        List<Commit> commits = graph.log(branch, Optional.empty(), MERGES_MAX + 3);
        if (commits.stream()
                .anyMatch(each ->
                        each.branch().equals(branch)
                                && !each.actor().equals(SourceContext.ACTOR))) {
            throw foreignCommit();
        }
    }

    private HedgerowException foreignCommit() {
        return HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "Another writer has changed the branch %s; nothing was merged. The source uses this branch to rebuild the graph, so do not write to it"
                        .formatted(branch));
    }

    /** The new head of the target; empty if main has moved. */
    private Optional<CommitTimestamp> merge(CommitPolicy policy, MergeRequest request) {
        return switch (graph.merge(
                policy, request, rows -> steps.progress().at(rows, "rows merged"))) {
            case MergeOutcome.Merged merged -> Optional.of(merged.commit());
            case MergeOutcome.UpToDate same -> Optional.of(same.head());
            case MergeOutcome.HeadMoved moved when moved.branch().equals(Branch.MAIN) ->
                    Optional.empty();
            case MergeOutcome.HeadMoved _ -> throw foreignCommit();
            case MergeOutcome.Rejected _, MergeOutcome.Conflicts _ ->
                    throw HedgerowException.of(
                            Failure.MERGE_CONFLICT,
                            "The data read from the source conflicts with new commits on main; the source will be read again");
        };
    }

    private void check(List<SavedQuery> checks, CommitTimestamp head) {
        Principal principal = SourceContext.principal(graph);
        Queries queries = context.core().queries();
        var at = new ViewAddress.AtCommit(head);
        var _ = queries.awaitVectors(graph, at, CHECK_TIMEOUT, false);
        CheckResult result =
                operation
                        .checks()
                        .run(
                                principal,
                                graph,
                                Branch.MAIN,
                                queries.versions(graph, at, at, CHECK_TIMEOUT),
                                checks);
        // without a difference, readers have that state already
        if (!result.failed().isEmpty() && graph.missingCommits(Branch.MAIN, branch) > 0) {
            String sentence = "The snapshot of the source " + result.verdict();
            String advice =
                    "Correct the source or the check. The next attempt replaces this review.";
            String review =
                    operation
                            .reviews()
                            .open(
                                    principal,
                                    id,
                                    new ReviewResource.OpenRequest(
                                            branch,
                                            Branch.MAIN,
                                            Optional.of("A snapshot of the source fails a check"),
                                            advice),
                                    Optional.empty())
                            .id();
            throw HedgerowException.of(
                    Failure.CHECK_FAILED,
                    "%s, so readers still see the previous data; see the review %s. %s"
                            .formatted(sentence, review, advice));
        }
    }

    private void record(Transaction tx, Loaded loaded, CommitTimestamp changed) {
        fence(tx);
        context.checkMayCommit(tx, graph, settings.allowProtected());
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
        verifier.ifPresent(each -> each.report(tx, loaded.head().counts()));
        Graphs.reserve(tx, graph.id(), SourceSchema.parse(loaded.definition().schema()).names());
    }

    private void fence(Transaction tx) {
        if (!SourceStore.GREEN.find(tx, id).equals(Optional.of(new Green(branch)))
                || SourceStore.PAUSE.find(tx, id).isPresent()
                || !SourceStore.require(SourceStore.SETTINGS, tx, id).isSame(settings)
                || !SourceStore.require(SourceStore.DEFINITION, tx, id).equals(definition)) {
            throw SourceContext.superseded();
        }
    }
}
