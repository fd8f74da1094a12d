package dev.hedgerow.graph.write;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.LoadRequest.IdMap;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.EntityKeyCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a writer from choosing generated node ids (docs/internals/access.md). With the id of a node
 * that is pending on another branch, it could make a later merge join that node with its own.
 *
 * <p>An id that both the branch and main lack is replaced by a SHA-256 hash of the actor and that
 * id, in nodes and at the ends of relationships. The mapping has no state, so rows can come in any
 * order, and a repeated load finds its nodes. All lookups use one snapshot of each, which the first
 * one opens. Invalid ids are left to {@link RowValidator}. Not thread-safe.
 *
 * <p>The rows of a clone also name their new relationships, whose hashes cover the type and the
 * ends (docs/internals/sources.md). An insert keeps a derived id that {@code MERGE} could give it.
 * Such a node must come before its relationships.
 */
public final class ActorIds implements AutoCloseable {
    private static final String ID = "id";

    /** More nodes than a push can have. */
    private static final int DERIVED_MAX = 500_000;

    private static final int ID_BYTES = 80;

    private final GraphContext context;
    private final String branch;
    private final RowMapper rows;
    private final String actor;
    private final IdMap map;
    private final Set<Tuple> derived = new HashSet<>();
    private final Map<String, BranchSnapshot> heads = new LinkedHashMap<>();

    public ActorIds(GraphContext context, String branch, RowMapper rows, String actor, IdMap map) {
        this.map = map;
        this.context = context;
        this.branch = branch;
        this.rows = rows;
        this.actor = actor;
    }

    /** Whether the rows of a batch can contain ids to replace. */
    public boolean appliesTo(RowBatch batch) {
        if (map.ofClone() || !map.ofNodes()) {
            return map.ofClone();
        }
        return batch.isOfEdges()
                ? rows.schema()
                        .edge(batch.type())
                        .filter(type -> isGenerated(type.from()) || isGenerated(type.to()))
                        .isPresent()
                : rows.schema().node(batch.type()).filter(ActorIds::isGenerated).isPresent();
    }

    private static boolean isGenerated(NodeType type) {
        return type.hasGeneratedId() || OpenRow.isOpen(type);
    }

    /** Returns the row with its unknown ids replaced. */
    public Row mapped(Row row) {
        if (!map.ofNodes() && !map.ofClone()) {
            return row;
        }
        return switch (row) {
            case Row.NodeRow node ->
                    rows.schema()
                            .node(node.type())
                            .filter(ActorIds::isGenerated)
                            .map(type -> mappedNode(type, node))
                            .orElse(node);
            case Row.EdgeRow edge ->
                    rows.schema()
                            .edge(edge.type())
                            .map(type -> mappedEdge(type, edge))
                            .orElse(edge);
            case Row.BadRow _ -> row;
        };
    }

    private Row.EdgeRow mappedEdge(EdgeType type, Row.EdgeRow edge) {
        List<Object> from = mappedEnd(type.from(), edge.from());
        List<Object> to = mappedEnd(type.to(), edge.to());
        Optional<String> id = edge.id();
        var values = new LinkedHashMap<String, @Nullable Object>(edge.values());
        boolean isOpen = OpenRow.isOpen(type);
        if (map.ofClone() && (isOpen || (type.isMulti() && type.key().isEmpty()))) {
            id = id.map(own -> mappedEdgeId(type, edge, from, to, own));
            if (isOpen || type.property(ID).isEmpty()) {
                values.computeIfPresent(
                        ID, (_, own) -> mappedEdgeId(type, edge, from, to, String.valueOf(own)));
            }
        }
        return new Row.EdgeRow(
                edge.place(), edge.op(), edge.type(), id, from, to, edge.ifVersion(), values);
    }

    /** An invalid key gets the empty id, which no row can have. */
    private String mappedEdgeId(
            EdgeType type, Row.EdgeRow edge, List<Object> from, List<Object> to, String id) {
        Optional<Tuple> own = ownKey(type, edge, id);
        List<Tuple> ends =
                Stream.of(key(type.from(), from), key(type.to(), to))
                        .flatMap(Optional::stream)
                        .toList();
        if (own.isEmpty() || ends.size() < 2) {
            return "";
        }
        var ref = new Ref.EdgeRef(type.number(), ends.getFirst(), ends.getLast(), own.get());
        String hash = hashed(ref.tuple());
        boolean stays =
                has(branch, ref)
                        || isOfMain(
                                ref,
                                () ->
                                        new Ref.EdgeRef(
                                                type.number(),
                                                ref.from(),
                                                ref.to(),
                                                ownKey(type, edge, hash).orElseThrow()))
                        || derivedId(type, edge.op(), edge.values(), ends)
                                .filter(each -> each.toString().equals(id))
                                .isPresent();
        return stays ? id : hash;
    }

