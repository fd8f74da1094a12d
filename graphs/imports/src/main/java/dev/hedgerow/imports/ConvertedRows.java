package dev.hedgerow.imports;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Files that {@code load} accepts, made from the input files.
 *
 * @param files JSONL files; a row has the same line as in its input file
 * @param problems the rows that could not be converted as they are
 * @param losses see {@link Proposal#losses}
 * @param incomplete the properties that some new rows lack, as {@code Type.property}
 * @param matches the references, with the numbers of their values
 */
record ConvertedRows(
        List<Path> files,
        List<RowProblem> problems,
        List<RowProblem> losses,
        Set<String> incomplete,
        Map<TableLayout.End, ProposedTable.Reference> matches) {
    public ConvertedRows {
        files = List.copyOf(files);
        problems = List.copyOf(problems);
        losses = List.copyOf(losses);
        incomplete = Set.copyOf(incomplete);
    }
}
