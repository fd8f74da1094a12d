package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeConflict.Side;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.load.tables.JoinedRow;
import dev.hedgerow.graph.merge.Conflicts.ConflictRow;
import dev.hedgerow.graph.merge.value.OpenMerge;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges a relationship of which a node may have only one like a property of that node.
 *
 * <p>The ends of a relationship are its key, so a move is a deletion and an insertion, and two
 * moves share no row that could conflict. If both sides have set, moved or deleted such a
 * relationship differently, up to three rows form one {@link Dispute}. A state with several of
 * them, from before the limit, has no such value: its rows merge one by one, and the limit is
 * checked afterwards.
 */
public final class ToOneRelationships {
    private final MergeSides sides;
    private final RowMapper rows;
    private final ThreeWayMerge threeWay;

    /** The relationship that one state has. */
    public record Version(EdgeRef edge, Map<Integer, Object> values) {}

    /**
     * The relationships of a node in the three states; null for none.
     *
     * @param isUnsettled whether several merge bases dispute it too, so that there is no base
     */
    record Dispute(
            RowVersions source,
            @Nullable Version base,
            @Nullable Version ours,
            @Nullable Version theirs,
            boolean isUnsettled) {
        /** One row that theirs has changed, with which the merge reports the conflict. */
        EdgeRef first() {
            return Objects.requireNonNull(theirs != null ? theirs : base != null ? base : ours)
                    .edge();
        }

        /** The values of a relationship after a choice; null if the node then has another one. */
        @Nullable Map<Integer, Object> result(Resolution.Choice choice, EdgeRef edge) {
            Version winner = chosen(choice, base, ours, theirs);
            return winner != null && winner.edge().equals(edge) ? winner.values() : null;
        }

        Stream<Version> versions() {
            return Stream.of(base, ours, theirs).filter(Objects::nonNull);
        }
    }

    ToOneRelationships(MergeSides sides, ThreeWayMerge threeWay) {
        this.sides = sides;
        this.rows = sides.rows();
        this.threeWay = threeWay;
    }

    /**
     * The dispute to which a relationship belongs.
     *
     * @param isInOurs rules out new nodes before anything else is read
     */
    Optional<Dispute> find(RowVersions row, Predicate<NodeRef> isInOurs) {
        var edge = (EdgeRef) row.ref();
        if (!canBeToOne(edge)
                || (row.ours() != null
                        && row.ours().equals(row.base())
                        && !sides.base().isVirtual())
                || !isInOurs.test(source(edge))) {
            return Optional.empty();
        }
        boolean isUnsettled = sides.base().isVirtual() && isUnsettled(edge);
        List<Version> ours = ours(edge);
        List<Version> base =
                isUnsettled ? List.of() : versions(sides.base().states(), edge, RowVersions::base);
        if (ours.size() > 1
                || base.size() > 1
                || (!isUnsettled && isUnchanged(base, ours, RowVersions::ours))) {
            return Optional.empty();
        }
        List<Version> theirs = theirs(edge);
        if (theirs.size() > 1
                || (!isUnsettled && isUnchanged(base, theirs, RowVersions::theirs))
                || keys(ours).equals(keys(theirs))) {
            return Optional.empty();
        }
        return Optional.of(
                        new Dispute(
                                sides.versions(source(edge)),
                                only(base),
                                only(ours),
                                only(theirs),
                                isUnsettled))
                .filter(each ->
                        isUnsettled || each.versions().map(Version::edge).distinct().count() > 1)
                .filter(each -> each.source().ours() != null && each.source().theirs() != null)
                .filter(each -> isToOne(edge, each.source()));
    }

    /** Whether the states of a virtual base have changed the relationship differently. */
    private boolean isUnsettled(EdgeRef edge) {
        return JoinedRow.UNSETTLED.equals(
                sides.base()
                        .<Object>merge(
                                state -> alternatives(state, edge).limit(2).toList(),
                                (base, one, other) ->
                                        base.equals(one)
                                                ? other
                                                : base.equals(other) ? one : JoinedRow.UNSETTLED,
                                (_, _) -> JoinedRow.UNSETTLED));
    }

    private List<Version> ours(EdgeRef edge) {
        return versions(List.of(sides.ours()), edge, RowVersions::ours);
    }

    /** Theirs has the version of the base for a row that is left out. */
    private List<Version> theirs(EdgeRef edge) {
        var states = Stream.concat(Stream.of(sides.theirs()), sides.base().states().stream());
        return versions(states.toList(), edge, RowVersions::theirs);
    }

