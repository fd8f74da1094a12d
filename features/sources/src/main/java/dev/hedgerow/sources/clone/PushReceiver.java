package dev.hedgerow.sources.clone;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints.ReceivePushRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.CommitGuard;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.SchemaResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.row.LoadResource;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.reviews.ConflictViews;
import dev.hedgerow.reviews.ReviewResource;
import dev.hedgerow.reviews.Reviews;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The origin's side of one push (docs/internals/sources.md). It trusts nothing in it: each step is
 * one that the caller could request by itself, with the same checks. One thread uses it, once.
 *
 * <p>The first push creates a branch at the base, commits the patches and opens a review. A later
 * one commits them to a side branch, which starts at the previous push, and merges that. So what
 * others have changed in the review survives or conflicts. One transaction makes either count, and
 * until then its branch is {@linkplain StagedBranches staged}.
 */
final class PushReceiver {
    static final String RECEIVE = "receive a push";

    private static final int COMMITS_MAX = 100;

    private final Core core;
    private final Reviews reviews;
    private final Principal caller;
    private final Graph graph;
    private final ReceivePushRequest request;
    private final RequestOperation operation;
    private final Downloads downloads;
    private final Body body;
    private final String name;

    private final String key;

    /** A copy of the request's body, so that a slow or cut upload starts nothing. */
    private record Body(Path file, String digest) {}

    private PushReceiver(
            Core core,
            Reviews reviews,
            Call call,
            Graph graph,
            ReceivePushRequest request,
            RequestOperation operation,
            Downloads downloads,
            Body body) {
        this.core = core;
        this.reviews = reviews;
        this.graph = graph;
        this.request = request;
        this.operation = operation;
        this.downloads = downloads;
        this.body = body;
        caller = call.principal();
        name = request.branch();
        String given = call.key().orElseGet(new Ids(core.environment())::body);
        key =
                HexFormat.of()
                        .formatHex(Digests.sha256(caller.actor() + "\n" + given + "\n" + request));
    }

    static Source.Received receive(
            Core core, Reviews reviews, Call call, ReceivePushRequest request) {
        if (request.replace() && request.review().isEmpty()) {
            throw Call.invalid("A push with 'replace' must name the 'review' that it replaces");
        }
        Graph graph =
                core.authorizer()
                        .graph(call.principal(), Privilege.WRITE, RECEIVE, request.graph());
        core.authorizer()
                .checkBranch(
                        call.principal(),
                        Privilege.WRITE,
                        RECEIVE,
                        graph.entry(),
                        request.branch());
        var staged = new StagedBranches(core);
        try (var downloads = new Downloads(core, false, (_, _, _, _) -> {})) {
            var stream = new DigestInputStream(call.stream(), Digests.sha256());
            var body =
                    new Body(
                            downloads.save(stream, Long.MAX_VALUE),
                            HexFormat.of().formatHex(stream.getMessageDigest().digest()));
            var _ = staged.sweep(StagedBranches.keys(graph.id()), Optional.empty());
            return RequestOperation.run(
                    core.operations(),
                    call.principal().origin(),
                    "receive-push",
                    graph,
                    request.branch(),
                    operation -> {
                        try {
                            return new PushReceiver(
                                            core, reviews, call, graph, request, operation,
                                            downloads, body)
                                    .run();
                        } finally {
                            var _ =
                                    staged.sweep(
                                            StagedBranches.keys(graph.id()),
                                            Optional.of(operation.id()));
                        }
                    });
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot receive the push");
        }
    }

    private Optional<ReceivedPush> recorded() {
        return core.store().transact(tx -> ReceivedPush.withKey(tx, graph.id(), key));
    }

    private ReviewResource.Status status(String review) {
        return core.store().transact(tx -> reviews.reviews().status(tx, graph, review));
    }

