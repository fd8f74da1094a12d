package dev.hedgerow.imports.graph;

import dev.hedgerow.files.Compression;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.files.TextDecoder;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import java.io.FilterInputStream;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One file of an import, and the line that is being read. It can be read several times. */
public final class GraphFile {
    private static final long BYTES_FREE = 1L << 30;
    private static final int EXPANSION_MAX = 100;
    private static final int REPORT_BYTES = 1 << 20;

    private final Path path;
    private final InputFile.Progress progress;
    private final Optional<Character> separator;
    private long line = 1;

    /**
     * @param separator of the fields of an edge list; empty if its lines show it
     */
    public GraphFile(Path path, Optional<Character> separator, InputFile.Progress progress) {
        this.path = path;
        this.separator = separator;
        this.progress = progress;
    }

    Path path() {
        return path;
    }

    public String name() {
        return String.valueOf(path.getFileName());
    }

    Optional<Character> separator() {
        return separator;
    }

    long line() {
        return line;
    }

    public HedgerowException invalid(long at, String problem) {
        var violation = new Violation(new SourceLocation(name(), at).toString(), problem);
        return HedgerowException.refused(
                Failure.ROWS_INVALID,
                "%s cannot be imported".formatted(name()),
                List.of(violation));
    }

    private interface ByteReader {
        void read(InputStream bytes) throws IOException;
    }

    /** An {@link IllegalArgumentException} is a problem of the current line. */
    private void read(ByteReader reading) {
        line = 1;
        try (InputStream bytes = new Counted(Compression.open(path))) {
            reading.read(bytes);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw invalid(line, "%.300s".formatted(e.getMessage()));
        } catch (IOException | UncheckedIOException _) {
            throw invalid(line, "the file is damaged or truncated");
        }
    }

    /** Reports the progress, and bounds what a compressed file expands to. */
    private final class Counted extends FilterInputStream {
        private final long size = path.toFile().length();
        private long count;

        Counted(InputStream content) {
            super(content);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            int read;
            try {
                read = in.read(buffer, offset, length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            long before = count;
            count += Math.max(0, read);
            if (count > Math.max(BYTES_FREE, EXPANSION_MAX * size)) {
                throw new IllegalArgumentException(
                        "the file expands to more than %d times its size: unpack it"
                                .formatted(EXPANSION_MAX));
            }
            if (before / REPORT_BYTES != count / REPORT_BYTES) {
                progress.read(name(), count, count > size ? 0 : size);
            }
            ResourceAccount.current().checkpoint();
            return read;
        }
    }

    /** Passes the text. Its {@code read()} counts the lines. */
    public void text(Consumer<Reader> consumer) {
        read(bytes ->
                consumer.accept(new Text(TextDecoder.reader(bytes, name(), Optional.empty()))));
    }

    /** Unlike a {@code BufferedReader}, it takes no lock for each character. */
    private final class Text extends FilterReader {
        private final char[] buffer = new char[8192];
        private int position;
        private int limit;
        private int last;

        Text(Reader decoded) {
            super(decoded);
        }

        @Override
        public int read() throws IOException {
            if (position >= limit) {
                limit = in.read(buffer);
                position = 0;
            }
            int next = limit < 0 ? -1 : buffer[position++];
            // the same character begins the pairs of the first 1,024 supplementary code points
            if (last == TextDecoder.BROKEN && !Character.isLowSurrogate((char) next)) {
                throw new IllegalArgumentException("the text is not UTF-8");
            }
            line += last == '\n' && next >= 0 ? 1 : 0;
            last = next;
            return next;
        }

        @Override
        public int read(char[] target, int offset, int length) throws IOException {
            int next = read();
            target[offset] = (char) next;
            return next < 0 ? -1 : 1;
        }
    }

    /** Passes each line that is not blank. */
    void lines(Consumer<String> consumer) {
        text(input -> {
            var text = new StringBuilder();
            int next;
            do {
                next = next(input);
                if (next >= 0 && next != '\n') {
                    if (text.length() == Csv.MAX_RECORD_CHARACTERS) {
                        throw new IllegalArgumentException("the line exceeds 4 MiB");
                    }
                    text.append((char) next);
                } else {
                    String whole = text.toString();
                    if (!whole.isBlank()) {
                        consumer.accept(
                                whole.endsWith("\r")
                                        ? whole.substring(0, whole.length() - 1)
                                        : whole);
                    }
                    text.setLength(0);
                }
            } while (next >= 0);
        });
    }

    static int next(Reader input) {
        try {
            return input.read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Passes the fields of each record of CSV, the header first. All have the same number. */
    void records(char separator, Consumer<List<@Nullable String>> consumer) {
        read(bytes -> {
            Iterator<List<@Nullable String>> records = Csv.fields(bytes, separator);
            int width = 0;
            for (List<@Nullable String> fields = next(records);
                    fields != null;
                    fields = next(records)) {
                width = width == 0 ? fields.size() : width;
                requireWidth(fields, Math.min(width, Csv.MAX_COLUMNS));
                consumer.accept(fields);
                line += 1 + lineEnds(fields);
            }
        });
    }

    private static int lineEnds(List<@Nullable String> fields) {
        int count = 0;
        for (String field : fields) {
            for (int at = field == null ? -1 : field.indexOf('\n');
                    field != null && at >= 0;
                    at = field.indexOf('\n', at + 1)) {
                count++;
            }
        }
        return count;
    }

    private static @Nullable List<@Nullable String> next(Iterator<List<@Nullable String>> records) {
        try {
            return records.hasNext() ? records.next() : null;
        } catch (HedgerowException e) {
            throw e.failure() == Failure.ROWS_INVALID
                    ? new IllegalArgumentException(
                            String.valueOf(e.getMessage())
                                    .replaceFirst("^CSV\\S*( line)? ?\\d*: ", ""),
                            e)
                    : e;
        }
    }

    static void requireWidth(List<?> fields, int width) {
        if (fields.size() != width) {
            throw new IllegalArgumentException(
                    "expected %d fields, got %d".formatted(width, fields.size()));
        }
    }

    /** Passes the rows of a source. A bad one is an error. */
    void rows(Function<InputStream, RowSource> format, Consumer<Row.NodeRow> consumer) {
        read(bytes -> {
            try (RowSource source = format.apply(bytes)) {
                for (Row row = source.next().orElse(null);
                        row != null;
                        row = source.next().orElse(null)) {
                    line = row.place().line();
                    if (row instanceof Row.BadRow bad) {
                        throw new IllegalArgumentException(bad.violation().problem());
                    }
                    consumer.accept((Row.NodeRow) row);
                    // Parquet does not read the stream
                    if (source.bytesTotal().isPresent() && line % 1_000 == 0) {
                        progress.read(name(), source.bytesRead(), source.bytesTotal().orElse(0));
                    }
                }
            }
        });
    }
}
