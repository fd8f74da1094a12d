package dev.hedgerow.uploads;

import dev.hedgerow.api.Import;
import dev.hedgerow.core.route.PlainMessages;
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
 * @param losses the problems by which a load would drop or guess values
 * @param unused files without rows, and those for which the schema has no type
 * @param notes what the import assumes or leaves out, and how to change that, such as times without
 *     a zone
 * @param queries Cypher queries for the graph, the best ones first
 * @param samples the first rows of each file, for up to 200 files
 * @param graph in place of tables, for files that describe a graph
 * @param captions by type, the caption properties that the load stores in the rules of the graph
 */
public record ImportProposal(
        String schema,
        List<ProposedTable> tables,
        List<RowProblem> problems,
        List<RowProblem> losses,
        List<String> unused,
        List<String> notes,
        List<String> queries,
        Map<String, List<Map<String, @Nullable Object>>> samples,
        Optional<Import.ProposedGraph> graph,
        Map<String, String> captions) {
    /** The same proposal without the advice in its notes that only a program can follow. */
    ImportProposal withPlainNotes() {
        List<String> plain = notes.stream().map(PlainMessages::of).toList();
        return new ImportProposal(
                schema, tables, problems, losses, unused, plain, queries, samples, graph, captions);
    }
}
