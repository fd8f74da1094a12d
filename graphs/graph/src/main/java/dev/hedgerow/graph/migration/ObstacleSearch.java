package dev.hedgerow.graph.migration;

import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.commit.ListedChanges;
import dev.hedgerow.graph.commit.RowViolations;
import dev.hedgerow.graph.commit.UniqueCheck;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.DegreeLimit;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.PendingChange;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeChange;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader.Entry;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Finds the rows that prevent the steps of a plan, in one snapshot. Writes nothing. */
final class ObstacleSearch {
    /** A plan answers a request, and an expression can be slow. */
    private static final Duration TIME_MAX = Duration.ofSeconds(20);

    private static final int SORT_BYTES_MAX = 16 << 20;
    private static final long ROW_BYTES = 100;

    /** An operation records only the message of its failure, so that names some rows. */
    private static final int NAMED_MAX = 3;

    private final GraphContext context;
    private final Deadline deadline;
    private final BranchOverlay stored;
    private final RowMapper rows;
    private final long rowsMax;
    private final IdentityHashMap<SchemaStep, Violations> found = new IdentityHashMap<>();
    private final Set<SchemaStep> skipped = Collections.newSetFromMap(new IdentityHashMap<>());
    private long read;

    /**
     * @param rowsMax the number of rows after which the search ends
     */
    ObstacleSearch(GraphContext context, BranchOverlay stored, RowMapper rows, long rowsMax) {
        this.context = context;
        this.stored = stored;
        this.rows = rows;
        this.rowsMax = rowsMax;
        deadline = context.environment().clock().deadline(TIME_MAX);
    }

    List<SchemaMigrationResult.Assessment> assess(Schemas.Plan plan) {
        // the sorters spill beyond this, and the account is released with its request
        long sorted =
                plan.steps().stream()
                        .filter(step -> step.category().readsRows())
                        .flatMap(step -> step.subject().stream())
                        .mapToLong(stored::count)
                        .sum();
        ResourceAccount.current()
                .reserve(Math.min(SORT_BYTES_MAX, ROW_BYTES * Math.min(sorted, rowsMax)));
        var target = new RowMapper(plan.result());
        PendingChange change =
                PendingChange.of(context.history(), rows.schema(), plan.result(), plan.steps());
        for (TypeChange type : change.types()) {
            if (!search(type)) {
                skip(plan, type.type());
            }
        }
        for (DegreeLimit limit : change.limits()) {
            if (!each(
                    limit.end(),
                    (_, node) ->
                            limit.check(stored, rows.of(limit.end()), node)
                                    .ifPresent(
                                            violation -> add(change.stepOf(limit), violation)))) {
                skip(plan, limit.end());
            }
        }
        if (!change.keys().isEmpty()) {
            searchKeys(plan, change.keys(), target);
        }
        return plan.steps().stream().map(this::assessment).toList();
    }

    private void skip(Schemas.Plan plan, EntityType type) {
        plan.steps().stream()
                .filter(step ->
                        step.category().readsRows()
                                && step.subject().orElseThrow().number() == type.number())
                .forEach(skipped::add);
    }

    private SchemaMigrationResult.Assessment assessment(SchemaStep step) {
        Violations violations = found.getOrDefault(step, new Violations(0));
        return new SchemaMigrationResult.Assessment(
                step,
                step.subject().map(stored::count).orElse(0L),
                violations.total(),
                violations.first(),
                !skipped.contains(step));
    }

    private Violations violations(SchemaStep step) {
        return found.computeIfAbsent(
                step, _ -> new Violations(SchemaMigrationResult.Assessment.LISTED_MAX));
    }

    private void add(SchemaStep step, Violation violation) {
        violations(step).add(violation);
    }

    private boolean isLate() {
        ResourceAccount.current().checkpoint();
        return !deadline.left(context.environment().clock()).isPositive();
    }

    /** Returns whether it has read all rows. */
    private boolean each(EntityType type, BiConsumer<Ref, Entry> row) {
        for (Entry entry : stored.scan(space -> space.rows(type))) {
            if (++read > rowsMax || isLate()) {
                return false;
            }
            row.accept(GraphKeys.ref(type, entry.key()), entry);
        }
        return true;
    }

    private boolean search(TypeChange change) {
        try (var claims =
                new UniqueCheck(
                        context.loads().folder(),
                        Math.min(SORT_BYTES_MAX, context.loads().partBytes()))) {
            boolean complete =
                    each(
                            change.type(),
                            (ref, entry) ->
                                    change.prepare(
                                                    rows.values(ref, entry.value()),
                                                    () -> rows.key(ref).toString(),
                                                    this::add)
                                            .ifPresent(row ->
                                                    row.uniques(ref)
                                                            .forEach(values ->
                                                                    claims.add(
                                                                            ref, values, true))));
            claims.decide(UniqueCheck.Index.EMPTY, duplicate -> alike(change, duplicate));
            return complete;
        }
    }

    private void alike(TypeChange change, UniqueCheck.Duplicate duplicate) {
        change.uniques()
                .forEach((unique, step) -> {
                    if (unique.number() == duplicate.values().number(0)) {
                        add(step, RowViolations.storedDuplicate(rows, change, duplicate));
                    }
                });
    }

    /** The types are copied together, so the first step gets all obstacles. */
    private void searchKeys(Schemas.Plan plan, List<SchemaStep.ChangeKey> keys, RowMapper target) {
        read += keys.stream().mapToLong(key -> stored.count(key.before())).sum();
        if (read > rowsMax) {
            keys.forEach(key -> skip(plan, key.before()));
            return;
        }
        var nothing = new ListedChanges(target, (_, _, _, _) -> {});
        try {
            var _ =
                    new KeyCopy(context, stored, rows, target, keys)
                            .write(
                                    nothing,
                                    violations(keys.getFirst()),
                                    (_, _) -> {
                                        if (isLate()) {
                                            throw HedgerowException.of(Failure.DEADLINE_EXCEEDED);
                                        }
                                    });
        } catch (HedgerowException e) {
            if (e.failure() != Failure.DEADLINE_EXCEEDED) {
                throw e;
            }
            keys.forEach(key -> skip(plan, key.before()));
        }
    }

    /** The failure of a schema change that these rows prevent. */
    static HedgerowException prevented(List<Violation> rows) {
        return HedgerowException.refused(
                Failure.SCHEMA_INVALID,
                "Existing rows prevent the schema change, and nothing was changed; 'schema plan' counts them. "
                        + rows.stream()
                                .limit(NAMED_MAX)
                                .map(Violation::toString)
                                .collect(Collectors.joining("; ")),
                Reason.EXISTING_ROWS.with(rows.size()),
                rows);
    }
}
