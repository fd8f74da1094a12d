package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeConflict.Mention;
import dev.hedgerow.graph.MergeConflict.Side;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.load.JoinedRow;
import dev.hedgerow.graph.merge.Conflicts.ConflictRow;
import dev.hedgerow.graph.merge.value.MergedValue;
import dev.hedgerow.graph.merge.value.OpenMerge;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Property.MergePolicy;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The three-way merge of one node or relationship, property by property: the side that differs from
 * the base wins, and two different changes conflict (Mens, "A State-of-the-Art Survey on Software
 * Merging", TSE 2002).
 */
final class ThreeWayMerge {

    private static final String OTHER_CHOICE = "choose ours, theirs or a value";

    /** Stands for the labels of a node where the name of a property is expected. */
    private static final String LABELS = ":labels";

    private final MergeSides sides;
    private final RowMapper rowMapper;
    private final Schema target;
    private final Violations violations;
    private final Conflicts conflicts;
    private final Collisions collisions;
    private final MergeRequest request;
    private final boolean isRevert;
    private Consumer<Ref.NodeRef> joins = _ -> {};
    private Consumer<RowVersions> absorbed = _ -> {};
    private @Nullable ThreeWayMerge silent;

    /**
     * The merge policies of the target branch apply, so that the merged branch cannot resolve its
     * own conflicts.
     */
    ThreeWayMerge(
            MergeSides sides,
            MergeRequest request,
            Violations violations,
            MergePreview.Page listing) {

        this.sides = sides;
        this.request = request;
        this.rowMapper = sides.rows();
        this.target = sides.schemas().target();

        this.violations = violations;
        this.conflicts = new Conflicts(rowMapper, request, violations, listing);
        this.isRevert = request.source() == MergeRequest.Source.REVERT;
        this.collisions = new Collisions(sides, conflicts.isOfBranches(), this::settleCollision);
    }

    /** Passes on the rows of {@code RetiredId} that the merge must insert. Rows can repeat. */
    void onJoin(Consumer<Ref.NodeRef> rows) {
        joins = rows;
    }

    /** Passes on the nodes that both sides have created, and whose join leaves ours as it is. */
    void onAbsorbed(Consumer<RowVersions> nodes) {
        absorbed = nodes;
    }

    Conflicts conflicts() {
        return conflicts;
    }

    /** Whether their side wins a conflict of whole rows. */
    boolean takesTheirs(RowVersions row) {
        return conflicts.choice(
                        rowMapper.key(row.ref()).toString(),
                        () -> conflicts.digest(row, RowVersions.WHOLE_ROW))
                instanceof Resolution.Theirs;
    }

    /** A merge with the same results, whose conflicts, violations and joins are not reported. */
    ThreeWayMerge silent() {
        if (silent == null) {
            var unlisted =
                    new MergePreview.Page(MergePreview.Page.FIRST.changes(), 0, Optional.empty());
            silent = new ThreeWayMerge(sides, request, violations.fresh(), unlisted);
        }
        return silent;
    }

    /**
     * The merged row, checked against the rules that only one side had. In a conflict, it has our
     * value.
     */
    @Nullable Map<Integer, Object> merge(RowVersions row) {
        ResourceAccount.current().checkpoint();
        Map<Integer, Object> merged = choose(row);
        if (row.ref() instanceof Ref.NodeRef
                && row.isCreatedTwice()
                && !row.areTwo()
                && Objects.equals(merged, row.ours())) {
            absorbed.accept(row);
        }
        // a cherry-pick that changes nothing makes no commit
        if (!row.areTwo() && (conflicts.isOfBranches() || !Objects.equals(merged, row.ours()))) {
            record(row.joins());
        }
        if (isRevert
                ? row.ours() == null
                : row.base() != null
                        && (row.ours() == null || row.theirs() == null)
                        && !row.isRecreated()) {
            recordReturn(row, merged);
        }
        return merged == null ? null : checked(row.ref(), merged);
    }

    /** Checks a row that the result has. */
    Map<Integer, Object> checked(Ref ref, Map<Integer, Object> row) {
        return sides.schemas().checked(ref, row, violations);
    }

    private @Nullable Map<Integer, Object> choose(RowVersions row) {
        var base = row.base();
        var ours = row.ours();
        var theirs = row.theirs();
        // such a deletion adds nothing to recreated ends, and its own conflict names the row
        boolean deletesRecreated = row.isRecreated() && theirs == null;
        if (Objects.equals(theirs, base)
                || (ours == null && theirs == null)
                || !(deletesRecreated || collisions.accept(row))) {
            return ours;
        }
        if (row.areTwo() && base != null && row.joins().isEmpty()) {
            return theirs;
        }
        if (Objects.equals(ours, base) || Objects.equals(ours, theirs)) {
            return theirs;
        }
        if (row.ref().type() == Schema.BASELINE.number()) {
            return mergeBaseline(row);
        }
        if (ours == null || theirs == null) {
            String problem =
                    againstDeletion(
                            row, row.isRecreated() ? "deleted and created again" : "changed");
            return switch (wholeRow(row, MergeConflict.Kind.DELETED_AND_CHANGED, problem)) {
                case Resolution.Theirs _ -> theirs;
                case Resolution.Base _ -> base;
                case null, default -> ours;
            };
        }
        return rowMapper.of(row.ref()).isOpen()
                ? byName(row, ours, theirs, row.areTwo())
                : properties(row, ours, theirs);
    }

    /** A baseline follows its visible row, whose conflicts are recorded when that row is merged. */
    private @Nullable Map<Integer, Object> mergeBaseline(RowVersions row) {
        Ref subject = Baseline.subject(row.ref());
        if (rowMapper.schema().find(subject.type()).isEmpty()) {
            return row.ours();
        }
        Map<Integer, Object> visible = silent().choose(sides.versions(subject));
        try (var datasets = new Datasets(sides.schemas().context(), sides.ours(), rowMapper)) {
            return datasets.baseline(row.ref().tuple().string(0))
                    .merge(subject, row.base(), row.ours(), row.theirs(), visible);
        }
    }

    private static String againstDeletion(RowVersions row, String change) {
        return row.ours() == null
                ? "it was deleted here and %s there".formatted(change)
                : "it was %s here and deleted there".formatted(change);
    }

    /**
     * Whether a row of {@link RecreatedRows} loses against the deletion of its original. Without a
     * resolution, the conflict is recorded.
     */
    boolean discardsRecreated(RowVersions row) {
        String problem = againstDeletion(row, "deleted and created again under a new id");
        Resolution.Choice choice = wholeRow(row, MergeConflict.Kind.DELETED_AND_CHANGED, problem);
        return row.ours() == null
                ? choice instanceof Resolution.Ours
                : choice instanceof Resolution.Theirs;
    }

    private boolean settleCollision(RowVersions row, String problem) {
        boolean takesTheirs =
                wholeRow(row, MergeConflict.Kind.ID_COLLISION, problem)
                        instanceof Resolution.Theirs;
        if (takesTheirs) {
            record(row.joins());
        } else {
            recordReturn(row, row.ours());
        }
        return takesTheirs;
    }

    private void recordReturn(RowVersions row, @Nullable Map<Integer, Object> kept) {
        // only the merge of a branch takes the deletion into the history of the target
        if (rowMapper.of(row.ref()).isOpen() && (conflicts.isOfBranches() || row.ours() == null)) {
            record(Incarnations.returned(kept));
        }
    }

    private void record(List<UUID> ids) {
        for (UUID id : ids) {
            Ref.NodeRef retired = rowMapper.retired(id);
            if (!sides.ours().has(retired)) {
                joins.accept(retired);
            }
        }
    }

    private Map<Integer, Object> properties(
            RowVersions row, Map<Integer, Object> ours, Map<Integer, Object> theirs) {
        var merged = new LinkedHashMap<Integer, Object>(ours);
        EntityType own = rowMapper.of(row.ref()).type();
        for (Property property : own.properties()) {
            int number = property.number();
            var values =
                    new Versions(
                            row.base() == null ? null : row.base().get(number),
                            ours.get(number),
                            theirs.get(number));
            Supplier<@Nullable Object> conflict =
                    () -> {
                        MergePolicy policy =
                                target.find(row.ref().type())
                                        .flatMap(type -> type.shape().find(number))
                                        .map(Property::merge)
                                        .orElse(MergePolicy.MANUAL);
                        return settle(row, new Part(property.name(), property, policy), values);
                    };
            // the text of one stored query with the parameters of another is one that nobody wrote
            boolean isInseparable =
                    own.name().equals(Schema.QUERIES)
                            && !Objects.equals(values.ours(), values.theirs());
            merged.compute(
                    number, (_, _) -> isInseparable ? conflict.get() : values.merged(conflict));
        }
        for (RowDefinition.ComputedVector each : own.shape().computedVectors()) {
            int vector = each.vector().number();
            if (Stream.of(ours, theirs)
                    .noneMatch(side ->
                            Objects.equals(side.get(vector), merged.get(vector))
                                    && !each.isOutdated(side, merged))) {
                merged.remove(vector);
            }
        }
        return merged;
    }

    /**
     * Merges an entity of an open graph. If both sides have created it, the base is empty.
     *
     * @param takesTheirs whether their values win conflicts
     */
    private Map<Integer, Object> byName(
            RowVersions row,
            Map<Integer, Object> ours,
            Map<Integer, Object> theirs,
            boolean takesTheirs) {
        EntityType type = rowMapper.of(row.ref()).type();
        OpenRow our = OpenRow.of(ours);
        OpenRow their = OpenRow.of(theirs);
        List<String> labels =
                Stream.concat(our.labels().stream(), their.labels().stream()).distinct().toList();
        var properties = new TreeMap<String, Object>(their.properties());
        properties.putAll(our.properties());
        Function<String, Versions> versions =
                name ->
                        new Versions(
                                OpenMerge.properties(row.base()).get(name),
                                our.properties().get(name),
                                their.properties().get(name));
        Map<String, String> leaders =
                target.find(row.ref().type())
                        .map(own -> OpenMerge.leaders(own, labels))
                        .orElse(Map.of());
        properties.keySet().removeAll(leaders.keySet());
        for (String name : List.copyOf(properties.keySet())) {
            Versions values = versions.apply(name);
            properties.compute(
                    name,
                    (_, _) ->
                            values.merged(() ->
                                    takesTheirs
                                            ? values.theirs()
                                            : settleByName(row, labels, name, values)));
        }
        leaders.forEach((name, leader) -> {
            Object taken = properties.get(leader);
            properties.compute(
                    name, (_, _) -> versions.apply(name).following(versions.apply(leader), taken));
        });
        Object base = row.base() == null ? null : row.base().get(OpenRow.LABELS);
        List<String> merged =
                JoinedRow.UNSETTLED.equals(base)
                                && !ValueMap.setOf(our.labels())
                                        .equals(ValueMap.setOf(their.labels()))
                        ? OpenRow.names(
                                settle(
                                        row,
                                        new Part(
                                                LABELS,
                                                type.shape().property(OpenRow.LABELS),
                                                MergePolicy.MANUAL),
                                        new Versions(base, our.labels(), their.labels())))
                        : OpenMerge.labels(OpenRow.names(base), our.labels(), their.labels());
        return new OpenRow(our.id(), merged, our.identity(), OpenValues.ByName.of(properties))
                .values(type instanceof NodeType);
    }

    private @Nullable Object settleByName(
            RowVersions row, List<String> labels, String name, Versions values) {
        EntityType type = target.find(row.ref().type()).orElseThrow();
        MergePolicy policy = OpenMerge.policy(type, labels, name, values.ours(), values.theirs());
        var part = new Part(name, type.shape().property(OpenRow.PROPERTIES), policy);
        Object value =
                OpenMerge.areEqual(values.ours(), values.theirs())
                        ? values.ours()
                        : settle(row, part, values);
        return value == null ? null : OpenValues.stored(value);
    }

    /** The three versions of a property's value. */
    private record Versions(@Nullable Object base, @Nullable Object ours, @Nullable Object theirs) {
        /** The value of the side that has changed it, or of the conflict if both have. */
        @Nullable Object merged(Supplier<@Nullable Object> conflict) {
            return Objects.equals(theirs, ours) || Objects.equals(base, theirs)
                    ? ours
                    : Objects.equals(base, ours) ? theirs : conflict.get();
        }

        /**
         * The value of the side whose value of another property the merge has taken. There is no
         * conflict: if that does not tell a side, and both have changed this one, ours stays.
         */
        @Nullable Object following(Versions leader, @Nullable Object taken) {
            if (Objects.equals(leader.ours(), leader.theirs())) {
                return merged(() -> ours);
            }
            if (Objects.equals(taken, leader.theirs())) {
                return theirs;
            }
            boolean takesBase =
                    !Objects.equals(taken, leader.ours()) && Objects.equals(taken, leader.base());
            return takesBase && !JoinedRow.UNSETTLED.equals(base) ? base : ours;
        }
    }

    /**
     * What can have a conflict within a row.
     *
     * @param stored the property itself, or the map that has it
     */
    private record Part(String name, Property stored, MergePolicy policy) {
        boolean isInMap() {
            return stored.type() instanceof ValueType.OpenMap;
        }

        boolean isRequired() {
            return !isInMap() && !stored.nullable();
        }
    }

    private @Nullable Object settle(RowVersions row, Part part, Versions values) {
        String id = conflicts.idOf(row, part.name());
        String resolved = conflicts.resolvedId(row, part.name());
        Resolution.Choice choice = conflicts.choice(resolved, () -> digest(row, part));
        boolean converts =
                !(values.ours() instanceof RowConverter.Failed
                        || values.theirs() instanceof RowConverter.Failed);
        if (choice == null && part.policy() != MergePolicy.MANUAL && converts) {
            return MergedValue.of(part.policy(), values.ours(), values.theirs());
        }
        conflicts.add(id, choice, () -> conflict(row, part, values));
        return switch (choice) {
            case null -> values.ours();
            case Resolution.Ours _ -> values.ours();
            case Resolution.Theirs _ -> values.theirs();
            case Resolution.Base _ -> {
                if (JoinedRow.UNSETTLED.equals(values.base())
                        || (values.base() == null && part.isRequired())) {
                    violations.add(
                            id, "cannot choose base: the merge base has no value", OTHER_CHOICE);
                    yield values.ours();
                }
                yield values.base();
            }
            case Resolution.Value _ when row.ref().isHidden() -> {
                violations.add(
                        id,
                        row.ref().type() == Schema.MIGRATION.number()
                                ? "only apply can record a migration"
                                : "only imports can write a mapping",
                        "choose ours or theirs");
                yield values.ours();
            }
            case Resolution.Value(Object raw) when part.isInMap() ->
                    typed(part.stored(), Collections.singletonMap(part.name(), raw), id)
                                    instanceof Map<?, ?> one
                            ? one.get(part.name())
                            : null;
            case Resolution.Value(Object raw) -> typed(part.stored(), raw, id);
        };
    }

    private String digest(RowVersions row, Part part) {
        String name = part.name();
        return conflicts.digest(
                part.isInMap()
                        ? new RowVersions(
                                row.ref(),
                                OpenMerge.only(row.base(), name),
                                OpenMerge.only(row.ours(), name),
                                OpenMerge.only(row.theirs(), name))
                        : row,
                part.stored().number());
    }

    private ConflictRow conflict(RowVersions row, Part part, Versions values) {
        EntityKey key = rowMapper.key(row.ref());
        Object base = JoinedRow.UNSETTLED.equals(values.base()) ? null : values.base();
        return new ConflictRow(
                new MergeConflict(
                        key + "." + part.name(),
                        MergeConflict.Kind.PROPERTY,
                        key,
                        Optional.of(part.name()),
                        shown(base),
                        shown(values.ours()),
                        shown(values.theirs()),
                        digest(row, part),
                        "%s: both branches changed %s"
                                .formatted(conflicts.caption(row), part.name()),
                        conflicts.open(row),
                        List.of()),
                row,
                part.stored().number());
    }

    private static Side shown(@Nullable Object value) {
        return Side.of(value instanceof RowConverter.Failed failed ? failed.input() : value);
    }

    private @Nullable Object typed(Property property, @Nullable Object raw, String id) {
        return switch (Values.typed(property, raw, id)) {
            case Values.Typed(Object value) -> value;
            case Values.Refused(var violation) -> {
                violations.add(violation);
                yield null;
            }
        };
    }

    /**
     * Whether their version replaces the whole row. Without a resolution, the conflict is recorded.
     */
    boolean settleWhole(RowVersions row, String problem, Mention... mentions) {
        if (wholeRow(row, MergeConflict.Kind.DELETED_AND_CHANGED, problem, mentions)
                instanceof Resolution.Theirs) {
            return true;
        }
        recordReturn(row, row.ours());
        return false;
    }

    /** The choice for a conflict of whole rows; null if there is none. */
    Resolution.@Nullable Choice wholeRow(
            RowVersions row, MergeConflict.Kind kind, String problem, Mention... mentions) {
        EntityKey key = rowMapper.key(row.ref());
        String id = key.toString();
        // a policy for all conflicts must not fuse two entities
        Resolution.Choice choice =
                kind == MergeConflict.Kind.ID_COLLISION && !conflicts.isResolved(id)
                        ? null
                        : conflicts.choice(id, () -> conflicts.digest(row, RowVersions.WHOLE_ROW));
        conflicts.add(id, choice, () -> conflict(row, key, kind, problem, mentions));
        return ofWholeRows(
                id,
                choice,
                kind != MergeConflict.Kind.ID_COLLISION && !row.isRecreated() && hasWholeBase(row));
    }

    /** The choice if it applies to whole rows; otherwise null, with a violation. */
    Resolution.@Nullable Choice ofWholeRows(
            String id, Resolution.@Nullable Choice choice, boolean hasBase) {
        return switch (choice) {
            case null -> null;
            case Resolution.Ours _, Resolution.Theirs _ -> choice;
            case Resolution.Base _ -> {
                if (!hasBase) {
                    violations.add(
                            id,
                            "cannot choose base: the branches have no common row",
                            "choose ours or theirs");
                    yield null;
                }
                yield choice;
            }
            case Resolution.Value _ -> {
                violations.add(
                        id,
                        "a whole-row conflict cannot be resolved with a value",
                        "choose ours, theirs or base");
                yield null;
            }
        };
    }

    /**
     * A virtual base can have disputed values, and one with another schema can lack required ones.
     */
    boolean hasWholeBase(RowVersions row) {
        Map<Integer, Object> base = row.base();
        return base == null
                || (base.equals(JoinedRow.settled(base))
                        && rowMapper.of(row.ref()).type().properties().stream()
                                .allMatch(each ->
                                        each.nullable() || base.containsKey(each.number())));
    }

    private ConflictRow conflict(
            RowVersions row,
            EntityKey key,
            MergeConflict.Kind kind,
            String problem,
            Mention... mentions) {
        return new ConflictRow(
                new MergeConflict(
                        key.toString(),
                        kind,
                        key,
                        Optional.empty(),
                        Side.of(
                                rowMapper.entity(
                                        row.ref(),
                                        RowConverter.shown(JoinedRow.settled(row.base())))),
                        Side.of(rowMapper.entity(row.ref(), RowConverter.shown(row.ours()))),
                        Side.of(rowMapper.entity(row.ref(), RowConverter.shown(row.theirs()))),
                        conflicts.digest(row, RowVersions.WHOLE_ROW),
                        conflicts.caption(row) + ": " + problem,
                        conflicts.open(row),
                        List.of(mentions)),
                row,
                RowVersions.WHOLE_ROW);
    }
}
