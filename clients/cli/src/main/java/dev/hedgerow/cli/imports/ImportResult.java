package dev.hedgerow.cli.imports;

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
 * @param written the changed rows; without a commit if nothing was written
 * @param queries queries that have an answer
 */
record ImportResult(
        String graph,
        String schema,
        List<String> steps,
        List<ProposedTable> tables,
        List<RowProblem> problems,
        Optional<WriteResult> written,
        List<String> queries) {
    static ImportResult of(
            String graph,
            TableProposal proposal,
            List<String> steps,
            Optional<WriteResult> written,
            List<String> queries) {
        return new ImportResult(
                graph,
                proposal.schema(),
                steps,
                proposal.tables(),
                proposal.problems(),
                written,
                queries);
    }
}
