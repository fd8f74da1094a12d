package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.Assignments;
import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.Writes;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.ValueMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts the changes of a query, for its summary and against its limits. Every change stays in
 * memory until the query is committed, and many of them only in the compact form of the graph.
 */
public final class CountedWriter implements GraphWriter {
    /**
     * Bytes of a changed entity without its properties: its key, its place in maps, and its row.
     */
    private static final int ENTITY = 400;

    /**
     * Bytes of an entity in the compact form if only its properties were set: its place in a set of
     * rows.
     */
    private static final int UPDATED_ENTITY = 32;

    /** Of a changed row: one in the private version, and one in the commit. */
    private static final int COPIES = 2;

    private static final int STEPS = 16;

    private final GraphWriter writer;
    private final Budget budget;

    private final GraphData graph;
    private final Set<Long> deletedNodes = new HashSet<>();
    private final Set<Long> deletedRelationships = new HashSet<>();

    /**
     * The labels and properties with which nodes were created. They stand for a new node in a
     * pattern.
     */
    private final Map<Long, Object> created = new HashMap<>();

    private final List<Object> merged = new ArrayList<>();
    private Assignments assignments = Assignments.NONE;
    private long reserved;
    private long saved;
    private long deferred;
    private long compactAt;

    /** What the writer had written at the last change, and at the last compaction. */
    private long countedEntities;

    private long countedBytes;
    private long compactedEntities;
    private long compactedBytes;

    /** The entities since the last compaction whose first change has set properties. */
    private long updatedEntities;

    private long changes;
    private long nodesCreated;
    private long relationshipsCreated;
    private long propertiesSet;
    private long labelsAdded;
    private long labelsRemoved;

    CountedWriter(GraphData graph, GraphWriter writer, Budget budget) {
        this.graph = graph;
        this.writer = writer;
        this.budget = budget;
        compactAt = budget.bufferBytes();
        countedEntities = writer.writtenEntities();
        countedBytes = writer.writtenBytes();
        compactedEntities = countedEntities;
        compactedBytes = countedBytes;
    }

    /** How many changes have been made. */
    long changes() {
        return changes;
    }

    Counters counters() {
        return new Counters(
                nodesCreated,
                deletedNodes.size(),
                relationshipsCreated,
                deletedRelationships.size(),
                propertiesSet,
                labelsAdded,
                labelsRemoved);
    }

    /** Whether this run has deleted the node. */
    public boolean isDeleted(long node) {
        return deletedNodes.contains(node);
    }

    /** Whether this run has deleted a value that is a node or relationship. */
    public boolean hasDeleted(Object entity) {
        return switch (entity) {
            case NodeValue node ->
                    !deletedNodes.isEmpty() && !node.isVirtual() && isDeleted(node.number());
            case RelationshipValue relationship ->
                    !deletedRelationships.isEmpty()
                            && !relationship.isVirtual()
                            && deletedRelationships.contains(relationship.number());
            default -> false;
        };
    }

    private long createdNode(long node, Set<String> labels, Map<String, Object> properties) {
        nodesCreated++;
        labelsAdded += labels.size();
        propertiesSet += properties.size();
        count();
        return node;
    }

    private long createdRelationship(long relationship, Map<String, Object> properties) {
        relationshipsCreated++;
        propertiesSet += properties.size();
        count();
        return relationship;
    }

    /** Adds the assignments of a query that uses this writer. */
    public void addAssignments(Assignments more) {
        assignments = assignments.and(more);
    }

    Writes writes() {
        return new Writes(reserved, deferred, saved, merged, assignments);
    }

    private Object end(long node) {
        Object pattern = created.get(node);
        return pattern == null ? graph.nodeId(node) : pattern;
    }

    private Map<String, Object> stored(Map<String, Object> properties) {
        var stored = HashMap.<String, Object>newHashMap(properties.size());
        properties.forEach((name, value) -> stored.put(name, writer.asStored(value)));
        return stored;
    }

    /** Counts a change, and the memory by which it has let the writer's buffer grow. */
    private void count() {
        changes++;
        budget.step(STEPS);
        long entities = writer.writtenEntities();
        long bytes = writer.writtenBytes();
        reserve(ENTITY * (entities - countedEntities) + COPIES * (bytes - countedBytes));
        countedEntities = entities;
        countedBytes = bytes;
        if (reserved > compactAt) {
            compactBuffers();
        }
    }

    private void compactBuffers() {
        if (writer.compact()) {
            long freed =
                    (ENTITY - writer.compactEntityBytes()) * (countedEntities - compactedEntities)
                            + (COPIES - 1) * (countedBytes - compactedBytes);
            long keys = (writer.compactEntityBytes() - UPDATED_ENTITY) * updatedEntities;
            reserve(-freed - keys);
            saved += freed;
            deferred += keys;
            updatedEntities = 0;
            compactedEntities = countedEntities;
            compactedBytes = countedBytes;
            created.clear();
        }
        compactAt = reserved + budget.bufferBytes();
    }

    private void reserve(long more) {
        budget.reserve(more);
        reserved += more;
    }

    private void addMerged(List<Object> pattern) {
        merged.add(pattern);
        reserve(ValueSizes.of(pattern));
    }

    @Override
    public long writtenEntities() {
        return writer.writtenEntities();
    }

    @Override
    public long writtenBytes() {
        return writer.writtenBytes();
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
        created.put(node, List.of(labels, properties));
        return createdNode(node, labels, properties);
    }

    @Override
    public long createRelationship(
            String type, long source, long target, Map<String, Object> properties) {
        return createdRelationship(
                writer.createRelationship(type, source, target, properties), properties);
    }

    @Override
    public long mergeNode(Set<String> labels, Map<String, Object> properties) {
        addMerged(List.of(labels, stored(properties)));
        return createdNode(writer.mergeNode(labels, properties), labels, properties);
    }

    @Override
    public long mergeRelationship(
            String type, long source, long target, Map<String, Object> properties) {
        // the ends are a set, because an undirected pattern matches both directions
        addMerged(
                List.of(
                        type,
                        ValueMap.setOf(List.of(end(source), end(target))),
                        stored(properties)));
        return createdRelationship(
                writer.mergeRelationship(type, source, target, properties), properties);
    }

    @Override
    public void setProperties(boolean isNode, long number, Map<String, @Nullable Object> assigned) {
        propertiesSet += assigned.size();
        writer.setProperties(isNode, number, assigned);
        updatedEntities += writer.writtenEntities() - countedEntities;
        count();
    }

    @Override
    public void addLabels(long node, Set<String> labels) {
        int before = graph.labels(node).size();
        writer.addLabels(node, labels);
        count();
        labelsAdded += graph.labels(node).size() - before;
    }

    @Override
    public void removeLabels(long node, Set<String> labels) {
        int before = graph.labels(node).size();
        writer.removeLabels(node, labels);
        count();
        labelsRemoved += before - graph.labels(node).size();
    }

    @Override
    public void deleteNode(long node) {
        writer.deleteNode(node);
        deletedNodes.add(node);
        count();
    }

    @Override
    public void deleteRelationship(long relationship) {
        writer.deleteRelationship(relationship);
        deletedRelationships.add(relationship);
        count();
    }
}
