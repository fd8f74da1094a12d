package dev.hedgerow.sources.clone;

import dev.hedgerow.api.Source;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Keeps pulling one clone, on a thread of the leader. While nothing changes, it makes one request
 * in each interval, and writes nothing.
 */
final class Replica {
    private static final System.Logger LOG = System.getLogger(Replica.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration BACKOFF_MAX = Duration.ofMinutes(1);

    /** Bounds the rate of requests to an origin that never waits. */
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final Core core;
    private final Puller puller;
    private final GraphId id;
    private final BooleanSupplier leads;
    private Optional<String> newest = Optional.empty();

    Replica(Core core, Puller puller, GraphId id, BooleanSupplier leads) {
        this.core = core;
        this.puller = puller;
        this.id = id;
        this.leads = leads;
    }

    private Optional<Clone> settings() {
        return leads.getAsBoolean() && core.graphs().find(id).isPresent()
                ? core.store()
                        .transact(tx -> Clone.ALL.find(tx, id.value()))
                        .filter(Clone::isFollowed)
                : Optional.empty();
    }

    void run() {
        long failures = 0;
        for (Optional<Clone> found = settings(); found.isPresent(); found = settings()) {
            Clone clone = found.get();
            Optional<HedgerowException> failure = attempt(clone);
            failures = failure.isEmpty() ? 0 : failures + 1;
            record(clone, failure);
            core.environment()
                    .clock()
                    .sleep(
                            failure.isPresent()
                                    ? Duration.ofSeconds(
                                            Math.min(BACKOFF_MAX.toSeconds(), failures))
                                    : Puller.isServer(clone.address()) ? PAUSE : INTERVAL);
        }
    }

    private Optional<HedgerowException> attempt(Clone clone) {
        try {
            Graph graph = core.graphs().open(id);
            String tenant = graph.entry().tenant();
            Principal caller =
                    Principal.ofServer(
                            "sources of " + tenant, "source", tenant, Privilege.ADMINISTER);
            var request =
                    new Puller.Request(
                            caller,
                            graph,
                            clone.address(),
                            clone.token().map(core.egress().secrets()::open),
                            false,
                            tx -> {
                                if (!Clone.require(tx, id).equals(clone)) {
                                    throw HedgerowException.of(Failure.CANCELLED);
                                }
                            });
            Progress stoppable =
                    (_, _, _, _) -> {
                        if (!leads.getAsBoolean()) {
                            throw HedgerowException.of(Failure.CANCELLED);
                        }
                    };
            return core.engine()
                    .charged(
                            caller.account(),
                            () -> {
                                if (isBehind(request, clone.fault().isEmpty(), stoppable)) {
                                    var _ = puller.pull(request, stoppable, _ -> {});
                                }
                                return Optional.empty();
                            });
        } catch (HedgerowException e) {
            newest = Optional.empty();
            return Optional.of(e);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "A replica has failed unexpectedly", e);
            return Optional.of(HedgerowException.of(Failure.INTERNAL));
        }
    }

    private boolean isBehind(Puller.Request request, boolean waits, Progress progress) {
        Graph graph = request.graph();
        Clone.Checkpoint at = core.store().transact(tx -> Puller.checkpoint(tx, graph));
        try (Downloads downloads = puller.downloads(graph.entry().tenant(), progress);
                Remote remote = Puller.open(request.address(), request.token(), downloads)) {
            if (remote instanceof ServerRemote server) {
                newest =
                        Optional.of(
                                server.await(
                                        newest.orElse(at.commit().toString()),
                                        waits ? INTERVAL : Duration.ZERO));
            }
            Remote.State state = remote.state();
            boolean isBehind =
                    !state.head().equals(at.commit())
                            || state.epoch() != at.epoch()
                            || !state.graphId().equals(at.graphId())
                            || !state.settings()
                                    .equals(
                                            core.store()
                                                    .transact(
                                                            tx -> GraphSettings.ofOrigin(tx, id)));
            if (!isBehind
                    && remote instanceof PublishedRemote published
                    && published.renewBy().filter(core.store().time()::isAfter).isPresent()) {
                throw HedgerowException.of(
                        Failure.BEHIND,
                        "The publisher has not renewed its manifest, so this replica may be out of date: check the publishing schedule on the origin");
            }
            return isBehind
                    || (at.hasErasedData()
                            && core.store().transact(tx -> Puller.obstacles(tx, graph)).isEmpty());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.COMMIT_NOT_FOUND && e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            newest = Optional.empty();
            return true;
        }
    }

    /** A failure that only a person can end also pauses the replica. */
    private void record(Clone clone, Optional<HedgerowException> failure) {
        Instant since =
                clone.fault()
                        .map(Source.Fault::at)
                        .orElse(ResponseFormats.time(core.store().time()));
        Clone next =
                clone.with(
                                failure.map(e ->
                                        new Source.Fault(
                                                since,
                                                e.failure().code(),
                                                // The details can quote rows, which an erasure
                                                // would not find here.
                                                e.violations().isEmpty()
                                                        ? String.valueOf(e.getMessage())
                                                        : "The origin has invalid rows or an invalid schema; 'hedgerow pull' shows them",
                                                List.of())))
                        .pausedSince(
                                failure.filter(e ->
                                                e.failure() == Failure.FORBIDDEN
                                                        || e.failure() == Failure.WRONG_STATE)
                                        .map(_ -> since));
        if (!next.equals(clone) && leads.getAsBoolean()) {
            var _ =
                    core.store()
                            .transact(tx ->
                                    Clone.ALL
                                            .find(tx, id.value())
                                            .filter(clone::equals)
                                            .map(_ -> Clone.ALL.put(tx, id.value(), next)));
        }
    }
}
