package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkBuilder;
import dev.hedgerow.columns.chunk.ChunkFormat;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.chunk.Dictionary;
import dev.hedgerow.columns.chunk.Paged;

/** Builds a column from its first row to the last. */
public final class ColumnBuilder {
    private final ColumnType type;
    private final Dictionary dictionary = new Dictionary();
    private final ChunkFormat<Chunk> format;
    private final ChunkTarget target;
    private final ChunkBuilder chunk;
    private final Paged.Editor<Chunk> chunks = Paged.<Chunk>empty().edit();
    private int rows;

    /**
     * @param coded whether texts can get codes; ids and keys are all different
     */
    public ColumnBuilder(ColumnType type, boolean coded, ChunkTarget target) {
        this.type = type;
        this.target = target;
        this.format = type.format(dictionary);
        this.chunk = new ChunkBuilder(type.form(), dictionary, coded);
    }

    public void add(long number) {
        chunk.add(number);
    }

    public void add(double number) {
        chunk.add(number);
    }

    public void add(byte[] utf8, int from, int to) {
        chunk.add(utf8, from, to);
    }

    /** Adds a value of the graph. */
    public void add(Object typed) {
        chunk.add(type.stored(typed));
    }

    /** Ends a row; it is null when no value was added. */
    public void endRow() {
        if (chunk.rows() == (rows & Chunk.MASK)) {
            chunk.addNull();
        }
        if ((++rows & Chunk.MASK) == 0) {
            chunks.add(chunk.build(), format, target);
        }
    }

    public Column build() {
        if (chunk.rows() > 0) {
            chunks.add(chunk.build(), format, target);
        }
        return new Column(type, dictionary, chunks.build());
    }
}
