package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.Tuple;

/** A reference to a node or relationship by the number of its type, as keys contain it. */
public sealed interface Ref {
    int type();

    /**
     * Whether it is a row of a dataset or the record of a migration, which no reader of changes may
     * see.
     */
    default boolean isHidden() {
        return type() < 0;
    }

    /** The key within its type, as one tuple. */
    default Tuple tuple() {
        return switch (this) {
            case NodeRef node -> node.key();
            case EdgeRef edge -> Tuple.of(edge.from(), edge.to()).with(edge.key());
        };
    }

    /** The inverse of {@link #tuple}. */
    static Ref of(EntityType type, Tuple key) {
        return switch (type) {
            case NodeType _ -> new NodeRef(type.number(), key);
            case EdgeType _ -> new EdgeRef(type.number(), key.tuple(0), key.tuple(1), key.from(2));
        };
    }

    record NodeRef(int type, Tuple key) implements Ref {}

    /**
     * A relationship.
     *
     * @param key the key among parallel relationships; empty if the type has none
     */
    record EdgeRef(int type, Tuple from, Tuple to, Tuple key) implements Ref {}

    /** The reference of an entity of this type. */
    static Ref of(EntityType type, EntityKey key) {
        return switch (key) {
            case EntityKey.NodeKey node ->
                    new NodeRef(type.number(), EntityKeyCodec.encode(type.key(), node.key()));
            case EntityKey.EdgeKey edge ->
                    new EdgeRef(
                            type.number(),
                            EntityKeyCodec.encode(((EdgeType) type).from().key(), edge.from()),
                            EntityKeyCodec.encode(((EdgeType) type).to().key(), edge.to()),
                            EntityKeyCodec.encode(type.key(), edge.key()));
        };
    }

    /** The reference of a changed entity. The change must have its old or its new state. */
    static Ref of(Change change) {
        return of(change.type(), change.key());
    }
}
