package dev.hedgerow.graph;

import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.graph.archive.StagedDump;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Optional;

/**
 * Graphs that get a commit before they get their name. A commit needs visible rows, so the rows of
 * a dump are published under its new id, which no request can open. {@link Graphs#publish} then
 * adds the graph to the catalog. A failure in between leaves a mark, for {@link
 * DeletedGraphs#abandonUnlisted}.
 */
public final class UnlistedGraphs {
    private UnlistedGraphs() {}

    /**
     * Reverts a branch of a staged dump, like {@link Graph#revertTo}, regardless of its protection.
     *
     * @param name the future name of the graph
     */
    public static void revert(
            Graphs.Staged dump,
            String tenant,
            String name,
            MergeRequest.RevertTo request,
            MergeRequest.Progress progress) {
        ((StagedDump) dump.rows)
                .revert(
                        created ->
                                Graphs.encode(
                                        new CatalogEntry(
                                                dump.rows.id(),
                                                tenant,
                                                name,
                                                created,
                                                request.actor()),
                                        Optional.empty()),
                        request,
                        progress);
    }

    /** The first page of the unlisted graphs, with their future names. */
    public static List<CatalogEntry> list(Reader reader) {
        return reader.scan(GraphKeys.unlisted(), Reader.PAGE, Reader.Direction.ASCENDING).stream()
                .map(row -> Graphs.decode(new GraphId(row.key().tuple().string(1)), row.tuple()))
                .toList();
    }

    /** Whether the graph is still unlisted. */
    public static boolean contains(Reader reader, GraphId graph) {
        return reader.get(GraphKeys.unlisted(graph)).isPresent();
    }
}
