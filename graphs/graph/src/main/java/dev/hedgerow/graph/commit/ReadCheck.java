package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.EntityKeyCodec;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.WriteRejected;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.KeyCodec;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Optimistic concurrency control for statements: refuses a commit if a later one changed what its
 * statement read. The log tells what was committed between the statement and the transaction; the
 * conflict check of the store covers the rest.
 *
 * <p>A search by value conflicts with a logged change of a node that has a sought value now. For
 * the store, it is a read of the entries of a {@code @unique} or {@code @index}, or else of the
 * whole type. That can be coarser, because it only repeats the transaction and not the statement.
 */
public final class ReadCheck {
    /** A larger read set is a read of all rows for the store, which bounds its conflict ranges. */
    private static final int CONFLICTS_MAX = 50_000;

    /**
     * The most keys of concurrent commits to collect. Beyond that, a commit reads the rows that it
     * writes from the store.
     */
    private static final int CHANGED_MAX = 10_000;

    private final CommitTimestamp at;
    private final long size;
    private final RowMapper rowMapper;
    private final Map<Integer, EntityType> types = new HashMap<>();
    private final Set<Ref> entities = new LinkedHashSet<>();
    private final Set<Adjacency> adjacencies = new HashSet<>();

    private final Map<Integer, List<ReadSet.Search>> searches = new LinkedHashMap<>();

    private record Adjacency(int type, Tuple node, boolean outgoing) {}

    public ReadCheck(ReadSet reads, RowMapper rowMapper) {
        this.size = reads.size();
        this.at = reads.at();
        this.rowMapper = rowMapper;
        for (String name : reads.types()) {
            EntityType type = type(name);
            types.put(type.number(), type);
        }
        reads.entities().forEach(key -> entities.add(rowMapper.ref(key)));
        for (ReadSet.Search each : reads.searches()) {
            searches.computeIfAbsent(each.type().number(), _ -> new ArrayList<>()).add(each);
        }
        for (ReadSet.Adjacency each : reads.adjacencies()) {
            EdgeType type = edge(each.edgeType());
            NodeType end = each.outgoing() ? type.from() : type.to();
            Tuple node = EntityKeyCodec.encode(end.key(), each.node());
            adjacencies.add(new Adjacency(type.number(), node, each.outgoing()));
        }
    }

    /** The newest commit that was read. */
    public CommitTimestamp at() {
        return at;
    }

    /**
     * Checks the reads against the commits up to a state.
     *
     * @return the keys of the rows that these commits have changed; empty if they are too many, or
     *     not all in the log
     * @throws WriteRejected with a conflict when a commit changed what was read
     */
    public Optional<Set<Key>> validate(BranchRecord branch, BranchOverlay now) {
        CommitTimestamp head = now.head();
        if (head.equals(at)) {
            return Optional.of(Set.of());
        }
        // retention removes the oldest entries of the log first
        boolean isLogged = now.logEntry(at).isPresent();
        if (!isLogged && branch.created().isAfter(at)) {
            // the statement read a deleted branch of the same name
            throw new WriteRejected(new WriteOutcome.Conflict(head, List.of(), true));
        }
        var since = new HashSet<Key>();
        var _ =
                History.eachChangedSince(
                        now,
                        at,
                        ref -> {
                            if (contains(ref) || isPhantom(now, ref)) {
                                throw new WriteRejected(
                                        new WriteOutcome.Conflict(
                                                head,
                                                List.of(rowMapper.key(ref).toString()),
                                                true));
                            }
                            if (since.size() < CHANGED_MAX) {
                                since.add(now.space().row(ref));
                            }
                            return true;
                        });
        return isLogged && since.size() < CHANGED_MAX ? Optional.of(since) : Optional.empty();
    }

    /** Whether the statement depends on all relationships of a node. */
    public boolean hasAllEdges(Ref.NodeRef node) {
        for (EdgeType type : rowMapper.schema().edges()) {
            for (boolean outgoing : List.of(true, false)) {
                if (type.end(outgoing).number() == node.type()
                        && !adjacencies.contains(
                                new Adjacency(type.number(), node.key(), outgoing))) {
                    return false;
                }
            }
        }
        return true;
    }

