package dev.hedgerow.cypher;

import dev.hedgerow.kernel.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The labels, relationship types and property names of a graph, to find misspelt names. */
public interface GraphVocabulary {
    /** Whether a schema decides which names there are. If not, unknown names are no errors. */
    boolean isClosed();

    Set<String> labels();

    Set<String> relationshipTypes();

    /** The properties that a node with the label can have. */
    Set<String> nodeProperties(String label);

    Set<String> relationshipProperties(String type);

    /** The properties of all nodes. */
    default Set<String> nodeProperties() {
        var all = new TreeSet<String>();
        labels().forEach(each -> all.addAll(nodeProperties(each)));
        return all;
    }

    /** The properties of all relationships. */
    default Set<String> relationshipProperties() {
        var all = new TreeSet<String>();
        relationshipTypes().forEach(each -> all.addAll(relationshipProperties(each)));
        return all;
    }

    /** The declared indexes and constraints. */
    default List<SchemaRule> rules() {
        return List.of();
    }

    /** The labels of each node type: its name and its interfaces. Empty in an open graph. */
    default Map<String, Set<String>> labelsByNodeType() {
        return Map.of();
    }

    /** The node type with a name; empty for an interface, and in an open graph. */
    default Optional<DeclaredType> nodeType(String name) {
        return Optional.empty();
    }

    /** The relationship type with a name, once for each pair of ends; empty in an open graph. */
    default List<DeclaredType> edgeTypes(String name) {
        return List.of();
    }

    /**
     * Turns a value into what queries see after a write to a property. It leaves alone what the
     * write would refuse.
     *
     * @param type of a property or of its elements, in the schema language
     */
    default UnaryOperator<Object> conversion(String type) {
        return UnaryOperator.identity();
    }

    /**
     * Applies the {@link #conversion} of a property of a node or relationship type, if it exists.
     */
    default Object converted(String type, String property, Object value) {
        return value;
    }

    /**
     * Whether a property, or its elements, has a type of the schema language, with any arguments.
     */
    default boolean declares(String type) {
        return false;
    }

    /**
     * A node or relationship type of a schema.
     *
     * @param ends the names of a relationship's source and target types; empty for a node type
     * @param isMulti whether parallel relationships have generated ids
     */
    record DeclaredType(
            String name,
            List<String> ends,
            boolean isMulti,
            List<DeclaredProperty> key,
            List<DeclaredProperty> properties) {
        public boolean isNode() {
            return ends.isEmpty();
        }

        public Optional<DeclaredProperty> property(String wanted) {
            return properties.stream().filter(each -> each.name().equals(wanted)).findFirst();
        }
    }

    /**
     * A property of a declared type.
     *
     * @param type in the schema language, without {@code ?}
     * @param defaultValue as queries see it
     * @param model the embedding model that {@code @embed} names
     */
    record DeclaredProperty(
            String name,
            String type,
            boolean nullable,
            Optional<Object> defaultValue,
            Optional<String> model,
            ValueCheck check) {}

    /** The rules of a property that need no other value. Thread-safe. */
    @FunctionalInterface
    interface ValueCheck {
        /** Why a value of a query cannot be stored; empty if it can. */
        Optional<Violation> problem(@Nullable Object value);
    }

    /** The vocabulary of a graph without a schema. */
    GraphVocabulary OPEN =
            new GraphVocabulary() {
                @Override
                public boolean isClosed() {
                    return false;
                }

                @Override
                public Set<String> labels() {
                    return Set.of();
                }

                @Override
                public Set<String> relationshipTypes() {
                    return Set.of();
                }

                @Override
                public Set<String> nodeProperties(String label) {
                    return Set.of();
                }

                @Override
                public Set<String> relationshipProperties(String type) {
                    return Set.of();
                }
            };
}
