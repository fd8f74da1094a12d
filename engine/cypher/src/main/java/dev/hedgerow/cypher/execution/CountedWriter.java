package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.Writes;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.FloatList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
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

    /** Of a changed row: one in the private version, and one in the commit. */
    private static final int COPIES = 2;

    private static final long MAP = ValueSizes.of(Map.of());

    private static final int STEPS = 16;

    private final GraphWriter writer;
    private final Budget budget;
    private final Map<Long, Long> nodes = new HashMap<>();
    private final Map<Long, Long> relationships = new HashMap<>();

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

    /** What the buffered changes will need in the compact form. */
    private long compactBytes;

    private long replacedBytes;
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

    private void countProperties(int count, Collection<Object> assigned) {
        propertiesSet += count;
        compactBytes += bytes(assigned);
    }

    /** Whether this run has deleted the node. */
    public boolean isDeleted(long node) {
        return deletedNodes.contains(node);
    }

    private long createdNode(long node, Set<String> labels, Map<String, Object> properties) {
        nodesCreated++;
        labelsAdded += labels.size();
        countProperties(properties.size(), properties.values());
        count(nodes, node, COPIES * bytes(properties));
        return node;
    }

    private long createdRelationship(long relationship, Map<String, Object> properties) {
        relationshipsCreated++;
        countProperties(properties.size(), properties.values());
        count(relationships, relationship, COPIES * bytes(properties));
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
            if (!(each.getValue() instanceof FloatList)
                    && packed(each.getValue()) instanceof FloatList stored) {
                if (packed.isEmpty()) {
                    packed.putAll(properties);
                }
                packed.put(each.getKey(), stored);
            }
        }
        return packed.isEmpty() ? properties : packed;
    }

    private Object packed(Object value) {
        return value instanceof List<?> list
                        && !(list instanceof FloatList)
                        && !list.isEmpty()
                        && list.getFirst() instanceof Number
                        && writer.asStored(list) instanceof FloatList stored
                ? stored
                : value;
    }

    private void change() {
        changes++;
        budget.step(STEPS);
    }

    private static long bytes(Map<String, Object> properties) {
        return MAP + (long) ValueSizes.ENTRY * properties.size() + bytes(properties.values());
    }

    private static long bytes(Collection<Object> values) {
        long bytes = 0;
        for (Object value : values) {
            bytes += ValueSizes.of(value);
        }
        return bytes;
    }

    /** Counts an entity whose properties are buffered without a change. */
    private void hold(Map<Long, Long> entities, long number, Map<String, Object> properties) {
        if (entities.containsKey(number)) {
            change();
        } else {
            count(entities, number, bytes(properties));
        }
    }

    /** Counts the present state of an entity instead of the one before. */
    private void count(Map<Long, Long> entities, long number, long propertyBytes) {
        change();
        long bytes = ENTITY + propertyBytes;
        Long before = entities.put(number, bytes);
        compactBytes += before == null ? writer.compactEntityBytes() : 0;
        reserve(before == null ? bytes : bytes - before);
        if (reserved > compactAt) {
            compactBuffers();
        }
    }

    private void compactBuffers() {
        if (writer.compact()) {
            long buffered =
                    Stream.concat(nodes.values().stream(), relationships.values().stream())
                            .mapToLong(Long::longValue)
                            .sum();
            long freed = Math.max(0, buffered + replacedBytes - compactBytes);
            replacedBytes = 0;
            reserve(-freed);
            saved += freed;
            compactBytes = 0;
            List.of(nodes, relationships, created).forEach(Map::clear);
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
    public void setProperties(boolean isNode, long number, Map<String, @Nullable Object> assigned) {
        setProperties(
                isNode,
                number,
                isNode ? graph.nodeProperties(number) : graph.relationshipProperties(number),
                assigned);
    }

    /**
     * @param before the present properties, which the caller has read
     */
    public void setProperties(
            boolean isNode,
            long number,
            Map<String, Object> before,
            Map<String, @Nullable Object> assigned) {
        long after = bytes(before);
        long replaced = 0;
        for (Map.Entry<String, @Nullable Object> each : assigned.entrySet()) {
            Object old = before.get(each.getKey());
            if (old != null) {
                long bytes = ValueSizes.of(old);
                replaced += bytes;
                after -= ValueSizes.ENTRY + bytes;
            }
            Object value = each.getValue();
            if (value != null) {
                Object stored = packed(value);
                each.setValue(stored);
                long bytes = ValueSizes.of(stored);
                compactBytes += bytes;
                after += ValueSizes.ENTRY + bytes;
            }
        }
        // The old values stay until the next compaction.
        if (replaced > ENTITY) {
            replacedBytes += replaced;
            reserve(replaced);
        }
        propertiesSet += assigned.size();
        writer.setProperties(isNode, number, assigned);
        count(isNode ? nodes : relationships, number, COPIES * after);
    }

    @Override
    public void addLabels(long node, Set<String> labels) {
        int before = graph.labels(node).size();
        writer.addLabels(node, labels);
        hold(nodes, node, writer.held(true, node));
        labelsAdded += graph.labels(node).size() - before;
    }

    @Override
    public void removeLabels(long node, Set<String> labels) {
        int before = graph.labels(node).size();
        writer.removeLabels(node, labels);
        hold(nodes, node, writer.held(true, node));
        labelsRemoved += before - graph.labels(node).size();
    }

    @Override
    public void deleteNode(long node) {
        Map<String, Object> held = writer.held(true, node);
        writer.deleteNode(node);
        deletedNodes.add(node);
        hold(nodes, node, held);
    }

    @Override
    public void deleteRelationship(long relationship) {
        Map<String, Object> held = writer.held(false, relationship);
        writer.deleteRelationship(relationship);
        deletedRelationships.add(relationship);
        hold(relationships, relationship, held);
    }
}
