package dev.hedgerow.cli.imports;

import dev.hedgerow.imports.ProposedTable;
import dev.hedgerow.imports.RowProblem;
import java.util.List;

/** What the node proposes for tables: the fields of its response that the command uses. */
record TableProposal(
        String schema,
        List<ProposedTable> tables,
        List<RowProblem> problems,
        List<RowProblem> losses,
        List<String> positional,
        List<String> unused,
        List<String> queries) {}
