package dev.hedgerow.files;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Turns the bytes of users' files into text. No reader of a file sees a byte order mark. */
public final class TextDecoder {
    /**
     * Stands for invalid bytes, so that a reader can name their line. It is an unpaired surrogate,
     * which {@link JsonTree#isWellFormed} finds.
     */
    public static final char BROKEN = '\ud800';

    private TextDecoder() {}

    /**
     * @param name of the file, for the error
     * @param encoding if empty, that of the byte order mark, or else UTF-8
     * @throws HedgerowException ROWS_INVALID if the mark contradicts the encoding
     */
    public static Reader reader(InputStream bytes, String name, Optional<Charset> encoding)
            throws IOException {
        BOMInputStream content = unmarked(bytes);
        String marked = content.getBOMCharsetName();
        Charset chosen = encoding.orElse(StandardCharsets.UTF_8);
        if (marked != null && encoding.isPresent() && !marked.startsWith(chosen.name())) {
            content.close();
            throw HedgerowException.of(
                    Failure.ROWS_INVALID,
                    "The encoding of %s must be %s, as its byte order mark says, got %s: correct --encoding"
                            .formatted(name, marked, chosen));
        }
        return new InputStreamReader(
                content,
                (marked == null ? chosen : Charset.forName(marked))
                        .newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(BROKEN)));
    }

    /** The first bytes, to find a format. Without a mark, each is one character. */
    public static String head(InputStream bytes, int count) throws IOException {
        BOMInputStream content = unmarked(bytes);
        return new String(
                content.readNBytes(count),
                Charset.forName(
                        Objects.requireNonNullElse(content.getBOMCharsetName(), "ISO-8859-1")));
    }

    public static boolean hasMark(InputStream bytes) throws IOException {
        return unmarked(bytes).hasBOM();
    }

    /** The bytes after the mark, for a parser of UTF-8. */
    public static BOMInputStream unmarked(InputStream bytes) throws IOException {
        return BOMInputStream.builder()
                .setInputStream(bytes)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
    }
}
