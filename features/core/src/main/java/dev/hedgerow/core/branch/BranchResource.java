package dev.hedgerow.core.branch;

import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.BranchEndpoints.ChangeBranchRequest;
import dev.hedgerow.api.BranchEndpoints.CreateBranchRequest;
import dev.hedgerow.api.BranchEndpoints.OfBranch;
import dev.hedgerow.api.BranchEndpoints.PageOfGraph;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Rules.Lifetime;
import dev.hedgerow.core.access.AuditLog;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Policy;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.operation.OperationViews;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.row.LoadResource;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists, creates, protects and deletes branches. */
public final class BranchResource {
    private static final String CREATE_BRANCH = "create a branch";
    private static final String PROTECT_BRANCH = "protect a branch";
    static final String DELETE_BRANCH = "delete a branch";

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final Branch.Quota quota;
    private final BranchExpiry expiry;
    private volatile Optional<ReviewLog> reviews = Optional.empty();
    private volatile BiConsumer<Transaction, Graph> beforeProtectingMain = (_, _) -> {};

    public BranchResource(
            Engine engine, Authorizer authorizer, IdempotentExecutor once, Quotas quotas) {
        this.quota = new Branch.Quota(quotas.tenant().branches(), quotas.token().branches());
        this.engine = engine;
        this.expiry = new BranchExpiry(engine, authorizer.audit(), () -> reviews);
        this.authorizer = authorizer;
        this.once = once;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(BranchEndpoints.LIST_BRANCHES, this::list),
                Route.of(BranchEndpoints.SHOW_BRANCH, this::show),
                Route.of(BranchEndpoints.SHOW_BRANCH_TREE, this::tree),
                Route.of(BranchEndpoints.CREATE_BRANCH, this::create)
                        .needs(Privilege.WRITE, CREATE_BRANCH)
                        .unaudited("It names its creator, and its deletion has an entry"),
                Route.of(BranchEndpoints.CHANGE_BRANCH, this::protect)
                        .needs(Privilege.ADMINISTER, PROTECT_BRANCH)
                        .auditedByItself(),
                Route.of(BranchEndpoints.DELETE_BRANCH, this::delete)
                        .needs(Privilege.WRITE, DELETE_BRANCH)
                        .auditedByItself(),
                Route.of(BranchEndpoints.DELETE_BRANCH_TREE, this::deleteTree)
                        .needs(Privilege.WRITE, DELETE_BRANCH)
                        .auditedByItself());
    }

    public BranchExpiry expiry() {
        return expiry;
    }

    /** Adds the reviews of a feature, before the server serves. */
    public void include(ReviewLog log) {
        reviews = Optional.of(log);
    }

    public Optional<ReviewLog> reviews() {
        return reviews;
    }

    private History.Branch create(Call call, CreateBranchRequest request) {
        History.CreateBranch body = request.body();
        ViewAddress from = Parameters.view(body.from());
        var _ = body.lifetime().map(GraphSettings::encode);
        String name = body.name().orElseGet(() -> draftName(call, request.graph()));
        Graph graph = forBranch(call.principal(), request.graph(), name);
        return details(
                call.principal(),
                graph,
                create(call.principal(), graph, name, from, body.lifetime(), call.key(), _ -> {}));
    }

    /**
     * A name that the caller may create. A retry with the same idempotency key gets the same one.
     */
    private String draftName(Call call, String graph) {
        Principal principal = call.principal();
        Graph open = authorizer.graph(principal, Privilege.WRITE, CREATE_BRANCH, graph);
        String secret = principal.own(call.key()).orElseGet(new Ids(engine.environment())::body);
        String draft =
                Permissions.branchPrefix(
                                principal, grant -> grant.includes(open.id(), open.entry().name()))
                        + "draft/"
                        + HexFormat.of().formatHex(Digests.sha256(secret), 0, 6);
        // A grant can also name whole branches.
        Stream<String> named =
                Stream.concat(principal.ceiling().stream(), principal.grants().stream())
                        .flatMap(grant -> grant.branches().stream())
                        .filter(name -> !name.contains("*") && !name.equals(Branch.MAIN));
        return Stream.concat(Stream.of(draft), named)
                .filter(name -> Permissions.mayWrite(principal, open.entry(), name))
                .findFirst()
                .orElse(draft);
    }

    /** Creates a branch with the default lifetime for its name. */
    public void create(Principal principal, String graph, String name, ViewAddress from) {
        create(principal, graph, name, from, Optional.empty(), _ -> false);
    }

    /** The same with further work in the transaction that creates it. */
    public Branch create(
            Principal principal,
            String graph,
            String name,
            ViewAddress from,
            Consumer<Transaction> joined) {
        return create(
                principal,
                forBranch(principal, graph, name),
                name,
                from,
                Optional.empty(),
                Optional.empty(),
                joined);
    }

    /**
     * @param isRetry whether an existing branch is the one that is asked for, so that it only gets
     *     the lifetime
     */
    public void create(
            Principal principal,
            String graph,
            String name,
            ViewAddress from,
            Optional<Lifetime> lifetime,
            Predicate<Branch> isRetry) {
        var _ = lifetime.map(GraphSettings::encode);
        Graph open = forBranch(principal, graph, name);
        var _ =
                open.findBranch(name)
                        .filter(isRetry)
                        .map(existing -> withLifetime(open, existing, lifetime))
                        .orElseGet(() ->
                                create(
                                        principal,
                                        open,
                                        name,
                                        from,
                                        lifetime,
                                        Optional.empty(),
                                        _ -> {}));
    }

    private Graph forBranch(Principal principal, String graph, String name) {
        Graph open = authorizer.graph(principal, Privilege.WRITE, CREATE_BRANCH, graph);
        authorizer.checkBranch(principal, Privilege.WRITE, CREATE_BRANCH, open.entry(), name);
        return open;
    }

    private Branch create(
            Principal principal,
            Graph open,
            String name,
            ViewAddress from,
            Optional<Lifetime> lifetime,
            Optional<String> key,
            Consumer<Transaction> joined) {

        var rules = Branch.Rules.open(Authorizer.keepsPrivate(principal, open.entry()));

        Branch created =
                open.createBranch(
                        new CreateBranch(
                                name,
                                from,
                                principal.actor(),
                                rules,
                                once.commitKey(principal, key)),
                        quota,
                        joined);
        return withLifetime(open, created, lifetime);
    }

    private Branch withLifetime(Graph open, Branch created, Optional<Lifetime> lifetime) {
        String name = created.name();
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

    private History.Branches list(Call call, PageOfGraph request) {
        Graph graph = forReading(call, request.graph());
        List<Branch> page = graph.branches(request.page().after(), request.page().limit());
        return new History.Branches(
                graph.entry().name(),
                page.stream()
                        .flatMap(branch ->
                                BranchTree.unlessDeleted(
                                        () -> details(call.principal(), graph, branch))
                                        .stream())
                        .toList(),
                request.page().next(page, Branch::name));
    }

    private History.Branch show(Call call, OfBranch request) {
        Graph graph = forReading(call, request.graph());
        return details(call.principal(), graph, graph.branch(request.branch()));
    }

    private History.BranchTree tree(Call call, OfBranch request) {
        Graph graph = forReading(call, request.graph());
        return new History.BranchTree(
                graph.entry().name(), new BranchTree(graph).layout(request.branch()));
    }

    private Graph forReading(Call call, String graph) {
        return authorizer.graph(call.principal(), Privilege.READ, "list branches", graph);
    }

    /** A branch with its relation to its parent and to the caller. */
    private History.Branch details(Principal principal, Graph open, Branch branch) {
        Optional<String> parent = branch.parent();
        boolean isMasked = MaskedCallers.includes(principal, open.entry());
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
                branch.parent().map(_ -> forkCommit(open, branch, head).toString()),
                branch.rules().isProtected(),
                branch.rules().allowsSelfMerge(),
                branch.rules().approvals(),
                Optional.of(branch.actor()).filter(_ -> branch.rules().isPrivate()),
                parent.flatMap(name ->
                                BranchTree.unlessDeleted(
                                        () -> open.missingCommits(name, branch.name())))
                        .orElse(0),
                parent.flatMap(name ->
                                BranchTree.unlessDeleted(
                                        () -> open.missingCommits(branch.name(), name)))
                        .orElse(0),
                open.log(branch.name(), Optional.empty(), 1).stream()
                        .findFirst()
                        .map(last ->
                                isMasked
                                        ? GraphViews.masked(last, true, principal.actor())
                                        : GraphViews.commit(last, true, Optional.empty(), false)),
                may(principal, open, branch, isMasked),
                engine.operations()
                        .latest(RequestOperation.target(open.id().value(), branch.name()))
                        .filter(_ -> !isMasked)
                        // A deleted branch can have had the same name.
                        .filter(last ->
                                last.created().toEpochMilli()
                                        >= branch.created().instant().toEpochMilli())
                        .map(OperationViews::withoutSteps),
                end.map(ResponseFormats::time),
                lifetime.flatMap(Lifetime::deleteOnMerge).orElse(false));
    }

    private List<String> may(Principal principal, Graph open, Branch branch, boolean isMasked) {
        Predicate<Privilege> has =
                needed -> Authorizer.allows(principal, needed, open.entry(), branch);
        boolean writes = mayWrite(principal, open, branch);
        boolean administers = has.test(Privilege.ADMINISTER);
        return Stream.of(
                        Map.entry("write", writes),
                        Map.entry("merge", has.test(Privilege.APPROVE) && !isMasked),
                        Map.entry(
                                "fork",
                                Authorizer.allows(principal, Privilege.WRITE, open.entry())),
                        Map.entry(
                                "schema",
                                has.test(Privilege.SCHEMA)
                                        && Authorizer.mayCommit(principal, open, branch.name())),
                        Map.entry(
                                "release",
                                has.test(Privilege.RELEASE)
                                        && (administers || !branch.rules().isProtected())),
                        Map.entry("protect", administers))
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean mayWrite(Principal principal, Graph open, Branch branch) {
        try (var now = engine.store().snapshot()) {
            return Authorizer.allows(principal, Privilege.WRITE, open.entry(), branch)
                    && Authorizer.mayCommit(principal, open, branch.name())
                    && Authorizer.reservedFor(now, principal, open.entry(), branch.name())
                            .isEmpty();
        }
    }

    /** The fork point is a timestamp of the store, which is seldom that of a commit. */
    private static CommitTimestamp forkCommit(Graph open, Branch branch, CommitTimestamp head) {
        return head.isAfter(branch.fork())
                ? open.log(branch.name(), Optional.of(branch.fork().next()), 1).getFirst().id()
                : head;
    }

    /** Sets what joins the transaction that protects an unprotected main, and can refuse it. */
    public void beforeProtectingMain(BiConsumer<Transaction, Graph> condition) {
        beforeProtectingMain = condition;
    }

    private void checkMayProtect(Transaction tx, Graph graph, String name) {
        if (name.equals(Branch.MAIN)
                && !graph.findBranch(tx, name).orElseThrow().rules().isProtected()) {
            beforeProtectingMain.accept(tx, graph);
        }
    }

    /** Sets whether only merges of reviews change a branch. */
    private History.Branch protect(Call call, ChangeBranchRequest request) {
        Principal principal = call.principal();
        String name = request.branch();
        boolean protect = request.body().isProtected();
        boolean selfMerge = request.body().allowSelfMerge().orElse(false);
        Graph open =
                authorizer.branch(
                        principal, Privilege.ADMINISTER, PROTECT_BRANCH, request.graph(), name);
        int approvals =
                request.body()
                        .approvals()
                        .orElse(protect ? open.branch(name).rules().approvals() : 0);
        if (approvals < 0
                || approvals > Policy.Protection.APPROVALS_MAX
                || (approvals > 0 && !protect)) {
            throw Call.invalid(
                    ("The number of approvals must be between 0 and %d for a protected branch, and 0 for an"
                                    + " unprotected one")
                            .formatted(Policy.Protection.APPROVALS_MAX));
        }
        if (selfMerge && !protect) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "'allowSelfMerge' applies only to a protected branch: protect '%s' too"
                            .formatted(name));
        }
        String settings = new Policy.Protection(approvals, selfMerge).toString();
        var _ =
                once.of(open.id())
                        .execute(
                                call,
                                "protect %s %s %s %s %s"
                                        .formatted(
                                                open.id(),
                                                name,
                                                protect,
                                                selfMerge,
                                                request.body().approvals()),
                                tx -> {
                                    if (protect) {
                                        checkMayProtect(tx, open, name);
                                    }
                                    open.protect(tx, name, protect, selfMerge, approvals);
                                    authorizer
                                            .audit()
                                            .record(
                                                    tx,
                                                    principal,
                                                    protect ? PROTECT_BRANCH : "unprotect a branch",
                                                    open.entry().name(),
                                                    name,
                                                    protect ? settings : "");
                                    return name;
                                });
        return details(principal, open, open.branch(name));
    }

    private History.Branch delete(Call call, OfBranch request) {
        return delete(call.principal(), request.graph(), request.branch(), call.key());
    }

    private History.DeletedTree deleteTree(Call call, OfBranch request) {
        Principal principal = call.principal();
        Graph open = authorizer.graph(principal, Privilege.WRITE, DELETE_BRANCH, request.graph());
        var deletion =
                new TreeDeletion(
                        engine,
                        authorizer.audit(),
                        once.of(open.id()),
                        reviews,
                        principal,
                        open,
                        request.branch(),
                        branch -> checkDeletion(principal, open, branch.name()));
        return new History.DeletedTree(
                open.entry().name(), request.branch(), deletion.run(call.key()));
    }

    private void checkDeletion(Principal principal, Graph open, String name) {
        var _ =
                authorizer.change(
                        principal, Privilege.WRITE, DELETE_BRANCH, open.id().value(), name);
        authorizer.checkDeletion(principal, DELETE_BRANCH, open.branch(name));
    }

    /** Deletes a branch, and closes the reviews from and into it. */
    public History.Branch delete(
            Principal principal, String graph, String name, Optional<String> key) {
        return delete(principal, graph, name, key, _ -> {});
    }

    /** The same with a condition, which joins the transaction and throws to keep the branch. */
    public History.Branch delete(
            Principal principal,
            String graph,
            String name,
            Optional<String> key,
            Consumer<Transaction> condition) {
        Graph open = authorizer.graph(principal, Privilege.WRITE, DELETE_BRANCH, graph);
        AuditLog audit = authorizer.audit();
        String of = open.entry().name();
        var result =
                once.of(open.id())
                        .execute(
                                principal,
                                key,
                                "delete branch %s %s".formatted(open.id(), name),
                                tx -> {
                                    checkDeletion(principal, open, name);
                                    condition.accept(tx);
                                    String head = open.head(name).toString();
                                    reviews.ifPresent(
                                            log -> log.auditClosing(tx, principal, open, name));
                                    engine.deleteBranch(tx, open, name, principal.actor());
                                    audit.record(tx, principal, DELETE_BRANCH, of, name, head);
                                    return head;
                                });
        engine.freeBranch(open, name);
        return new History.Branch(
                open.entry().name(),
                name,
                result.text(),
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

    /**
     * Runs the schema change, the load and the review of an import as one operation.
     *
     * @param work reports its rows to the consumer, which throws after a cancellation
     */
    public <T> T asImport(
            Principal principal, String graph, String branch, Function<LongConsumer, T> work) {
        Graph open =
                authorizer.change(
                        principal, Privilege.WRITE, LoadResource.LOAD_ROWS, graph, branch);
        return RequestOperation.run(
                engine.operations(),
                principal.origin(),
                "import",
                open,
                branch,
                operation -> work.apply(operation::progress));
    }
}
