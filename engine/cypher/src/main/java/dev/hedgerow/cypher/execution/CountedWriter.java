package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.Writes;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.FloatList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Counts the changes of a query, for its summary and against its limits. Every change stays in
 * memory until the query is committed, and many of them only in the compact form of the graph.
 */
public final class CountedWriter implements GraphWriter {
    /**
     * Bytes of a changed entity without its properties: its key, its place in maps, and its row.
     */
    private static final int ENTITY = 400;

    /** The same in columns: its id, its place in the index of ids, and in adjacency lists. */
    private static final int COMPACT_ENTITY = 96;

    private static final int STEPS = 16;

    /** The bytes of a changed entity while it is buffered, and afterwards. */
    private record Charge(long buffered, long compact) {}

    private final GraphWriter writer;
    private final Budget budget;
    private final Map<Long, Charge> nodes = new HashMap<>();
    private final Map<Long, Charge> relationships = new HashMap<>();

    private final GraphData graph;
    private final Set<Long> deletedNodes = new HashSet<>();
    private final Set<Long> deletedRelationships = new HashSet<>();

    /**
     * The labels and properties with which nodes were created. They stand for a new node in a
     * pattern.
     */
    private final Map<Long, Object> created = new HashMap<>();

    private final List<Object> merged = new ArrayList<>();
    private long reserved;
    private long saved;
    private long compactAt;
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

    /** Counts assignments and removals, which a new map of all properties does not show. */
    public void countProperties(int count) {
        propertiesSet += count;
    }

    /** Whether this run has deleted the node. */
    public boolean isDeleted(long node) {
        return deletedNodes.contains(node);
    }

    private long createdNode(long node, Set<String> labels, Map<String, Object> properties) {
        nodesCreated++;
        labelsAdded += labels.size();
        propertiesSet += properties.size();
        count(nodes, node, properties);
        return node;
    }

    private long createdRelationship(long relationship, Map<String, Object> properties) {
        relationshipsCreated++;
        propertiesSet += properties.size();
        count(relationships, relationship, properties);
        return relationship;
    }

    Writes writes() {
        return new Writes(reserved, saved, merged);
    }

    private Object end(long node) {
        Object pattern = created.get(node);
        return pattern == null ? graph.nodeId(node) : pattern;
    }

    private Map<String, Object> stored(Map<String, Object> properties) {
        var stored = new HashMap<>(properties);
        stored.replaceAll((_, value) -> writer.asStored(value));
        return stored;
    }

    /** The properties with their lists as the graph keeps them, so that no boxed copy stays. */
    private Map<String, Object> packed(Map<String, Object> properties) {
        var packed = new LinkedHashMap<String, Object>();
        for (Map.Entry<String, Object> each : properties.entrySet()) {
            if (each.getValue() instanceof List<?> list
                    && !(list instanceof FloatList)
                    && !list.isEmpty()
                    && list.getFirst() instanceof Number
                    && writer.asStored(list) instanceof FloatList stored) {
                if (packed.isEmpty()) {
                    packed.putAll(properties);
                }
                packed.put(each.getKey(), stored);
            }
        }
        return packed.isEmpty() ? properties : packed;
    }

    private void change() {
        changes++;
        budget.step(STEPS);
    }

    /** Counts the present state of an entity instead of the one before. */
    private void count(Map<Long, Charge> entities, long number, Map<String, Object> properties) {
        change();
        long bytes = ENTITY + 2 * ValueSizes.of(Map.of());
        long compact = COMPACT_ENTITY;
        for (Object value : properties.values()) {
            long size = ValueSizes.of(value);
            compact += size;
            // once in the private version, and once in the commit
            bytes += 2 * (ValueSizes.ENTRY + size);
        }
        Charge before = entities.put(number, new Charge(bytes, compact));
        reserve(before == null ? bytes : bytes - before.buffered());
        if (reserved > compactAt) {
            compactBuffers();
        }
    }

    private void reserve(long more) {
        budget.reserve(more);
        reserved += more;
    }

    private void compactBuffers() {
        if (writer.compact()) {
            long freed =
                    Stream.concat(nodes.values().stream(), relationships.values().stream())
                            .mapToLong(each -> each.buffered() - each.compact())
                            .sum();
            reserve(-freed);
            saved += freed;
            List.of(nodes, relationships, created).forEach(Map::clear);
        }
        compactAt = reserved + budget.bufferBytes();
    }

    private void addMerged(List<Object> pattern) {
        merged.add(pattern);
        reserve(ValueSizes.of(pattern));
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
    public long createNode(Set<String> labels, Map<String, Object> given) {
        Map<String, Object> properties = packed(given);
        long node = writer.createNode(labels, properties);
        created.put(node, List.of(labels, properties));
        return createdNode(node, labels, properties);
    }

    @Override
    public long createRelationship(
            String type, long source, long target, Map<String, Object> given) {
        Map<String, Object> properties = packed(given);
        return createdRelationship(
                writer.createRelationship(type, source, target, properties), properties);
    }

    @Override
    public long mergeNode(Set<String> labels, Map<String, Object> given) {
        Map<String, Object> properties = packed(given);
        addMerged(List.of(labels, stored(properties)));
        return createdNode(writer.mergeNode(labels, properties), labels, properties);
    }

    @Override
    public long mergeRelationship(
            String type, long source, long target, Map<String, Object> given) {
        Map<String, Object> properties = packed(given);
        // the ends are a set, because an undirected pattern matches both directions
        addMerged(List.of(type, Set.copyOf(List.of(end(source), end(target))), stored(properties)));
        return createdRelationship(
                writer.mergeRelationship(type, source, target, properties), properties);
    }

    @Override
    public void setNodeProperties(long node, Map<String, Object> given) {
        Map<String, Object> properties = packed(given);
        writer.setNodeProperties(node, properties);
        count(nodes, node, properties);
    }

    @Override
    public void setRelationshipProperties(long relationship, Map<String, Object> given) {
        Map<String, Object> properties = packed(given);
        writer.setRelationshipProperties(relationship, properties);
        count(relationships, relationship, properties);
    }

    @Override
    public void addLabels(long node, Set<String> labels) {
        change();
        int before = graph.labels(node).size();
        writer.addLabels(node, labels);
        labelsAdded += graph.labels(node).size() - before;
    }

    @Override
    public void removeLabels(long node, Set<String> labels) {
        change();
        int before = graph.labels(node).size();
        writer.removeLabels(node, labels);
        labelsRemoved += before - graph.labels(node).size();
    }

    @Override
    public void deleteNode(long node) {
        writer.deleteNode(node);
        deletedNodes.add(node);
        count(nodes, node, Map.of());
    }

    @Override
    public void deleteRelationship(long relationship) {
        writer.deleteRelationship(relationship);
        deletedRelationships.add(relationship);
        count(relationships, relationship, Map.of());
    }
}
