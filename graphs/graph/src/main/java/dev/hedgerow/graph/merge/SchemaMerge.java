package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.conversion.SchemaHistory;
import dev.hedgerow.graph.index.IndexBackfill;
import dev.hedgerow.graph.merge.ThreeWaySchema.BothChanged;
import dev.hedgerow.graph.migration.SchemaMigration;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SchemaVersions;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.function.Supplier;

/** Finds the schema that a branch has after a merge, revert or cherry-pick. */
final class SchemaMerge {
    private final GraphContext context;
    private final SchemaHistory history;
    private final Reader reader;
    private final BranchRecord into;
    private final Schema ours;

    /**
     * @param reader sees all versions of the graph's schema
     */
    SchemaMerge(GraphContext context, Reader reader, BranchRecord into) {
        this.context = context;
        history = context.history();
        this.reader = reader;
        this.into = into;
        ours = history.schema(into.schemaVersion());
    }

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

        /** Whether the branch has another schema. */
        boolean isNewTo(BranchRecord branch) {
            return version() != branch.schemaVersion();
        }

        /** Whether the branch still has the same schema, and no other change took the version. */
        boolean isCurrent(Transaction tx, GraphContext graphContext, BranchRecord into) {
            return into.schemaVersion() == before.version()
                    && (!fresh || SchemaVersions.newest(tx, graphContext.id()) + 1 == version());
        }

