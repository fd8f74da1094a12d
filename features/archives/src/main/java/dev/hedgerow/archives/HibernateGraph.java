package dev.hedgerow.archives;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hedgerow.core.Core;
import dev.hedgerow.database.host.Erase;
import dev.hedgerow.egress.Location;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Operation that writes the versions of a graph to the archive location, reads them back, and drops
 * them. It is optimistic: writers never wait, and a write makes the attempt fail.
 */
record HibernateGraph(Core core, Hibernation hibernation)
        implements OperationType<HibernateGraph.Request> {
    public static final String KIND = "hibernate-graph";

    /** One at a time, so that they leave workers to others. */
    static final Target ALL = Target.exclusive("hibernation", "store");

    private static final int COUNTED_MAX = 100;

    /** The stored request. */
    public record Request(String graph) {}

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    /** An erasure holds the schema exclusively, so no page is uploaded after it. */
    @Override
    public List<Target> targets(Request request) {
        return List.of(
                Target.shared("graph", request.graph()),
                Target.shared("schema", request.graph()),
                ALL);
    }

    @Override
    public RetryPolicy retry() {
        return RetryPolicy.NONE;
    }

    /**
     * Queues a hibernation. A scheduled backup runs first, or it would wake the graph for its last
     * changes.
     */
    OperationId enqueue(Transaction tx, String graph, Origin origin) {
        var backup = new GraphBackup(core);
        List<OperationId> first =
                backup.isScheduled(tx.snapshot(), graph)
                        ? List.of(
                                core.operations()
                                        .enqueue(
                                                tx,
                                                backup,
                                                new GraphBackup.Request(graph, Optional.empty()),
                                                origin))
                        : List.of();
        return core.operations()
                .enqueue(
                        tx,
                        this,
                        new Request(graph),
                        origin.after(
                                new Origin.Prerequisites(List.of(), first, Duration.ofDays(1))));
    }

    /** Why the graph must stay awake. */
    Optional<String> obstacle(Reader reader, CatalogEntry graph) {
        return core.engine().parts().all().stream()
                .flatMap(part -> part.needsAwake(reader, graph).stream())
                .findFirst();
    }

    private void requireIdle(Transaction tx, GraphId graph) {
        obstacle(tx, core.graphs().entry(tx, graph))
                .ifPresent(reason -> {
                    throw awake(graph, reason);
                });
        if (otherOperations(tx, graph) > 1) {
            throw awake(graph, "other operations are in progress on it");
        }
    }

    /** Counts the operations in flight on a graph, apart from backups and their checks. */
    static int otherOperations(Reader reader, GraphId graph) {
        ToIntFunction<Target> queued =
                target ->
                        reader.scan(
                                        Operations.queue(target),
                                        COUNTED_MAX,
                                        Reader.Direction.ASCENDING)
                                .size();
        int all = queued.applyAsInt(Target.shared("graph", graph.value()));
        return all == COUNTED_MAX
                ? all
                : all
                        - queued.applyAsInt(GraphBackup.target(graph.value()))
                        - queued.applyAsInt(BackupCheck.target(graph.value()));
    }

    private static HedgerowException awake(GraphId graph, String reason) {
        return HedgerowException.of(
                Failure.WRONG_STATE, "Cannot hibernate the graph %s: %s".formatted(graph, reason));
    }

    @Override
    public void run(Request request, Steps steps) {
        var graph = new GraphId(request.graph());
        steps.run(
                "archive",
                () -> {
                    if (core.store().transact(tx -> Hibernation.outline(tx, graph)).isEmpty()) {

                        archive(graph, steps);
                    }
                });
        steps.run(
                "drop",
                () -> {
                    core.queries().unload(graph);
                    hibernation.drop(graph);
                    var _ =
                            core.store()
                                    .versions()
                                    .compact(
                                            Hibernation.extent(graph).scope(),
                                            Erase.waiting(steps));
                });
    }

    private Hibernation.Contents contents(CatalogEntry graph) {
        return new Hibernation.Contents(
                core.catalog().outline(graph),
                core.storage().measure(graph),
                Fingerprints.ofVersions(core.store(), graph.id()));
    }

    private void archive(GraphId graph, Steps steps) {
        Store store = core.store();
        Transfers transfers = store.transfers();
        Transfers.Extent extent = Hibernation.extent(graph);
        String directory = "hibernated/%s/%s".formatted(graph, new Ids(core.environment()).body());
        var files = new ArchiveFiles(core.egress().archive(), directory);
        // an unreachable bucket must leave no row that an erasure would wait for
        ArchiveFiles.beginWrite(core.egress().archive(), "hibernation-" + graph);
        var unused =
                store.transact(tx -> {
                    requireIdle(tx, graph);
                    return Hibernation.UNUSED.put(
                            tx, directory, new Hibernation.Unused(graph.value(), store.time()));
                });
        var sums = new ArrayList<String>();
        Consumer<byte[]> upload =
                page -> {
                    steps.progress().at(sums.size(), "pages");
                    if (sums.size() + 1 >= Location.FILES_MAX) {
                        throw awake(
                                graph,
                                "it exceeds the size limit of %,d archive files, so it stays awake"
                                        .formatted(sums.size()));
                    }
                    var _ = files.write(String.valueOf(sums.size()), page);
                    sums.add(ArchiveFiles.sha256(page));
                };
        try (Transfers.Export export = transfers.export(List.of(extent))) {
            var _ = export.pass(upload);
            Hibernation.Contents contents = contents(core.graphs().entry(graph));
            byte[] history = store.transact(tx -> transfers.history(tx, extent));
            upload.accept(history);
            byte[] index = String.join("\n", sums).getBytes(US_ASCII);
            var _ = files.write(Hibernation.INDEX, index);
            store.transact(tx -> {
                requireIdle(tx, graph);
                // the pass covers the writes up to this snapshot, and the validation all later ones
                extent.ranges().forEach(tx::addReadConflict);
                var _ =
                        export.pass(_ -> {
                            throw awake(graph, "it was just written to; try again");
                        });
                if (!Arrays.equals(history, transfers.history(tx, extent))
                        || !Hibernation.UNUSED.find(tx, directory).equals(Optional.of(unused))) {
                    throw awake(graph, "its history just changed; try again");
                }
                transfers.hide(tx, extent);
                Hibernation.UNUSED.delete(tx, directory);
                return Hibernation.SLEEPERS.put(
                        tx,
                        graph.value(),
                        new Hibernation.Sleeper(
                                directory,
                                ArchiveFiles.sha256(index),
                                Hibernation.DROPPING,
                                contents,
                                files.keys().current()));
            });
        }
    }
}
