package dev.hedgerow.cli.imports;

import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.Load;
import dev.hedgerow.exports.ExportReader;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Files that are converted to JSONL before they are sent, because a node cannot read them. */
public final class ConvertedFiles {
    private ConvertedFiles() {}

    /**
     * The same load, with its exports as JSONL.
     *
     * @param folder for the converted files
     */
    public static Load converted(Load load, Path folder) {
        List<Path> rows = new ArrayList<>(load.rows());
        for (int i = 0; i < rows.size(); i++) {
            if (Files.isRegularFile(rows.get(i).resolve(Manifest.SCHEMA_FILE))) {
                Path lines = folder.resolve("export" + i + ".jsonl");
                ExportReader.convert(rows.get(i), lines);
                rows.set(i, lines);
            }
        }
        return new Load(
                load.branch(),
                load.nodes(),
                load.edges(),
                rows,
                load.message(),
                load.key(),
                load.options());
    }

    /** The same failure with places in the original files. */
    public static RuntimeException named(ClientException failure, Path folder) {
        String place = folder.toString();
        boolean isConverted =
                failure.violations().stream().anyMatch(v -> v.place().startsWith(place));
        return isConverted
                ? HedgerowException.refused(
                        failure.failure().orElse(Failure.ROWS_INVALID),
                        original(failure.detail(), folder),
                        violations(failure, folder))
                : failure;
    }

    /** The problems with places in the original files. */
    public static List<Violation> violations(ClientException failure, Path folder) {
        return failure.violations().stream()
                .map(v ->
                        new Violation(
                                original(v.place(), folder),
                                original(v.problem(), folder),
                                v.fix()))
                .toList();
    }

    private static String original(String text, Path folder) {
        return text.replaceAll(Pattern.quote(folder.toString()) + "/\\w+/\\d+/", "");
    }
}