        /** Migrates the branch to the schema, if it had another one. */
        void write(Transaction tx, GraphContext graphContext, BranchRecord into) {
            if (!isNewTo(into)) {
                return;
            }
            if (into.pendingVersion() != 0) {
                throw HedgerowException.of(
                        Failure.LOCKED,
                        "Cannot change the schema of '%s' while another schema change is running: wait for it, or cancel it"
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
        if (hasOnlyGrown(then, present.schema()) && !hasLostNameOrRule(then, present.schema())) {
            return new Result(present.schema(), present, false, List.of());
        }
        Schema reverted =
                Schemas.reverted(
                        then,
                        present.schema(),
                        graphContext.schemaLineage(reader, branch.schemaVersion()));
        checkNotErased(reader, graphContext, present.schema(), reverted, earlier);
        return new Result(
                present.schema(), new RowMapper(reverted), true, List.of(branch.schemaVersion()));
    }

    /**
     * The schema after the merge of a branch.
     *
     * @param base the same as for the rows
     * @throws HedgerowException WRONG_STATE if both branches changed the same part
     */
    Result merged(BranchRecord from, MergeBase.State base) {
        Schema theirs = history.schema(from.schemaVersion());
        if (theirs.version() == ours.version() || isOnly(theirs, base)) {
            return existing(ours);
        }
        if (isOnly(ours, base) && !history.hasOutdatedEntries(ours.version(), theirs)) {
            return existing(theirs);
        }
        try {
            ThreeWaySchema merge = threeWay(base, theirs);
            Schema merged = checked(merge, merge.merged(nextVersion()));
            // A version also records the past of both sides, so only a descendant can be reused.
            if (isEqual(ours, merged) && history.contains(ours.version(), theirs.version())) {
                return existing(ours);
            }
            if (isEqual(theirs, merged)
                    && history.contains(theirs.version(), ours.version())
                    && !history.hasOutdatedEntries(ours.version(), theirs)) {
                return existing(theirs);
            }
            return fresh(merged, List.of(ours.version(), theirs.version()));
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
     * @param ancestor finds the merge base of the target and {@code base}
     * @throws HedgerowException WRONG_STATE if the target lacks what the commit builds on, or has
     *     changed the same part
     */
    Result picked(
            MergeRequest request,
            BranchOverlay base,
            BranchOverlay picked,
            Supplier<MergeBase.State> ancestor) {
        Schema before = schemaOf(base);
        Schema theirs = schemaOf(picked);
        boolean reverts = request.source() == MergeRequest.Source.REVERT;
        if (!reverts && !hasChangesOf(before, ancestor)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s builds on a schema change that '%s' does not have: merge its branch instead"
                            .formatted(request.from(), into.name()));
        }
        if (before.version() == theirs.version()) {
            return existing(ours);
        }
        try {
            ThreeWaySchema merge = threeWay(MergeBase.State.of(base), theirs);
            Schema merged = merge.merged(nextVersion());
            if (isEqual(ours, merged)) {
                // The drop of a property that the target has converted changes nothing here.
                merge.checkInputs(history, ours);
                return existing(ours);
            }
            checkNotErased(reader, context, ours, merged, theirs.version());
            return fresh(checked(merge, merged), List.of(ours.version()));
        } catch (BothChanged e) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "'%s' and '%s' both %s, or use 'schema apply' instead"
                            .formatted(request.from(), into.name(), e.getMessage()));
        }
    }

    /** Whether the target has all changes that led to a schema, except for additions. */
    private boolean hasChangesOf(Schema other, Supplier<MergeBase.State> ancestor) {
        if (history.contains(ours.version(), other.version())) {
            return true;
        }
        try {
            MergeBase.State base = ancestor.get();
            return base.states().stream().allMatch(state -> hasOnlyGrown(schemaOf(state), other))
                    || hasOnlyGrown(ours, threeWay(base, other).merged(nextVersion()));
        } catch (BothChanged _) {
            return false;
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            return hasOnlyGrown(ours, other);
        }
    }

    private Schema schemaOf(BranchOverlay state) {
        return history.schema(state.schemaVersion());
    }

    private boolean isOnly(Schema schema, MergeBase.State base) {
        return base.states().stream().allMatch(state -> state.schemaVersion() == schema.version());
    }

    private ThreeWaySchema threeWay(MergeBase.State base, Schema theirs) {
        return new ThreeWaySchema(new BaseSchema(base, history, ours, theirs), ours, theirs);
    }

    private int nextVersion() {
        return SchemaVersions.newest(reader, context.id()) + 1;
    }

    private Schema checked(ThreeWaySchema merge, Schema merged) {
        // This comes first, because it limits the size and charges the caller.
        checkDeclarations(merged);
        checkStored(merged);
        merge.checkInputs(history, merged);
        return merged;
    }

    private Result existing(Schema schema) {
        return new Result(ours, context.rows(schema.version()), false, List.of());
    }

    /** An index that comes back gets a new number, because its old entries were not maintained. */
    private Result fresh(Schema merged, List<Integer> parents) {
        Schema result =
                history.hasOutdatedEntries(ours.version(), merged)
                        ? Schemas.reverted(
                                merged, ours, context.schemaLineage(reader, ours.version()))
                        : merged;
        return new Result(ours, new RowMapper(result), true, parents);
    }

    private static boolean isEqual(Schema one, Schema other) {
        return Schemas.compare(one, other).isEmpty();
    }

    /**
     * Rows that have not changed are not checked again, so they would lack a required value.
     *
     * @param source the version from which parts return
     */
    private static void checkNotErased(
            Reader reader, GraphContext graphContext, Schema before, Schema after, int source) {
        for (TypeRowCodec rows : new RowMapper(after).all()) {
            EntityType type = rows.type();
            for (Property property : type.properties()) {
                if (!property.nullable()
                        && before.find(type.number())
                                .flatMap(old -> old.shape().find(property.number()))
                                .isEmpty()
                        && ErasedRows.hasProperty(
                                reader,
                                graphContext.id(),
                                source,
                                type.number(),
                                property.number())) {
                    throw HedgerowException.of(
                            Failure.WRONG_STATE,
                            "Cannot restore %s.%s, which is required and was erased. Create a branch at that commit, and drop the property there"
                                    .formatted(type.name(), property.name()));
                }
            }
        }
    }

    /** These steps read no rows, but queries and writers of the earlier state depend on them. */
    private static boolean hasLostNameOrRule(Schema before, Schema after) {
        return before.version() != after.version()
                && Schemas.compare(before, after).stream()
                        .anyMatch(step ->
                                switch (step) {
                                    case SchemaStep.RenameType _,
                                            SchemaStep.RenameProperty _,
                                            SchemaStep.DropConstraint _,
                                            SchemaStep.RelaxConstraint _,
                                            SchemaStep.RelaxCardinality _,
                                            SchemaStep.AllowNull _ ->
                                            true;
                                    default -> false;
                                });
    }

    private static boolean hasOnlyGrown(Schema before, Schema after) {
        return before.version() == after.version()
                || Schemas.compare(before, after).stream()
                        .allMatch(step -> step.category() == SchemaStep.Category.ADDITIVE);
    }

    /**
     * Checks the merged schema: parts that are valid alone can be invalid together, such as an
     * interface and a new type.
     */
    private static void checkStored(Schema merged) {
        try {
            var _ = Schemas.decode(Schemas.encode(merged));
        } catch (HedgerowException _) {
            throw new BothChanged("incompatible definitions");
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
            if (e.failure() != Failure.SCHEMA_INVALID) {
                throw e;
            }
            throw new BothChanged(
                    "have incompatible definitions",
                    (e.violations().isEmpty()
                                    ? e.getMessage()
                                    : e.violations().getFirst().problem())
                            + ". Change one of them");
        }
        if (!steps.stream().allMatch(SchemaStep.ReorderProperties.class::isInstance)) {
            throw new BothChanged(
                    "changed a relationship type with several endpoint pairs",
                    "apply the same schema to both, first to the branch that added an endpoint");
        }
    }
}
