package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.vector.ComputedColumn;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ChangeColumns.States;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.Schema;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.Function;

/** The contents of one version of a graph, typed or open. Immutable. */
public interface Tables {
    Schema schema();

    /** Nodes and relationships that exist. */
    long count();

    boolean contains(EntityKey.NodeKey node);

    /**
     * The tables of a later commit. Entities that stay keep their numbers.
     *
     * @param changes at most one for each entity, its last one
     * @param check is called again and again; it can end the work with an exception
     */
    Tables with(List<Change> changes, Runnable check);

    /**
     * Gives the values of an entity in other tables of the same schema and in these, as views. Its
     * rows can have different numbers. The result is confined to one thread.
     */
    Function<EntityKey, States> comparedWith(Tables before);

    /** The same tables with all values in a file. Key indexes stay in memory. */
    Tables in(ChunkFile file);

    /** The same tables with all values in memory. */
    Tables inMemory();

    /**
     * Appends the directory of tables that have all their chunks in this file. The key indexes go
     * to the file.
     */
    void write(ByteArrayOutputStream directory, ChunkFile file);

    /** The columns of the vectors that the node computes. */
    List<ComputedColumn> computed();

    /** The same tables with other vectors in these columns. */
    Tables withComputed(Function<ComputedColumn, Column> change);

    /** Visits everything that stays in memory. */
    void measure(Footprint.Visitor visitor);

    /** The number of indexes that queries have built. When it grows, so does the memory. */
    int builtIndexes();

    /**
     * The sum of {@link Column#growth}. Its difference between two versions costs much less than
     * their {@link #bytes}.
     */
    long growth();

    /** Approximate bytes that the tables would need without files. It reads no file. */
    default long loadedBytes() {
        var loaded = new Footprint.Loaded();
        measure(loaded);
        return loaded.bytes();
    }

    /** Approximate bytes in memory, including those that other versions share. */
    default long bytes() {
        var sum = new Footprint.Sum();
        measure(sum);
        return sum.bytes();
    }
}
