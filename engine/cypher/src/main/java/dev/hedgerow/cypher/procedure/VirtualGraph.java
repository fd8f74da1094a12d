package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.EntityReader;
import dev.hedgerow.cypher.GraphData.PropertyReader;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Nodes and relationships that exist only in a result. Their numbers are negative. */
final class VirtualGraph implements EntityReader {
    /** The number of the first entity; -1 stands for null. */
    private static final long FIRST = -2;

    private final List<Entity> entities = new ArrayList<>();

    /**
     * @param labels of a node, or the type of a relationship
     */
    private record Entity(
            String id,
            Set<String> labels,
            Map<String, Object> properties,
            long source,
            long target) {}

    NodeValue node(String id, Set<String> labels, Map<String, Object> properties) {
        return new NodeValue(this, add(new Entity(id, labels, properties, FIRST, FIRST)));
    }

    RelationshipValue relationship(
            String id,
            String type,
            NodeValue source,
            NodeValue target,
            Map<String, Object> properties) {
        return new RelationshipValue(
                this,
                add(new Entity(id, Set.of(type), properties, source.number(), target.number())));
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
        return entity(relationship).source();
    }

    @Override
    public long target(long relationship) {
        return entity(relationship).target();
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
}
