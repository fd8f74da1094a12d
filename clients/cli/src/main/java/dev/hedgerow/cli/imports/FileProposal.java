package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.imports.ProposedTable;
import dev.hedgerow.imports.RowProblem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the server proposes: the fields of its response that the command uses. */
record FileProposal(
        String schema,
        List<ProposedTable> tables,
        List<RowProblem> problems,
        Optional<Import.ProposedGraph> graph,
        List<String> unused,
        List<String> notes,
        List<String> queries,
        Map<String, String> captions) {}
