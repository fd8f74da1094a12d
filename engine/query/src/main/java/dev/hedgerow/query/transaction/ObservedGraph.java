package dev.hedgerow.query.transaction;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.cypher.PropertyFlow;
import dev.hedgerow.cypher.TextCodes;
import dev.hedgerow.cypher.TextMatch;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.Searcher;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Passes all calls on to a graph, and reports those that read or overwrite property values. */
final class ObservedGraph implements GraphData {
    /** A property is a name, or {@link PropertyFlow#ANY} for all. */
    interface Observer {
        /** Whether it still wants to know about the reads of a property. */
        boolean watches(String property);

        /** Parallel scans call it from several threads. */
        void read(boolean isNode, long entity, String property);

        /** Runs before the change, and can throw to prevent it. */
        void overwrites(boolean isNode, long entity, Set<String> properties);
    }

    private static final Set<String> ALL = Set.of(PropertyFlow.ANY);

    private final GraphData graph;
    private final PropertyFlow flow;
    private final Observer observer;

    ObservedGraph(GraphData graph, PropertyFlow flow, Observer observer) {
        this.graph = graph;
        this.flow = flow;
        this.observer = observer;
    }

    @Override
    public PropertyReader nodeProperty(String name) {
        return observed(true, name, graph.nodeProperty(name));
    }

    @Override
    public PropertyReader relationshipProperty(String name) {
        return observed(false, name, graph.relationshipProperty(name));
    }

    private PropertyReader observed(boolean isNode, String name, PropertyReader reader) {
        return flow.returns(name) ? new Reader(isNode, name, reader) : reader;
    }

    @Override
    public Map<String, Object> nodeProperties(long node) {
        readAll(true, node);
        return graph.nodeProperties(node);
    }

    @Override
    public Map<String, Object> relationshipProperties(long relationship) {
        readAll(false, relationship);
        return graph.relationshipProperties(relationship);
    }

    private void readAll(boolean isNode, long entity) {
        if (flow.returns(PropertyFlow.ANY)) {
            observer.read(isNode, entity, PropertyFlow.ANY);
        }
    }

    @Override
    public Optional<GraphWriter> writer() {
        return graph.writer().map(Writer::new);
    }

    private final class Reader implements PropertyReader {
        private final boolean isNode;
        private final String name;
        private final PropertyReader reader;

        Reader(boolean isNode, String name, PropertyReader reader) {
            this.isNode = isNode;
            this.name = name;
            this.reader = reader;
        }

        private void report(long[] entities, int count) {
            for (int i = 0; i < count && observer.watches(name); i++) {
                if (entities[i] != NONE) {
                    observer.read(isNode, entities[i], name);
                }
            }
        }

        @Override
        public @Nullable Object get(long entity) {
            observer.read(isNode, entity, name);
            return reader.get(entity);
        }

        @Override
        public boolean isNumeric() {
            return reader.isNumeric();
        }

        @Override
        public void read(long[] entities, int count, ValueVector into) {
            report(entities, count);
            reader.read(entities, count, into);
        }

        @Override
        public @Nullable TextCodes codes(long[] entities, int count, int[] into) {
            report(entities, count);
            return reader.codes(entities, count, into);
        }

        /** Reports no read: only filters call it, so the client sees none of the values. */
        @Override
        public int select(long[] entities, int count, TextMatch match, int[] rows) {
            return reader.select(entities, count, match, rows);
        }
    }

    private final class Writer implements GraphWriter {
        private final GraphWriter writer;

        Writer(GraphWriter writer) {
            this.writer = writer;
        }

        @Override
        public void setProperties(
                boolean isNode, long number, Map<String, @Nullable Object> assigned) {
            observer.overwrites(isNode, number, assigned.keySet());
            writer.setProperties(isNode, number, assigned);
        }

        @Override
        public void deleteNode(long node) {
            observer.overwrites(true, node, ALL);
            writer.deleteNode(node);
        }

        @Override
        public void deleteRelationship(long relationship) {
            observer.overwrites(false, relationship, ALL);
            writer.deleteRelationship(relationship);
        }

        @Override
        public void begin(Runnable check) {
            writer.begin(check);
        }

        @Override
        public void expectNoAssignments() {
            writer.expectNoAssignments();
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
        public boolean compact() {
            return writer.compact();
        }

        @Override
        public int compactEntityBytes() {
            return writer.compactEntityBytes();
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
            return writer.createNode(labels, properties);
        }

        @Override
        public long createRelationship(
                String type, long source, long target, Map<String, Object> properties) {
            return writer.createRelationship(type, source, target, properties);
        }

        @Override
        public long mergeNode(Set<String> labels, Map<String, Object> properties) {
            return writer.mergeNode(labels, properties);
        }

        @Override
        public long mergeRelationship(
                String type, long source, long target, Map<String, Object> properties) {
            return writer.mergeRelationship(type, source, target, properties);
        }

        @Override
        public void addLabels(long node, Set<String> labels) {
            writer.addLabels(node, labels);
        }

        @Override
        public void removeLabels(long node, Set<String> labels) {
            writer.removeLabels(node, labels);
        }
    }

    @Override
    public void requireWhole(boolean isNode, long entity) {
        graph.requireWhole(isNode, entity);
    }

    @Override
    public GraphVocabulary vocabulary() {
        return graph.vocabulary();
    }

    @Override
    public NodeSet nodes(Predicate<Set<String>> labels) {
        return graph.nodes(labels);
    }

    @Override
    public RelationshipSet relationships(Predicate<Set<String>> types) {
        return graph.relationships(types);
    }

    @Override
    public long statisticsClass() {
        return graph.statisticsClass();
    }

    @Override
    public Searcher searcher(IndexDefinition index, ResourceAccount account) {
        return graph.searcher(index, account);
    }

    @Override
    public Set<String> labels(long node) {
        return graph.labels(node);
    }

    @Override
    public String type(long relationship) {
        return graph.type(relationship);
    }

    @Override
    public long source(long relationship) {
        return graph.source(relationship);
    }

    @Override
    public long target(long relationship) {
        return graph.target(relationship);
    }

    @Override
    public String nodeId(long node) {
        return graph.nodeId(node);
    }

    @Override
    public String relationshipId(long relationship) {
        return graph.relationshipId(relationship);
    }

    @Override
    public long numericNodeId(long node) {
        return graph.numericNodeId(node);
    }

    @Override
    public boolean hasAmbiguousId(long node) {
        return graph.hasAmbiguousId(node);
    }

    @Override
    public long numericRelationshipId(long relationship) {
        return graph.numericRelationshipId(relationship);
    }
}
