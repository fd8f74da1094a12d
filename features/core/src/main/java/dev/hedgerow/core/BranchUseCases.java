package dev.hedgerow.core;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Rules.Lifetime;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.LostCommits;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Lists branches, tags and history; creates, reverts and deletes branches and tags. */
public final class BranchUseCases {
    /** The maximum number of branches whose changes are signalled. */
    private static final int WATCHED_MAX = 1_000;

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor idempotentExecutor;
    private final Branch.Quota quota;
    private final BranchExpiry expiry;
    private volatile Optional<ReviewLog> reviews = Optional.empty();

    BranchUseCases(
            Engine engine,
            Authorizer authorizer,
            IdempotentExecutor idempotentExecutor,
            Quotas quotas) {
        this.quota = new Branch.Quota(quotas.tenant().branches(), quotas.token().branches());
        this.engine = engine;
        this.expiry = new BranchExpiry(engine, authorizer.audit(), () -> reviews);
        this.authorizer = authorizer;
        this.idempotentExecutor = idempotentExecutor;
    }

    public BranchExpiry expiry() {
        return expiry;
    }

    public Branch create(
            Principal principal,
            String graph,
            String name,
            ViewAddress from,
            Optional<String> key) {
        return create(principal, graph, name, from, Optional.empty(), key);
    }

    /**
     * @param lifetime in place of the default for its name
     */
    public Branch create(
            Principal principal,
            String graph,
            String name,
            ViewAddress from,
            Optional<Lifetime> lifetime,
            Optional<String> key) {
        var _ = lifetime.map(GraphSettings::encode);
        Graph open = authorizer.graph(principal, Privilege.WRITE, "create a branch", graph);
        authorizer.checkBranch(principal, Privilege.WRITE, "create a branch", open.entry(), name);
        var rules = Branch.Rules.open(Authorizer.keepsPrivate(principal, open.entry()));
        Optional<IdempotencyKey> once = idempotency(principal, key);
        Branch created =
                open.createBranch(
                        new CreateBranch(name, from, principal.actor(), rules, once), quota);
        return engine.store()
                .transact(tx -> {
                    if (open.findBranch(tx, name)
                            .filter(now -> now.created().equals(created.created()))
                            .isPresent()) {
                        lifetime.ifPresent(own -> GraphSettings.putOwn(tx, open.id(), name, own));
                        GraphSettings.lifetime(tx, open.id(), name)
                                .ifPresent(each -> expiry.schedule(tx, open, each));
                    }
                    return created;
                });
    }

    /** The branches after the given one, ordered by name. */
    public List<Branch> list(Principal principal, String graph, Optional<String> after, int limit) {
        return authorizer
                .graph(principal, Privilege.READ, "list branches", graph)
                .branches(after, limit);
    }

    /** A branch with its relation to its parent and to the caller. */
    public History.Branch details(Principal principal, String graph, Branch branch) {
        Graph open = authorizer.graph(principal, Privilege.READ, "read a branch", graph);

        // a branch that starts at a tag can outlive its parent
        Optional<String> parent = branch.parent().filter(name -> open.findBranch(name).isPresent());
        var may = new ArrayList<String>();
        if (Authorizer.allows(principal, Privilege.WRITE, open.entry(), branch)
                && Authorizer.mayCommit(principal, open, branch.name())) {
            may.add("write");
        }
        if (Authorizer.allows(principal, Privilege.APPROVE, open.entry(), branch)) {
            may.add("merge");
        }
        CommitTimestamp head = open.head(branch.name());
        Optional<Instant> end;
        Optional<Lifetime> lifetime;
        try (var now = engine.store().snapshot()) {
            lifetime = GraphSettings.lifetime(now, open.id(), branch.name());
            end = lifetime.flatMap(_ -> expiry.end(now, open, branch, () -> head));
        }
        return new History.Branch(
                open.entry().name(),
                branch.name(),
                head.toString(),
                branch.parent(),
                Optional.of(ResponseFormats.time(branch.created().instant())),
                branch.parent().map(_ -> branch.fork().toString()),
                branch.rules().isProtected(),
                branch.rules().allowsSelfMerge(),
                branch.rules().approvals(),
                Optional.of(branch.actor()).filter(_ -> branch.rules().isPrivate()),
                parent.map(name -> open.missingCommits(name, branch.name())).orElse(0),
                parent.map(name -> open.missingCommits(branch.name(), name)).orElse(0),
                open.log(branch.name(), Optional.empty(), 1).stream()
                        .findFirst()
                        .map(last -> GraphViews.commit(last, true)),
                may,
                engine.operations()
                        .latest(RequestOperation.target(open.id().value(), branch.name()))
                        // not that of a deleted branch with the same name
                        .filter(last ->
                                last.created().toEpochMilli()
                                        >= branch.created().instant().toEpochMilli())
                        .map(OperationViews::withoutSteps),
                end.map(ResponseFormats::time),
                lifetime.flatMap(Lifetime::deleteOnMerge).orElse(false));
    }