    /** Whether the side that has deleted a relationship has another one in its place. */
    boolean isReplaced(RowVersions row) {
        var edge = (EdgeRef) row.ref();
        return canBeToOne(edge)
                && !(row.ours() == null ? ours(edge) : theirs(edge))
                        .stream().map(Version::edge).allMatch(edge::equals)
                && isToOne(edge, sides.versions(source(edge)));
    }

    private boolean canBeToOne(EdgeRef edge) {
        return rows.schema().edge(edge.type()).outgoing().max() == 1
                || !rows.labelLimits(edge).isEmpty();
    }

    private boolean isToOne(EdgeRef edge, RowVersions source) {
        return rows.isToOne(edge, () -> labels(threeWay.silent().merge(source)));
    }

    private static List<String> labels(@Nullable Map<Integer, Object> node) {
        return node == null ? List.of() : OpenRow.of(node).labels();
    }

    private NodeRef source(EdgeRef edge) {
        return rows.endOf(edge.type(), edge.from(), true);
    }

    /** The stored relationships of a state that count towards the same limit. */
    private Stream<EdgeRef> alternatives(BranchOverlay state, EdgeRef edge) {
        boolean isOpen = rows.of(edge).isOpen();
        return rows.schema().countedTogether(rows.schema().edge(edge.type()), true).stream()
                .flatMap(type -> RowMapper.outgoing(state, type.number(), edge.from()))
                .filter(each -> !isOpen || each.key().string(0).equals(edge.key().string(0)));
    }

    /** The first two such relationships of one side, whose keys are in these states. */
    private List<Version> versions(
            List<BranchOverlay> states,
            EdgeRef edge,
            Function<RowVersions, @Nullable Map<Integer, Object>> side) {
        return states.stream()
                .flatMap(state -> alternatives(state, edge))
                .distinct()
                .flatMap(each ->
                        Optional.ofNullable(side.apply(sides.stored(each)))
                                .map(values -> new Version(each, values))
                                .stream())
                .limit(2)
                .toList();
    }

    private boolean isUnchanged(
            List<Version> base,
            List<Version> now,
            Function<RowVersions, @Nullable Map<Integer, Object>> side) {
        return keys(base).equals(keys(now))
                && keys(now).stream()
                        .map(sides::versions)
                        .allMatch(row -> Objects.equals(row.base(), side.apply(row)));
    }

    private static List<EdgeRef> keys(List<Version> versions) {
        return versions.stream().map(Version::edge).toList();
    }

    private static @Nullable Version only(List<Version> versions) {
        return versions.isEmpty() ? null : versions.getFirst();
    }

    /**
     * The side that wins. In a conflict, it is ours.
     *
     * @param merge gets the conflict
     */
    Resolution.Choice settle(Dispute dispute, ThreeWayMerge merge) {
        return settle(dispute, merge, true);
    }

    /**
     * @param offersBase false if the merge itself removes the target of the base
     */
    Resolution.Choice settle(Dispute dispute, ThreeWayMerge merge, boolean offersBase) {
        Version ours = dispute.ours();
        Version theirs = dispute.theirs();
        if (ours != null && theirs != null && content(ours).equals(content(theirs))) {
            return new Resolution.Ours();
        }
        String id = merge.conflicts().idOf(dispute.source(), property(dispute));
        String resolved = merge.conflicts().resolvedId(dispute.source(), property(dispute));
        Resolution.Choice choice = merge.conflicts().choice(resolved, () -> digest(dispute));
        merge.conflicts().add(id, choice, () -> conflict(dispute, id, offersBase));
        return Objects.requireNonNullElseGet(
                merge.ofWholeRows(id, choice, hasBase(dispute)), Resolution.Ours::new);
    }

    private boolean hasBase(Dispute dispute) {
        Version base = dispute.base();
        return !dispute.isUnsettled()
                && (base == null || threeWay.hasWholeBase(sides.stored(base.edge())));
    }

    /** Whether the target can give up its relationship for that of a side. */
    private boolean canTake(Dispute dispute, MergeConflict.Choice choice) {
        Version ours = dispute.ours();
        Version other = choice == MergeConflict.Choice.THEIRS ? dispute.theirs() : dispute.base();
        return choice == MergeConflict.Choice.OURS
                || ((ours == null || threeWay.choices().canTake(ours.edge(), ours.values(), null))
                        && (other == null
                                || threeWay.choices().canTake(other.edge(), null, other.values())));
    }

    private static <T> @Nullable T chosen(
            Resolution.Choice choice, @Nullable T base, @Nullable T ours, @Nullable T theirs) {
        return switch (choice) {
            case Resolution.Theirs _ -> theirs;
            case Resolution.Base _ -> base;
            default -> ours;
        };
    }