    private Source.Received run() {
        String message =
                read(lines ->
                        next(lines)
                                .orElseThrow(
                                        () -> Call.invalid("A push must have at least one patch"))
                                .message());
        Optional<ReceivedPush> repeated = recorded();
        if (repeated.isPresent()) {
            if (!repeated.get().patches().equals(body.digest())) {
                throw HedgerowException.of(
                        Failure.TOKEN_REUSED,
                        Failure.TOKEN_REUSED.sentence() + ": send a new key with a new request");
            }
            return finish(repeated.get(), message, true);
        }
        Optional<ReviewResource.Status> earlier = request.review().map(this::status);
        if (earlier.filter(each -> each.isMerged() || !(each.isOpen() || request.replace()))
                .isPresent()) {
            return new Source.Received(
                    request.review().orElseThrow(),
                    earlier.orElseThrow().state(),
                    Optional.empty());
        }
        Optional<ReceivedPush> own =
                core.store()
                        .transact(tx -> ReceivedPush.last(tx, graph.id(), name))
                        .or(() -> earlier.flatMap(this::unrecorded))
                        .filter(each ->
                                graph.findBranch(name)
                                        .filter(branch ->
                                                branch.created().equals(each.created())
                                                        && branch.actor().equals(caller.actor()))
                                        .isPresent());
        Optional<ReceivedPush> named =
                own.filter(each -> request.review().equals(Optional.of(each.review())));
        if (request.review().isPresent() && !request.replace()) {
            boolean hasChanges = add(named, message);
            return finish(
                    (hasChanges ? recorded() : named).orElseThrow(),
                    message,
                    hasChanges || !message.isEmpty());
        }
        if (named.isPresent()) {
            // The old review stays if the new one is rejected.
            var _ = stage(side());
            var _ =
                    new StagedBranches(core)
                            .sweep(StagedBranches.keys(graph.id()), Optional.of(operation.id()));
        }
        named.or(() -> own.filter(this::isMerged))
                .ifPresent(each -> deleteBranches(each, named.isEmpty()));
        begin(message);
        return finish(recorded().orElseThrow(), message, false);
    }

    /**
     * The record that the named review would have. Before origins received pushes, a clone opened
     * its review with ordinary requests, and only the clone remembered the last push.
     */
    private Optional<ReceivedPush> unrecorded(ReviewResource.Status review) {
        return graph.findBranch(name)
                .filter(branch ->
                        review.branch().equals(name) && review.commit().isAfter(branch.created()))
                .map(branch ->
                        new ReceivedPush(
                                "",
                                "",
                                request.review().orElseThrow(),
                                branch.created(),
                                Parameters.commit(request.base()),
                                Optional.empty()));
    }

    /** Whether all commits of its branch are merged, which frees the name. */
    private boolean isMerged(ReceivedPush push) {
        ReviewResource.Status review = status(push.review());
        return review.isMerged() && review.commit().equals(graph.head(name));
    }

    private void deleteBranches(ReceivedPush push, boolean isMerged) {
        Consumer<Transaction> unchanged =
                tx -> requireUnchanged(tx, push, review -> review.isMerged() == isMerged);
        Stream.concat(Stream.of(name), keptSide(push).stream())
                .forEach(branch ->
                        core.branches()
                                .delete(
                                        caller,
                                        graph.id().value(),
                                        branch,
                                        Optional.empty(),
                                        unchanged));
    }

