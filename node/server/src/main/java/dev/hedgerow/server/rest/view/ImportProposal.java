package dev.hedgerow.server.rest.view;

import org.jspecify.annotations.Nullable;
import java.util.Map;
import java.util.List;
import dev.hedgerow.imports.RowProblem;
import dev.hedgerow.imports.ProposedTable;
    /**
     * A proposal, with the first rows of each file. It is not in {@code api}, because its parts are
     * the records of {@code imports}.
     *
     * @param schema in the schema language
     * @param unused files without rows
     * @param queries Cypher queries for the graph, the best ones first
     */
    public record ImportProposal(
            String schema,
            List<ProposedTable> tables,
            List<RowProblem> problems,
            List<String> unused,
            List<String> queries,
            Map<String, List<Map<String, @Nullable Object>>> samples) {}
