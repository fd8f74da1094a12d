package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.load.tables.JoinedRow;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which versions of an open graph's row are one entity (docs/internals/merges.md).
 *
 * <p>Equal derived ids do not say so: the entity can have been deleted and created again. Equal
 * incarnations do. Entities that two branches have created concurrently with one identity are
 * <i>joined</i>: the target keeps its row, and the merge records the pair of incarnations in two
 * rows of {@code RetiredId}, one for each direction. These rows are the relationships of a graph
 * whose connected components are the entities.
 */
final class Incarnations {
    /** A search that reads more joins than this takes two incarnations for two entities. */
    private static final int JOINS_MAX = 10_000;

    /**
     * Neither a vertex, whose first bit is set, nor the first half of an entity's id, which has a
     * version.
     */
    private static final long CHOSEN = 1;

    private final List<BranchOverlay> sides;
    private final Function<Ref, @Nullable Map<Integer, Object>> baseRows;
    private final RowMapper rows;
    private final Optional<Predicate<Ref>> inherited;
    private final Ref ref;

    /**
     * @param inherited only for a cherry-pick or revert: whether both sides have a row from their
     *     common history
     */
    Incarnations(
            Function<Ref, @Nullable Map<Integer, Object>> baseRows,
            BranchOverlay ours,
            BranchOverlay theirs,
            RowMapper rows,
            Optional<Predicate<Ref>> inherited,
            Ref ref) {
        this.sides = List.of(ours, theirs);
        this.baseRows = baseRows;
        this.rows = rows;
        this.inherited = inherited;
        this.ref = ref;
    }

    /**
     * The versions as a merge compares them. Those of one entity have one incarnation, and a base
     * that both sides have deleted is absent, unless only one of them has created the id again: the
     * deletion of the other must then conflict with the new entity (docs/internals/merges.md).
     */
    RowVersions aligned(
            @Nullable Map<Integer, Object> base,
            @Nullable Map<Integer, Object> ours,
            @Nullable Map<Integer, Object> theirs) {
        boolean isDerived = isDerived(base) || isDerived(ours) || isDerived(theirs);
        return isDerived && rows.of(ref).isOpen()
                ? align(base, ours, theirs)
                : new RowVersions(ref, base, ours, theirs);
    }

    private boolean isRecorded(Ref mark) {
        return sides.stream().anyMatch(side -> side.get(space -> space.row(mark)).isPresent());
    }

    private static boolean isDerived(@Nullable Map<Integer, Object> row) {
        return row != null && row.containsKey(OpenRow.IDENTITY);
    }

    private RowVersions align(
            @Nullable Map<Integer, Object> base,
            @Nullable Map<Integer, Object> ours,
            @Nullable Map<Integer, Object> theirs) {
        boolean isOurs = base != null && ours != null && continues(ours, base);
        // the base of a cherry-pick can be concurrent with ours
        boolean joinsBase =
                !isOurs
                        && base != null
                        && ours != null
                        && inherited.isPresent()
                        && theirs != null
                        && continues(theirs, base)
                        && !areOne(theirs, ours)
                        && canJoin(ours, base);
        boolean hasOurs = isOurs || joinsBase;
        boolean hasTheirs = base != null && theirs != null && continues(theirs, base);
        Map<Integer, Object> common =
                hasOurs ? as(ours, base) : hasTheirs ? as(theirs, base) : null;
        if (ours == null || theirs == null) {
            boolean isRecreated =
                    base != null
                            && common == null
                            && (ours != null || theirs != null)
                            && !isSeparated(
                                    ours == null ? sides.getFirst() : sides.getLast(), base);
            return new RowVersions(
                    ref, isRecreated ? base : common, ours, theirs, false, List.of(), isRecreated);
        }
        boolean areOne =
                (common == null || isUnsettled(base)) ? areOne(theirs, ours) : hasOurs && hasTheirs;
        // their entity takes the place of a base that is ours, and never joins it
        List<UUID> joins =
                (areOne ? joinsBase : (common == null || hasTheirs))
                        ? joins(ours, theirs)
                        : List.of();
        return (areOne || (common == null && canJoin(ours, theirs)))
                ? new RowVersions(ref, common, ours, as(ours, theirs), false, joins, false)
                : new RowVersions(ref, common, ours, theirs, true, joins, false);
    }

    /** Whether a side lacks the row only because {@code unify} has moved it, or one of its ends. */
    private boolean isSeparated(BranchOverlay side, Map<Integer, Object> base) {
        if (!(ref instanceof Ref.EdgeRef edge)) {
            return isSeparated(side, ref, base);
        }
        Tuple key = Tuple.of(edge.key().get(0), separatedId(base));
        return side.has(new Ref.EdgeRef(edge.type(), edge.from(), edge.to(), key))
                || Stream.of(
                                rows.endOf(edge.type(), edge.from(), true),
                                rows.endOf(edge.type(), edge.to(), false))
                        .anyMatch(end -> isSeparated(side, end, baseRows.apply(end)));
    }

    private static boolean isSeparated(
            BranchOverlay side, Ref node, @Nullable Map<Integer, Object> base) {
        return base != null
                && isDerived(base)
                && !isUnsettled(base)
                && side.has(new Ref.NodeRef(node.type(), Tuple.of(separatedId(base))));
    }

