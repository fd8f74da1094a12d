package dev.hedgerow.cypher;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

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
