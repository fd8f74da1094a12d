package dev.hedgerow.columns.reference;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphVocabulary;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A graph as two lists. A node or relationship is its place in the list. The interpreter reads the
 * lists themselves, so only the methods exist that values of results need.
 */
record ReferenceGraph(List<Node> nodes, List<Relationship> relationships) implements GraphData {
    ReferenceGraph {
        nodes = List.copyOf(nodes);
        relationships = List.copyOf(relationships);
    }

    /**
     * A node.
     *
     * @param labels its type and the interfaces of the type
     */
    record Node(String type, Set<String> labels, Map<String, Object> properties) {}

    record Relationship(String type, int source, int target, Map<String, Object> properties) {}

    @Override
    public PropertyReader nodeProperty(String name) {
        return number -> nodes.get((int) number).properties().get(name);
    }

    @Override
    public PropertyReader relationshipProperty(String name) {
        return number -> relationships.get((int) number).properties().get(name);
    }

    @Override
    public Set<String> labels(long node) {
        return nodes.get((int) node).labels();
    }

    @Override
    public Map<String, Object> nodeProperties(long node) {
        return nodes.get((int) node).properties();
    }

    @Override
    public String type(long relationship) {
        return relationships.get((int) relationship).type();
    }

    @Override
    public long source(long relationship) {
        return relationships.get((int) relationship).source();
    }

    @Override
    public long target(long relationship) {
        return relationships.get((int) relationship).target();
    }

    @Override
    public Map<String, Object> relationshipProperties(long relationship) {
        return relationships.get((int) relationship).properties();
    }

    @Override
    public GraphVocabulary vocabulary() {
        throw unused();
    }

    @Override
    public NodeSet nodes(Predicate<Set<String>> labels) {
        throw unused();
    }

    @Override
    public RelationshipSet relationships(Predicate<Set<String>> types) {
        throw unused();
    }

    @Override
    public String nodeId(long node) {
        return nodes.get((int) node).type() + "[" + nodeProperties(node).get("id") + "]";
    }

    @Override
    public String relationshipId(long relationship) {
        return "relationship " + relationship;
    }

    private static UnsupportedOperationException unused() {
        return new UnsupportedOperationException("The interpreter reads the lists");
    }
}
