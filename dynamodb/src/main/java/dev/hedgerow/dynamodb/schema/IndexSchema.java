package dev.hedgerow.dynamodb.schema;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The definition of a secondary index of a table.
 *
 * @param number in the keys of the table, from 1; never used again
 * @param global whether it has its own partition key, as vector indexes always have
 * @param vector empty unless it is a vector index
 */
public record IndexSchema(
        String name,
        int number,
        boolean global,
        KeySchema keys,
        Projected projected,
        State state,
        Throughput throughput,
        Optional<VectorSchema> vector) {

    /** The kinds of indexes. */
    public enum Kind {
        LOCAL,
        GLOBAL,
        VECTOR
    }

    /** Selects the attributes in an index. */
    public enum ProjectionType {
        ALL,
        INCLUDE,
        KEYS_ONLY
    }

    /** The lifecycle state of an index. */
    public enum State {
        /**
         * Writers maintain the index, but earlier items are missing, so requests do not read it.
         */
        CREATING,
        /** The index works as before, and existing items are being added. */
        BACKFILLING,
        ACTIVE,
        /** Its rows are being deleted. Writers do not maintain it. */
        DELETING
    }

    /**
     * The attributes in an index.
     *
     * @param nonKeyAttributes the additional attributes of an INCLUDE projection
     */
    public record Projected(ProjectionType type, List<String> nonKeyAttributes) {}

    public Kind kind() {
        return vector.isPresent() ? Kind.VECTOR : global ? Kind.GLOBAL : Kind.LOCAL;
    }

    public ProjectionType projection() {
        return projected.type();
    }

    public List<String> nonKeyAttributes() {
        return projected.nonKeyAttributes();
    }

    /** Whether the index contains the attribute, given the table's key attributes. */
    public boolean holds(String attribute, Set<String> tableKeys) {
        return projection() == ProjectionType.ALL
                || tableKeys.contains(attribute)
                || nonKeyAttributes().contains(attribute)
                || vector.flatMap(found -> found.search(attribute)).isPresent()
                || keys.all().stream().anyMatch(key -> key.name().equals(attribute));
    }

    public IndexSchema with(State next) {
        return new IndexSchema(name, number, global, keys, projected, next, throughput, vector);
    }

    public IndexSchema with(Throughput next) {
        return new IndexSchema(name, number, global, keys, projected, state, next, vector);
    }
}