    private EntityType type(String name) {
        Optional<NodeType> node = rowMapper.schema().node(name);
        return node.isPresent() ? node.get() : edge(name);
    }

    private EdgeType edge(String name) {
        return rowMapper.schema().edge(name).orElseThrow();
    }

    /** Adds the reads to the read set of a transaction, which covers all later commits. */
    public void depend(Transaction tx, BranchKeys space) {
        if (size > CONFLICTS_MAX) {
            space.rows().forEach(tx::addReadConflict);
            return;
        }
        types.values().forEach(type -> tx.addReadConflict(space.rows(type)));
        entities.forEach(ref -> tx.addReadConflict(space.row(ref)));
        for (ReadSet.Search search : searches.values().stream().flatMap(List::stream).toList()) {
            switch (search) {
                case ReadSet.Search.ByValue byValue -> depend(tx, space, byValue);
                case ReadSet.Search.ByLabels byLabels ->
                        LabelConflicts.read(
                                tx, space, rowMapper.of(search.type()), byLabels.scopes());
            }
        }
        for (Adjacency each : adjacencies) {
            tx.addReadConflict(
                    each.outgoing()
                            ? space.outgoing(each.type(), each.node())
                            : space.incoming(each.type(), each.node()));
        }
    }

    /** Reads the keys that a writer changes when a node gets a sought value. */
    private void depend(Transaction tx, BranchKeys space, ReadSet.Search.ByValue search) {
        int type = search.type().number();
        List<Property> property = List.of(search.property());
        TypeRowCodec codec = rowMapper.of(search.type());
        for (Constraint.Unique unique : codec.uniques()) {
            // a node with a null has no entry
            if (unique.properties().equals(List.of(search.property().number()))
                    && !search.matches().test(null)) {
                if (search.values().isEmpty()) {
                    tx.addReadConflict(space.uniques(type, unique.number()));
                }
                for (Object value : search.values().orElse(List.of())) {
                    // no node can have a longer value, and it may be too long for a key
                    if (!(value instanceof String text && text.length() > KeyCodec.BYTES_MAX)) {
                        Tuple encoded = EntityKeyCodec.encode(property, List.of(value));
                        tx.addReadConflict(
                                space.unique(type, Tuple.of(unique.number()).with(encoded)));
                    }
                }
                return;
            }
        }
        // writers maintain an index also while it is incomplete
        for (Constraint.Index index : codec.indexes()) {
            if (index.properties().getFirst() == search.property().number()) {
                Tuple all = Tuple.of(index.number());
                if (search.values().isEmpty()) {
                    tx.addReadConflict(space.indexed(type, all));
                }
                for (Object value : search.values().orElse(List.of())) {
                    tx.addReadConflict(
                            space.indexed(type, all.with(KeyCodec.index(List.of(value)))));
                }
                return;
            }
        }
        tx.addReadConflict(space.rows(search.type()));
    }

    private boolean isPhantom(BranchOverlay now, Ref ref) {
        List<ReadSet.Search> ofType = searches.get(ref.type());
        if (ofType == null) {
            return false;
        }
        Optional<Map<Integer, Object>> row =
                now.get(space -> space.row(ref)).map(entry -> rowMapper.values(ref, entry.value()));
        return ofType.stream()
                .anyMatch(search ->
                        switch (search) {
                            case ReadSet.Search.ByValue each ->
                                    row.filter(values ->
                                                    each.matches()
                                                            .test(
                                                                    values.get(
                                                                            each.property()
                                                                                    .number())))
                                            .isPresent();
                            case ReadSet.Search.ByLabels each ->
                                    each.wasScanned()
                                                    .test(
                                                            (UUID)
                                                                    Objects.requireNonNull(
                                                                            ref.tuple()
                                                                                    .elements()
                                                                                    .getLast()))
                                            || row.map(OpenRow::of)
                                                    .filter(each.matches())
                                                    .isPresent();
                        });
    }

    private boolean contains(Ref ref) {
        if (types.containsKey(ref.type()) || entities.contains(ref)) {
            return true;
        }
        return ref instanceof Ref.EdgeRef edge
                && (adjacencies.contains(new Adjacency(edge.type(), edge.from(), true))
                        || adjacencies.contains(new Adjacency(edge.type(), edge.to(), false)));
    }
}
