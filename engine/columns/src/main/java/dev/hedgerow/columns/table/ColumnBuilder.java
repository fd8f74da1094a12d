package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkBuilder;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.chunk.ColumnFormat;
import dev.hedgerow.columns.chunk.Dictionary;
import dev.hedgerow.columns.chunk.Paged;
import java.util.Optional;

/** Builds a column from its first row to the last. */
public final class ColumnBuilder {
    /** The objects of an unfinished chunk are counted in steps of this size. */
    private static final int STEP_BYTES = 32 << 10;

    /** The texts in the unfinished chunks of all columns of a table, which are not counted. */
    private static final int TEXT_BYTES = 16 << 20;

    private final ColumnType type;
    private final Dictionary dictionary = new Dictionary();
    private final ColumnFormat format;
    private final ChunkTarget target;
    private final ChunkBuilder chunk;
    private final Paged.Editor<Chunk> chunks = Paged.<Chunk>empty().edit();
    private int rows;

    /** The bytes that the target has granted for the unfinished chunk. */
    private long taken;

    /**
     * @param coded whether texts can get codes; ids and keys are all different
     * @param siblings how many columns are built at once
     */
    public ColumnBuilder(ColumnType type, boolean coded, int siblings, ChunkTarget target) {
        this.type = type;
        this.target = target;
        this.format = type.format(dictionary);
        this.chunk = new ChunkBuilder(type.form(), dictionary, coded, TEXT_BYTES / siblings);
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
            endChunk();
        } else if (chunk.objectBytes() - taken > STEP_BYTES) {
            keepObjects();
        }
    }

    /** The long values of a single chunk can exceed the heap. */
    private void keepObjects() {
        if (!target.hasFile() && target.take(chunk.objectBytes() - taken)) {
            taken = chunk.objectBytes();
        } else {
            chunk.overflow(format, target.file());
            target.give(taken);
            taken = 0;
        }
    }

    private void endChunk() {
        target.give(taken);
        taken = 0;
        chunks.add(chunk.build(), format, target);
    }

    /** Builds a column with the same value or null in all rows. It must have no rows so far. */
    public Column repeat(Optional<Object> typed, int count) {
        // search indexes tell texts and vectors apart by their chunks
        boolean isShared =
                typed.isEmpty() || type.isInteger() || type.form() == ChunkBuilder.Form.REAL;
        while (rows < count) {
            if (isShared && rows >= Chunk.ROWS && count - rows >= Chunk.ROWS) {
                chunks.repeatLast();
                rows += Chunk.ROWS;
            } else {
                typed.ifPresent(this::add);
                endRow();
            }
        }
        return build();
    }

    public Column build() {
        if (chunk.rows() > 0) {
            endChunk();
        }
        return new Column(type, dictionary, chunks.build());
    }
}
