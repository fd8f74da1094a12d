package dev.hedgerow.database;

/**
 * How one node or relationship differs between two versions of a graph. Vectors computed by
 * {@code @embed} are omitted.
 */
public sealed interface Change {
    /**
     * Only the second version contains the entity.
     *
     * @param entity its state in the second version
     */
    record Created(Entity entity) implements Change {}

    /**
     * The labels or properties differ.
     *
     * @param before the state in the first version
     * @param after the state in the second version
     */
    record Updated(Entity before, Entity after) implements Change {}

    /**
     * Only the first version contains the entity.
     *
     * @param entity its state in the first version
     */
    record Deleted(Entity entity) implements Change {}

    /**
     * The size of a commit, in nodes plus relationships.
     *
     * @param created the number of new entities
     * @param updated the number of entities whose labels or properties changed
     * @param deleted the number of deleted entities
     */
    record Counts(long created, long updated, long deleted) {}
}