    private Optional<Tuple> ownKey(EdgeType type, Row.EdgeRow edge, String id) {
        return OpenRow.isOpen(type)
                ? Optional.ofNullable(edge.values().get("type"))
                        .flatMap(name -> key(type, List.of(name, id)))
                : Optional.of(id).filter(JsonTree::isWellFormed).map(Tuple::of);
    }

    /** The id of an inserted row, if it is derived from the row's values and not retired. */
    private Optional<UUID> derivedId(
            EntityType type,
            RowOperation op,
            Map<String, @Nullable Object> values,
            List<Tuple> ends) {
        if (!map.ofClone()
                || op != RowOperation.INSERT
                || !OpenRow.isOpen(type)
                || !(rows.of(type).check().check(values, "", RowCheck.Mode.WHOLE)
                        instanceof RowCheck.Row(Map<Integer, @Nullable Object> typed))) {
            return Optional.empty();
        }
        OpenRow row = OpenRow.of(TypedRow.over(Map.of(), typed));
        List<UUID> nodes =
                ends.stream().map(end -> (UUID) Objects.requireNonNull(end.get(0))).toList();
        return Optional.of(row.id())
                .filter(id ->
                        !row.identity().isEmpty()
                                && !rows.derivedIds().isLost(row, nodes)
                                && !has(branch, rows.retired(id)));
    }

    private Optional<Tuple> key(EntityType type, List<Object> raw) {
        return rows.of(type).check().key(raw, "") instanceof RowCheck.Key(List<Object> parsed)
                ? Optional.of(EntityKeyCodec.encode(type.key(), parsed))
                : Optional.empty();
    }

    private Row.NodeRow mappedNode(NodeType type, Row.NodeRow node) {
        derivedId(type, node.op(), node.values(), List.of())
                .ifPresent(id -> {
                    if (derived.size() == DERIVED_MAX) {
                        throw HedgerowException.of(
                                Failure.LIMIT_EXCEEDED,
                                "A load from a clone can insert at most %,d nodes whose ids are derived from their values, as by MERGE: split it into smaller loads"
                                        .formatted(DERIVED_MAX));
                    }
                    ResourceAccount.current().reserve(ID_BYTES);
                    derived.add(Tuple.of(id));
                });
        var values = new LinkedHashMap<String, @Nullable Object>(node.values());
        Object id = values.get(ID);
        if (id != null && OpenRow.isOpen(type)) {
            values.put(ID, mappedId(type, id));
        } else if (id != null && type.property(ID).isEmpty()) {
            // RowIds accepts a value of any type here.
            values.put(ID, mappedId(type, id.toString()));
        }
        return new Row.NodeRow(
                node.place(),
                node.op(),
                node.type(),
                node.id().map(own -> mappedId(type, own).toString()),
                node.ifVersion(),
                values);
    }

    private List<Object> mappedEnd(NodeType type, List<Object> key) {
        return isGenerated(type) && key.size() == 1 ? List.of(mappedId(type, key.getFirst())) : key;
    }

    private Object mappedId(NodeType type, Object raw) {
        Tuple key = key(type, List.of(raw)).orElse(null);
        if (key == null) {
            return raw;
        }
        var node = new Ref.NodeRef(type.number(), key);
        // Under a derived id, main can have another node than the clone.
        boolean isDerived =
                map.ofClone() && key.get(0) instanceof UUID id && OpenRow.DerivedIds.isDerived(id);
        if ((isDerived ? derived.contains(key) : !map.ofNodes()) || has(branch, node)) {
            return raw;
        }
        String hash = hashed(Tuple.of(actor, key));
        return !isDerived
                        && isOfMain(
                                node,
                                () ->
                                        new Ref.NodeRef(
                                                type.number(),
                                                key(type, List.of(hash)).orElseThrow()))
                ? raw
                : hash;
    }

    /** Main can get an id after an earlier push has replaced it. */
    private boolean isOfMain(Ref raw, Supplier<Ref> replaced) {
        return has(Branch.MAIN, raw) && !(map.ofClone() && has(branch, replaced.get()));
    }

    private static String hashed(Tuple input) {
        var hash = ByteBuffer.wrap(IdempotencyRecord.newDigest().digest(input.encode()));
        // Version 4, because version 8 marks the ids that are derived from an entity's values.
        return new UUID(
                        (hash.getLong() & ~0xF000L) | 0x4000L,
                        (hash.getLong() >>> 2) | Long.MIN_VALUE)
                .toString();
    }

    private boolean has(String name, Ref ref) {
        return heads.computeIfAbsent(
                        name, _ -> BranchSnapshot.open(context, new ViewAddress.Head(name)))
                .layers()
                .get(space -> space.row(ref))
                .isPresent();
    }

    @Override
    public void close() {
        heads.values().forEach(BranchSnapshot::close);
    }
}