    private static UUID separatedId(Map<Integer, Object> row) {
        return OpenRow.separatedId(
                (UUID) Objects.requireNonNull(row.get(OpenRow.ID)),
                OpenRow.names(row.get(OpenRow.IDENTITY)),
                List.of());
    }

    /**
     * Whether a side still has the entity of the base. A row can be loaded without an incarnation.
     */
    boolean continues(Map<Integer, Object> side, Map<Integer, Object> base) {
        return incarnation(side).isEmpty() || isUnsettled(base) || areOne(base, side);
    }

    private static boolean isUnsettled(@Nullable Map<Integer, Object> base) {
        return base != null && JoinedRow.UNSETTLED.equals(base.get(OpenRow.IDENTITY));
    }

    private boolean areOne(Map<Integer, Object> one, Map<Integer, Object> other) {
        if (incarnation(one).equals(incarnation(other))) {
            return !incarnation(one).isEmpty() || one.equals(other);
        }
        long wanted = vertex(other);
        var open = new ArrayDeque<>(List.of(vertex(one)));
        var seen = new HashSet<>(open);
        while (!open.isEmpty()) {
            long next = open.remove();
            // many branches can have joined one entity of main, so a point read comes first
            Ref direct = rows.retired(new UUID(next, wanted));
            if (isRecorded(direct)) {
                return true;
            }
            for (BranchOverlay side : sides) {
                for (Entry join : joinsOf(side, next)) {
                    var key = (Ref.NodeRef) GraphKeys.ref(rows.of(direct).type(), join.key());
                    long joined =
                            ((UUID) Objects.requireNonNull(key.key().get(0)))
                                    .getLeastSignificantBits();
                    if (seen.add(joined)) {
                        open.add(joined);
                    }
                    if (seen.size() > JOINS_MAX) {
                        return false;
                    }
                }
            }
        }
        return false;
    }

    private Iterable<Entry> joinsOf(BranchOverlay side, long vertex) {
        return side.scan(space ->
                new KeyRange(
                        space.node(rows.retired(new UUID(vertex, 0))),
                        space.node(rows.retired(new UUID(vertex, -1)))));
    }

    /**
     * Whether two entities are concurrent creations of one: both still have the identity, or the
     * same unique values. No history says whether a picked entity is concurrent with ours, so it
     * must also have our values.
     */
    private boolean canJoin(Map<Integer, Object> one, Map<Integer, Object> other) {
        TypeRowCodec type = rows.of(ref);
        boolean isIdentified =
                !(rows.hasLostIdentity(ref, one) || rows.hasLostIdentity(ref, other))
                        || type.uniques().stream()
                                .anyMatch(rule ->
                                        type.unique(rule, ref, one).isPresent()
                                                && type.unique(rule, ref, one)
                                                        .equals(type.unique(rule, ref, other)));
        return isIdentified
                && (inherited.isEmpty() || one.equals(as(one, other)))
                && !hasReturned(one)
                && !hasReturned(other)
                && inherited.filter(has -> has.test(ref)).isEmpty();
    }

    private boolean hasReturned(Map<Integer, Object> row) {
        return returned(row).stream().map(rows::retired).anyMatch(this::isRecorded);
    }

    /**
     * The id of the row that records that an entity has outlived its deletion. Later merge bases
     * lack such an entity, but it is not concurrent with the creations that follow the deletion.
     */
    static List<UUID> returned(@Nullable Map<Integer, Object> row) {
        return row == null || incarnation(row).isEmpty()
                ? List.of()
                : List.of(new UUID(vertex(row), vertex(row)));
    }

    private static List<UUID> joins(Map<Integer, Object> one, Map<Integer, Object> other) {
        long first = vertex(one);
        long second = vertex(other);
        return first == second
                ? List.of()
                : List.of(new UUID(first, second), new UUID(second, first));
    }

    /** The id of the row that records that an id collision was resolved by joining the entities. */
    static UUID chosen(UUID join) {
        return new UUID(CHOSEN, join.getMostSignificantBits() ^ join.getLeastSignificantBits());
    }

    static boolean isChosen(Ref.NodeRef retired) {
        return retired.key().get(0) instanceof UUID id && id.getMostSignificantBits() == CHOSEN;
    }

    /** The values of a row that records a join. */
    static Map<Integer, Object> row(Ref.NodeRef join) {
        return Map.of(OpenRow.ID, Objects.requireNonNull(join.key().get(0)));
    }

    /** The entities of one statement share an incarnation, so a join also depends on the id. */
    private static long vertex(Map<Integer, Object> row) {
        String name = row.get(OpenRow.ID) + incarnation(row);
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits();
    }

    static String incarnation(Map<Integer, Object> row) {
        return OpenRow.incarnation(OpenRow.names(row.get(OpenRow.IDENTITY)));
    }

    /** A row with the incarnation of another version, if both have a derived id. */
    static @Nullable Map<Integer, Object> as(
            @Nullable Map<Integer, Object> model, @Nullable Map<Integer, Object> row) {
        if (model == null
                || row == null
                || !isDerived(model)
                || !isDerived(row)
                || Objects.equals(model.get(OpenRow.IDENTITY), row.get(OpenRow.IDENTITY))) {
            return row;
        }
        var aligned = new LinkedHashMap<>(row);
        aligned.put(
                OpenRow.IDENTITY,
                OpenRow.incarnated(
                        OpenRow.names((isUnsettled(row) ? model : row).get(OpenRow.IDENTITY)),
                        incarnation(model)));
        return aligned;
    }
}
