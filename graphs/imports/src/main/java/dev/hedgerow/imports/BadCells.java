package dev.hedgerow.imports;

import dev.hedgerow.files.Parts;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Values;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cells of a column that have text where its property has numbers, booleans or dates. */
final class BadCells {
    private static final int LISTED_MAX = 10;

    private final CellValue column;
    private final boolean rejectsZeros;
    private final Set<String> cells = new LinkedHashSet<>();
    private String place = "";
    private long rows;

    /**
     * @param isInferred whether nobody has declared the type, so that 007 is a code and no number
     */
    BadCells(CellValue column, boolean isInferred) {
        this.rejectsZeros = isInferred && column.property().type().isNumber();
        this.column = column;
    }

    String property() {
        return column.property().name();
    }

    /**
     * @param values the converted cells of the batch
     * @param loaded the rows that count
     */
    void add(RowBatch batch, RawVector values, BitSet loaded) {
        for (int row = loaded.nextSetBit(0); row >= 0; row = loaded.nextSetBit(row + 1)) {
            if (values.kind(row) == RawVector.Kind.TEXT
                    && values.raw(row) instanceof String text
                    && ((rejectsZeros && text.startsWith("0"))
                            || Values.typed(column.property(), text, "")
                                    instanceof Values.Refused)) {
                place =
                        rows++ == 0
                                ? new SourceLocation(batch.file(), batch.lines()[row]).toString()
                                : place;
                if (cells.size() < LISTED_MAX) {
                    cells.add("%.100s".formatted(text));
                }
            }
        }
    }

    /** Names the first cell, and the options that accept them. */
    Optional<Violation> violation(InputFile file) {
        String name = file.header().inFile(column.column().name());
        // The option replaces the stored null words, so it must repeat them.
        String nulls =
                Stream.concat(file.nulls().stream().sorted(), cells.stream())
                        .map(word ->
                                word.startsWith("-")
                                        ? ShellWords.quoted("--null=" + word)
                                        : ShellWords.of("--null", word))
                        .collect(Collectors.joining(" "));
        return cells.stream()
                .findFirst()
                .map(first ->
                        new Violation(
                                        place,
                                        "%s must be %s, got '%s'%s"
                                                .formatted(
                                                        name,
                                                        column.property().type(),
                                                        first,
                                                        rows == 1
                                                                ? ""
                                                                : "; %,d rows have such text"
                                                                        .formatted(rows)),
                                        "to read the text as null, add %s. To keep it, widen the column to String with %s"
                                                .formatted(
                                                        nulls,
                                                        ShellWords.of(
                                                                "--string",
                                                                Parts.table(file.name())
                                                                        + "."
                                                                        + name)))
                                .of(property()));
    }
}
