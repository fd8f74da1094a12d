package dev.hedgerow.schema;

import java.util.List;
import java.util.Optional;

/** A node type or a relationship type. */
public sealed interface EntityType permits NodeType, EdgeType {
    /**
     * The number of the type. It never changes, also if the type is renamed, and no other type of
     * the graph ever gets it.
     */
    int number();

    /** Unique among the types of a schema. Rows, changes and counts name a type by it. */
    String name();

    /** The name in the schema's text and in Cypher, which relationship types can share. */
    default String declaredName() {
        return name();
    }

    RowDefinition shape();

    /** The annotations that have no meaning for the graph itself. */
    List<Annotation> annotations();

    /** The properties of the key in order; empty if there is none. */
    default List<Property> key() {
        return shape().key();
    }

    /** All properties in the order of the schema, including those of interfaces. */
    default List<Property> properties() {
        return shape().properties();
    }

    default Optional<Property> property(String name) {
        return shape().property(name);
    }

    default List<Constraint> constraints() {
        return shape().constraints();
    }

    default Optional<String> description() {
        return Annotation.text(annotations(), Annotation.DESCRIPTION);
    }

    /** The instruction for agents, if there is one. */
    default Optional<String> instruction() {
        return Annotation.text(annotations(), Annotation.INSTRUCTION);
    }

    /** The earlier name, from {@code @rename_from}. */
    default Optional<String> renamedFrom() {
        return Annotation.text(annotations(), Annotation.RENAME_FROM);
    }
}
