package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.index.IndexBackfill;
import dev.hedgerow.graph.migration.SchemaMigration;
import dev.hedgerow.graph.migration.ThreeWaySchema;
import dev.hedgerow.graph.migration.ThreeWaySchema.BothChanged;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SchemaVersions;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the schema that a branch has after a merge, revert or cherry-pick. */
final class SchemaMerge {
    private SchemaMerge() {}

    /**
     * The schema that a branch has after a merge.
     *
     * @param before the schema of the target branch
     * @param fresh whether this is a new version, which must be written
     * @param merged its parent versions
     */
    record Result(Schema before, RowMapper rows, boolean fresh, List<Integer> merged) {
        int version() {
            return rows.schema().version();
        }

        /** What changes for the target branch. */
        List<SchemaStep> steps() {
            return Schemas.compare(before, rows.schema());
        }

        /** Whether the branch has another schema. */
        boolean isNewTo(BranchRecord branch) {
            return version() != branch.schemaVersion();
        }

        /** Migrates the branch to the schema, if it had another one. */
        void write(Transaction tx, GraphContext graphContext, BranchRecord into) {
            if (!isNewTo(into)) {
                return;
            }
            if (into.pendingVersion() != 0) {
                throw HedgerowException.of(
                        Failure.LOCKED,
                        "This changes the schema of '%s', which another schema change is doing: wait for it, or cancel it"
                                .formatted(into.name()));
            }
            if (fresh) {
                graphContext.writeSchema(tx, rows.schema(), merged);
            }
            SchemaMigration.follow(tx, graphContext, into, rows);
            IndexBackfill.request(
                    tx, graphContext, into.name(), BranchOverlay.of(graphContext, into, tx), rows);
        }
    }

    /** The schema after a revert: the present one if it has only grown, else the earlier one. */
    static Result reverted(
            Reader reader, GraphContext graphContext, BranchRecord branch, int earlier) {
        RowMapper present = graphContext.rows(branch.schemaVersion());
        Schema then = graphContext.rows(earlier).schema();
        if (hasOnlyGrown(then, present.schema())) {
            return new Result(present.schema(), present, false, List.of());
        }
        Schema reverted =
                Schemas.reverted(
                        then,
                        present.schema(),
                        graphContext.schemaLineage(reader, branch.schemaVersion()));
        checkNotErased(reader, graphContext, present.schema(), reverted);
        return new Result(
                present.schema(), new RowMapper(reverted), true, List.of(branch.schemaVersion()));
    }

