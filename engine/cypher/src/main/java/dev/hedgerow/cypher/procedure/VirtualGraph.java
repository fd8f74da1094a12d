package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.EntityReader;
import dev.hedgerow.cypher.GraphData.PropertyReader;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Nodes and relationships that exist only in a result. Their numbers are negative. */
public final class VirtualGraph implements EntityReader {
    /** The number of the first entity; -1 stands for null. */
    private static final long FIRST = -2;

    private final List<Entity> entities = new ArrayList<>();

    /**
     * @param labels of a node, or the type of a relationship
     */
    private record Entity(
            String id, Set<String> labels, Map<String, Object> properties, List<NodeValue> ends) {}

    public NodeValue node(String id, Set<String> labels, Map<String, Object> properties) {
        return new NodeValue(this, add(new Entity(id, labels, properties, List.of())));
    }

    public RelationshipValue relationship(
            String id,
            String type,
            NodeValue source,
            NodeValue target,
            Map<String, Object> properties) {
        return new RelationshipValue(
                this, add(new Entity(id, Set.of(type), properties, List.of(source, target))));
    }

    private long add(Entity entity) {
        entities.add(entity);
        return FIRST - (entities.size() - 1);
    }

    private Entity entity(long number) {
        return entities.get((int) (FIRST - number));
    }

    @Override
    public PropertyReader nodeProperty(String name) {
        return number -> entity(number).properties().get(name);
    }

    @Override
    public PropertyReader relationshipProperty(String name) {
        return nodeProperty(name);
    }

    @Override
    public Set<String> labels(long node) {
        return entity(node).labels();
    }

    @Override
    public Map<String, Object> nodeProperties(long node) {
        return entity(node).properties();
    }

    @Override
    public String type(long relationship) {
        return entity(relationship).labels().iterator().next();
    }

    @Override
    public long source(long relationship) {
        return sourceNode(relationship).number();
    }

    /** The ends can be nodes of another graph. */
    @Override
    public NodeValue sourceNode(long relationship) {
        return entity(relationship).ends().getFirst();
    }

    @Override
    public NodeValue targetNode(long relationship) {
        return entity(relationship).ends().getLast();
    }

    /** Clients tell entities apart by this number, also those of several queries. */
    @Override
    public long numericNodeId(long node) {
        return -2
                - (UUID.nameUUIDFromBytes(nodeId(node).getBytes(StandardCharsets.UTF_8))
                                .getMostSignificantBits()
                        >>> 12);
    }

    @Override
    public long numericRelationshipId(long relationship) {
        return numericNodeId(relationship);
    }

    @Override
    public long target(long relationship) {
        return targetNode(relationship).number();
    }

    @Override
    public Map<String, Object> relationshipProperties(long relationship) {
        return entity(relationship).properties();
    }

    @Override
    public String nodeId(long node) {
        return entity(node).id();
    }

    @Override
    public String relationshipId(long relationship) {
        return entity(relationship).id();
    }

    /**
     * @param names the label of the source, the type, and the label of the target
     */
    public RelationshipValue connect(
            Call call,
            Map<String, NodeValue> nodes,
            List<String> names,
            Map<String, Object> properties) {
        call.reserve(512);
        return relationship(
                PropertyCensus.title(names),
                names.get(1),
                Objects.requireNonNull(nodes.get(names.getFirst())),
                Objects.requireNonNull(nodes.get(names.getLast())),
                properties);
    }
}
