package dev.hedgerow.sources.clone;

import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.core.Chore;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphCreation;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.database.host.KeyedLock;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.ClonedGraphs;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.Reviews;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The routes that clone, pull and push, the threads of replicas, and clones as sources. */
public final class Clones implements Feature {
    private static final System.Logger LOG = System.getLogger(Clones.class.getName());
    private static final String CLONE = "clone a graph";
    private static final String PULL = "pull a clone";
    private static final String PUSH = "push a branch";
    private static final int DEPTH = 1_000;

    private final Core core;
    private final Reviews reviews;
    private final Puller puller;
    private final KeyedLock<GraphId> pushes = new KeyedLock<>();
    private final Set<String> followed = ConcurrentHashMap.newKeySet();
    private volatile Optional<Chore> chore = Optional.empty();
    private volatile boolean isClosed;

    /**
     * @param isManaged whether a program has opened this server's directory
     */
    public Clones(Core core, Reviews reviews, boolean isManaged) {
        this.core = core;
        this.reviews = reviews;
        puller = new Puller(core, isManaged);
        core.staleness().add(new ClonePart(core));
        core.engine().merges().addRule(new FinishedBranches(core.store())::checkMerge);
        core.operationResource().addGraphKinds("pull", "push", "receive-push");
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replying(SourceEndpoints.CLONE_GRAPH, this::create)
                        .needs(Privilege.ADMINISTER, CLONE),
                Route.replying(SourceEndpoints.PUSH_BRANCH, this::push)
                        .needs(Privilege.WRITE, PUSH)
                        .announced(),
                Route.of(
                                SourceEndpoints.RECEIVE_PUSH,
                                (call, request) ->
                                        PushReceiver.receive(core, reviews, call, request))
                        .needs(Privilege.WRITE, PushReceiver.RECEIVE)
                        .auditedByItself(),
                Route.replying(SourceEndpoints.PULL_GRAPH, this::pull)
                        .needs(Privilege.WRITE, PULL)
                        .announced(
                                SourceEndpoints.PullRequest.class,
                                each ->
                                        each.body().reset().orElse(false)
                                                ? "reset"
                                                : each.body()
                                                        .address()
                                                        .map(_ -> "another origin")
                                                        .orElse("")));
    }

    @Override
    public List<GraphPart> parts() {
        return List.of(new ClonePart(core));
    }

    @Override
    public void start() {
        chore =
                Optional.of(
                        new Chore(
                                core.engine(),
                                "replicas",
                                List.of(
                                        Clone.ALL.range(),
                                        Clone.OBSOLETE.range(),
                                        StagedBranches.ALL),
                                Duration.ofSeconds(core.cluster().isPresent() ? 5 : 60),
                                () -> {
                                    if (leads()) {
                                        Clone.ALL
                                                .all(core.store())
                                                .forEach((id, clone) -> {
                                                    if (clone.isFollowed()) {
                                                        follow(id);
                                                    }
                                                });
                                        puller.purgeObsolete();
                                    }
                                    return leads()
                                            && new StagedBranches(core)
                                                    .sweep(StagedBranches.ALL, Optional.empty());
                                }));
    }

    private boolean leads() {
        return !isClosed && core.leads();
    }

    private void follow(String id) {
        if (followed.add(id)) {
            var _ =
                    core.environment()
                            .threads()
                            .start(
                                    "replica",
                                    () -> {
                                        try {
                                            new Replica(core, puller, new GraphId(id), this::leads)
                                                    .run();
                                        } catch (HedgerowException e) {
                                            LOG.log(
                                                    System.Logger.Level.DEBUG,
                                                    "A replica continues later",
                                                    e);
                                        } finally {
                                            followed.remove(id);
                                        }
                                    });
        }
    }

    @Override
    public void close() {
        isClosed = true;
        chore.ifPresent(Chore::close);
    }

    private Reply create(Call call, Source.CloneGraph request) {
        core.authorizer().checkTenant(call.principal(), Privilege.ADMINISTER, CLONE);
        int depth = request.depth().orElse(DEPTH);
        if (depth < 0 || depth > DEPTH) {
            throw Call.invalid(
                    "The depth must be between 0 and %d, got %d".formatted(DEPTH, depth));
        }
        if (request.depth().isPresent() && !Puller.isServer(request.address())) {
            throw Call.invalid(
                    "Cannot set a depth when cloning a publication, which has only one snapshot: leave the depth out");
        }
        return Progress.reply(
                call,
                "written",
                progress -> {
                    String name =
                            request.name()
                                    .orElseGet(() -> {
                                        try (Downloads downloads =
                                                        puller.downloads(
                                                                call.principal().tenant(),
                                                                progress);
                                                Remote remote =
                                                        Puller.open(
                                                                request.address(),
                                                                request.token(),
                                                                downloads)) {
                                            return remote.state().name();
                                        }
                                    });
                    return puller.creating(
                            call.principal(),
                            name,
                            progress,
                            report -> create(call, request, name, report));
                });
    }

    private Source.Pulled create(
            Call call, Source.CloneGraph request, String name, Progress progress) {
        Principal caller = call.principal();
        boolean follows = request.follow().orElse(false);
        var settings =
                new Clone(
                        request.address(),
                        request.token().filter(_ -> follows).map(core.egress().secrets()::seal),
                        follows,
                        Optional.empty(),
                        Optional.empty());

        var fresh = new ArrayList<Pull>();
        Graph made =
                new GraphCreation(core.engine(), core.authorizer(), core.once())
                        .publish(
                                new GraphCreation.Request(
                                        caller,
                                        name,
                                        Requirements.NONE,
                                        call.key(),
                                        "clone " + request,
                                        "create a clone"),
                                Optional.empty(),
                                () -> {
                                    try (Downloads downloads =
                                                    puller.downloads(caller.tenant(), progress);
                                            Remote remote =
                                                    Puller.open(
                                                            request.address(),
                                                            request.token(),
                                                            downloads)) {
                                        Pull built =
                                                puller.build(
                                                        caller,
                                                        name,
                                                        remote,
                                                        request.depth().orElse(DEPTH),
                                                        progress);
                                        fresh.add(built);
                                        return puller.stage(built, settings, downloads.bytes());
                                    }
                                });
        Optional<String> warning = fresh.isEmpty() ? Optional.empty() : fresh.getLast().warm();
        return core.store()
                .transact(tx -> Clone.ANSWERS.find(tx, made.id().value()))
                .orElseThrow()
                .withWarning(warning);
    }

    private Reply pull(Call call, SourceEndpoints.PullRequest request) {
        Principal caller = call.principal();
        Source.PullGraph body = request.body();
        Graph graph = core.authorizer().branch(caller, PULL, request.graph(), Branch.MAIN);
        boolean resets = body.reset().orElse(false);
        if (resets || body.address().isPresent()) {
            core.authorizer()
                    .checkTenant(
                            caller, Privilege.ADMINISTER, "reset a clone or change its origin");
        }
        boolean administers = Authorizer.allowsInTenant(caller, Privilege.ADMINISTER);
        Clone clone = core.store().transact(tx -> Clone.require(tx, graph.id()));
        if (clone.paused().isPresent()) {
            var _ = core.authorizer().whole(caller, "pull a paused replica", request.graph());
        }
        String address = body.address().orElse(clone.address());
        // The stored token never goes to another address.
        Optional<String> token =
                body.token()
                        .or(() ->
                                clone.token()
                                        .filter(_ -> address.equals(clone.address()))
                                        .map(core.egress().secrets()::open));
        var pull =
                new Puller.Request(
                        caller,
                        graph,
                        address,
                        token,
                        resets,
                        tx -> core.accessTokens().requireValid(tx, caller));
        return Progress.reply(
                call,
                "written",
                progress ->
                        puller.pull(
                                pull,
                                progress,
                                tx -> {
                                    if (administers) {
                                        adopt(tx, pull, body.token().isPresent());
                                    }
                                }));
    }

    /**
     * Stores the address and token with which an administrator has pulled, and ends a failure's
     * pause.
     */
    private void adopt(Transaction tx, Puller.Request pull, boolean hasNewToken) {
        Clone now = Clone.require(tx, pull.graph().id());
        if (!pull.address().equals(now.address())
                || (now.follows() && (hasNewToken || now.fault().isPresent()))) {
            Optional<String> sealed =
                    pull.token().filter(_ -> now.follows()).map(core.egress().secrets()::seal);
            Clone.ALL.put(
                    tx,
                    pull.graph().id().value(),
                    now.at(pull.address(), sealed)
                            .with(Optional.empty())
                            .pausedSince(now.paused().filter(_ -> now.fault().isEmpty())));
        }
    }

    private Reply push(Call call, SourceEndpoints.PushRequest request) {
        Principal caller = call.principal();
        Source.PushBranch body = request.body();
        Graph graph = core.authorizer().branch(caller, PUSH, request.graph(), body.branch());
        String address = core.store().transact(tx -> Clone.require(tx, graph.id())).address();
        if (!Puller.isServer(address)) {
            throw Call.invalid(
                    "The origin of a push must be a server, got a publication: change the clone's origin with 'hedgerow pull --from'");
        }
        return Progress.reply(
                call,
                "written",
                progress ->
                        pushes.withLock(
                                graph.id(),
                                () ->
                                        RequestOperation.run(
                                                core.operations(),
                                                caller.origin(),
                                                "push",
                                                graph,
                                                body.branch(),
                                                run ->
                                                        core.engine()
                                                                .charged(
                                                                        caller.account(),
                                                                        () -> {
                                                                            Progress report =
                                                                                    Puller
                                                                                            .cancellable(
                                                                                                    run,
                                                                                                    progress);
                                                                            // Only the caller's own
                                                                            // token writes, and
                                                                            // never that of a
                                                                            // replica.
                                                                            try (Downloads
                                                                                    downloads =
                                                                                            puller
                                                                                                    .downloads(
                                                                                                            graph.entry()
                                                                                                                    .tenant(),
                                                                                                            report)) {
                                                                                return new Push(
                                                                                                core,
                                                                                                graph,
                                                                                                (ServerRemote)
                                                                                                        Puller
                                                                                                                .open(
                                                                                                                        address,
                                                                                                                        body
                                                                                                                                .token(),
                                                                                                                        downloads),
                                                                                                body,
                                                                                                report)
                                                                                        .run();
                                                                            }
                                                                        }))));
    }

    /** The ids of the clones in this cell, including deleted ones. */
    public static Set<String> ids(Reader reader) {
        return Clone.ALL.all(reader).keySet();
    }

    public static boolean isClone(Reader reader, String graph) {
        return Clone.ALL.find(reader, graph).isPresent();
    }

    /** A clone as a source. It has no token. */
    public static Source view(Reader now, Graph graph) {
        Clone clone = Clone.require(now, graph.id());
        Clone.Checkpoint at = Puller.checkpoint(now, graph);
        Instant pulled = at.pulled().truncatedTo(ChronoUnit.SECONDS);
        Optional<Source.Period> behind =
                ClonePart.behind(clone)
                        .or(() ->
                                Puller.delayedErasure(now, graph)
                                        .map(reason ->
                                                new Source.Period(
                                                        pulled, Optional.empty(), reason)));
        String position =
                "It has the origin's commit %s, which arrived %,d s after it was made."
                        .formatted(
                                at.commit(),
                                Math.max(
                                        0,
                                        Duration.between(at.commit().instant(), at.pulled())
                                                .toSeconds()));
        return new Source(
                graph.entry().name(),
                clone.address(),
                clone.follows() ? "replica" : "clone",
                clone.paused().isPresent() ? "paused" : behind.isPresent() ? "behind" : "fresh",
                behind,
                Optional.empty(),
                0,
                0,
                true,
                Optional.empty(),
                clone.fault(),
                Optional.empty(),
                List.of(),
                List.of(position),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /** Pauses a replica from a time on, or resumes it. */
    public static void pause(Transaction tx, GraphId graph, Optional<Instant> since) {
        Clone clone = Clone.require(tx, graph);
        if (!clone.follows()) {
            throw Call.invalid(
                    "Only a clone that was created with --follow can be paused or resumed");
        }
        Clone.ALL.put(tx, graph.value(), clone.pausedSince(since).with(Optional.empty()));
    }

    /** Makes a clone an ordinary graph. */
    public static void detach(Transaction tx, GraphId graph) {
        Clone.ALL.delete(tx, graph.value());
        Clone.CHECKPOINTS.delete(tx, graph.value());
        ClonedGraphs.end(tx, graph);
    }

    /** Since when and why a clone lacks commits of its origin. */
    public static Optional<Source.Period> behind(Reader reader, String graph) {
        return Clone.ALL.find(reader, graph).flatMap(ClonePart::behind);
    }
}
