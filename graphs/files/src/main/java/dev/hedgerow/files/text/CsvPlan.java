package dev.hedgerow.files.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.SourceLocation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks the records of a CSV file against its header, and collects them in batches. */
final class CsvPlan {
    private final String file;
    private final List<String> header;
    private final TablePlan plan;
    private final byte[][] nullWords;
    private final int[] used;

    /** Columns without a name, which are empty, and repeated ones, which repeat the values too. */
    private final int[] unused;

    private final long[] lines = new long[RowBatch.ROWS];
    private RawVector[] vectors;
    private int size;
    private long bytes;

    CsvPlan(CsvLayout mapping, List<String> header, TablePlan plan) {
        this.file = mapping.file().toString();
        this.header = header;
        this.plan = plan;
        nullWords =
                mapping.nullWords().stream()
                        .map(word -> word.getBytes(UTF_8))
                        .toArray(byte[][]::new);
        used = plan.used();
        unused =
                IntStream.range(0, header.size())
                        .filter(i ->
                                (i > 0 && header.get(i).isEmpty())
                                        || (!plan.isMapped(i) && firstOf(header, i) < i))
                        .toArray();
        vectors = vectors(header);
    }

    private static RawVector[] vectors(List<String> header) {
        return header.stream().map(RawVector::new).toArray(RawVector[]::new);
    }

    /** The names, with {@code .1}, {@code .2} appended to repeated ones, as pandas and R do. */
    static List<String> unique(List<String> header) {
        var names = new ArrayList<String>(header);
        var seen = new HashSet<String>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            for (int n = 1; !name.isEmpty() && !seen.add(names.get(i)); n++) {
                names.set(i, name + "." + n);
            }
        }
        return names;
    }

    /** Whether a column has a name, and did not get it by {@link #unique}. */
    static boolean hasOwnName(List<String> names, int column) {
        return !names.get(column).isEmpty() && firstOf(names, column) == column;
    }

    /** The first column with the same name; the column itself if it is not repeated. */
    private static int firstOf(List<String> names, int column) {
        String name = names.get(column);
        int dot = name.lastIndexOf('.');
        int first = dot < 0 ? -1 : names.subList(0, column).indexOf(name.substring(0, dot));
        return first >= 0 && name.substring(dot + 1).matches("[0-9]{1,4}") ? first : column;
    }

    /** Adds a record to the batch, or returns its problem. */
    Row.@Nullable BadRow add(CsvRecords record) {
        if (record.size() != header.size() || record.broken() >= 0 || unused.length > 0) {
            Row.BadRow bad = problem(record);
            if (bad != null) {
                return bad;
            }
        }
        for (int column : used) {
            record.copy(column, nullWords, vectors[column]);
        }
        lines[size++] = record.line();
        bytes += record.bytes() + (long) Long.BYTES * used.length;
        return null;
    }

    int width() {
        return header.size();
    }

    boolean isShort(CsvRecords record) {
        return record.size() < header.size() && !fits(record);
    }

    boolean isEmpty() {
        return size == 0;
    }

    boolean isFull() {
        return size == lines.length || bytes >= RowBatch.BYTES;
    }

    /** Returns the batch, and begins the next. */
    RowBatch take() {
        RowBatch batch = plan.batch(Arrays.copyOf(lines, size), Arrays.asList(vectors));
        vectors = vectors(header);
        size = 0;
        bytes = 0;
        return batch;
    }

    private Row.@Nullable BadRow problem(CsvRecords record) {
        var place = new SourceLocation(file, record.line());
        if (!fits(record)) {
            return CsvErrors.wrongCount(place, header.size(), record.size());
        }
        if (record.broken() >= 0) {
            return CsvErrors.notUtf8(place, header.get(record.broken()));
        }
        for (int column : unused) {
            int first = firstOf(header, column);
            if (!record.text(column).equals(first == column ? "" : record.text(first))) {
                return first == column
                        ? CsvErrors.noName(place, column + 1)
                        : CsvErrors.differs(place, header.get(first), header.get(column));
            }
        }
        return null;
    }

    /**
     * Whether the fields beyond the header are empty, and only columns without a name lack a field.
     */
    private boolean fits(CsvRecords record) {
        for (int i = Math.min(record.size(), header.size());
                i < Math.max(record.size(), header.size());
                i++) {
            if (i < record.size() ? !record.isEmpty(i) : !header.get(i).isEmpty()) {
                return false;
            }
        }
        return true;
    }
}
