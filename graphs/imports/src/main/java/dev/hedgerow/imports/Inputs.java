package dev.hedgerow.imports;

import dev.hedgerow.files.Parts;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.imports.format.BadRows;
import dev.hedgerow.imports.format.FileFormat;
import dev.hedgerow.imports.format.ForeignFormats;
import dev.hedgerow.imports.format.GraphColumn;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The first pass over the files: it finds their headers, checks and spools every row, and splits
 * the files of graph databases into tables.
 */
final class Inputs {
    private final List<Spool> tables = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();
    private final Set<String> invalid = new LinkedHashSet<>();
    private final Path rejected;
    private final RowProblems problems;

    private Inputs(Path rejected, RowProblems problems) {
        this.rejected = rejected;
        this.problems = problems;
    }

    /** The directory of the spools, which only the inference and the conversion need. */
    static Path spools(Path folder) {
        return folder.resolve("spools");
    }

    /** The file in which skipped rows are collected. */
    static Path rejected(Path folder) {
        return folder.resolve("rejected.csv");
    }

    /**
     * @throws HedgerowException ROWS_INVALID with the problems of all files
     */
    static List<Spool> tables(
            List<InputFile> files, Path folder, RowProblems problems, TargetGraph target) {
        var inputs = new Inputs(rejected(folder), problems);
        var graphs = new ArrayList<InputFile>();
        var totals = new Spool.Totals(files);
        for (InputFile given : files) {
            // Spark writes no header for a partition without rows.
            if (Parts.isPart(given.name())
                    && files.size() > 1
                    && FileFormat.head(given.path()).isEmpty()) {
                continue;
            }
            InputFile file = inputs.withHeader(given);
            if (file.format() == FileFormat.JSON_LINES) {
                ForeignFormats.rejectDocument(file.path(), file.first(2));
            }
            if (file.format() == FileFormat.GRAPHML
                    || (!file.isTyped() && GraphColumn.isGraph(file.columns()))) {
                graphs.add(file);
            } else {
                var bad = new BadRows(file.path());
                Path spool = spools(folder).resolve(Integer.toString(inputs.tables.size()));
                inputs.tables.add(Spool.of(file, spool, bad, totals, problems));
                inputs.report(file, bad);
            }
        }
        if (!graphs.isEmpty()) {
            inputs.tables.addAll(
                    new GraphFiles(folder.resolve("split"), problems, target.relationshipKeys())
                            .split(graphs, totals, inputs::report));
        }
        if (!inputs.invalid.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.ROWS_INVALID,
                    "Cannot import " + String.join(", ", inputs.invalid),
                    inputs.violations);
        }
        return inputs.tables;
    }

    private InputFile withHeader(InputFile file) {
        Dialect dialect = file.dialect();
        if (file.isTyped() && dialect.isForCsv()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "%s is not a CSV file: leave out its separator, header, columns, encoding, and the lines and totals to skip"
                            .formatted(file.name()));
        }
        if (!file.isTyped() && dialect.skipLines().isEmpty() && dialect.header().orElse(true)) {
            FileFormat.titleLines(file.path(), dialect)
                    .ifPresent(lines -> {
                        throw HedgerowException.refused(
                                Failure.ROWS_INVALID,
                                "Cannot import " + file.path(),
                                List.of(
                                        new Violation(
                                                new SourceLocation(file.path().toString(), 1)
                                                        .toString(),
                                                "the first line must be the header, but the table begins after line "
                                                        + lines,
                                                "skip a title or comment with --skip-lines %d, or read the file as it is with --skip-lines 0"
                                                        .formatted(lines))));
                    });
        }
        if (file.isTyped() || dialect.header().isPresent()) {
            return file;
        }
        return switch (FileFormat.firstLine(file.path(), dialect)) {
            case HEADER -> file;
            case UNCLEAR -> {
                problems.add(RowProblem.Kind.UNCLEAR_HEADER, file, 1);
                yield file;
            }
            case ROW -> {
                problems.add(RowProblem.Kind.NO_HEADER, file, 1);
                yield file.with(file.choice(), dialect.withoutHeader());
            }
        };
    }

    private void report(InputFile file, BadRows bad) {
        if (bad.lines().isEmpty()) {
            return;
        }
        if (!file.dialect().skipBadRows() || !bad.canSkip()) {
            invalid.add(file.path().toString());
            for (Row.BadRow row : bad.summaries()) {
                Violation each = row.violation();
                String other =
                        row.isMisencoded() && !file.isTyped()
                                ? "name its encoding (--encoding windows-1252, which applies to all CSV files without a byte order mark)"
                                : bad.canSkip() ? "skip such rows (--skip-bad-rows)" : "";
                violations.add(
                        new Violation(
                                each.place(),
                                each.problem(),
                                each.fix()
                                        + (each.fix().isEmpty() || other.isEmpty() ? "" : ", or ")
                                        + other));
            }
            return;
        }
        bad.lines().forEach(line -> problems.add(RowProblem.Kind.BAD_ROW, file, line));
        try {
            Files.createDirectories(rejected.resolveSibling(""));
            String header = Files.exists(rejected) ? "" : "file,line,problem,text,header\n";
            try (var target =
                    new BufferedWriter(
                            new OutputStreamWriter(
                                    DiskClaim.create(
                                            rejected,
                                            StandardOpenOption.CREATE,
                                            StandardOpenOption.APPEND),
                                    StandardCharsets.UTF_8))) {
                target.write(header);
                bad.write(file.dialect(), target);
            }
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot write the rejected rows of " + file.name());
        }
    }
}
