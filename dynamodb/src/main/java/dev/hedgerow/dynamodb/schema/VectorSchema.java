package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.dynamodb.value.Floats;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * What a vector index finds items by: a list of numbers, and attributes that a search compares.
 *
 * @param attribute the list of numbers
 * @param search the compared attributes; at most one of them is the partition key
 */
public record VectorSchema(
        String attribute, int dimensions, Distance distance, List<SearchAttribute> search) {
    public static final int DIMENSIONS_MAX = 4096;
    public static final int INDEXES_MAX = 5;
    public static final int FILTERS_MAX = 18;

    /** Measures how far two vectors are apart. */
    public enum Distance {
        COSINE,
        DOT_PRODUCT,
        EUCLIDEAN
    }

    /**
     * An attribute that a search can compare.
     *
     * @param hash whether it is the partition key, which every search must compare
     */
    public record SearchAttribute(KeyAttribute attribute, boolean hash) {
        public String name() {
            return attribute.name();
        }
    }

    public Optional<SearchAttribute> search(String name) {
        return search.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Whether the index can contain this value of its attribute. */
    public boolean accepts(Value value) {
        return value instanceof Value.Sequence(List<Value> values)
                && values.size() == dimensions
                && Floats.areFinite(Floats.of(values));
    }

    /** How many bytes fewer than its size a vector counts: it counts four for each number. */
    int uncountedBytes(StoredItem item) {
        return item.attribute(attribute)
                .filter(this::accepts)
                .map(value -> value.size() - Float.BYTES * dimensions)
                .orElse(0);
    }

    /** The key of the index: its partition key, if it has one. */
    public KeySchema keys() {
        return new KeySchema(
                search.stream()
                        .filter(SearchAttribute::hash)
                        .map(SearchAttribute::attribute)
                        .toList(),
                List.of());
    }
}
