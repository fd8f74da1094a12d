package dev.hedgerow.service.job;

import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Progress;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Operation that moves the graphs of a lost or removed instance to other instances.
 *
 * <p>The placements on the old volumes are the remaining work, so every attempt and every retry
 * continues where the last one ended.
 */
public final class ReplaceInstance implements OperationType<ReplaceInstance.Request> {
    /** Lasts about an hour, in which a new instance can join. */
    static final RetryPolicy RETRY =
            new RetryPolicy(
                    RetryPolicy.ATTEMPTS_MAX,
                    Duration.ofSeconds(1),
                    Duration.ofMinutes(1),
                    Set.of());

    private static final int NAMES_MAX = 20;

    private final Store store;
    private final Fleet fleet;
    private final Graphs graphs;
    private final Operations operations;
    private final RetryPolicy retry;

    ReplaceInstance(
            Store store, Fleet fleet, Graphs graphs, Operations operations, RetryPolicy retry) {
        this.store = store;
        this.fleet = fleet;
        this.graphs = graphs;
        this.operations = operations;
        this.retry = retry;
    }

    public static ReplaceInstance of(ServiceDependencies node) {
        return new ReplaceInstance(
                node.store(), node.fleet(), node.graphs(), node.operations(), RETRY);
    }

    /** The stored request, with the id of the old instance as text. */
    public record Request(String instance) {}

    /** Creates the operation for a lost instance. All calls during one outage get the same one. */
    public OperationId startForLost(Instance lost, Origin origin) {
        String outage = "%s %s lost %s".formatted(kind(), lost.id(), lost.beat());
        return operations.enqueue(
                this, new Request(lost.id().value()), origin.withIdempotencyKey(outage));
    }

    /** Retires the instance and creates the operation, in one transaction. Idempotent. */
    public OperationId startForRemoved(InstanceId id, Origin origin) {
        Origin once = origin.withIdempotencyKey("%s %s removed".formatted(kind(), id));
        return store.transact(tx -> {
            fleet.retire(tx, id);
            return operations.enqueue(tx, this, new Request(id.value()), once);
        });
    }

    @Override
    public String kind() {
        return "replace-instance";
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(Target.exclusive("instance", request.instance()));
    }

    @Override
    public RetryPolicy retry() {
        return retry;
    }

    @Override
    public void run(Request request, Steps steps) {
        var instance = new InstanceId(request.instance());
        steps.run("graphs", () -> moveGraphs(instance, steps.progress()));
        steps.commit("volumes", tx -> fleet.retireVolumes(tx, instance));
    }

    private void moveGraphs(InstanceId instance, Progress progress) {
        var moved = new AtomicLong();
        var failed = new LinkedHashMap<GraphId, HedgerowException>();
        fleet.moveGraphs(
                instance, _ -> progress.at(moved.incrementAndGet(), "graphs"), failed::put);
        if (!failed.isEmpty()) {
            throw failure(instance, failed);
        }
    }

    private HedgerowException failure(
            InstanceId instance, SequencedMap<GraphId, HedgerowException> failed) {
        List<String> names = failed.keySet().stream().limit(NAMES_MAX).map(this::name).toList();
        HedgerowException first = failed.firstEntry().getValue();
        return HedgerowException.of(
                first.failure(),
                "Cannot move %d of the graphs of instance %s: %s. Not moved: %s%s"
                        .formatted(
                                failed.size(),
                                instance,
                                first.getMessage(),
                                String.join(", ", names),
                                failed.size() > NAMES_MAX ? ", …" : ""),
                Map.of("graphs", names));
    }

    private String name(GraphId graph) {
        return graphs.find(graph).map(CatalogEntry::name).orElse(graph.value());
    }
}
