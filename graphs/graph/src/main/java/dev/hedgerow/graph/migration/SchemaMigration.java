package dev.hedgerow.graph.migration;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.branch.Ownership;
import dev.hedgerow.graph.commit.BulkSink;
import dev.hedgerow.graph.commit.CheckedChanges;
import dev.hedgerow.graph.index.IndexBackfill;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.PendingChange;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SchemaVersions;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Migrates a branch to another schema. Every write reads the row of the branch, which names the
 * current and the pending version, so no write continues with the rules from before a step. Indexes
 * are filled after the commit; see {@link IndexBackfill}.
 */
public final class SchemaMigration {

    private static final Duration LOCK_WAIT = Duration.ofMillis(100);

    /** Of the step that the message of a commit names. */
    private static final int STEP_CHARS_MAX = 200;

    private final GraphContext context;

    public SchemaMigration(GraphContext context) {
        this.context = context;
    }

    private Schemas.Plan plan(BranchSnapshot open, Schema requested) {
        Schemas.Plan plan = plan(open.layers().top().reader(), open.branch(), requested);
        var steps = new ArrayList<>(plan.steps());
        for (var each :
                IndexBackfill.unfilled(
                        open.layers(), context.rows(open.branch().schemaVersion()))) {
            steps.add(new SchemaStep.FillIndex(each.type(), each.index()));
        }
        if (open.branch().pendingVersion() != 0 && !continues(open.branch(), plan)) {
            steps.add(new SchemaStep.AbandonChange(open.branch().pendingVersion()));
        }
        return new Schemas.Plan(plan.result(), steps);
    }

    private Schemas.Plan plan(Reader reader, BranchRecord branch, Schema requested) {
        int version = branch.schemaVersion();
        Schema current = context.rows(version).schema();
        Schemas.Plan plan =
                Schemas.evolve(current, requested, context.schemaLineage(reader, version));
        Ownership.ofWrites(context, reader, space(branch)).check(current, plan.result());
        return plan;
    }

    private boolean continues(BranchRecord branch, Schemas.Plan plan) {
        return branch.pendingVersion() != 0
                && Schemas.print(context.rows(branch.pendingVersion()).schema())
                        .equals(Schemas.print(plan.result()))
                && plan.readsRows();
    }

    /** See {@code Graph.planSchema}. */
    public SchemaMigrationResult.Preview assess(String branch, Schema requested, long rowsMax) {
        try (var open = BranchSnapshot.open(context, new ViewAddress.Head(branch));
                var memory = new MemoryReservation()) {
            // The requested schema, its renumbered copy, and the steps.
            memory.accept(3 * requested.heapBytes());
            int version = open.branch().schemaVersion();
            Schemas.Plan plan = plan(open, requested);
            int result =
                    continues(open.branch(), plan)
                            ? open.branch().pendingVersion()
                            : plan.result().version();
            return new SchemaMigrationResult.Preview(
                    version,
                    result,
                    new ObstacleSearch(context, open.layers(), context.rows(version), rowsMax)
                            .assess(plan));
        }
    }

    /** See {@code Graph.changeSchema}. */
    public SchemaMigrationResult change(
            Transaction tx,
            String name,
            Schema requested,
            Optional<Integer> ifVersion,
            String actor) {
        BranchRecord branch = BranchRecord.read(tx, context.id(), name);
        int version = branch.schemaVersion();
        if (ifVersion.isPresent() && ifVersion.get() != version) {
            throw HedgerowException.of(
                    Failure.PRECONDITION_FAILED,
                    "The branch '%s' is at schema version %d, expected %d: review the change against the current schema with 'hedgerow schema plan', then apply it again"
                            .formatted(name, version, ifVersion.get()));
        }
        Schemas.Plan plan = plan(tx, branch, requested);
        List<String> steps = plan.steps().stream().map(SchemaStep::toString).toList();
        Schema current = context.rows(version).schema();
        if (continues(branch, plan)) {
            return new SchemaMigrationResult(
                    version,
                    branch.pendingVersion(),
                    steps,
                    dropped(current, context.rows(branch.pendingVersion()).schema()));
        }
        var dropped = new ArrayList<>(dropped(current, plan.result()));
        if (branch.pendingVersion() != 0) {
            dropped.addAll(abandon(tx, branch));
        }
        if (!steps.isEmpty()) {
            context.writeSchema(tx, plan.result(), List.of(version));
        }
        if (plan.readsRows()) {
            // an invalid expression must fail here, and not in every writer
            var _ = PendingChange.of(context.history(), current, plan.result(), plan.steps());
            tx.put(
                    GraphKeys.branch(context.id(), name),
                    branch.withPending(plan.result().version()).value(false));
            RowBackfill.begin(tx, space(branch));
        } else if (!steps.isEmpty()) {
            new CommitWriter(context, tx, space(branch))
                    .write(follow(tx, branch, plan.result(), actor), Counts.NONE, List.of());
        }
        return new SchemaMigrationResult(version, plan.result().version(), steps, dropped);
    }

