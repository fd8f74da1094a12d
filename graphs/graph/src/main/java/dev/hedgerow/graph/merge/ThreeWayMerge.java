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
import dev.hedgerow.graph.load.tables.JoinedRow;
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
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
 * Merging", TSE 2002). So do two equal ones, if a side has computed its value from the old one
 * ({@link ConcurrentUpdates}).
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
    private final Choices choices;
    private final Sums sums;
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
            Choices choices,
            MergeRequest request,
            Violations violations,
            MergePreview.Page listing) {

        this.sides = sides;
        this.request = request;
        this.choices = choices;
        this.sums = new Sums(sides);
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

    Choices choices() {
        return choices;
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
            silent = new ThreeWayMerge(sides, choices, request, violations.fresh(), unlisted);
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
        boolean movesBase = ours != null && theirs != null && sums.moveBaseOf(row.ref());
        if ((Objects.equals(theirs, base) && (!movesBase || row.areTwo()))
                || (ours == null && theirs == null)
                || !(deletesRecreated || collisions.accept(row))) {
            return ours;
        }
        if (row.areTwo() && base != null && row.joins().isEmpty()) {
            return theirs;
        }
        if (!movesBase
                && (Objects.equals(ours, base)
                        || (Objects.equals(ours, theirs) && !canBeComputed(row)))) {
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

    private boolean canBeComputed(RowVersions row) {
        return !Schema.isSystem(rowMapper.typeName(row.ref())) && sides.updates().computesAny();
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

    SideNames names() {
        return SideNames.of(request);
    }

    private String againstDeletion(RowVersions row, String change) {
        boolean isOurs = row.ours() == null;
        return "it was %s %s and %s %s"
                .formatted(
                        isOurs ? "deleted" : change,
                        names().ours(),
                        isOurs ? change : "deleted",
                        names().theirs());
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
            record(row.joins().stream().limit(1).map(Incarnations::chosen).toList());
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

    /** Whether a side has computed a property from its old value. A key has no old value. */
    private boolean isComputed(RowVersions row, String name) {
        if (!canBeComputed(row)) {
            return false;
        }
        EntityType type = rowMapper.of(row.ref()).type();
        boolean isKey =
                OpenRow.isOpen(type)
                        ? row.base() == null
                                && !Collections.disjoint(
                                        OpenRow.of(Objects.requireNonNull(row.ours())).identity(),
                                        OpenRow.identity(List.of(), Set.of(name)))
                        : type.key().stream().anyMatch(each -> each.name().equals(name));
        return !isKey && sides.updates().computes(row.ref(), type, name);
    }

    /** The value of the side that has changed a property, or of its conflict if both have. */
    private @Nullable Object merged(
            RowVersions row, String name, Supplier<Part> part, Versions stored) {
        Object base = stored.base();
        if (sums.moveBaseOf(row.ref())) {
            if (part.get().policy() == MergePolicy.SUM) {
                base = sums.base(row.ref(), name, base);
            } else if (!Objects.equals(stored.ours(), stored.theirs())
                    && sums.isDisputed(row.ref(), name)) {
                base = JoinedRow.UNSETTLED;
            }
        }
        if (Objects.equals(base, stored.theirs())) {
            return stored.ours();
        }
        if (Objects.equals(base, stored.ours())) {
            return stored.theirs();
        }
        return areEqual(part.get(), stored) && !isComputed(row, name)
                ? stored.ours()
                : settle(row, part.get(), stored);
    }

    private static boolean areEqual(Part part, Versions values) {
        return Objects.equals(values.ours(), values.theirs())
                || (part.isInMap() && OpenMerge.areEqual(values.ours(), values.theirs()));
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
            Supplier<Part> part =
                    () -> {
                        MergePolicy policy =
                                target.find(row.ref().type())
                                        .flatMap(type -> type.shape().find(number))
                                        .map(Property::merge)
                                        .orElse(MergePolicy.MANUAL);
                        return new Part(property.name(), property, policy);
                    };
            // the text of one stored query with the parameters of another is one that nobody wrote
            boolean isInseparable =
                    own.name().equals(Schema.QUERIES)
                            && !Objects.equals(values.ours(), values.theirs());
            merged.compute(
                    number,
                    (_, _) ->
                            isInseparable
                                    ? settle(row, part.get(), values)
                                    : merged(row, property.name(), part, values));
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
                            takesTheirs
                                    ? values.merged(values::theirs)
                                    : mergedByName(row, labels, name, values));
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

    private @Nullable Object mergedByName(
            RowVersions row, List<String> labels, String name, Versions values) {
        Supplier<Part> part =
                () -> {
                    EntityType type = target.find(row.ref().type()).orElseThrow();
                    return new Part(
                            name,
                            type.shape().property(OpenRow.PROPERTIES),
                            OpenMerge.policy(type, labels, name, values.ours(), values.theirs()));
                };
        Object value = merged(row, name, part, values);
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

        /** A copy of a row with another value of this property. */
        Map<Integer, Object> set(Map<Integer, Object> row, @Nullable Object value) {
            var copy = new LinkedHashMap<>(row);
            var properties = new TreeMap<String, Object>(OpenMerge.properties(row));
            properties.compute(name, (_, _) -> value);
            copy.compute(
                    stored.number(),
                    (_, _) -> isInMap() ? OpenValues.ByName.of(properties) : value);
            return copy;
        }
    }

    private @Nullable Object settle(RowVersions row, Part part, Versions values) {
        String id = conflicts.idOf(row, part.name());
        String resolved = conflicts.resolvedId(row, part.name());
        Resolution.Choice choice =
                conflicts.choice(
                        resolved,
                        () -> digest(row, part),
                        () -> sum(row, part, values).isPresent());
        boolean converts =
                !(values.ours() instanceof RowConverter.Failed
                        || values.theirs() instanceof RowConverter.Failed);
        // What a policy merges is no conflict, so the side for all conflicts does not replace it.
        boolean followsPolicy = choice == null || !conflicts.isResolved(resolved);
        if (followsPolicy && part.policy() == MergePolicy.SUM) {
            Optional<Object> sum = sum(row, part, values).flatMap(each -> valid(row, part, each));
            if (sum.isPresent()
                    && (!areEqual(part, values)
                            || sums.areTwoUpdates(row.ref(), part.name(), sides.updates()))) {
                return sum.get();
            }
        } else if (followsPolicy && part.policy() != MergePolicy.MANUAL && converts) {
            return MergedValue.of(part.policy(), values.ours(), values.theirs());
        }
        conflicts.add(id, choice, () -> conflict(row, part, values));
        return switch (choice) {
            case null -> values.ours();
            case Resolution.Ours _ -> values.ours();
            case Resolution.Theirs _ -> values.theirs();
            case Resolution.Base _ -> {
                if (!hasBase(part, values)) {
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
            case Resolution.Value(Object raw) -> typed(row, part, raw, violations);
            case Resolution.Sum _ -> {
                Optional<Object> sum = sum(row, part, values);
                if (sum.isEmpty()) {
                    violations.add(
                            id,
                            "cannot choose sum: both sides and a known base must be numbers",
                            OTHER_CHOICE);
                }
                yield sum.isEmpty() ? values.ours() : typed(row, part, sum.get(), violations);
            }
        };
    }

    /** Empty if the conflict is not one of numbers. */
    private Optional<Object> sum(RowVersions row, Part part, Versions values) {
        return values.ours() instanceof Number
                        && values.theirs() instanceof Number
                        && !row.ref().isHidden()
                        && !sums.canRepeatMigration()
                ? MergedValue.sum(
                        sums.base(row.ref(), part.name(), values.base()),
                        values.ours(),
                        values.theirs())
                : Optional.empty();
    }

    /** A new value in the type of its property; empty if it breaks a rule. */
    private Optional<Object> valid(RowVersions row, Part part, Object raw) {
        Violations problems = violations.fresh();
        return Optional.ofNullable(typed(row, part, raw, problems)).filter(_ -> problems.isEmpty());
    }

    private List<MergeConflict.Choice> choices(RowVersions row, Part part, Versions values) {
        var offered =
                new EnumMap<MergeConflict.Choice, Optional<Object>>(MergeConflict.Choice.class);
        offered.put(MergeConflict.Choice.OURS, Optional.ofNullable(values.ours()));
        offered.put(MergeConflict.Choice.THEIRS, Optional.ofNullable(values.theirs()));
        if (hasBase(part, values)) {
            offered.put(MergeConflict.Choice.BASE, Optional.ofNullable(values.base()));
        }
        sum(row, part, values)
                .flatMap(each -> valid(row, part, each))
                .ifPresent(sum -> offered.put(MergeConflict.Choice.SUM, Optional.of(sum)));
        return choices.of(
                row, value -> part.set(Objects.requireNonNull(row.ours()), value), offered);
    }

    private static boolean hasBase(Part part, Versions values) {
        return !JoinedRow.UNSETTLED.equals(values.base())
                && (values.base() != null || !part.isRequired());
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
                        "%s: both branches changed %s%s"
                                .formatted(
                                        conflicts.caption(row),
                                        part.name(),
                                        Objects.equals(values.ours(), values.theirs())
                                                ? " to the same value, but it was computed from the old one, so keeping it can lose an update"
                                                : ""),
                        conflicts.open(row),
                        List.of(),
                        choices(row, part, values)),
                row,
                part.stored().number());
    }

    private static Side shown(@Nullable Object value) {
        return Side.of(value instanceof RowConverter.Failed failed ? failed.input() : value);
    }

    /** Converts and checks a value that no side has written, such as a sum. */
    private @Nullable Object typed(
            RowVersions row, Part part, @Nullable Object raw, Violations problems) {
        String id = conflicts.idOf(row, part.name());
        Object input = part.isInMap() ? Collections.singletonMap(part.name(), raw) : raw;
        switch (Values.typed(part.stored(), input, id)) {
            case Values.Refused(var violation) -> {
                problems.add(violation);
                return null;
            }
            case Values.Typed(Map<?, ?> one) when part.isInMap() -> {
                return one.get(part.name());
            }
            case Values.Typed(Object value) -> {
                var given =
                        Collections.<Integer, @Nullable Object>singletonMap(
                                part.stored().number(), value);
                if (rowMapper.of(row.ref()).check().checkTyped(given, id, RowCheck.Mode.PARTIAL)
                        instanceof RowCheck.Refused(var all)) {
                    all.forEach(problems::add);
                }
                return value;
            }
        }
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

    /** Whether a relationship that ours lacks stays, although an end is missing. */
    boolean keepsWithoutEnd(RowVersions row) {
        String problem =
                row.base() == null
                        ? "it was added " + names().theirs()
                        : againstDeletion(row, "changed");
        Resolution.Choice choice = wholeRow(row, MergeConflict.Kind.DELETED_AND_CHANGED, problem);
        return choice instanceof Resolution.Theirs
                || (choice instanceof Resolution.Base && row.base() != null);
    }

    /** Checks and records a node that returns against its deletion. */
    Map<Integer, Object> returned(RowVersions row, Map<Integer, Object> values) {
        recordReturn(row, values);
        return checked(row.ref(), values);
    }

    /**
     * Whether the base is in the history of the target, which that of a cherry-pick need not be.
     */
    boolean hasOwnBase() {
        return request.source() != MergeRequest.Source.CHERRY_PICK;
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
        return ofWholeRows(id, choice, hasBase(row, kind));
    }

    private boolean hasBase(RowVersions row, MergeConflict.Kind kind) {
        return kind != MergeConflict.Kind.ID_COLLISION && !row.isRecreated() && hasWholeBase(row);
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
            case Resolution.Value _, Resolution.Sum _ -> {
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
                        List.of(mentions),
                        choices.of(row, hasBase(row, kind))),
                row,
                RowVersions.WHOLE_ROW);
    }
}