    private void requireUnchanged(
            Transaction tx, ReceivedPush push, Predicate<ReviewResource.Status> isExpected) {
        if (!isExpected.test(reviews.reviews().status(tx, graph, push.review()))
                || !ReceivedPush.last(tx, graph.id(), name).orElse(push).equals(push)) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "Review %s has ended or got another push meanwhile: push again"
                            .formatted(push.review()));
        }
    }

    private Optional<String> keptSide(ReceivedPush push) {
        return push.side()
                .filter(side ->
                        graph.findBranch(side).isPresent() && graph.head(side).equals(push.copy()));
    }

    private String side() {
        return "%.85s.push-%.8s".formatted(name, key);
    }

    private void begin(String message) {
        CommitTimestamp copy =
                stage(name)
                        .orElseThrow(() ->
                                Call.invalid("The first push of a branch must change something"));
        CommitTimestamp created = graph.branch(name).created();
        propose(
                message,
                (tx, review) -> {
                    StagedBranches.keep(tx, graph.id(), name, operation.id());
                    new ReceivedPush(key, body.digest(), review, created, copy, Optional.empty())
                            .put(tx, graph.id(), name);
                });
    }

    private void propose(String message, BiConsumer<Transaction, String> joined) {
        var review = new ReviewResource.OpenRequest(name, Branch.MAIN, Optional.empty(), message);
        var _ =
                reviews.automatic()
                        .propose(caller, graph.id().value(), review, Optional.of(key), joined);
    }

    /** Merges a further push into the review's branch. Returns whether it has changes. */
    private boolean add(Optional<ReceivedPush> named, String message) {
        ReceivedPush previous =
                named.filter(each -> each.copy().equals(Parameters.commit(request.base())))
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        "The branch of review %s was not last pushed by %s to '%s' at %s: push with the same user or token name as before. If that is yours, start over with --replace"
                                                .formatted(
                                                        request.review().orElseThrow(),
                                                        caller.actor(),
                                                        name,
                                                        request.base())));
        String side = side();
        Optional<CommitTimestamp> copy = stage(side);
        if (copy.isEmpty()) {
            return false;
        }
        // If nobody else has changed the branch, the merge has exactly the pushed rows.
        boolean isExact = graph.head(name).equals(previous.copy());
        var next =
                new ReceivedPush(
                        key,
                        body.digest(),
                        previous.review(),
                        previous.created(),
                        isExact ? NamedFields.THIS_COMMIT : copy.get(),
                        Optional.of(side).filter(_ -> !isExact));
        Optional<String> obsolete = keptSide(previous);
        CommitGuard guard = core.authorizer().guard(caller, graph, name);
        CommitPolicy policy =
                guard.ofMerge()
                        .and(guard.auditUnreviewed("merge", "from " + side))
                        .and(tx -> {
                            requireUnchanged(tx, previous, ReviewResource.Status::isOpen);
                            next.side()
                                    .ifPresent(_ ->
                                            StagedBranches.keep(
                                                    tx, graph.id(), side, operation.id()));
                            obsolete.ifPresent(
                                    old -> StagedBranches.add(tx, graph.id(), old, operation.id()));
                            next.put(tx, graph.id(), name);
                        });
        MergeRequest merge =
                MergeRequest.of(side, name, caller.actor())
                        // The default would name the temporary branch.
                        .message(message.isEmpty() ? "Push to " + name : message)
                        .ifHeads(
                                new MergeRequest.Heads(
                                        copy, Optional.of(previous.copy()).filter(_ -> isExact)));
        merge(policy, merge);
        return true;
    }

    private void merge(CommitPolicy policy, MergeRequest merge) {
        String remedy = "push to another branch, and merge that with a reason";
        var outcome =
                reviews.checks()
                        .merge(policy, caller, graph, merge, "", remedy, operation::progress);
        var _ = ConflictViews.written(core.store(), graph, name, outcome);
    }

    /**
     * @param resubmits whether the review must still learn of the push
     */
    private Source.Received finish(ReceivedPush push, String message, boolean resubmits) {
        try {
            if (resubmits && status(push.review()).isOpen()) {
                propose(message, (_, _) -> {});
            }
        } catch (HedgerowException e) {
            // The clone must repeat this push, and not take it for rejected.
            throw HedgerowException.causedBy(
                    e,
                    Failure.OUTCOME_UNKNOWN,
                    "The changes have arrived, but review %s was not updated (%s): push again"
                            .formatted(push.review(), e.getMessage()));
        }
        return new Source.Received(
                push.review(), status(push.review()).state(), Optional.of(push.copy().toString()));
    }

    /** Commits the patches to a new branch at the base. Returns its head, if they change it. */
    private Optional<CommitTimestamp> stage(String branch) {
        if (core.store()
                .transact(tx -> tx.get(StagedBranches.key(graph.id(), branch)))
                .isPresent()) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "An earlier push to '%s' is still running: push again when it has ended"
                            .formatted(name));
        }
        OperationId id = operation.id();
        var base = new ViewAddress.AtCommit(Parameters.commit(request.base()));
        var _ =
                core.branches()
                        .create(
                                caller,
                                graph.id().value(),
                                branch,
                                base,
                                tx -> StagedBranches.add(tx, graph.id(), branch, id));
        CommitTimestamp before = graph.head(branch);
        return read(lines -> {
            int commits = 0;
            for (Optional<Patch> first = next(lines); first.isPresent(); first = next(lines)) {
                if (++commits > COMMITS_MAX) {
                    throw Call.invalid(
                            "A push must have at most %d commits: join them"
                                    .formatted(COMMITS_MAX));
                }
                commit(
                        branch,
                        first.get(),
                        () ->
                                next(lines)
                                        .orElseThrow(() ->
                                                Call.invalid(
                                                        "The last patch of a push must have 'last': true")));
            }
            return Optional.of(graph.head(branch)).filter(head -> !head.equals(before));
        });
    }

    private void commit(String branch, Patch first, Supplier<Patch> rest) {
        String id = graph.id().value();
        first.schema().ifPresent(text -> applySchema(branch, text));
        Iterator<Row> pushed =
                core.graphs().erasure(graph.id(), "").withoutErased(branch, first.rows(rest));
        var rows = List.of(RowSource.of("push", pushed));
        if (!first.rows().isEmpty() || !first.isLast()) {
            var _ =
                    core.loads()
                            .load(
                                    caller,
                                    id,
                                    new LoadResource.Load(
                                            branch,
                                            rows,
                                            Push.headline(first.message()),
                                            Optional.empty(),
                                            (read, _) -> operation.progress(read),
                                            LoadRequest.Mode.MERGE,
                                            Optional.empty(),
                                            true),
                                    first.derivation());
        }
        first.migrations()
                .ifPresent(records -> {
                    var _ =
                            core.authorizer()
                                    .change(
                                            caller,
                                            Privilege.SCHEMA,
                                            "record a migration",
                                            id,
                                            branch);
                    graph.replaceMigrations(
                            core.authorizer()
                                    .guard(caller, graph, branch)
                                    .ofRows()
                                    .with(first.derivation()),
                            branch,
                            records,
                            caller.actor());
                });
    }

    private void applySchema(String branch, String text) {
        var change = new SchemaResource.Change(branch, text, "the pushed schema");
        Optional<Operation> ended =
                core.schemas()
                        .apply(caller, graph.id().value(), change, Optional.empty())
                        .operation()
                        .map(each ->
                                core.operationResource()
                                        .await(
                                                caller,
                                                new OperationId(each.id()),
                                                () -> operation.progress(0)));
        if (ended.filter(each -> !each.succeeded()).isPresent()) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "The pushed schema change has not succeeded: see the operation %s"
                            .formatted(ended.orElseThrow().id()));
        }
    }

    private <T> T read(Function<Lines, T> work) {
        try (var lines = new Lines(Files.newInputStream(body.file()), downloads)) {
            return work.apply(lines);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot read the received push");
        }
    }

    private Optional<Patch> next(Lines lines) {
        try {
            byte[] line = lines.next();
            // The first patch of a commit stays in memory beside each later one.
            downloads.hold(2 * Downloads.heapBytes(line));
            Optional<Untrusted> json =
                    Optional.of(line).filter(each -> each.length > 0).map(Untrusted::parse);
            if (json.filter(each -> !Patch.FIELDS.containsAll(each.members().keySet()))
                    .isPresent()) {
                throw malformed();
            }
            return json.map(each -> Patch.of(each, "push"));
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot read the received push");
        } catch (HedgerowException e) {
            // Its message would blame an origin.
            throw e.failure() == Failure.INPUT_OUTPUT ? malformed() : e;
        }
    }

    private static HedgerowException malformed() {
        return Call.invalid(
                "Each line of a push must be a patch of at most %d MiB, with only the fields %s"
                        .formatted(Downloads.PAGE_BYTES_MAX >> 20, new TreeSet<>(Patch.FIELDS)));
    }
}
