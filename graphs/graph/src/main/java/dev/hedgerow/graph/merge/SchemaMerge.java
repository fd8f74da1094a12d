package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.migration.RowConverter;
import dev.hedgerow.graph.migration.SchemaHistory;
import dev.hedgerow.graph.migration.SchemaMigration;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SchemaVersions;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.InterfaceType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the schemas of two branches part by part. Types, properties and constraints have the same
 * number on all branches of a graph, and a number has only one meaning. A part that one side has
 * dropped or converted goes.
 */
final class SchemaMerge {
    private final Schema base;
    private final Schema ours;
    private final Schema theirs;
    private final IntFunction<EntityType> firstVersion;
    private final Map<Integer, NodeType> nodes = new LinkedHashMap<>();

    private SchemaMerge(
            Schema base, Schema ours, Schema theirs, IntFunction<EntityType> firstVersion) {
        this.firstVersion = firstVersion;
        this.base = base;
        this.ours = ours;
        this.theirs = theirs;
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
                SchemaVersions.write(tx, graphContext.id(), rows.schema(), merged);
            }
            SchemaMigration.follow(tx, graphContext, into, rows);
        }
    }

    /** The schema after a restore: the present one if it has only grown, else the earlier one. */
    static Result restored(
            Reader reader, GraphContext graphContext, BranchRecord branch, int earlier) {
        RowMapper present = graphContext.rows(branch.schemaVersion());
        Schema then = graphContext.rows(earlier).schema();
        if (hasOnlyGrown(then, present.schema())) {
            return new Result(present.schema(), present, false, List.of());
        }
        Schema restored = Schemas.restored(then, present.schema(), graphContext.versions(reader));
        checkNotErased(reader, graphContext, present.schema(), restored);
        return new Result(
                present.schema(), new RowMapper(restored), true, List.of(branch.schemaVersion()));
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
        Set<Integer> common = SchemaVersions.ancestors(reader, graphContext.id(), theirs);
        if (common.contains(ours)) {
            return new Result(target, graphContext.rows(theirs), false, List.of());
        }
        List<Integer> before = List.copyOf(common);
        common.retainAll(known);
        int base = common.stream().mapToInt(version -> version).max().orElseThrow();
        var merge =
                new SchemaMerge(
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
            known.forEach(
                    each -> checkDropped(graphContext.rows(each).schema(), merge.ours, merged));
            before.forEach(
                    each -> checkDropped(graphContext.rows(each).schema(), merge.theirs, merged));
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
        int common =
                SchemaVersions.ancestors(reader, graphContext.id(), base).stream()
                        .filter(known::contains)
                        .max(Integer::compare)
                        .orElseThrow();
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
                new SchemaMerge(
                        before,
                        target,
                        graphContext.rows(theirs).schema(),
                        number -> firstVersion(graphContext, number));
        var history = graphContext.history();
        try {
            Schema merged = merge.merged(SchemaVersions.newest(reader, graphContext.id()) + 1);
            if (Schemas.compare(target, merged).isEmpty()) {
                return unchanged;
            }
            // the entries of rules that come back are gone, so these get new numbers
            Schema result =
                    request.source() == MergeRequest.Source.REVERT
                            ? Schemas.restored(merged, target, graphContext.versions(reader))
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

    private static boolean hasOnlyGrown(Schema before, Schema after) {
        return before.version() == after.version()
                || Schemas.compare(before, after).stream()
                        .allMatch(step -> step.category() == SchemaStep.Category.ADDITIVE);
    }

    /** Checks that neither side has dropped a property that the other one has converted. */
    private void checkInputs(SchemaHistory history, Schema merged) {
        for (TypeRowCodec rows : new RowMapper(merged).all()) {
            int number = rows.type().number();
            for (Schema side : List.of(ours, theirs)) {
                side.find(number).stream()
                        .flatMap(own ->
                                new RowConverter(history, side.version(), own, rows.type())
                                        .droppedInputs().stream())
                        .filter(input ->
                                base.find(number)
                                        .flatMap(old -> old.shape().find(input.number()))
                                        .isPresent())
                        .findFirst()
                        .ifPresent(input -> {
                            throw new BothChanged(rows.type().name() + "." + input.name());
                        });
            }
        }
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
     * Checks that the pairs of each declaration still agree with its text. They do not if one side
     * added an end and the other changed the declaration, or used the interface in a new one.
     */
    private static void checkDeclarations(Schema merged) {
        boolean agree;
        try {
            agree =
                    Schemas.evolve(merged, Schemas.parse("merged schema", Schemas.print(merged)))
                            .steps()
                            .stream()
                            .allMatch(SchemaStep.ReorderProperties.class::isInstance);
        } catch (HedgerowException _) {
            agree = false;
        }
        if (!agree) {
            throw new BothChanged(
                    "changed an edge type with several ends",
                    "apply one schema to both, first to the branch that added an end");
        }
    }

    /** Both sides changed the same part of the schema in different ways. */
    private static final class BothChanged extends RuntimeException {
        private static final long serialVersionUID = 1;

        BothChanged(String part) {
            this("changed " + part, "apply one schema to both");
        }

        BothChanged(String what, String remedy) {
            super(what + " in the schema: " + remedy, null, false, false);
        }
    }

    private Schema merged(int version) {
        for (NodeType type : all(Schema::nodes, NodeType::number)) {
            nodes.put(type.number(), node(type.number()));
        }
        var edges = new ArrayList<EdgeType>();
        for (EdgeType type : all(Schema::edges, EdgeType::number)) {
            edges.add(edge(type.number()));
        }
        var names = new ArrayList<String>();
        nodes.values().forEach(type -> names.add(type.name()));
        edges.forEach(type -> names.add(type.qualifiedName()));
        refuseTwice(names, "");
        return new Schema(
                version,
                Math.max(ours.nextNumber(), theirs.nextNumber()),
                merged(
                        base.interfaces(),
                        ours.interfaces(),
                        theirs.interfaces(),
                        InterfaceType::name,
                        "interface "),
                List.copyOf(nodes.values()),
                edges);
    }

    /** The types of our side, then the types that only their side has. */
    private <T> List<T> all(Function<Schema, List<T>> types, Function<T, Integer> number) {
        var all = new LinkedHashMap<Integer, T>();
        types.apply(ours).forEach(type -> all.put(number.apply(type), type));
        types.apply(theirs).forEach(type -> all.putIfAbsent(number.apply(type), type));
        return all.values().stream().filter(type -> stays(number.apply(type))).toList();
    }

    /** A type that one side has dropped goes, unless the other one has changed it. */
    private boolean stays(int number) {
        Optional<EntityType> old = base.find(number);
        if (old.isEmpty() || (ours.find(number).isPresent() && theirs.find(number).isPresent())) {
            return true;
        }
        EntityType kept = ours.find(number).or(() -> theirs.find(number)).orElseThrow();
        if (!kept.properties().equals(old.get().properties())
                || !kept.declaredName().equals(old.get().declaredName())) {
            throw new BothChanged(kept.name());
        }
        return false;
    }

    private NodeType end(EdgeType type, boolean outgoing) {
        NodeType end = nodes.get(type.end(outgoing).number());
        if (end == null) {
            throw new BothChanged(
                    "%s or its edge type %s".formatted(type.end(outgoing).name(), type.name()));
        }
        return end;
    }

    private NodeType node(int number) {
        Optional<EntityType> our = ours.find(number);
        Optional<EntityType> their = theirs.find(number);
        if (our.isEmpty() || their.isEmpty()) {
            return (NodeType) our.or(() -> their).orElseThrow();
        }
        var a = (NodeType) our.get();
        var b = (NodeType) their.get();
        var old = (NodeType) base.find(number).orElseGet(() -> firstVersion.apply(number));
        return new NodeType(
                number,
                pick(old.name(), a.name(), b.name(), a.name()),
                pick(old.interfaces(), a.interfaces(), b.interfaces(), a.name()),
                shape(old, a, b),
                pick(old.annotations(), a.annotations(), b.annotations(), a.name()));
    }

    private EdgeType edge(int number) {
        Optional<EntityType> our = ours.find(number);
        Optional<EntityType> their = theirs.find(number);
        var a = (EdgeType) our.or(() -> their).orElseThrow();
        var b = (EdgeType) their.orElse(a);
        var old = (EdgeType) base.find(number).orElseGet(() -> firstVersion.apply(number));
        return new EdgeType(
                number,
                a.name(),
                pick(old.declaration(), a.declaration(), b.declaration(), a.name()),
                end(a, true),
                end(a, false),
                pick(old.rules(), a.rules(), b.rules(), a.name()),
                shape(old, a, b),
                pick(old.annotations(), a.annotations(), b.annotations(), a.name()));
    }

    private static RowDefinition shape(EntityType base, EntityType ours, EntityType theirs) {
        String type = ours.name() + ".";
        List<Property> properties =
                merged(
                        base.properties(),
                        ours.properties(),
                        theirs.properties(),
                        Property::number,
                        type);
        refuseTwice(properties.stream().map(Property::name).toList(), type);
        List<Constraint> constraints = constraints(base, ours, theirs);
        List<Integer> numbers = properties.stream().map(Property::number).toList();
        if (!constraints.stream().allMatch(each -> numbers.containsAll(each.properties()))) {
            throw new BothChanged("a property of %s or its rules".formatted(ours.name()));
        }
        var conversions = new HashMap<>(theirs.shape().conversions());
        conversions.putAll(ours.shape().conversions());
        return new RowDefinition(
                properties,
                ours.key().stream().map(Property::number).toList(),
                constraints,
                ours.shape().next().max(theirs.shape().next()),
                conversions);
    }

    private static List<Constraint> constraints(
            EntityType base, EntityType ours, EntityType theirs) {
        // a relaxed range is a new constraint, so changes of both sides are only visible at the
        // property
        for (Property property : ours.properties()) {
            int number = property.number();
            var _ =
                    pick(
                            ranges(base, number),
                            ranges(ours, number),
                            ranges(theirs, number),
                            ours.name() + "." + property);
        }
        List<Constraint> all =
                merged(
                        base.constraints(),
                        ours.constraints(),
                        theirs.constraints(),
                        Constraint::number,
                        ours.name() + ".");
        // every merge keeps the same one of two rules that both sides added: the entries of the
        // other one are no longer maintained, so it must not be used again
        var once = new LinkedHashMap<Constraint, Constraint>();
        all.forEach(each ->
                once.merge(each.numbered(0), each, (a, b) -> a.number() < b.number() ? a : b));
        return List.copyOf(once.values());
    }

    private static List<Constraint> ranges(EntityType type, int property) {
        return type.constraints().stream()
                .filter(each ->
                        each instanceof Constraint.Range range && range.property() == property)
                .map(each -> each.numbered(0))
                .toList();
    }

    private static void refuseTwice(List<String> names, String type) {
        for (int i = 0; i < names.size(); i++) {
            if (names.subList(0, i).contains(names.get(i))) {
                throw new BothChanged(
                        "have their own " + type + names.get(i),
                        "give it another name on one of them with @rename_from");
            }
        }
    }

    private static <T, K> List<T> merged(
            List<T> base, List<T> ours, List<T> theirs, Function<T, K> key, String what) {
        Map<K, T> old = byKey(base, key);
        Map<K, T> our = byKey(ours, key);
        Map<K, T> their = byKey(theirs, key);
        var all = new LinkedHashMap<>(our);
        their.forEach(all::putIfAbsent);
        var merged = new ArrayList<T>();
        all.forEach((id, part) -> {
            @Nullable T picked = pick(old.get(id), our.get(id), their.get(id), what + part);
            if (picked != null) {
                merged.add(picked);
            }
        });
        return merged;
    }

    private static <T, K> Map<K, T> byKey(List<T> parts, Function<T, K> key) {
        var byKey = new LinkedHashMap<K, T>();
        parts.forEach(part -> byKey.put(key.apply(part), part));
        return byKey;
    }

    private static <T extends @Nullable Object> T pick(T base, T ours, T theirs, String what) {
        if (Objects.equals(theirs, base) || Objects.equals(theirs, ours)) {
            return ours;
        }
        if (Objects.equals(ours, base)) {
            return theirs;
        }
        throw new BothChanged(what);
    }
}
