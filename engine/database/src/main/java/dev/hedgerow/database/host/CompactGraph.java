package dev.hedgerow.database.host;

import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import java.util.List;

/**
 * Operation that removes the versions of a graph that no retention keeps, and rewrites its files.
 */
public final class CompactGraph implements OperationType<CompactGraph.Request> {
    public static final String KIND = "compact-graph";

    private final Store store;
    private final Graphs graphs;

    public CompactGraph(Store store, Graphs graphs) {
        this.graphs = graphs;
        this.store = store;
    }

    /** The stored request. */
    public record Request(String graph) {}

    /**
     * The result, with the approximate bytes on the disk of the server that ran it.
     *
     * @param skipped members that did not answer; their garbage collection does the work later
     */
    record Compacted(long bytesBefore, long bytesAfter, List<String> skipped) {}

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(
                Target.shared("graph", request.graph()), Target.exclusive("compaction", "store"));
    }

    @Override
    public void run(Request request, Steps steps) {
        KeyRange keys = graphs.open(new GraphId(request.graph())).keys();
        Store.Versions versions = store.versions();
        steps.output(
                steps.run(
                        "compact",
                        Compacted.class,
                        () -> {
                            long before = versions.bytes(keys);
                            List<InstanceId> skipped = compact(new GraphId(request.graph()), steps);
                            return new Compacted(
                                    before,
                                    versions.bytes(keys),
                                    skipped.stream().map(InstanceId::value).toList());
                        }));
    }

    /** Vectors become garbage only when the versions with their texts are gone. */
    private List<InstanceId> compact(GraphId graph, Steps steps) {
        // a crash can have interrupted the deletion of a branch
        graphs.open(graph).purgeDeletedBranches();
        List<InstanceId> skipped =
                store.versions().compact(Graphs.keys(graph), Erase.waiting(steps));
        long swept =
                graphs.sweepVectors(
                        graph, read -> steps.progress().at(read, "versions"), Erase.waiting(steps));
        return swept == 0
                ? skipped
                : store.versions().compact(Graphs.keys(graph), Erase.waiting(steps));
    }
}
