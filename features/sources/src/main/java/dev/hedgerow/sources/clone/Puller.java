package dev.hedgerow.sources.clone;

import dev.hedgerow.api.Source;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.KeyedLock;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.egress.AllowedLocations;
import dev.hedgerow.exports.ExportReader;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.ClonedGraphs;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.query.Releases;
import dev.hedgerow.sources.clone.Clone.Checkpoint;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Creates and updates clones, for requests and for replicas. Thread-safe. */
final class Puller {
    private static final int NAMED_MAX = 10;
    private static final Pattern URL =
            Pattern.compile("https?://[\\w.:\\[\\]-]{1,260}/[\\w.~%/+=,-]{1,600}");

    private final Core core;
    private final boolean isManaged;
    private final KeyedLock<GraphId> locks = new KeyedLock<>();

    /**
     * @param isManaged whether a program has opened this server's directory, whose administrator is
     *     then its operator
     */
    Puller(Core core, boolean isManaged) {
        this.core = core;
        this.isManaged = isManaged;
    }

    Downloads downloads(String tenant, Progress progress) {
        return new Downloads(core, isManaged && tenant.equals(AccessTokens.TENANT), progress);
    }

    static boolean isServer(String address) {
        return address.startsWith("http") && !address.endsWith("/" + Manifest.FILE);
    }

    /** Checks the form of an address. It is not quoted, because people put passwords into it. */
    static Remote open(String address, Optional<String> token, Downloads downloads) {
        if (token.filter(each -> !isServer(address) || !each.matches("[!-~]{1,16000}"))
                .isPresent()) {
            throw Call.invalid(
                    "The origin's token must be printable ASCII, and can be given only if the origin is a server");
        }
        if (Platform.isAbsolute(address) || AllowedLocations.isS3(address)) {
            return new PublishedRemote(downloads.location(address)::read, downloads);
        }
        URI url =
                url(address)
                        .orElseThrow(() ->
                                Call.invalid(
                                        "The address must be https://SERVER/GRAPH, https://HOST/PATH/manifest.json, s3://BUCKET/PREFIX or an absolute path, without credentials"));
        return isServer(address)
                ? new ServerRemote(url, token, downloads)
                : new PublishedRemote(
                        name -> downloads.get(url.resolve(name), Optional.empty()), downloads);
    }

