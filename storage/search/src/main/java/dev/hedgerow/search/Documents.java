package dev.hedgerow.search;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entities that one index covers in one version, in blocks that versions share. Immutable and
 * thread-safe. Entities have numbers that are valid in this version only.
 */
public interface Documents {
    /** An object whose identity stands for the version. */
    Object version();

    /** Names of the blocks. Versions that are derived from each other use the same ones. */
    long[] blocks();

    /**
     * Where the content of a block comes from. If another version has the identical objects for
     * this block, it has the same entities there, with the same numbers and values.
     */
    List<Object> sources(long block);

    long[] entities(long block);

    /** Whether the index covers an entity, whatever its values are. */
    boolean contains(long entity);

    /** The same in all versions, and different for all entities of one. */
    String id(long entity);

    /** The order of the keys, which breaks ties. */
    int compare(long entity, long other);

    /**
     * The texts in a property: one for a string, more for a list, none for other values.
     *
     * @param property its index in {@link IndexDefinition#properties}
     */
    List<String> texts(long entity, int property);

    /** A copy of the first property, if it is a vector or a list of numbers. */
    float @Nullable [] vector(long entity);
}
