package dev.hedgerow.columns.tck;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.GraphWriter;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Translates the names of a stored graph to the labels, types and properties of a scenario. */
record NamedGraph(GraphData stored, ScenarioSchema schema, GraphVocabulary vocabulary)
        implements GraphData {
    @Override
    public NodeSet nodes(Predicate<Set<String>> labels) {
        return new NamedSet(stored.nodes(each -> labels.test(schema.labels(each))), schema);
    }

    @Override
    public RelationshipSet relationships(Predicate<Set<String>> types) {
        return new NamedSet(
                stored.relationships(each ->
                        types.test(Set.of(schema.relationshipType(each.iterator().next())))),
                schema);
    }

    @Override
    public PropertyReader nodeProperty(String name) {
        return stored.nodeProperty(schema.property(name));
    }

    @Override
    public PropertyReader relationshipProperty(String name) {
        return stored.relationshipProperty(schema.property(name));
    }

    @Override
    public Set<String> labels(long node) {
        return schema.labels(stored.labels(node));
    }

    @Override
    public Map<String, Object> nodeProperties(long node) {
        return schema.original(stored.nodeProperties(node));
    }

    @Override
    public String type(long relationship) {
        return schema.relationshipType(stored.type(relationship));
    }

    @Override
    public long source(long relationship) {
        return stored.source(relationship);
    }

    @Override
    public long target(long relationship) {
        return stored.target(relationship);
    }

    @Override
    public Map<String, Object> relationshipProperties(long relationship) {
        return schema.original(stored.relationshipProperties(relationship));
    }

    @Override
    public String nodeId(long node) {
        return stored.nodeId(node);
    }

    @Override
    public String relationshipId(long relationship) {
        return stored.relationshipId(relationship);
    }

    @Override
    public Optional<GraphWriter> writer() {
        return stored.writer().map(Writer::new);
    }

    /** Writes with the names of the schema. */
    private final class Writer implements GraphWriter {
        private final GraphWriter writer;

        Writer(GraphWriter writer) {
            this.writer = writer;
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
        public long createNode(Set<String> labels, Map<String, Object> properties) {
            return writer.createNode(Set.of(schema.nodeType(labels)), schema.stored(properties));
        }

        @Override
        public long createRelationship(
                String type, long source, long target, Map<String, Object> properties) {
            return writer.createRelationship(
                    schema.edgeType(type, labels(source), labels(target)),
                    source,
                    target,
                    schema.stored(properties));
        }

        @Override
        public void setProperties(
                boolean isNode, long number, Map<String, @Nullable Object> assigned) {
            writer.setProperties(isNode, number, schema.stored(assigned));
        }

        @Override
        public void addLabels(long node, Set<String> labels) {
            if (!labels(node).containsAll(labels)) {
                throw new UnsupportedScenarioException("changes labels");
            }
        }

        @Override
        public void removeLabels(long node, Set<String> labels) {
            if (labels.stream().anyMatch(labels(node)::contains)) {
                throw new UnsupportedScenarioException("changes labels");
            }
        }

        @Override
        public void deleteNode(long node) {
            writer.deleteNode(node);
        }

        @Override
        public void deleteRelationship(long relationship) {
            writer.deleteRelationship(relationship);
        }
    }
}