    /**
     * Sets whether only merges of reviews change a branch.
     *
     * @param selfMerge whether authors may merge their own reviews into it
     * @throws HedgerowException FORBIDDEN without the right to administer
     */
    public History.Branch protect(
            Principal principal,
            String graph,
            String name,
            boolean protect,
            boolean selfMerge,
            Optional<Integer> wanted,
            Optional<String> key) {
        Graph open =
                authorizer.branch(principal, Privilege.ADMINISTER, "protect a branch", graph, name);
        int approvals = wanted.orElse(protect ? open.branch(name).rules().approvals() : 0);
        if (approvals < 0
                || approvals > Policy.Protection.APPROVALS_MAX
                || (approvals > 0 && !protect)) {
            throw Call.invalid(
                    "A protected branch needs 0 to %d approvals, and another one none"
                            .formatted(Policy.Protection.APPROVALS_MAX));
        }
        if (selfMerge && !protect) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "'allowSelfMerge' is an exception from the protection of a branch: protect '%s' too"
                            .formatted(name));
        }
        String settings = new Policy.Protection(approvals, selfMerge).toString();
        var _ =
                idempotentExecutor
                        .of(open.id())
                        .execute(
                                principal,
                                key,
                                "protect %s %s %s %s %s"
                                        .formatted(open.id(), name, protect, selfMerge, wanted),
                                tx -> {
                                    open.protect(tx, name, protect, selfMerge, approvals);
                                    authorizer
                                            .audit()
                                            .record(
                                                    tx,
                                                    principal,
                                                    protect
                                                            ? "protect a branch"
                                                            : "unprotect a branch",
                                                    open.entry().name(),
                                                    name,
                                                    protect ? settings : "");
                                    return name;
                                });
        return details(principal, graph, open.branch(name));
    }

    /** Deletes a branch, and closes the reviews from and into it. */
    public History.Branch delete(
            Principal principal, String graph, String name, Optional<String> key) {
        Graph open = authorizer.graph(principal, Privilege.WRITE, "delete a branch", graph);
        AuditLog audit = authorizer.audit();
        String of = open.entry().name();
        IdempotentExecutor.IdempotentResult idempotentResult =
                idempotentExecutor
                        .of(open.id())
                        .execute(
                                principal,
                                key,
                                "delete branch %s %s".formatted(open.id(), name),
                                tx -> {
                                    var _ =
                                            authorizer.change(
                                                    principal,
                                                    Privilege.WRITE,
                                                    "delete a branch",
                                                    open.id().value(),
                                                    name);
                                    String head = open.head(name).toString();
                                    reviews.ifPresent(
                                            log -> log.auditClosing(tx, principal, open, name));
                                    engine.deleteBranch(tx, open, name, principal.actor());
                                    audit.record(tx, principal, "delete a branch", of, name, head);
                                    return head;
                                });
        engine.freeBranch(open, name);
        return new History.Branch(
                open.entry().name(),
                name,
                idempotentResult.text(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                0,
                Optional.empty(),
                0,
                0,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    /** Tags a view. A token with a branch prefix can use only names with this prefix. */
    public Branch.Tag createTag(
            Principal principal,
            String graph,
            String name,
            ViewAddress at,
            String message,
            Optional<String> key) {
        Graph open = authorizer.graph(principal, Privilege.WRITE, "create a tag", graph);
        authorizer.checkBranch(principal, Privilege.WRITE, "create a tag", open.entry(), name);
        var request = CreateBranch.of(name, principal.actor()).from(at);
        var _ =
                idempotentExecutor
                        .of(open.id())
                        .execute(
                                principal,
                                key,
                                "tag %s %s %s\n%s".formatted(open.id(), name, at, message),
                                tx -> {
                                    open.createTag(tx, request, message, Engine.TAGS);
                                    return name;
                                });
        return open.tag(name);
    }

    /** The tags after the given one, ordered by name. */
    public List<Branch.Tag> tags(
            Principal principal, String graph, Optional<String> after, int limit) {
        return authorizer.graph(principal, Privilege.READ, "list tags", graph).tags(after, limit);
    }

    /**
     * Deletes a tag. Its commit can then become unreadable, so this needs the right to administer.
     *
     * @return its commit
     */
    public CommitTimestamp deleteTag(
            Principal principal, String graph, String name, Optional<String> key) {
        Graph open = authorizer.graph(principal, Privilege.ADMINISTER, "delete a tag", graph);
        authorizer.checkBranch(principal, Privilege.ADMINISTER, "delete a tag", open.entry(), name);
        var deleted =
                idempotentExecutor
                        .of(open.id())
                        .execute(
                                principal,
                                key,
                                "delete tag %s %s".formatted(open.id(), name),
                                tx -> open.deleteTag(tx, name).commit().toString());
        open.purgeDeletedBranches();
        return GraphUseCases.commit(deleted.text());
    }

    /**
     * A request to revert a branch to the nodes and edges that it had earlier.
     *
     * @param at a commit, a tag, or a time in the form that view addresses accept
     * @param message may be empty
     */
    public record RevertTo(
            String branch,
            String at,
            Optional<CommitTimestamp> ifHead,
            String message,
            Optional<String> key) {
        /** An unknown commit is an error, and not the state at its timestamp. */
        private ViewAddress address() {
            return !at.isEmpty() && Character.isLetter(at.charAt(0))
                    ? ViewAddress.parse(at)
                    : ViewAddress.parse(branch + "@" + at);
        }
    }

    /**
     * Reverts a branch to an earlier state as one commit.
     *
     * @param progress an exception from it ends a large revert, and nothing is written
     */
    public WriteResult revertTo(
            Principal principal, String graph, RevertTo revert, MergeRequest.Progress progress) {
        Graph open = authorizer.commit(principal, "revert", graph, revert.branch());
        CommitGuard guard = authorizer.guard(principal, open, revert.branch());
        var inCommit = guard.ofMerge().andThen(guard.unreviewed("revert", "to " + revert.at()));
        var request = request(principal, revert).inCommit(inCommit);
        var reverted =
                RequestOperation.runIfLarge(
                        engine.operations(),
                        principal.origin(),
                        "revert",
                        open,
                        revert.branch(),
                        run ->
                                engine.charged(
                                                principal.account(),
                                                () -> open.revertTo(request, run.and(progress)))
                                        .orThrow());

        return RowViews.written(open, revert.branch(), reverted);
    }

    /** Previews a revert. Writes nothing. */
    public WriteResult previewRevertTo(Principal principal, String graph, RevertTo revert) {
        Graph open = authorizer.graph(principal, Privilege.READ, "preview a revert", graph);
        return RowViews.previewed(
                open,
                revert.branch(),
                engine.charged(
                        principal.account(),
                        () -> open.previewRevertTo(request(principal, revert))));
    }

    private MergeRequest.RevertTo request(Principal principal, RevertTo revert) {
        return new MergeRequest.RevertTo(
                revert.branch(),
                revert.address(),
                revert.ifHead(),
                revert.message(),
                principal.actor(),
                idempotency(principal, revert.key()));
    }

    private Optional<IdempotencyKey> idempotency(Principal principal, Optional<String> key) {
        return principal
                .own(key)
                .map(text -> new IdempotencyKey(text, engine.environment().clock().instant()));
    }

    /**
     * The last changes of a graph's branches and reviews.
     *
     * @param branches the head of each branch, by name
     * @param reviews the commit that changed each of the newest reviews last, by id
     */
    public record GraphChanges(
            String graph,
            Map<String, CommitTimestamp> branches,
            Map<String, CommitTimestamp> reviews) {}

    /** Where the reviews of a graph change. */
    public interface ReviewLog {
        KeyRange changes(GraphId graph);

        /** Whether a review from the branch has not ended. */
        boolean hasOpenFrom(Reader reader, GraphId graph, String branch);

        /** The same from or into the branch. It reads all open reviews. */
        boolean hasOpen(Reader reader, GraphId graph, String branch);

        /** Writes the entries of the reviews that the deletion of a branch is about to close. */
        void auditClosing(Transaction tx, Principal principal, Graph graph, String branch);

        /** The commit that changed each of the newest reviews last, by id. */
        Map<String, CommitTimestamp> changed(Reader reader, GraphId graph);
    }

    /** Includes reviews in {@link #changes} and {@link #watch}. */
    public void include(ReviewLog log) {
        reviews = Optional.of(log);
    }

    /** The last commit in the store. Later reads have at least its state. */
    public CommitTimestamp lastCommitted() {
        return engine.store().lastCommitted();
    }

    /** Whether a restore has dropped the commit. */
    public boolean isLost(CommitTimestamp commit) {
        try (var now = engine.store().snapshot()) {
            return LostCommits.restoredTo(now, commit).isPresent();
        }
    }

    public GraphChanges changes(Principal principal, String graph) {
        Graph open = authorizer.graph(principal, Privilege.READ, "watch a graph", graph);
        var heads = new LinkedHashMap<String, CommitTimestamp>();
        for (Branch branch : open.branches(Optional.empty(), WATCHED_MAX)) {
            heads.put(branch.name(), open.head(branch.name()));
        }
        try (var now = engine.store().snapshot()) {
            return new GraphChanges(
                    open.entry().name(),
                    heads,
                    reviews.map(log -> log.changed(now, open.id())).orElse(Map.of()));
        }
    }

    /**
     * Signals changes of operations, and of the branches and reviews of graphs. The caller closes
     * the watch.
     */
    public Store.Watch watch(Principal principal, List<String> graphs) {
        var ranges = new ArrayList<KeyRange>();
        ranges.add(engine.operations().changes());
        for (String graph : graphs) {
            Graph open = authorizer.graph(principal, Privilege.READ, "watch a graph", graph);
            ranges.add(open.changes());
            reviews.ifPresent(log -> ranges.add(log.changes(open.id())));
        }
        return engine.store().watch(ranges);
    }

    /** The newest commit of a branch. */
    public CommitTimestamp head(Principal principal, String graph, String branch) {
        return authorizer.graph(principal, Privilege.READ, "read a branch", graph).head(branch);
    }

    /** The commits before the given one, newest first. */
    public List<Commit> log(
            Principal principal,
            String graph,
            String branch,
            Optional<CommitTimestamp> before,
            int limit) {
        return authorizer
                .graph(principal, Privilege.READ, "read the history", graph)
                .log(branch, before, limit);
    }

    /**
     * Runs the schema change, the load and the review of an import as one operation.
     *
     * @param work reports its rows to the consumer, which throws after a cancellation
     */
    public <T> T asImport(
            Principal principal, String graph, String branch, Function<LongConsumer, T> work) {
        Graph open = authorizer.change(principal, Privilege.WRITE, "load rows", graph, branch);
        return RequestOperation.run(
                engine.operations(),
                principal.origin(),
                "import",
                open,
                branch,
                operation -> work.apply(operation::progress));
    }
}
