package dev.hedgerow.cypher;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes the version of the graph that a statement works on. The same statement sees the changes.
 */
public interface GraphWriter {
    /**
     * Begins a statement.
     *
     * @param check fails when the deadline has passed; long work has to call it again and again
     */
    default void begin(Runnable check) {}

    /** Promises that the statement sets no property or label of an entity after its creation. */
    default void expectNoAssignments() {}

    /** How many entities this writer has created, changed or deleted. */
    long writtenEntities();

    /**
     * The {@linkplain ValueSizes bytes} of the values that it has written, without those that it
     * has replaced in its buffer.
     */
    long writtenBytes();

    /**
     * Moves the buffered changes into the graph's compact form, if that frees their memory.
     *
     * @return whether it has done so
     */
    default boolean compact() {
        return false;
    }

    /**
     * What a changed entity still needs after that, without its properties: its id, and its place
     * in indexes.
     */
    default int compactEntityBytes() {
        return 96;
    }

    /** Whether properties can be maps, and lists of lists. */
    default boolean storesMaps() {
        return false;
    }

    /**
     * The value that a property has after it was set to this one. {@code MERGE} searches for it.
     */
    default Object asStored(Object value) {
        return value;
    }

    /** Creates a node; properties without a value are absent from the map. */
    long createNode(Set<String> labels, Map<String, Object> properties);

    long createRelationship(String type, long source, long target, Map<String, Object> properties);

    /**
     * Creates the node of a {@code MERGE} whose pattern is this node alone. A graph without keys
     * derives its id from the pattern, so that two branches create the same node.
     */
    default long mergeNode(Set<String> labels, Map<String, Object> properties) {
        return createNode(labels, properties);
    }

    /** Creates a relationship of a {@code MERGE}; see {@link #mergeNode}. */
    default long mergeRelationship(
            String type, long source, long target, Map<String, Object> properties) {
        return createRelationship(type, source, target, properties);
    }

    /**
     * Assigns some properties of a node or relationship, and keeps the others.
     *
     * @param assigned null removes a property
     */
    void setProperties(boolean isNode, long number, Map<String, @Nullable Object> assigned);

    void addLabels(long node, Set<String> labels);

    void removeLabels(long node, Set<String> labels);

    /** Deletes a node that has no relationships; without effect when it is deleted already. */
    void deleteNode(long node);

    /** Deletes a relationship; without effect when it is deleted already. */
    void deleteRelationship(long relationship);
}
