package dev.hedgerow.imports;

import dev.hedgerow.files.Row;
import dev.hedgerow.schema.Property;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Where a row is. This is the key of rows that no columns identify.
 *
 * @param inTable the number of the row in all files of its table, from 1
 * @param inFile the same in the files of this name
 */
record RowPosition(long inTable, String file, long inFile) {
    /** Passes the rows of a table with their positions. */
    static void read(
            TableProfile table, BiConsumer<Row.NodeRow, RowPosition> consumer, Runnable afterFile) {
        long[] inTable = {0};
        Map<String, long[]> inFiles = new HashMap<>();
        for (InputFile file : table.files()) {
            String name = file.name();
            long[] inFile = inFiles.computeIfAbsent(name, _ -> new long[1]);
            file.read(
                    row -> consumer.accept(row, new RowPosition(++inTable[0], name, ++inFile[0])));
            afterFile.run();
        }
    }

    /** The value of a key property that has no column; empty if it is not part of a position. */
    Optional<Object> value(TableLayout layout, Property property) {
        if (property.name().startsWith(ColumnNames.SOURCE_FILE)) {
            return Optional.of(file);
        }
        return property.name().startsWith(ColumnNames.ROW_NUMBER)
                ? Optional.of(layout.isKeyedBy(ColumnNames.SOURCE_FILE) ? inFile : inTable)
                : Optional.empty();
    }
}