    private static Optional<URI> url(String address) {
        try {
            return Optional.of(new URI(address))
                    .filter(url ->
                            URL.matcher(address).matches()
                                    && url.getHost() != null
                                    && url.getPort() < 1 << 16);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /**
     * Runs work that ends with a new graph as an operation, and removes the rows that a failure
     * leaves.
     */
    <T> T creating(Principal caller, String name, Progress progress, Function<Progress, T> work) {
        return core.engine()
                .deletion()
                .cleaningUp(() ->
                        RequestOperation.ofNewGraph(
                                core.operations(),
                                caller.origin(),
                                "clone",
                                name,
                                Optional.empty(),
                                run -> {
                                    run.progress(0);
                                    return work.apply(cancellable(run, progress));
                                }));
    }

    static Progress cancellable(RequestOperation run, Progress progress) {
        return (done, total, unit, detail) -> {
            run.progress(unit.equals("rows") ? done : 0);
            progress.report(done, total, unit, detail);
        };
    }

    /** Builds an unlisted clone. */
    Pull build(Principal caller, String name, Remote remote, int depth, Progress progress) {
        ExportReader snapshot = remote.snapshot(depth);
        // An empty snapshot makes no commit, but a push needs one that names the origin's.
        CommitPolicy policy =
                snapshot.manifest().rows() == 0
                        ? CommitPolicy.ofPull(Pull.commit(snapshot), Optional.empty())
                        : CommitPolicy.TRUSTED;
        Graph graph =
                core.graphs()
                        .createUnlisted(
                                policy,
                                caller.tenant(),
                                name,
                                caller.actor(),
                                snapshot.schema(),
                                remote.state().seed());
        var pull =
                new Pull(
                        core,
                        graph,
                        remote,
                        Optional.empty(),
                        (_, _, _) -> core.authorizer().checkStorage(caller),
                        progress);
        pull.begin(snapshot);
        return pull;
    }

    Graphs.Staged stage(Pull built, Clone settings, long bytes) {
        String id = built.graph().id().value();
        return core.graphs()
                .stage(
                        built.graph(),
                        tx -> {
                            Clone.ALL.put(tx, id, settings);
                            built.adoptSettings(tx);
                            Clone.ANSWERS.put(
                                    tx,
                                    id,
                                    built.report(
                                            bytes,
                                            settings.follows()
                                                    ? List.of("The server keeps pulling it.")
                                                    : List.of()));
                            Clone.CHECKPOINTS.put(tx, id, built.checkpoint());
                        })
                .hiding(built.hidden());
    }

    /**
     * A pull that is authorized.
     *
     * @param token in clear
     * @param guard joins each commit, and throws to stop
     */
    record Request(
            Principal caller,
            Graph graph,
            String address,
            Optional<String> token,
            boolean resets,
            Consumer<Transaction> guard) {}

    /**
     * @param succeeded runs once main is up to date, before an erasure replaces the graph
     */
    Source.Pulled pull(Request request, Progress progress, Consumer<Transaction> succeeded) {
        Graph graph = request.graph();
        return locks.withLock(
                graph.id(),
                () -> {
                    Pull.cleanUp(core, graph);
                    Source.Pulled pulled =
                            RequestOperation.runIfLarge(
                                    core.operations(),
                                    request.caller().origin(),
                                    "pull",
                                    graph,
                                    Branch.MAIN,
                                    run -> update(request, cancellable(run, progress)));
                    boolean isDue =
                            core.store()
                                    .transact(tx -> {
                                        succeeded.accept(tx);
                                        return checkpoint(tx, graph).hasErasedData()
                                                && obstacles(tx, graph).isEmpty();
                                    });
                    return isDue
                            ? creating(
                                    request.caller(),
                                    graph.entry().name(),
                                    progress,
                                    report -> replace(request, pulled, report))
                            : pulled;
                });
    }

    static Checkpoint checkpoint(Reader reader, Graph graph) {
        var _ = Clone.require(reader, graph.id());
        return Clone.CHECKPOINTS.find(reader, graph.id().value()).orElseThrow();
    }

    private Source.Pulled update(Request request, Progress progress) {
        Graph graph = request.graph();
        Checkpoint from = core.store().transact(tx -> checkpoint(tx, graph));
        var notes = new ArrayList<String>();
        try (Downloads downloads = downloads(graph.entry().tenant(), progress);
                Remote remote = open(request.address(), request.token(), downloads)) {
            var pull =
                    new Pull(
                            core,
                            graph,
                            remote,
                            Optional.of(from),
                            (tx, before, next) -> advance(tx, request, before, next),
                            progress);
            if (request.resets()) {
                hide(request, pull);
                notes.add("The tag %s has the earlier state.".formatted(tag(request)));
                pull.resynchronize(true);
            } else {
                catchUp(request, pull, remote, from);
            }
            boolean hasMoved = !pull.checkpoint().commit().equals(from.commit());
            notes.addAll(new FinishedBranches(core.store()).find(graph, remote, hasMoved));
            core.store()
                    .transact(tx -> {
                        Checkpoint now = checkpoint(tx, graph);
                        // A cache can have served an older manifest.
                        if (now.commit().equals(remote.state().head())) {
                            request.guard().accept(tx);
                            pull.adoptSettings(tx);
                        }
                        return delayedErasure(tx, graph);
                    })
                    .ifPresent(reason -> notes.add("The clone is not clean: " + reason + "."));
            return pull.report(downloads.bytes(), notes).withWarning(pull.warm());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.COMMIT_NOT_FOUND) {
                throw e;
            }
            throw HedgerowException.causedBy(
                    e,
                    Failure.WRONG_STATE,
                    "Cannot pull '%s': the origin was restored or replaced, or lacks the commit %s, of which this clone may have the only copy. %s tags the present state and follows the origin again"
                            .formatted(
                                    graph.entry().name(),
                                    from.commit(),
                                    ShellWords.cited(
                                            "hedgerow pull", graph.entry().name(), "--reset")));
        }
    }

    /** Precedes the rows, which can have the first values of a hidden property. */
    private void hide(Request request, Pull pull) {
        List<String> marks = pull.hidden();
        if (!request.graph().entry().hidden().containsAll(marks)) {
            core.store()
                    .transact(tx -> {
                        request.guard().accept(tx);
                        new GraphMarks(core.graphs()).add(tx, request.graph().id(), marks);
                        return marks;
                    });
        }
    }

    private void catchUp(Request request, Pull pull, Remote remote, Checkpoint from) {
        Remote.Way way = remote.seek(from);
        hide(request, pull);
        Remote.State state = remote.state();
        if (state.publication().equals(from.publication()) && state.sequence() < from.sequence()) {
            // A cache has served an older manifest.
            return;
        }
        if (way == Remote.Way.DIVERGED
                || !state.graphId().equals(from.graphId())
                || state.epoch() < from.epoch()) {
            throw HedgerowException.of(Failure.COMMIT_NOT_FOUND);
        }
        boolean isRollback = from.commit().isAfter(state.head());
        if (way == Remote.Way.SNAPSHOT || isRollback || state.epoch() != from.epoch()) {
            pull.resynchronize(isRollback);
        } else {
            pull.follow();
        }
    }

    private void advance(
            Transaction tx, Request request, Optional<Checkpoint> before, Checkpoint next) {
        String id = request.graph().id().value();
        request.guard().accept(tx);
        core.authorizer().checkStorage(request.caller());
        if (!Clone.CHECKPOINTS.find(tx, id).equals(before)) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "Another pull has changed the clone, or its source was removed: try again");
        }
        Clone.CHECKPOINTS.put(tx, id, next);
    }

    private String tag(Request request) {
        Graph graph = request.graph();
        String name = "before-reset-" + graph.head(Branch.MAIN).toString().toLowerCase(Locale.ROOT);
        try {
            core.store()
                    .transact(tx -> {
                        graph.createTag(
                                tx,
                                CreateBranch.of(name, request.caller().actor()),
                                "",
                                Engine.TAGS);
                        return name;
                    });
        } catch (HedgerowException e) {
            // An earlier attempt has tagged the same commit.
            if (e.failure() != Failure.ALREADY_EXISTS) {
                throw e;
            }
        }
        return name;
    }

    /** The local work that a new copy of the origin would lack. */
    static List<String> obstacles(Reader reader, Graph graph) {
        var names = new ArrayList<>(ClonedGraphs.localNames(reader, graph.id(), NAMED_MAX));
        Releases.find(reader, graph, Branch.MAIN).ifPresent(_ -> names.add("the pinned release"));
        return names;
    }

    /** Why the clone still has data that its origin has erased. */
    static Optional<String> delayedErasure(Reader reader, Graph graph) {
        return Optional.of(checkpoint(reader, graph))
                .filter(Checkpoint::hasErasedData)
                .map(_ -> obstacles(reader, graph))
                .map(names ->
                        "its history keeps data that the origin has erased, until you pull after deleting every"
                                + " local branch and tag"
                                + (names.isEmpty() ? "" : " such as " + String.join(", ", names)));
    }

    /**
     * The origin does not say what it has erased, so a new clone takes the place of this one, which
     * is purged.
     */
    private Source.Pulled replace(Request request, Source.Pulled pulled, Progress progress) {
        Graph graph = request.graph();
        Origin origin = request.caller().origin();
        Clone settings = core.store().transact(tx -> Clone.require(tx, graph.id()));
        try (Downloads downloads = downloads(graph.entry().tenant(), progress);
                Remote remote = open(request.address(), request.token(), downloads)) {
            Pull built = build(request.caller(), graph.entry().name(), remote, 0, progress);
            try (Graphs.Staged staged = stage(built, settings, downloads.bytes());
                    var change = core.cells().catalog().begin()) {
                core.store()
                        .transact(tx -> {
                            request.guard().accept(tx);
                            Checkpoint old = checkpoint(tx, graph);
                            Checkpoint next = built.checkpoint();
                            if (!obstacles(tx, graph).isEmpty()
                                    || !Clone.require(tx, graph.id()).equals(settings)
                                    || !old.graphId().equals(next.graphId())
                                    || old.epoch() > next.epoch()
                                    || old.commit().isAfter(next.commit())) {
                                throw HedgerowException.of(
                                        Failure.TRANSACTION_CONFLICT,
                                        "The clone or its origin has changed during the pull: try again");
                            }
                            ClonedGraphs.succeed(tx, staged.id(), graph.id());
                            Clone.OBSOLETE.put(tx, graph.id().value(), origin.actor());
                            return core.engine()
                                    .replacement()
                                    .replace(
                                            tx,
                                            change,
                                            core.graphs().entry(tx, graph.id()),
                                            staged,
                                            origin);
                        });
            }

            return new Source.Pulled(
                    pulled.graph(),
                    built.checkpoint().commit().toString(),
                    pulled.commits(),
                    true,
                    pulled.counts(),
                    pulled.bytes() + downloads.bytes(),
                    List.of(
                            "The origin has erased data, so this clone has a new id, and its earlier history is being erased."),
                    built.warm().map(List::of));
        }
    }

    /** Starts to purge the clones that were replaced after an erasure. */
    void purgeObsolete() {
        Clone.OBSOLETE
                .all(core.store())
                .forEach((id, actor) -> {
                    var graph = core.graphs().lastEntry(new GraphId(id));
                    try (var change = core.cells().catalog().begin()) {
                        var _ =
                                core.store()
                                        .transact(tx -> {
                                            Clone.OBSOLETE.delete(tx, id);
                                            return new DeletedGraphs(core.store(), core.graphs())
                                                    .find(tx, graph)
                                                    .map(_ ->
                                                            core.engine()
                                                                    .deletion()
                                                                    .purge(
                                                                            tx,
                                                                            change,
                                                                            graph,
                                                                            Origin.of(
                                                                                    actor,
                                                                                    graph
                                                                                            .tenant())));
                                        });
                    }
                });
    }
}
