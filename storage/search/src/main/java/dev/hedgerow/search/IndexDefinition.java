package dev.hedgerow.search;

import java.util.List;

/**
 * What an index contains. Equal definitions share their segments, whatever their names.
 *
 * @param labels an entity needs one of these labels or relationship types
 * @param isDeclared false for a search without an index, which gets no files and no HNSW graph
 * @param hidden the values that count as absent, each as {@code LABEL.property} or {@code
 *     *.property}
 */
public record IndexDefinition(
        boolean isOfNodes,
        List<String> labels,
        List<String> properties,
        Content content,
        boolean isDeclared,
        List<String> hidden) {
    public IndexDefinition {
        labels = labels.stream().sorted().distinct().toList();
        properties = List.copyOf(properties);
    }

    /** A definition that hides nothing. */
    public IndexDefinition(
            boolean isOfNodes,
            List<String> labels,
            List<String> properties,
            Content content,
            boolean isDeclared) {
        this(isOfNodes, labels, properties, content, isDeclared, List.of());
    }

    /** How the values are indexed. */
    public sealed interface Content {}

    /** An inverted index with a field for each property. */
    public record Text(String analyzer) implements Content {}

    /** The vectors of one dimension in the only property; see {@link IndexOptions}. */
    public record Vectors(int dimensions, Metric metric, int m, int efConstruction)
            implements Content {
        public Vectors withDimensions(int other) {
            return new Vectors(other, metric, m, efConstruction);
        }

        /** Whether a value belongs to the index. */
        public boolean accepts(float[] vector) {
            return vector.length == dimensions && metric.accepts(vector);
        }
    }

    /** For messages: {@code Article(title, body)}. */
    public String title() {
        return String.join("|", labels) + "(" + String.join(", ", properties) + ")";
    }
}
