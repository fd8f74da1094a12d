package dev.hedgerow.graph.erase;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.EntityKeyCodec;
import dev.hedgerow.graph.storage.ErasedNodes;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.RowCheck;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Refuses the rows that would create one of the {@link ErasedNodes} again. */
public final class ErasedNodeGuard {
    private ErasedNodeGuard() {}

    /** See {@code Erasure.withoutErased}. */
    public static Iterator<Row> wrap(GraphContext graph, String branch, Iterator<Row> rows) {
        if (graph.store().transact(tx -> new ErasedNodes(tx, graph.id()).isEmpty())) {
            return rows;
        }
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return rows.hasNext();
            }

            @Override
            public Row next() {
                Row row = rows.next();
                if (row instanceof Row.NodeRow node && node.op() != RowOperation.DELETE) {
                    check(graph, branch, node);
                }
                return row;
            }
        };
    }

    private static void check(GraphContext graph, String branch, Row.NodeRow node) {
        try (var head = BranchSnapshot.open(graph, new ViewAddress.Head(branch))) {
            RowMapper rows = graph.rows(head.branch());
            rows.schema()
                    .node(node.type())
                    .flatMap(type -> ref(rows, type, node))
                    .filter(new ErasedNodes(head.now(), graph.id())::has)
                    .filter(ref -> head.layers().get(space -> space.row(ref)).isEmpty())
                    .ifPresent(ref -> {
                        var violation =
                                new Violation(
                                        node.place().toString(),
                                        "this node was erased",
                                        ErasedNodes.advice(rows.key(ref)));
                        throw HedgerowException.refused(
                                Failure.ROWS_INVALID, violation.toString(), List.of(violation));
                    });
        }
    }

    /** Empty for an invalid key, which the load reports. */
    private static Optional<Ref> ref(RowMapper rows, NodeType type, Row.NodeRow node) {
        List<Object> raw =
                type.key().stream()
                        .map(part -> node.values().get(part.name()))
                        .filter(Objects::nonNull)
                        .toList();
        return rows.of(type)
                                .check()
                                .key(
                                        raw.isEmpty()
                                                ? node.id().<List<Object>>map(List::of).orElse(raw)
                                                : raw,
                                        type.name())
                        instanceof RowCheck.Key(List<Object> key)
                ? Optional.of(new NodeRef(type.number(), EntityKeyCodec.encode(type.key(), key)))
                : Optional.empty();
    }
}
