package dev.hedgerow.core.apply;

import dev.hedgerow.api.Schema.SourceParameters;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.ManagedSchema;
import java.util.List;
import java.util.Optional;

/**
 * The source that a directory describes, for one request or one run of its operation. Each method
 * throws to reject a graph. Not thread-safe.
 */
public interface DeployedSource {
    String FILE = "source.json";

    /** The feature of sources implements it. */
    interface Parser {
        /**
         * Connects to no database.
         *
         * @throws dev.hedgerow.kernel.HedgerowException INVALID_REQUEST
         */
        DeployedSource parse(Principal caller, String text, SourceParameters given, String branch);
    }

    /**
     * The change of one graph's source.
     *
     * @param confirmations what the graph would receive or lose only with the caller's consent
     * @param result main after the next snapshot
     */
    record Plan(List<String> steps, List<Violation> confirmations, ManagedSchema result) {}

    /** Whether the graph has another source, or has not loaded this one yet. */
    boolean isPending(Graph graph);

    /**
     * Empty if the source stays as it is.
     *
     * @param graph empty for one that the request creates
     */
    Optional<Plan> plan(Optional<Graph> graph);

    /** Stores the source unless the graph has it. Its snapshot follows in the background. */
    void start(Graph graph);

    /**
     * Waits for that snapshot.
     *
     * @param check throws to end the wait
     */
    void await(Graph graph, Runnable check);

    /** For a graph that gets no source, the types with which its migrations are completed. */
    Optional<ManagedSchema> ofTemplate(Graph graph);
}
