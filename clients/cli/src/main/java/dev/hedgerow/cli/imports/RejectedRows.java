package dev.hedgerow.cli.imports;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.files.Compression;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.SpreadsheetCells;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.stream.Collectors;

/** Turns the skipped rows of an import, which the user has corrected, into files of tables. */
final class RejectedRows {
    static final String SUFFIX = ".rejected";

    private RejectedRows() {}

    /** Writes a file below the folder for each file that had such rows. */
    static List<Path> unpack(Path rejected, Path folder) throws IOException {
        var files = new ArrayList<Path>();
        for (Map.Entry<String, String> table : tables(rejected).entrySet()) {
            Path file = folder.resolve(Integer.toString(files.size()));
            for (String segment : renamed(table.getKey()).split("/", -1)) {
                file = segment.matches("\\.*") ? file : file.resolve(Platform.fileName(segment));
            }
            Files.createDirectories(file.resolveSibling(""));
            // The byte order mark overrides the encoding that the dataset has stored.
            files.add(Files.writeString(file, "\uFEFF" + table.getValue()));
        }
        if (files.isEmpty()) {
            throw UsageErrors.of("No rows to import in " + rejected);
        }
        return files;
    }

    /**
     * The name of the corrected file. Under the original name, rows without a key would replace the
     * first rows of that file.
     */
    private static String renamed(String path) {
        return Compression.plainName(path).replaceFirst("(\\.[^./]*)?$", ".corrected$1");
    }

    /** The header and the rows of each file. */
    private static Map<String, String> tables(Path rejected) throws IOException {
        try (var records = CsvReader.builder().detectBomHeader(true).ofNamedCsvRecord(rejected)) {
            return records.stream()
                    .collect(
                            Collectors.groupingBy(
                                    row -> cell(row, "file"),
                                    LinkedHashMap::new,
                                    Collectors.collectingAndThen(
                                            Collectors.toList(), RejectedRows::text)));
        } catch (CsvParseException | NoSuchElementException e) {
            throw UsageErrors.of(
                    "%s must be CSV with commas and the columns file, text and header, got: %s. Correct only its column text"
                            .formatted(rejected, e.getMessage()));
        }
    }

    private static String text(List<NamedCsvRecord> rows) {
        var text = new StringBuilder();
        rows.stream()
                .map(row -> cell(row, "header"))
                .filter(header -> !header.isEmpty())
                .findFirst()
                .ifPresent(header -> text.append(header).append('\n'));
        rows.forEach(row -> text.append(cell(row, "text")).append('\n'));
        return text.toString();
    }

    private static String cell(NamedCsvRecord row, String column) {
        return SpreadsheetCells.unescaped(row.getField(column));
    }
}
