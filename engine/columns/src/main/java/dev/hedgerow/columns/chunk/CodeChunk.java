package dev.hedgerow.columns.chunk;

import java.util.Arrays;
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
    @Nullable Chunk with(ChunkPatch changes) {
        int[] next = Arrays.copyOf(codes, rowsWith(changes));
        for (int i = 0; i < changes.size(); i++) {
            byte[] text = changes.packed(i);
            if (text == null || dictionary.size() >= ChunkBuilder.codesMax(next.length)) {
                return null;
            }
            next[changes.place(i)] =
                    changes.value(i) == null ? 0 : dictionary.code(text, 0, text.length);
        }
        return new CodeChunk(next, dictionary, nullsWith(changes));
    }

    @Override
    long arrayBytes() {
        return 4L * codes.length;
    }
}
