package dev.hedgerow.graph.merge;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.load.tables.JoinedRow;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds the rows that one side has deleted, and that the other side has deleted and created again
 * with equal values under a new id (docs/internals/merges.md). By key, such a row is deleted on
 * both sides and its copy is an insertion, so the deletion would have no effect.
 *
 * <p>The rows of the base that both sides lack and the rows that either side has added are sorted
 * by a <i>fingerprint</i> of everything but their ids. If a side has added fewer rows with a
 * fingerprint than were deleted, each row that the other side has added beyond that number is a
 * conflict. Nothing is read unless both sides have deleted a row.
 *
 * <p>The relationships that find no equal one are then compared in the same way by their type and
 * ends alone, because one that is written again between the same nodes replaces the old one.
 */
final class RecreatedRows implements AutoCloseable {
    private static final byte[] KEY_ONLY = {};
    private static final UUID NO_ID = new UUID(0, 0);

    /** The states that have a row. */
    private enum Owner {
        BASE,
        BOTH_SIDES,
        OURS,
        THEIRS
    }

    /**
     * Each row is recorded in two sections, so that a group is counted before its rows are read.
     */
    private static final int COUNTED = 0;

    private static final int LISTED = 1;

    private final MergeSides sides;
    private final RowMapper rows;
    private final ThreeWayMerge threeWayMerge;
    private final Predicate<NodeRef> exists;

    /** Keys of fingerprint, section, owner, type and row key. */
    private final ExternalSorter sorter;

    /** The relationships by their type and ends, for the second comparison. */
    private final ExternalSorter byEnds;

    private final Set<Integer> deletedTypes = new HashSet<>();

