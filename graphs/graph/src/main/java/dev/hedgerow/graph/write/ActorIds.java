package dev.hedgerow.graph.write;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.EntityKeyCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a writer from choosing generated node ids (decision 0152). With the id of a node that is
 * pending on another branch, it could make a later merge join that node with its own.
 *
 * <p>An id that both the branch and main lack is replaced by a SHA-256 hash of the actor and that
 * id, in nodes and at the ends of edges. The mapping has no state, so rows can come in any order,
 * and a repeated load finds its nodes. All lookups use one snapshot of each, which the first one
 * opens. Invalid ids are left to {@link RowValidator}. Not thread-safe.
 */
public final class ActorIds implements AutoCloseable {
    private static final String ID = "id";

    private final GraphContext context;
    private final String branch;
    private final RowMapper rows;
    private final String actor;
    private final Map<String, BranchSnapshot> heads = new LinkedHashMap<>();

    public ActorIds(GraphContext context, String branch, RowMapper rows, String actor) {
        this.context = context;
        this.branch = branch;
        this.rows = rows;
        this.actor = actor;
    }

    /** Whether the rows of a batch can contain generated node ids. */
    public boolean appliesTo(RowBatch batch) {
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

    /** Returns the row with its unknown node ids replaced. */
    public Row mapped(Row row) {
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
                            .map(type ->
                                    new Row.EdgeRow(
                                            edge.place(),
                                            edge.op(),
                                            edge.type(),
                                            edge.id(),
                                            mappedEnd(type.from(), edge.from()),
                                            mappedEnd(type.to(), edge.to()),
                                            edge.ifVersion(),
                                            edge.values()))
                            .orElse(edge);
            case Row.BadRow _ -> row;
        };
    }

    private Row.NodeRow mappedNode(NodeType type, Row.NodeRow node) {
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
        if (!(rows.of(type).check().key(List.of(raw), "")
                instanceof RowCheck.Key(List<Object> parsed))) {
            return raw;
        }
        Tuple key = EntityKeyCodec.encode(type.key(), parsed);
        var node = new Ref.NodeRef(type.number(), key);
        if (has(branch, node) || has(Branch.MAIN, node)) {
            return raw;
        }
        var hash =
                ByteBuffer.wrap(
                        IdempotencyRecord.newDigest().digest(Tuple.of(actor, key).encode()));
        // Version 4, because version 8 marks the ids that are derived from an entity's values.
        return new UUID(
                        (hash.getLong() & ~0xF000L) | 0x4000L,
                        (hash.getLong() >>> 2) | Long.MIN_VALUE)
                .toString();
    }

    private boolean has(String name, Ref.NodeRef node) {
        return heads.computeIfAbsent(
                        name, _ -> BranchSnapshot.open(context, new ViewAddress.Head(name)))
                .layers()
                .has(node);
    }

    @Override
    public void close() {
        heads.values().forEach(BranchSnapshot::close);
    }
}
