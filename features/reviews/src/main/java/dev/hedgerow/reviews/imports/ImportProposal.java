package dev.hedgerow.reviews.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.imports.ProposedTable;
import dev.hedgerow.imports.RowProblem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A proposal, with the first rows of each file.
 *
 * @param schema in the schema language
 * @param problems rows that cannot be loaded as they are
 * @param unused files without rows
 * @param queries Cypher queries for the graph, the best ones first
 * @param samples the first rows of each file
 * @param graph in place of tables, for files that describe a graph
 */
public record ImportProposal(
        String schema,
        List<ProposedTable> tables,
        List<RowProblem> problems,
        List<String> unused,
        List<String> queries,
        Map<String, List<Map<String, @Nullable Object>>> samples,
        Optional<Import.ProposedGraph> graph) {}
