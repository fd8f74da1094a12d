package dev.hedgerow.imports;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.imports.batch.BatchReader;
import dev.hedgerow.imports.batch.BatchWriter;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.imports.format.BadRows;
import dev.hedgerow.imports.format.FileFormat;
import dev.hedgerow.kernel.ResourceAccount;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The valid rows of a file as column batches on the disk. The file itself is parsed only once; each
 * later pass reads the columns that it needs.
 *
 * @param all counts the rows of all files of the import
 */
record Spool(InputFile file, Path path, Spool.Totals all) {

    /** The size of the import, and the progress of the current pass over it. */
    static final class Totals {
        private final long expectedBytes;
        private long rows;
        private long bytes;
        private String step = "";
        private long rowsOfStep;

        Totals(List<InputFile> files) {
            List<OptionalLong> sizes =
                    files.stream().map(file -> FileFormat.size(file.path())).toList();
            expectedBytes =
                    sizes.contains(OptionalLong.empty())
                            ? 0
                            : sizes.stream().mapToLong(OptionalLong::orElseThrow).sum();
        }

        /** Adds a file that has been read. */
        void add(long moreRows, long moreBytes) {
            rows += moreRows;
            bytes += moreBytes;
        }

        private void advance(String name, InputFile file, int more) {
            long before = name.equals(step) ? rowsOfStep : 0;
            step = name;
            // a search can pass over a table several times
            rowsOfStep = Math.min(rows, before + more);
            file.progress()
                    .at(name, rowsOfStep, (long) ((double) bytes * rowsOfStep / rows), bytes);
        }
    }

    /** Reads a file, without the columns that are left out. */
    static Spool of(InputFile file, Path path, BadRows bad, Totals all, RowProblems problems) {
        long[] rows = {0};
        long[] footnote = {0};
        var dates = new DateColumns(file);
        try (BatchWriter writer = ConvertedBytes.batches(path, file.name())) {
            var scan =
                    file.scan(
                            (raw, isBroken) -> {
                                ConvertedBytes.check();
                                RowSource.Part part = dates.apply(raw);
                                bad.add(part, isBroken);
                                if (part instanceof RowBatch batch) {
                                    rows[0] += batch.size();
                                    footnote[0] = footnote(batch);
                                    writer.write(
                                            batch.with(
                                                    kept(
                                                            file,
                                                            batch.values(),
                                                            name ->
                                                                    BatchWriter.nulls(
                                                                            name, batch.size()))));
                                } else if (part instanceof Row.NodeRow row) {
                                    rows[0]++;
                                    writer.write(
                                            row.place().line(),
                                            Spool.<@Nullable Object>kept(
                                                    file, row.values(), _ -> null));
                                }
                            },
                            (count, read) ->
                                    file.progress()
                                            .at(
                                                    "files",
                                                    all.rows + count,
                                                    all.bytes + read,
                                                    all.expectedBytes),
                            Optional.of(
                                    line -> problems.add(RowProblem.Kind.SHORT_ROW, file, line)));
            all.add(rows[0], scan.bytes());
            scan.notes().forEach(problems::note);
        }
        if (footnote[0] > 0 && !file.isTyped()) {
            problems.note(
                    "%s: the last row has nothing but a text, and is read as data; if it is a footnote, delete it"
                            .formatted(new SourceLocation(file.name(), footnote[0])));
        }
        return new Spool(file, path, all);
    }

    /**
     * The line of the last row if it has several words in the first of its columns, and nothing
     * else; or 0.
     */
    private static long footnote(RowBatch batch) {
        int last = batch.size() - 1;
        Collection<RawVector> columns = batch.values().values();
        return last >= 0
                        && columns.size() > 1
                        && columns.stream().skip(1).allMatch(cells -> cells.isNull(last))
                        && columns.iterator().next().raw(last) instanceof String text
                        && text.strip().contains(" ")
                ? batch.lines()[last]
                : 0;
    }

    private static <T extends @Nullable Object> Map<String, T> kept(
            InputFile file, Map<String, T> read, Function<String, T> nulls) {
        Map<String, T> values = file.header().apply(read, nulls);
        if (file.leftOut().isEmpty()) {
            return values;
        }
        var kept = new LinkedHashMap<String, T>(values);
        kept.keySet().removeAll(file.leftOut());
        return kept;
    }

    /**
     * Passes the batches while the consumer returns true.
     *
     * @param step names the pass in the progress
     * @param columns see {@link BatchReader}
     * @return whether it got all
     */
    boolean read(String step, Optional<Set<String>> columns, Predicate<RowBatch> consumer) {
        ResourceAccount account = ImportResources.account();
        long reserved = 0;
        try (var reader = new BatchReader(path, file.name(), columns)) {
            for (var batch = reader.nextBatch(); batch.isPresent(); batch = reader.nextBatch()) {
                long more = InputFile.ROW_COPIES * batch.get().bytes() - reserved;
                if (more > 0) {
                    account.reserve(more);
                    reserved += more;
                }
                account.checkpoint();
                all.advance(step, file, batch.get().size());
                if (!consumer.test(batch.get())) {
                    return false;
                }
            }
            return true;
        } finally {
            account.release(reserved);
        }
    }
}
