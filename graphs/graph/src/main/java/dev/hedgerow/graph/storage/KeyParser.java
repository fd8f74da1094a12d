package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.stream.Stream;

/**
 * Parses keys in read requests. A value that is not a key of the type fails with INVALID_REQUEST.
 */
public final class KeyParser {
    private final RowMapper rowMapper;

    public KeyParser(RowMapper rowMapper) {
        this.rowMapper = rowMapper;
    }

    public Ref ref(EntityKey key) {
        return switch (key) {
            case EntityKey.NodeKey node -> ref(node);
            case EntityKey.EdgeKey edge -> ref(edge);
        };
    }

    public NodeRef ref(EntityKey.NodeKey key) {
        NodeType type =
                rowMapper
                        .schema()
                        .node(key.type())
                        .orElseThrow(() ->
                                unknown(
                                        "node",
                                        key.type(),
                                        rowMapper.schema().nodes().stream().map(NodeType::name)));
        return new NodeRef(type.number(), tuple(type, key.key()));
    }

    public EdgeRef ref(EntityKey.EdgeKey key) {
        EdgeType type =
                rowMapper
                        .schema()
                        .edge(key.type())
                        .orElseThrow(() ->
                                unknown(
                                        "edge",
                                        key.type(),
                                        rowMapper.schema().edges().stream().map(EdgeType::name)));
        Tuple own = type.key().isEmpty() ? Tuple.ofAll(key.key()) : tuple(type, key.key());
        return new EdgeRef(
                type.number(), tuple(type.from(), key.from()), tuple(type.to(), key.to()), own);
    }

    private Tuple tuple(EntityType type, List<Object> raw) {
        return switch (rowMapper.of(type).check().key(raw, type.name())) {
            case RowCheck.Key(List<Object> values) -> EntityKeyCodec.encode(type.key(), values);
            case RowCheck.RefusedKey(List<Violation> violations) ->
                    throw HedgerowException.refused(
                            Failure.INVALID_REQUEST, violations.getFirst().toString(), violations);
        };
    }

    private static HedgerowException unknown(String kind, String type, Stream<String> known) {
        String fix = SpellingSuggester.fix(type, known.distinct().toList());
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "The schema has no %s type '%s'%s"
                        .formatted(kind, type, fix.isEmpty() ? "" : "; " + fix));
    }
}
