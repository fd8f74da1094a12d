package dev.hedgerow.columns.open;

import dev.hedgerow.columns.table.Cursors;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Nodes or relationships of a writable open graph. What they return joins the read set. */
abstract sealed class WritableEntities implements EntitySet {
    final WritableOpenGraph graph;
    final Predicate<Set<String>> labels;

    /** One of which every entity of the set has; see {@link OpenReadLog#necessary}. */
    final Set<String> necessary;

    private final boolean ofNodes;
    private OpenGraph data;
    private OpenEntities stored;

    private WritableEntities(
            WritableOpenGraph graph, boolean ofNodes, Predicate<Set<String>> labels) {
        this.graph = graph;
        this.ofNodes = ofNodes;
        this.labels = labels;
        necessary = OpenReadLog.necessary(labels);
        data = graph.data();
        stored = data.entities(ofNodes, labels);
    }

    /** The set without the pending changes. */
    final OpenEntities stored() {
        if (data != graph.data()) {
            data = graph.data();
            stored = data.entities(ofNodes, labels);
        }
        return stored;
    }

    /** The set with all changes, which is read as a whole. */
    final OpenEntities all() {
        graph.log().addScan(ofNodes, necessary);
        graph.apply();
        return stored();
    }

    /** Like {@link #contains}, but the entity does not join the read set. */
    final boolean has(long entity) {
        OpenEntity changed = graph.changed(ofNodes, entity);
        return changed == null
                ? stored().contains(entity)
                : !changed.isDeleted() && labels.test(new HashSet<>(changed.labels()));
    }

    @Override
    public final boolean contains(long entity) {
        // the type of a relationship never changes
        if (ofNodes) {
            graph.log().add(true, (int) entity);
        }
        return has(entity);
    }

    @Override
    public final long size() {
        return stored().size();
    }

    @Override
    public final Cursor scan() {
        return all().scan();
    }

    @Override
    public Cursor seek(Map<String, ValueRange> ranges, ResourceAccount account) {
        return all().seek(ranges, account);
    }

    @Override
    public final @Nullable Cursor ordered(
            String property, ValueRange range, boolean descending, ResourceAccount account) {
        return all().ordered(property, range, descending, account);
    }

    @Override
    public final Cursor identified(String elementId) {
        UUID id = OpenEntities.id(elementId);
        int row = id == null ? -1 : graph.pending().editor().table(ofNodes).find(id);
        return row < 0 ? absent() : found(Cursor.of(row));
    }

    @Override
    public final Cursor numbered(long id) {
        if (graph.pending().hasNewEntities()) {
            graph.apply();
        }
        long[] rows = stored().table().numbered(id).asLongStream().toArray();
        return rows.length == 0 ? absent() : found(Cursor.of(rows));
    }

    /** A later commit can create the entity that was not found. */
    private Cursor absent() {
        graph.log().addScan(ofNodes, necessary);
        return Cursor.EMPTY;
    }

    final Cursor found(Cursor candidates) {
        return Cursors.filtered(
                candidates,
                entity -> {
                    graph.log().add(ofNodes, (int) entity);
                    return has(entity);
                },
                graph::check);
    }

    /**
     * A seek combines the tables with the pending changes, so that a {@code MERGE} of many rows
     * does not apply them for each.
     */
    static final class Nodes extends WritableEntities implements GraphData.NodeSet {
        /** After so many seeks, a property without an index gets one for this version. */
        private static final int SCANS_MAX = 16;

        private int seeks;

        Nodes(WritableOpenGraph graph, Predicate<Set<String>> labels) {
            super(graph, true, labels);
        }

        /**
         * It uses one property only: a node that another range excludes would be missing in the
         * read set.
         */
        @Override
        public Cursor seek(Map<String, ValueRange> ranges, ResourceAccount account) {
            if (ranges.isEmpty() || ranges.containsValue(ValueRange.ALL)) {
                return scan();
            }
            OpenEntities unchanged = stored();
            boolean isRepeated = ++seeks > SCANS_MAX;
            String property = unchanged.mostSelective(ranges, isRepeated, account);
            ValueRange range = Objects.requireNonNull(ranges.get(property));
            graph.log().addSearch(necessary, property, range);
            PendingEntities pending = graph.pending();
            PropertyColumns values = unchanged.table().properties();
            return Cursors.concatenated(
                    found(
                            Cursors.filtered(
                                    unchanged.seek(Map.of(property, range), isRepeated, account),
                                    node ->
                                            !pending.isAssigned((int) node, property)
                                                    && range.contains(
                                                            values.get((int) node, property)),
                                    graph::check)),
                    found(Cursor.of(pending.find(property, range))));
        }
    }

    /** Some relationships. */
    static final class Relationships extends WritableEntities implements GraphData.RelationshipSet {
        Relationships(WritableOpenGraph graph, Predicate<Set<String>> types) {
            super(graph, false, types);
        }

        @Override
        public NeighbourCursor neighbours(Direction direction) {
            return new Neighbours(this, direction);
        }
    }

    /**
     * Reads the newest tables whenever it is opened, without deleted relationships, and then the
     * new ones that they lack.
     */
    private static final class Neighbours implements NeighbourCursor {
        private final Relationships set;
        private final WritableOpenGraph graph;
        private final Direction direction;
        private final Deque<long[]> created = new ArrayDeque<>();
        private OpenEntities stored;
        private NeighbourCursor all;
        private NeighbourCursor cursor;
        private boolean storedAreRead;

        Neighbours(Relationships set, Direction direction) {
            this.set = set;
            this.direction = direction;
            graph = set.graph;
            stored = set.stored();
            all = ((OpenRelationships) stored).neighbours(direction);
            cursor = all;
        }

        private NeighbourCursor all() {
            if (stored != set.stored()) {
                stored = set.stored();
                all = ((OpenRelationships) stored).neighbours(direction);
            }
            return all;
        }

        @Override
        public void open(long node) {
            graph.log().addNeighbours((int) node, direction);
            cursor =
                    graph.pending().isDisconnected(node)
                            ? new SelectedNeighbours(all(), set::has, _ -> true)
                            : all();
            cursor.open(node);
            storedAreRead = false;
            created.clear();
            for (boolean isOutgoing : List.of(true, false)) {
                for (int relationship : links(node, isOutgoing)) {
                    long other =
                            isOutgoing ? graph.target(relationship) : graph.source(relationship);
                    if (set.has(relationship)
                            && (isOutgoing || direction != Direction.BOTH || other != node)) {
                        created.add(new long[] {relationship, other});
                    }
                }
            }
        }

        private List<Integer> links(long node, boolean isOutgoing) {
            return direction == (isOutgoing ? Direction.INCOMING : Direction.OUTGOING)
                    ? List.of()
                    : graph.pending().links(node, isOutgoing);
        }

        @Override
        public int next(long @Nullable [] relationships, long[] nodes, int from) {
            int at = from + (storedAreRead ? 0 : cursor.next(relationships, nodes, from));
            storedAreRead |= at < nodes.length;
            for (; at < nodes.length && !created.isEmpty(); at++) {
                long[] link = created.removeFirst();
                nodes[at] = link[1];
                if (relationships != null) {
                    relationships[at] = link[0];
                }
            }
            return at - from;
        }

        @Override
        public long degree(long node) {
            open(node);
            return cursor.degree(node) + created.size();
        }

        @Override
        public long estimatedDegree(long node) {
            return all().estimatedDegree(node)
                    + links(node, true).size()
                    + links(node, false).size();
        }
    }
}
