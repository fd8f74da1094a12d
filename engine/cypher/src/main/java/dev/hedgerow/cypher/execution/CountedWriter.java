package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.value.Budget;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Counts the changes of a query against its limits. Every change stays in memory until the query is
 * committed.
 */
final class CountedWriter implements GraphWriter {
    /**
     * Bytes of a changed entity without its properties: its key, its place in maps, and its row.
     */
    private static final int ENTITY = 400;

    private static final int STEPS = 16;

    private final GraphWriter writer;
    private final Budget budget;
    private final Map<Long, Long> nodes = new HashMap<>();
    private final Map<Long, Long> relationships = new HashMap<>();

    private long changes;

    CountedWriter(GraphWriter writer, Budget budget) {
        this.writer = writer;
        this.budget = budget;
    }

    /** How many changes have been made. */
    long changes() {
        return changes;
    }

    private void change() {
        changes++;
        budget.step(STEPS);
    }

    /** Counts the present state of an entity instead of the one before. */
    private void count(Map<Long, Long> entities, long number, Map<String, Object> properties) {
        change();
        long bytes = ENTITY + 2 * ValueSizes.of(properties);
        Long before = entities.put(number, bytes);
        budget.reserve(before == null ? bytes : bytes - before);
    }

    @Override
    public boolean storesMaps() {
        return writer.storesMaps();
    }

    @Override
    public Object asStored(Object value) {
        return writer.asStored(value);
    }

    @Override
    public long createNode(Set<String> labels, Map<String, Object> properties) {
        long node = writer.createNode(labels, properties);
        count(nodes, node, properties);
        return node;
    }

    @Override
    public long createRelationship(
            String type, long source, long target, Map<String, Object> properties) {
        long relationship = writer.createRelationship(type, source, target, properties);
        count(relationships, relationship, properties);
        return relationship;
    }

    @Override
    public long mergeNode(Set<String> labels, Map<String, Object> properties) {
        long node = writer.mergeNode(labels, properties);
        count(nodes, node, properties);
        return node;
    }

    @Override
    public long mergeRelationship(
            String type, long source, long target, Map<String, Object> properties) {
        long relationship = writer.mergeRelationship(type, source, target, properties);
        count(relationships, relationship, properties);
        return relationship;
    }

    @Override
    public void setNodeProperties(long node, Map<String, Object> properties) {
        writer.setNodeProperties(node, properties);
        count(nodes, node, properties);
    }

    @Override
    public void setRelationshipProperties(long relationship, Map<String, Object> properties) {
        writer.setRelationshipProperties(relationship, properties);
        count(relationships, relationship, properties);
    }

    @Override
    public void addLabels(long node, Set<String> labels) {
        change();
        writer.addLabels(node, labels);
    }

    @Override
    public void removeLabels(long node, Set<String> labels) {
        change();
        writer.removeLabels(node, labels);
    }

    @Override
    public void deleteNode(long node) {
        writer.deleteNode(node);
        count(nodes, node, Map.of());
    }

    @Override
    public void deleteRelationship(long relationship) {
        writer.deleteRelationship(relationship);
        count(relationships, relationship, Map.of());
    }
}
