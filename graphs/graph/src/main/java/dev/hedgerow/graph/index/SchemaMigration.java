package dev.hedgerow.graph.index;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SchemaVersions;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaPlan;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Migrates a branch to another schema. One small commit switches the branch to the new version.
 * Every write reads the row of the branch, so no write continues with the old version. Indexes are
 * filled afterwards in pages; see {@link IndexBackfill}.
 */
public final class SchemaMigration {
    private final GraphContext graphContext;

    public SchemaMigration(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    /** The version that the branch gets, and the steps to it. */
    record Migration(BranchRecord branch, Schema current, SchemaPlan plan) {}

    public SchemaPlan plan(String branch, Schema requested) {
        try (var open = BranchSnapshot.open(graphContext, new ViewAddress.Head(branch))) {
            Reader now = open.layers().layers().getFirst().reader();
            Migration way = way(now, open.branch(), requested);
            return switch (way.plan()) {
                case SchemaPlan.Refused refused -> refused;
                case SchemaPlan.Ready ready ->
                        new SchemaPlan.Ready(
                                ready.result(), withFilling(ready, open.layers(), way.current()));
            };
        }
    }

    private static List<SchemaStep> withFilling(
            SchemaPlan.Ready ready, BranchOverlay branchOverlay, Schema current) {
        var steps = new ArrayList<>(ready.steps());
        for (IndexBackfill.IncompleteIndex incompleteIndex :
                IndexBackfill.unfilled(branchOverlay, new RowMapper(current))) {
            steps.add(new SchemaStep.FillIndex(incompleteIndex.type(), incompleteIndex.index()));
        }
        return steps;
    }

    /** The migration to the requested schema. */
    private Migration way(Reader reader, BranchRecord branch, Schema requested) {
        int version = branch.schemaVersion();
        Schema current = graphContext.rows(version).schema();
        int newest = SchemaVersions.newest(reader, graphContext.id());
        List<Schema> versions =
                IntStream.rangeClosed(1, newest)
                        .mapToObj(each -> graphContext.rows(each).schema())
                        .toList();
        return new Migration(branch, current, Schemas.evolve(current, requested, versions));
    }

    /** See {@code Graph.changeSchema}. */
    public SchemaMigrationResult change(
            Transaction tx,
            String branch,
            Schema requested,
            Optional<Integer> ifVersion,
            String actor) {
        BranchRecord record = BranchRecord.read(tx, graphContext.id(), branch);
        int version = record.schemaVersion();
        if (ifVersion.isPresent() && ifVersion.get() != version) {
            throw HedgerowException.of(
                    Failure.PRECONDITION_FAILED,
                    "The branch '%s' follows version %d of the schema, not %d: plan again"
                            .formatted(branch, version, ifVersion.get()));
        }
        Migration way = way(tx, record, requested);
        return switch (way.plan()) {
            case SchemaPlan.Refused(var violations) ->
                    throw HedgerowException.refused(
                            Failure.SCHEMA_INVALID,
                            "The graph cannot be migrated to this schema; nothing was changed",
                            violations);
            case SchemaPlan.Ready(var result, var steps) when steps.isEmpty() ->
                    new SchemaMigrationResult(
                            result.version(), result.version(), List.of(), List.of());
            case SchemaPlan.Ready(var result, var steps) -> change(tx, way, result, steps, actor);
        };
    }

    private SchemaMigrationResult change(
            Transaction tx, Migration way, Schema result, List<SchemaStep> steps, String actor) {
        BranchRecord branch = way.branch();
        SchemaVersions.write(tx, graphContext.id(), result, branch.schemaVersion());
        tx.put(
                GraphKeys.branch(graphContext.id(), branch.name()),
                branch.withSchema(result.version()).value(false));
        var space = new BranchKeys(graphContext.id(), branch.number());
        for (TypeRowCodec type : new RowMapper(result).all()) {
            if (way.current().find(type.type().number()).isEmpty()) {
                IndexBackfill.begin(tx, space, type);
            }
        }
        var head =
                new CommitCodec.Head(
                        actor,
                        "schema version " + result.version(),
                        Optional.empty(),
                        result.version());
        CommitCodec.write(tx, space, head, Counts.NONE, List.of());
        return new SchemaMigrationResult(
                way.current().version(),
                result.version(),
                steps.stream().map(SchemaStep::toString).toList(),
                dropped(steps));
    }

    /** See {@code Graph.droppedRules}. */
    public List<SchemaMigrationResult.Dropped> droppedRules(int before, int after) {
        var dropped = new ArrayList<SchemaMigrationResult.Dropped>();
        Schema current = graphContext.rows(after).schema();
        for (TypeRowCodec earlier : graphContext.rows(before).all()) {
            int type = earlier.type().number();
            current.find(type)
                    .ifPresent(now -> {
                        var rules = now.shape();
                        earlier.uniques().stream()
                                .filter(rule -> !has(rules.uniques(), rule))
                                .forEach(rule ->
                                        dropped.add(
                                                new SchemaMigrationResult.Dropped(
                                                        type, rule.number(), true)));
                        earlier.indexes().stream()
                                .filter(rule -> !has(rules.indexes(), rule))
                                .forEach(rule ->
                                        dropped.add(
                                                new SchemaMigrationResult.Dropped(
                                                        type, rule.number(), false)));
                    });
        }
        return dropped;
    }

    private static boolean has(List<? extends Constraint> rules, Constraint rule) {
        return rules.stream().anyMatch(each -> each.number() == rule.number());
    }

    private static List<SchemaMigrationResult.Dropped> dropped(List<SchemaStep> steps) {
        var dropped = new ArrayList<SchemaMigrationResult.Dropped>();
        for (SchemaStep step : steps) {
            if (step instanceof SchemaStep.DropConstraint(var type, var constraint)) {
                boolean unique = constraint instanceof Constraint.Unique;
                if (unique || constraint instanceof Constraint.Index) {
                    dropped.add(
                            new SchemaMigrationResult.Dropped(
                                    type.number(), constraint.number(), unique));
                }
            }
        }
        return dropped;
    }
}
