package dev.hedgerow.columns.chunk;

import org.jspecify.annotations.Nullable;

/** Texts as codes of a dictionary. */
public final class CodeChunk extends Chunk {
    private final int[] codes;
    private final Dictionary dictionary;

    CodeChunk(int[] codes, Dictionary dictionary, long @Nullable [] nulls) {
        super(nulls);
        this.codes = codes;
        this.dictionary = dictionary;
    }

    int[] codes() {
        return codes;
    }

    @Override
    public int rows() {
        return codes.length;
    }

    @Override
    Object value(int row) {
        return dictionary.text(codes[row]);
    }

    /** The code of a row that is not null. */
    public int code(int row) {
        return codes[row];
    }

    public Dictionary dictionary() {
        return dictionary;
    }

    @Override
    public long bytes(int row) {
        return 2L + dictionary.utf8(codes[row]).length;
    }

    @Override
    long arrayBytes() {
        return 4L * codes.length;
    }
}