    /**
     * @param exists whether the result of the merge has a node
     */
    RecreatedRows(
            MergeSides sides,
            ThreeWayMerge threeWayMerge,
            Predicate<NodeRef> exists,
            LoadRequest.Limits limits) {
        this.sides = sides;
        this.rows = sides.rows();
        this.threeWayMerge = threeWayMerge;
        this.exists = exists;
        sorter = new ExternalSorter(limits.folder(), limits.partBytes());
        byEnds = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /** Receives each merged row, before {@link Incarnations} aligns its versions. */
    void observe(RowVersions row) {
        if (row.base() != null
                && row.ours() == null
                && row.theirs() == null
                && canGetNewId(rows.of(row.ref()).type())) {
            deletedTypes.add(row.ref().type());
            add(row.ref(), row.base(), Owner.BASE);
        }
    }

    private static boolean canGetNewId(EntityType type) {
        return hasOwnId(type)
                || (type instanceof EdgeType edge
                        && (!edge.key().isEmpty() || hasOwnId(edge.from()) || hasOwnId(edge.to())));
    }

    /** Whether an id identifies the rows of a type, instead of their values. */
    private static boolean hasOwnId(EntityType type) {
        return OpenRow.isOpen(type)
                || switch (type) {
                    case NodeType node -> node.hasGeneratedId();
                    case EdgeType edge -> edge.isMulti();
                };
    }

    /**
     * Settles or records the conflicts. Call it once, after all rows were observed.
     *
     * @param merged passes the rows that the merge takes from theirs; they can repeat
     * @param step runs for each row that is examined, and can throw to stop the search
     * @param discard receives the new rows that lose against the deletion, and the relationships of
     *     such nodes; they can repeat
     */
    void resolve(Consumer<Consumer<Ref>> merged, Runnable step, Consumer<Ref> discard) {
        if (deletedTypes.isEmpty()) {
            return;
        }
        sides.eachDifferent(sides.ours(), ref -> addIfNew(ref, true, step));
        merged.accept(ref -> addIfNew(ref, false, step));
        for (boolean isFirst : List.of(true, false)) {
            var sorted = new PeekingCursor((isFirst ? sorter : byEnds).sorted());
            for (KeyedBytes first = sorted.peek(); first != null; first = sorted.peek()) {
                resolveGroup(sorted, Tuple.decode(first.key()).string(0), isFirst, step, discard);
            }
        }
    }

    private void addIfNew(Ref ref, boolean isOurs, Runnable step) {
        step.run();
        if (!deletedTypes.contains(ref.type())) {
            return;
        }
        Map<Integer, Object> values = sides.read(side(isOurs), ref);
        if (values != null && sides.base(ref) == null) {
            if (sides.read(side(!isOurs), ref) == null) {
                add(ref, values, isOurs ? Owner.OURS : Owner.THEIRS);
            } else if (isOurs) {
                add(ref, values, Owner.BOTH_SIDES);
            }
        }
    }

    private BranchOverlay side(boolean isOurs) {
        return isOurs ? sides.ours() : sides.theirs();
    }

    private void add(Ref ref, Map<Integer, Object> values, Owner owner) {
        add(sorter, fingerprint(ref, values), ref, owner);
    }

    private static void add(ExternalSorter sorter, String fingerprint, Ref ref, Owner owner) {
        for (int section : List.of(COUNTED, LISTED)) {
            Tuple key = Tuple.of(fingerprint, section, owner.name(), ref.type(), ref.tuple());
            sorter.add(key.encode(), KEY_ONLY);
        }
    }

    private void resolveGroup(
            PeekingCursor sorted,
            String fingerprint,
            boolean isFirst,
            Runnable step,
            Consumer<Ref> discard) {
        long deleted = count(sorted, fingerprint, Owner.BASE);
        long shared = count(sorted, fingerprint, Owner.BOTH_SIDES);
        long ours = count(sorted, fingerprint, Owner.OURS);
        long theirs = count(sorted, fingerprint, Owner.THEIRS);
        long surplus = shared + Math.min(ours, theirs) < deleted ? Math.abs(ours - theirs) : 0;
        long unmatched = deleted - shared - Math.max(ours, theirs);
        Owner creator = ours > theirs ? Owner.OURS : Owner.THEIRS;
        byte[] prefix = Tuple.of(fingerprint).encode();
        for (KeyedBytes next = sorted.peek(prefix); next != null; next = sorted.peek(prefix)) {
            sorted.skip();
            step.run();
            Tuple key = Tuple.decode(next.key());
            Owner owner = Owner.valueOf(key.string(2));
            Ref ref = Ref.of(rows.schema().find((int) key.number(3)).orElseThrow(), key.tuple(4));
            if (surplus > 0 && owner == creator) {
                surplus--;
                settle(ref, creator == Owner.OURS, discard);
            } else if (isFirst
                    && ref instanceof EdgeRef edge
                    && (owner == Owner.BASE ? unmatched-- > 0 : deleted == 0)) {
                add(byEnds, fingerprintOfEnds(edge), edge, owner);
            }
        }
    }

    /** The owners of a group must be counted in the order of their names. */
    private static long count(PeekingCursor sorted, String fingerprint, Owner owner) {
        byte[] prefix = Tuple.of(fingerprint, COUNTED, owner.name()).encode();
        long count = 0;
        for (; sorted.peek(prefix) != null; sorted.skip()) {
            count++;
        }
        return count;
    }

    private void settle(Ref ref, boolean isOurs, Consumer<Ref> discard) {
        // their relationship without an end has a conflict with the same id already
        if (!isOurs && ref instanceof EdgeRef edge && !sides.ends(edge).stream().allMatch(exists)) {
            return;
        }
        Map<Integer, Object> values = sides.read(side(isOurs), ref);
        var row =
                new RowVersions(
                        ref,
                        null,
                        isOurs ? values : null,
                        isOurs ? null : values,
                        false,
                        List.of(),
                        true);
        if (!threeWayMerge.discardsRecreated(row)) {
            return;
        }
        discard.accept(ref);
        if (ref instanceof NodeRef node) {
            sides.edges(side(isOurs), node).forEach(discard);
        }
    }

    private String fingerprint(Ref ref, Map<Integer, Object> values) {
        EntityType type = rows.of(ref).type();
        Tuple parts = Tuple.of(ref.type(), rows.encode(ref, comparable(type, values)));
        if (ref instanceof EdgeRef edge) {
            parts = parts.with(fingerprintOfEnds(edge));
            parts = hasOwnId(type) ? parts : parts.with(edge.key());
        }
        return hash(parts);
    }

    /** The key of an open graph's relationship begins with its type. */
    private String fingerprintOfEnds(EdgeRef edge) {
        return hash(
                Tuple.of(
                        edge.type(),
                        rows.of(edge).isOpen() ? edge.key().string(0) : "",
                        Tuple.ofAll(
                                sides.ends(edge).stream().map(this::fingerprintOfEnd).toList())));
    }

    private static String hash(Tuple parts) {
        return HexFormat.of().formatHex(IdempotencyRecord.newDigest().digest(parts.encode()));
    }

    /** An end counts by its key, unless a side can have replaced it by a node with another id. */
    private Tuple fingerprintOfEnd(NodeRef end) {
        if (!hasOwnId(rows.of(end).type())) {
            return end.key();
        }
        Map<Integer, Object> base = sides.base(end);
        Map<Integer, Object> ours = sides.read(sides.ours(), end);
        Map<Integer, Object> theirs = sides.read(sides.theirs(), end);
        Map<Integer, Object> values = base != null ? base : ours != null ? ours : theirs;
        return values == null || (base != null && ours != null && theirs != null)
                ? end.key()
                : Tuple.of(fingerprint(end, values));
    }

    /** The values without ids and computed vectors, and with the labels in one order. */
    static Map<Integer, Object> comparable(EntityType type, Map<Integer, Object> values) {
        var result =
                new HashMap<>(
                        Objects.requireNonNull(RowConverter.shown(JoinedRow.settled(values))));
        if (OpenRow.isOpen(type)) {
            result.put(OpenRow.ID, NO_ID);
            result.remove(OpenRow.IDENTITY);
            if (type instanceof NodeType) {
                result.computeIfPresent(
                        OpenRow.LABELS,
                        (_, labels) -> OpenRow.names(labels).stream().sorted().toList());
            }
        }
        type.shape().computedVectors().forEach(each -> result.remove(each.vector().number()));
        return result;
    }

    @Override
    public void close() {
        try (byEnds) {
            sorter.close();
        }
    }
}
