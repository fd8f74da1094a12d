package dev.hedgerow.columns.mask;

import dev.hedgerow.columns.read.SchemaVocabulary;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.TextCodes;
import dev.hedgerow.cypher.TextMatch;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.Searcher;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A graph in which the hidden properties do not exist. Its writes leave their values alone. */
public final class MaskedGraph implements GraphData {
    private final GraphData graph;
    private final Mask mask;
    private final List<SchemaRule> rules;
    private final Set<String> deleted;

    /**
     * @param rules those of the masked schema
     * @param deleted see {@link MaskedWriter}
     */
    public MaskedGraph(GraphData graph, Mask mask, List<SchemaRule> rules, Set<String> deleted) {
        this.deleted = deleted;
        this.graph = graph;
        this.mask = mask;
        this.rules = rules;
    }

    @Override
    public GraphVocabulary vocabulary() {
        return mask.schema().isOpen()
                ? new MaskedVocabulary(graph.vocabulary(), mask, rules)
                : new SchemaVocabulary(mask.schema());
    }

    @Override
    public NodeSet nodes(Predicate<Set<String>> labels) {
        Set<String> hidden = mask.hidden(true, labels);
        return hidden.isEmpty()
                ? graph.nodes(labels)
                : new MaskedEntities.Nodes(graph.nodes(labels), hidden);
    }

    @Override
    public RelationshipSet relationships(Predicate<Set<String>> types) {
        return new MaskedEntities.Relationships(
                graph.relationships(types), mask.hidden(false, types));
    }

    @Override
    public long statisticsClass() {
        return graph.statisticsClass();
    }

    /** Segments belong to a definition, so this one shares none that has hidden values. */
    @Override
    public Searcher searcher(IndexDefinition index, ResourceAccount account) {
        return graph.searcher(
                new IndexDefinition(
                        index.isOfNodes(),
                        index.labels(),
                        index.properties(),
                        index.content(),
                        index.isDeclared(),
                        mask.marks(index)),
                account);
    }

    @Override
    public Optional<GraphWriter> writer() {
        return graph.writer().map(writer -> new MaskedWriter(writer, mask, deleted));
    }

    @Override
    public void requireWhole(boolean isNode, long entity) {
        if (!mask.of(isNode, entity).hidden().isEmpty()) {
            throw MaskedWriter.refusal(
                    "replace a %s with a copy, which would lack its hidden properties"
                            .formatted(isNode ? "node" : "relationship"));
        }
    }

    @Override
    public PropertyReader nodeProperty(String name) {
        return masked(graph.nodeProperty(name), mask.hiding(true, name));
    }

    @Override
    public PropertyReader relationshipProperty(String name) {
        return masked(graph.relationshipProperty(name), mask.hiding(false, name));
    }

    private static PropertyReader masked(PropertyReader reader, boolean[] hides) {
        for (boolean each : hides) {
            if (each) {
                return new Reader(reader, hides);
            }
        }
        return reader;
    }

    /** Reads a batch at full speed if none of its types hides the property. */
    private static final class Reader implements PropertyReader {
        private final PropertyReader reader;
        private final boolean[] hides;

        Reader(PropertyReader reader, boolean[] hides) {
            this.reader = reader;
            this.hides = hides;
        }

        @Override
        public @Nullable Object get(long entity) {
            return hides[TablesGraph.typeOrdinal(entity)] ? null : reader.get(entity);
        }

        private boolean isVisible(long[] entities, int count) {
            boolean hasAny = false;
            for (int i = 0; i < count; i++) {
                if (entities[i] != NONE) {
                    if (hides[TablesGraph.typeOrdinal(entities[i])]) {
                        return false;
                    }
                    hasAny = true;
                }
            }
            return hasAny;
        }

        @Override
        public void read(long[] entities, int count, ValueVector into) {
            if (isVisible(entities, count)) {
                reader.read(entities, count, into);
            } else {
                PropertyReader.super.read(entities, count, into);
            }
        }

        @Override
        public @Nullable TextCodes codes(long[] entities, int count, int[] into) {
            return isVisible(entities, count) ? reader.codes(entities, count, into) : null;
        }

        @Override
        public int select(long[] entities, int count, TextMatch match, int[] rows) {
            return isVisible(entities, count) ? reader.select(entities, count, match, rows) : -1;
        }
    }

    @Override
    public Map<String, Object> nodeProperties(long node) {
        return without(graph.nodeProperties(node), mask.of(true, node).hidden());
    }

    @Override
    public Map<String, Object> relationshipProperties(long relationship) {
        return without(
                graph.relationshipProperties(relationship), mask.of(false, relationship).hidden());
    }

    private static Map<String, Object> without(Map<String, Object> values, Set<String> hidden) {
        if (hidden.isEmpty()) {
            return values;
        }
        var visible = new LinkedHashMap<String, Object>();
        values.forEach((name, value) -> {
            if (!hidden.contains(name)) {
                visible.put(name, value);
            }
        });
        return visible;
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