    /**
     * Switches a branch to a schema that its rows obey after the commit that the caller writes.
     *
     * @return its version
     * @throws HedgerowException TRANSACTION_CONFLICT if another schema change is running
     */
    public int adopt(Transaction tx, BranchRecord branch, Schema requested) {
        if (branch.pendingVersion() != 0) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "A schema change began during the load; nothing was written: load again");
        }
        Schema result = plan(tx, branch, requested).result();
        context.writeSchema(tx, result, List.of(branch.schemaVersion()));
        follow(tx, context, branch, new RowMapper(result));
        return result.version();
    }

    private BranchKeys space(BranchRecord branch) {
        return new BranchKeys(context.id(), branch.number());
    }

    private CommitCodec.Head follow(
            Transaction tx, BranchRecord branch, Schema schema, String actor) {
        follow(tx, context, branch, new RowMapper(schema));
        List<SchemaStep> steps =
                Schemas.compare(context.rows(branch.schemaVersion()).schema(), schema);
        String message = "schema version " + schema.version();
        if (!steps.isEmpty()) {
            String first = steps.getFirst().toString().lines().findFirst().orElse("");
            message +=
                    ": "
                            + (first.length() > STEP_CHARS_MAX
                                    ? first.substring(
                                                    0,
                                                    first.offsetByCodePoints(0, STEP_CHARS_MAX / 2))
                                            + "…"
                                    : first)
                            + (steps.size() > 1 ? ", and %d more".formatted(steps.size() - 1) : "");
        }
        return new CommitCodec.Head(actor, message, Optional.empty(), schema.version());
    }

    /** Switches a branch to another version. The caller writes the commit. */
    public static void follow(
            Transaction tx, GraphContext context, BranchRecord branch, RowMapper rows) {
        tx.put(
                GraphKeys.branch(context.id(), branch.name()),
                branch.withSchema(rows.schema().version()).value(false));
        var history = context.history();
        Schema before = context.rows(branch.schemaVersion()).schema();
        Ownership.of(context.policy(), tx, new BranchKeys(context.id(), branch.number()))
                .check(before, rows.schema());
        for (TypeRowCodec type : rows.all()) {
            int number = type.type().number();
            if (before.find(number).isEmpty() && !history.hadType(before.version(), number)) {
                IndexBackfill.begin(tx, new BranchKeys(context.id(), branch.number()), type);
            }
        }
    }

    /** See {@code Graph.completeSchema}. */
    public void complete(
            String name, int version, String actor, SchemaMigrationResult.Progress progress) {
        new RowBackfill(context, name, version).run(progress);
        while (true) {
            try {
                publish(name, version, actor, progress);
                return;
            } catch (HedgerowException e) {
                if (e.failure() != Failure.LOCKED) {
                    throw e;
                }
                progress.at(0, 0);
                context.environment().clock().sleep(LOCK_WAIT);
            }
        }
    }

    private void publish(
            String name, int version, String actor, SchemaMigrationResult.Progress progress) {
        BranchRecord branch;
        try (var now = context.store().snapshot()) {
            branch = BranchRecord.read(now, context.id(), name);
            if (isPublished(now, branch, version)) {
                return;
            }
        }
        RowMapper rows = context.rows(branch);
        RowMapper target = context.rows(version);
        if (rows.pending().keys().isEmpty()) {
            publish(
                    branch,
                    actor,
                    (tx, head) ->
                            new CommitWriter(context, tx, space(branch))
                                    .write(head, Counts.NONE, List.of()));
            return;
        }
        try (BulkLoad load = context.store().bulkLoad(space(branch).loaded());
                var open = BranchSnapshot.open(context, new ViewAddress.Head(name))) {
            var violations = new Violations(WriteOutcome.VIOLATIONS_MAX);
            CheckedChanges copied =
                    new KeyCopy(context, open.layers(), rows, target, rows.pending().keys())
                            .write(new BulkSink(load, open.layers()), violations, progress)
                            .orElseThrow(() -> ObstacleSearch.prevented(violations.first()));
            load.finish();
            publish(branch, actor, copied::publish);
        }
    }

    private void publish(
            BranchRecord pending, String actor, BiConsumer<Transaction, CommitCodec.Head> commit) {
        int version = pending.pendingVersion();
        context.store()
                .transact(tx -> {
                    BranchRecord branch = BranchRecord.read(tx, context.id(), pending.name());
                    if (!isPublished(tx, branch, version)) {
                        if (!RowBackfill.isDone(
                                tx, space(branch), context.rows(branch).pending())) {
                            throw new IllegalStateException(
                                    "the backfill of version %d is not done".formatted(version));
                        }
                        tx.delete(space(branch).migration());
                        commit.accept(
                                tx, follow(tx, branch, context.rows(version).schema(), actor));
                    }
                    return version;
                });
    }

    /** A change is recognized by its version, however far the branch has moved since. */
    private boolean isPublished(Reader reader, BranchRecord branch, int version) {
        if (branch.pendingVersion() == version) {
            return false;
        }
        if (branch.schemaVersion() == version
                || SchemaVersions.ancestors(reader, context.id(), branch.schemaVersion())
                        .contains(version)) {
            return true;
        }
        throw HedgerowException.of(
                Failure.WRONG_STATE,
                "The schema change of '%s' was abandoned, and nothing was changed: apply it again"
                        .formatted(branch.name()));
    }

    /** See {@code Graph.abandonSchema}. */
    public void abandon(String name, int version) {
        List<SchemaMigrationResult.Dropped> built =
                context.store()
                        .transact(tx ->
                                BranchRecord.find(tx, context.id(), name)
                                        .filter(branch -> branch.pendingVersion() == version)
                                        .map(branch -> abandon(tx, branch))
                                        .orElse(List.of()));
        if (!built.isEmpty()) {
            new IndexBackfill(context).clear(name, built);
        }
    }

    /** Returns the unique rules whose entries were begun. Converted values stay in rows, unread. */
    private List<SchemaMigrationResult.Dropped> abandon(Transaction tx, BranchRecord branch) {
        tx.put(GraphKeys.branch(context.id(), branch.name()), branch.withPending(0).value(false));
        return context.rows(branch).pending().types().stream()
                .flatMap(type ->
                        type.uniques().keySet().stream()
                                .map(unique ->
                                        new SchemaMigrationResult.Dropped(
                                                type.type().number(), unique.number(), true)))
                .toList();
    }

    /** See {@code Graph.droppedRules}. */
    public List<SchemaMigrationResult.Dropped> lastDropped(String name) {
        try (var now = context.store().snapshot()) {
            BranchRecord branch = BranchRecord.read(now, context.id(), name);
            Schema current = context.rows(branch.schemaVersion()).schema();
            return branch.pendingVersion() != 0
                    ? List.of()
                    : SchemaVersions.parents(now, context.id(), current.version()).stream()
                            .flatMap(before ->
                                    dropped(context.rows(before).schema(), current).stream())
                            .toList();
        }
    }

    /** The rules with entries that the first schema has, and the second does not. */
    public static List<SchemaMigrationResult.Dropped> dropped(Schema before, Schema after) {
        var dropped = new ArrayList<SchemaMigrationResult.Dropped>();
        for (TypeRowCodec earlier : new RowMapper(before).all()) {
            int type = earlier.type().number();
            Set<Integer> kept =
                    after.find(type).stream()
                            .flatMap(each -> each.constraints().stream())
                            .map(Constraint::number)
                            .collect(Collectors.toSet());
            Stream.<Constraint>concat(earlier.uniques().stream(), earlier.indexes().stream())
                    // the entries of a dropped type stay with its rows, so that the drop takes
                    // constant time
                    .filter(rule -> after.find(type).isPresent() && !kept.contains(rule.number()))
                    .forEach(rule ->
                            dropped.add(
                                    new SchemaMigrationResult.Dropped(
                                            type,
                                            rule.number(),
                                            rule instanceof Constraint.Unique)));
        }
        return dropped;
    }
}