    /**
     * @param reader sees all versions of the graph's schema
     * @throws HedgerowException WRONG_STATE if both branches changed the same part
     */
    static Result of(
            Reader reader, GraphContext graphContext, BranchRecord from, BranchRecord into) {
        int ours = into.schemaVersion();
        int theirs = from.schemaVersion();
        Schema target = graphContext.rows(ours).schema();
        Set<Integer> known = SchemaVersions.ancestors(reader, graphContext.id(), ours);
        if (known.contains(theirs)) {
            return new Result(target, graphContext.rows(ours), false, List.of());
        }
        Set<Integer> before = SchemaVersions.ancestors(reader, graphContext.id(), theirs);
        if (before.contains(ours)) {
            return new Result(target, graphContext.rows(theirs), false, List.of());
        }
        int base = newestCommon(known, before);
        var merge =
                new ThreeWaySchema(
                        graphContext.rows(base).schema(),
                        target,
                        graphContext.rows(theirs).schema(),
                        number -> firstVersion(graphContext, number));
        int version = SchemaVersions.newest(reader, graphContext.id()) + 1;
        try {
            Schema merged = merge.merged(version);
            checkStored(merged);
            checkDeclarations(merged);
            merge.checkInputs(graphContext.history(), merged);
            known.forEach(each -> checkDropped(graphContext.rows(each).schema(), target, merged));
            before.forEach(each ->
                    checkDropped(
                            graphContext.rows(each).schema(),
                            graphContext.rows(theirs).schema(),
                            merged));
            return new Result(target, new RowMapper(merged), true, List.of(ours, theirs));
        } catch (BothChanged e) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "'%s' and '%s' both %s, then merge"
                            .formatted(from.name(), into.name(), e.getMessage()));
        }
    }

    /**
     * The schema after a revert or cherry-pick: the target's, with the difference between the
     * states around the commit.
     *
     * @throws HedgerowException WRONG_STATE if the target lacks what the commit builds on, or has
     *     changed the same part
     */
    static Result picked(
            Reader reader,
            GraphContext graphContext,
            MergeRequest request,
            BranchRecord into,
            int base,
            int theirs) {
        RowMapper present = graphContext.rows(into.schemaVersion());
        Schema target = present.schema();
        Set<Integer> known = SchemaVersions.ancestors(reader, graphContext.id(), target.version());
        int common = newestCommon(known, SchemaVersions.ancestors(reader, graphContext.id(), base));
        Schema before = graphContext.rows(base).schema();
        if (!hasOnlyGrown(graphContext.rows(common).schema(), before)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s builds on a schema change that '%s' does not have: merge its branch instead"
                            .formatted(request.from(), into.name()));
        }
        var unchanged = new Result(target, present, false, List.of());
        if (base == theirs) {
            return unchanged;
        }
        var merge =
                new ThreeWaySchema(
                        before,
                        target,
                        graphContext.rows(theirs).schema(),
                        number -> firstVersion(graphContext, number));
        var history = graphContext.history();
        try {
            Schema merged = merge.merged(SchemaVersions.newest(reader, graphContext.id()) + 1);
            if (Schemas.compare(target, merged).isEmpty()) {
                // The drop of a property that the target has converted changes nothing here.
                merge.checkInputs(history, target);
                return unchanged;
            }
            // the entries of rules that come back are gone, so these get new numbers
            Schema result =
                    request.source() == MergeRequest.Source.REVERT
                            ? Schemas.reverted(
                                    merged,
                                    target,
                                    graphContext.schemaLineage(reader, target.version()))
                            : merged;
            checkNotErased(reader, graphContext, target, result);
            checkStored(result);
            checkDeclarations(result);
            merge.checkInputs(history, result);
            known.forEach(each -> checkDropped(graphContext.rows(each).schema(), target, result));
            return new Result(target, new RowMapper(result), true, List.of(target.version()));
        } catch (BothChanged e) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "'%s' and '%s' both %s, or use 'schema apply' instead"
                            .formatted(request.from(), into.name(), e.getMessage()));
        }
    }

    /** Rows that have not changed are not checked again, so they would lack a required value. */
    private static void checkNotErased(
            Reader reader, GraphContext graphContext, Schema before, Schema after) {
        for (TypeRowCodec rows : new RowMapper(after).all()) {
            EntityType type = rows.type();
            for (Property property : type.properties()) {
                if (!property.nullable()
                        && before.find(type.number())
                                .flatMap(old -> old.shape().find(property.number()))
                                .isEmpty()
                        && ErasedRows.hasProperty(
                                reader, graphContext.id(), type.number(), property.number())) {
                    throw HedgerowException.of(
                            Failure.WRONG_STATE,
                            "This would bring back %s.%s, which is required and was erased. Create a branch at that commit, and drop the property there"
                                    .formatted(type.name(), property.name()));
                }
            }
        }
    }

    private static int newestCommon(Set<Integer> versions, Set<Integer> others) {
        return others.stream().filter(versions::contains).max(Integer::compare).orElseThrow();
    }

    private static boolean hasOnlyGrown(Schema before, Schema after) {
        return before.version() == after.version()
                || Schemas.compare(before, after).stream()
                        .allMatch(step -> step.category() == SchemaStep.Category.ADDITIVE);
    }

    /** A type as it was first declared: the base of two branches that both added it. */
    private static EntityType firstVersion(GraphContext graphContext, int number) {
        return IntStream.iterate(1, version -> version + 1)
                .mapToObj(version -> graphContext.rows(version).schema().find(number))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow();
    }

    /** Checks for indexes that one side has deleted: their entries are outdated. */
    private static void checkDropped(Schema before, Schema side, Schema merged) {
        for (TypeRowCodec rows : new RowMapper(merged).all()) {
            EntityType type = rows.type();
            List<Integer> dropped = new ArrayList<>(entered(before, type));
            dropped.removeAll(entered(side, type));
            if (!Collections.disjoint(dropped, entered(merged, type))) {
                throw new BothChanged("the rules of " + type.name());
            }
        }
    }

    /** The numbers of the type's indexes. A merge builds the entries of a unique rule again. */
    private static List<Integer> entered(Schema schema, EntityType type) {
        return schema.find(type.number()).map(EntityType::constraints).orElse(List.of()).stream()
                .filter(Constraint.Index.class::isInstance)
                .map(Constraint::number)
                .toList();
    }

    /**
     * Checks the merged schema: parts that are valid alone can be invalid together, such as an
     * interface and a new type.
     */
    private static void checkStored(Schema merged) {
        try {
            var _ = Schemas.decode(Schemas.encode(merged));
        } catch (HedgerowException _) {
            throw new BothChanged("parts that do not fit together");
        }
    }

    /**
     * Checks that the text of the schema compiles, and that the pairs of each declaration still
     * agree with it. They do not if one side added an end and the other changed the declaration, or
     * used the interface in a new one.
     */
    private static void checkDeclarations(Schema merged) {
        List<SchemaStep> steps;
        try {
            steps =
                    Schemas.evolve(merged, Schemas.parse("merged schema", Schemas.print(merged)))
                            .steps();
        } catch (HedgerowException e) {
            throw new BothChanged(
                    "have parts that do not fit together",
                    (e.violations().isEmpty()
                                    ? e.getMessage()
                                    : e.violations().getFirst().problem())
                            + ". Change one of them");
        }
        if (!steps.stream().allMatch(SchemaStep.ReorderProperties.class::isInstance)) {
            throw new BothChanged(
                    "changed an edge type with several ends",
                    "apply one schema to both, first to the branch that added an end");
        }
    }
}