    /**
     * If both sides have imported the reference, the baseline follows the winner. With the rows of
     * both, the next import would take the loser for a user's deletion, and remove the winner.
     *
     * @param result receives these hidden rows with their values
     */
    void settleBaselines(
            EdgeRef first, BiConsumer<RowVersions, @Nullable Map<Integer, Object>> result) {
        Dispute dispute = find(sides.versions(first), _ -> true).orElseThrow();
        Resolution.Choice choice = settle(dispute, threeWay.silent());
        try (var datasets = new Datasets(sides.schemas().context(), sides.ours(), rows)) {
            for (Dataset dataset : datasets.list()) {
                Baseline baseline = datasets.baseline(dataset.name());
                List<RowVersions> hidden =
                        dispute.versions()
                                .map(each ->
                                        sides.stored(baseline.hidden(SortKeys.of(each.edge()))))
                                .toList();
                if (dispute.isUnsettled()
                        || (hidden.stream().anyMatch(row -> !Objects.equals(row.base(), row.ours()))
                                && hidden.stream()
                                        .anyMatch(row ->
                                                !Objects.equals(row.base(), row.theirs())))) {
                    hidden.forEach(row ->
                            result.accept(
                                    row, chosen(choice, row.base(), row.ours(), row.theirs())));
                }
            }
        }
    }

    /** Both sides can create the same relationship under different ids. */
    private List<?> content(Version version) {
        EdgeRef edge = version.edge();
        EntityType type = rows.of(edge).type();
        boolean hasId = OpenRow.isOpen(type) || ((EdgeType) type).isMulti();
        return List.of(
                edge.type(),
                edge.to(),
                hasId ? List.of() : edge.key(),
                RecreatedRows.comparable(type, version.values()));
    }

    /** As in Cypher, a colon marks a type, so no property has this name. */
    private String property(Dispute dispute) {
        EdgeRef edge = dispute.first();
        TypeRowCodec type = rows.of(edge);
        return ":" + (type.isOpen() ? edge.key().string(0) : type.type().declaredName());
    }

    private String digest(Dispute dispute) {
        Object[] parts =
                dispute.versions()
                        .map(each ->
                                rows.key(each.edge())
                                        + threeWay.conflicts()
                                                .digest(
                                                        sides.stored(each.edge()),
                                                        RowVersions.WHOLE_ROW))
                        .toArray();
        return HexFormat.of().formatHex(IdempotencyRecord.digestOf(parts), 0, ConflictDigest.BYTES);
    }

    private ConflictRow conflict(Dispute dispute, String id, boolean offersBase) {
        Conflicts conflicts = threeWay.conflicts();
        Version base = dispute.base();
        // A side without a relationship is shown with the commit that deleted that of the base.
        EdgeRef old = base == null ? dispute.first() : base.edge();
        return new ConflictRow(
                new MergeConflict(
                        id,
                        MergeConflict.Kind.TO_ONE,
                        rows.key(dispute.source().ref()),
                        Optional.of(property(dispute)),
                        side(base),
                        side(dispute.ours()),
                        side(dispute.theirs()),
                        digest(dispute),
                        "%s: both branches changed its only relationship of the type %s"
                                .formatted(
                                        conflicts.caption(dispute.source()),
                                        property(dispute).substring(1)),
                        conflicts.open(dispute.source()),
                        dispute.versions().map(this::target).toList(),
                        Choices.of(
                                offersBase && hasBase(dispute),
                                choice -> canTake(dispute, choice))),
                sides.stored(old),
                RowVersions.WHOLE_ROW,
                dispute.ours() == null ? old : dispute.ours().edge(),
                dispute.first());
    }

    private MergeConflict.Mention target(Version version) {
        RowVersions target = sides.stored(sides.ends(version.edge()).getLast());
        if (target.ours() == null && target.theirs() == null) {
            target = new RowVersions(target.ref(), null, JoinedRow.settled(target.base()), null);
        }
        return new MergeConflict.Mention(
                threeWay.conflicts().caption(target), rows.key(target.ref()));
    }

    /** The caption of the target, and the properties of the relationship if it has any. */
    private Side side(@Nullable Version version) {
        if (version == null) {
            return Side.of(null);
        }
        EdgeRef edge = version.edge();
        EntityType type = rows.of(edge).type();
        Map<Integer, Object> values = RecreatedRows.comparable(type, version.values());
        var properties = new TreeMap<String, Object>();
        if (OpenRow.isOpen(type)) {
            properties.putAll(OpenMerge.properties(values));
        } else {
            type.properties().stream()
                    .filter(each -> values.containsKey(each.number()))
                    .forEach(each -> properties.put(each.name(), values.get(each.number())));
        }
        return Side.of(
                target(version).text() + (properties.isEmpty() ? "" : " with " + properties));
    }
}
