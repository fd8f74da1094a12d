package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.imports.ProposedTable;
import dev.hedgerow.imports.RowProblem;
import java.util.List;
import java.util.Optional;

/**
 * The result of an import as JSON.
 *
 * @param schema in the schema language
 * @param steps the changes to the schema of a graph that exists
 * @param problems rows that cannot be loaded as they are
 * @param notes what the import assumes or leaves out
 * @param proposed what graph files contain; absent for tables
 * @param written the changed rows; without a commit if nothing was written
 * @param queries queries that have an answer
 */
record ImportResult(
        String graph,
        String schema,
        List<String> steps,
        List<ProposedTable> tables,
        List<RowProblem> problems,
        List<String> notes,
        Optional<Import.ProposedGraph> proposed,
        Optional<WriteResult> written,
        long keptEdits,
        long overwrittenEdits,
        boolean changesDataset,
        List<String> queries) {
    static ImportResult of(String graph, FileProposal proposal, List<String> queries) {
        return new ImportResult(
                graph,
                proposal.schema(),
                List.of(),
                proposal.tables(),
                proposal.problems(),
                proposal.notes(),
                proposal.graph(),
                Optional.empty(),
                0,
                0,
                false,
                queries);
    }

    ImportResult with(Import.LoadedImport loaded) {
        return new ImportResult(
                graph,
                schema,
                GraphUpdate.steps(loaded),
                tables,
                problems,
                notes,
                proposed,
                Optional.of(loaded.written()),
                loaded.keptEdits(),
                loaded.overwrittenEdits(),
                loaded.changesDataset(),
                queries);
    }
}
