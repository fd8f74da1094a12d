package dev.hedgerow.core.access;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.core.catalog.GraphCreation;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.GraphSizes;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.UsageCounters;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Checks whether a caller can access a graph or a function. Every access to a graph passes through
 * it. A graph outside the tenant or the grants of the caller is reported as not found, so that its
 * existence stays secret.
 *
 * <p>Each method takes the name of the action for error messages, for example {@code create a
 * graph}.
 */
public final class Authorizer {
    /** The prefix of the branches on which sources rebuild. */
    public static final String SOURCE_BRANCHES = "source/";

    private static final int NAMES_LOOKED_AT = 500;

    private final Store store;
    private final Function<GraphId, Optional<String>> elsewhere;
    private final Graphs graphs;
    private final GraphSizes sizes;
    private final AuditLog audit;
    private final AccessTokens tokens;
    private volatile BiConsumer<CommitGuard, Transaction> proposer = (_, _) -> {};

    /**
     * @param elsewhere the names of graphs in other cells, as far as this one knows them
     */
    public Authorizer(
            Store store,
            Graphs graphs,
            GraphSizes sizes,
            AuditLog audit,
            AccessTokens tokens,
            Function<GraphId, Optional<String>> elsewhere) {
        this.elsewhere = elsewhere;
        this.store = store;
        this.sizes = sizes;
        this.graphs = graphs;
        this.audit = audit;
        this.tokens = tokens;
    }

    /** Sets what proposes a commit to a standing branch for review, in the commit's transaction. */
    public void onStandingCommit(BiConsumer<CommitGuard, Transaction> proposer) {
        this.proposer = proposer;
    }

    BiConsumer<CommitGuard, Transaction> proposer() {
        return proposer;
    }

    public AuditLog audit() {
        return audit;
    }

    /** Whether some grant has a privilege. That alone allows nothing on a graph. */
    public static boolean has(Principal principal, Privilege needed) {
        return allows(principal, grant -> grant.has(needed));
    }

    /** Whether the caller has a privilege on a graph, on whichever branch. */
    public static boolean allows(Principal principal, Privilege needed, GraphId id, String name) {
        return allows(principal, on(needed, id, name));
    }

    public static boolean allows(Principal principal, Privilege needed, CatalogEntry graph) {
        return allows(principal, needed, graph.id(), graph.name());
    }

    /** Whether the caller has a privilege on a branch, whatever its protection. */
    public static boolean allows(
            Principal principal, Privilege needed, CatalogEntry graph, Branch branch) {
        return allows(
                        principal,
                        on(needed, graph.id(), graph.name())
                                .and(grant -> grant.includesBranch(branch.name())))
                && !belongsToAnother(principal, graph, branch);
    }

    /**
     * The origin of a schema change. A caller without that privilege on main must not hold main up
     * (docs/internals/resources.md).
     */
    public static Origin schemaOrigin(Principal principal, Graph graph) {
        Branch main = graph.branch(Branch.MAIN);
        return allows(
                        principal,
                        main.rules().isProtected() ? Privilege.ADMINISTER : Privilege.SCHEMA,
                        graph.entry(),
                        main)
                ? principal.origin()
                : principal.origin().preemptible();
    }

    public static boolean allowsInTenant(Principal principal, Privilege needed) {
        return allows(principal, inTenant(needed));
    }

    public static boolean mayCreate(Principal principal, String name) {
        return allows(principal, creating(name));
    }

    /** Whether {@link #mayCreate} can hold for some name. */
    public static boolean mayCreateSome(Principal principal) {
        return allows(
                principal,
                grant ->
                        grant.rule().isEmpty()
                                ? inTenant(Privilege.CREATE).test(grant)
                                : grant.has(Privilege.CREATE));
    }

    public static boolean allows(Principal principal, Predicate<Grant> request) {
        return principal.allowing(request).isPresent();
    }

    private static Predicate<Grant> on(Privilege needed, GraphId id, String name) {
        return grant -> grant.has(needed) && grant.includes(id, name);
    }

    private static Predicate<Grant> inTenant(Privilege needed) {
        return grant -> grant.has(needed) && grant.hasAllGraphs() && grant.hasAllBranches();
    }

    /** A restricted token creates no graph. */
    private static Predicate<Grant> creating(String name) {
        return grant ->
                grant.rule().isEmpty()
                        ? inTenant(Privilege.CREATE).test(grant)
                        : grant.has(Privilege.CREATE) && grant.includesName(name);
    }

    private void require(Principal principal, Predicate<Grant> request, Refusal otherwise) {
        if (!allows(principal, request)) {
            throw refuse(
                    principal,
                    otherwise.what(),
                    otherwise.graph(),
                    otherwise.failure(principal, principal.ofToken().filter(request.negate())));
        }
    }

    /** Counts a refusal for the audit log. */
    private HedgerowException refuse(
            Principal principal, String what, String graph, HedgerowException failure) {
        audit.count(AuditLog.Subject.of(principal), what, graph, AuditLog.Outcome.REFUSED);
        return failure;
    }

    /**
     * Checks {@link #has}. The caller of this method must restrict the result to the graphs of the
     * grants.
     *
     * @throws HedgerowException FORBIDDEN, like all other checks
     */
    public void check(Principal principal, Privilege needed, String what) {
        require(principal, grant -> grant.has(needed), new Refusal(needed, what, "", ""));
    }

    /** Refuses a {@linkplain RestrictedTokens restricted token} a route that is not on its list. */
    public void checkListed(Principal principal, Endpoint<?, ?> endpoint, String what) {
        if (RestrictedTokens.includes(principal) && !RestrictedTokens.allows(endpoint)) {
            throw unlisted(principal, what);
        }
    }

    /** Refuses the action if the graph has hidden properties that the caller may not read. */
    public void checkUnmasks(Principal principal, String what, CatalogEntry graph) {
        if (MaskedCallers.includes(principal, graph)) {
            throw refuse(
                    principal, what, graph.name(), MaskedCallers.refusal(principal, what, graph));
        }
    }

    /** What the caller may not read. Call it after choosing the versions to read. */
    public HiddenProperties hidden(Principal principal, Graph graph) {
        return MaskedCallers.includes(principal, graph.entry())
                ? new GraphMarks(graphs).of(graph.id())
                : HiddenProperties.NONE;
    }

    /** {@link #checkListed(Principal, Endpoint, String)} for a command or procedure of Cypher. */
    public void checkListed(Principal principal, CatalogEntry graph, String call) {
        if (!MaskedCallers.allows(call)) {
            checkUnmasks(principal, "use " + call, graph);
        }
        if (RestrictedTokens.includes(principal) && !RestrictedTokens.allows(call)) {
            throw unlisted(principal, "use " + call);
        }
    }

    /**
     * Refuses a token that is limited to a memory whatever is not a part of it.
     *
     * @param isOfMemory whether the route that it calls is one
     */
    public void checkMemoryOnly(Principal principal, boolean isOfMemory, String what) {
        if (principal.credential().memoryOnly() && !isOfMemory) {
            throw refuse(principal, what, "", Refusal.outsideOfMemory(principal));
        }
    }

    private HedgerowException unlisted(Principal principal, String what) {
        return refuse(
                principal, what, "", new Refusal(Privilege.READ, what, "", "").unlisted(principal));
    }

    /** Refuses a token that only reads, before the object is known that tells the privilege. */
    public void checkChanges(Principal principal, String what) {
        if (!Permissions.mayChange(principal)) {
            check(principal, Privilege.WRITE, what);
        }
    }

    /** Checks a privilege for the complete tenant. */
    public void checkTenant(Principal principal, Privilege needed, String what) {
        require(principal, inTenant(needed), new Refusal(needed, what, "*", ""));
    }

    /** {@link #checkTenant} for what all tenants share: servers, cells, backups and tables. */
    public void checkOperator(Principal principal, Privilege needed, String what) {
        // a rule about all graphs is not one about the fleet
        checkTenant(
                principal,
                principal.credential().user().isPresent() ? Privilege.ADMINISTER : needed,
                what);
        if (!principal.tenant().equals(AccessTokens.TENANT)) {
            throw refuse(
                    principal,
                    what,
                    "",
                    HedgerowException.of(
                            Failure.FORBIDDEN,
                            "The token of %s may not %s: only the tenant '%s', which operates the fleet, may do that"
                                    .formatted(principal.actor(), what, AccessTokens.TENANT),
                            Map.of(
                                    Reason.ACTOR.key(),
                                    principal.actor(),
                                    "needs",
                                    "a token of the operator")));
        }
    }

    public void checkCreate(Principal principal, String what, String name) {
        require(
                principal,
                creating(name),
                new Refusal(Privilege.CREATE, what, AuditLog.shortened(name), ""));
    }

    /** A name decides which rules hold for a graph, so a user must administer it. */
    public void checkName(Principal principal, String what, String name) {
        require(
                principal,
                grant ->
                        principal.kind() == Principal.Kind.TOKEN
                                ? inTenant(Privilege.WRITE).test(grant)
                                : grant.has(Privilege.ADMINISTER)
                                        && grant.includesName(name)
                                        && grant.hasAllBranches(),
                new Refusal(
                        principal.kind() == Principal.Kind.TOKEN
                                ? Privilege.WRITE
                                : Privilege.ADMINISTER,
                        what,
                        name,
                        ""));
    }

    /**
     * Whether the caller has a privilege on a graph, by its id or by the last name that it had in
     * this cell.
     */
    public boolean allows(Principal principal, Privilege needed, GraphId id) {
        return allows(
                        principal,
                        grant ->
                                grant.has(needed)
                                        && (grant.hasAllGraphs() || grant.ids().contains(id)))
                || lastName(id).filter(name -> allows(principal, needed, id, name)).isPresent();
    }

    /** Whether the caller can read a graph, on its present route. */
    public boolean includes(Principal principal, GraphId id) {
        return allows(principal, Privilege.READ, id)
                && (principal.maskedRoute().isPresent() || !isMasked(principal, id));
    }

    /** {@link MaskedCallers#includes} for a graph that can have been deleted, or be elsewhere. */
    public boolean isMasked(Principal principal, GraphId id) {
        if (MaskedCallers.unmasksAll(principal)) {
            return false;
        }
        try (var now = store.snapshot()) {
            return graphs.lastEntry(now, id)
                    .filter(entry -> MaskedCallers.includes(principal, entry))
                    .isPresent();
        }
    }

    /** Whether {@link #isMasked} can hold for some graph of the caller's tenant. */
    public boolean isMaskedSomewhere(Principal principal) {
        if (MaskedCallers.unmasksAll(principal)) {
            return false;
        }
        try (var now = store.snapshot()) {
            return GraphMarks.existIn(now, principal.tenant());
        }
    }

    /** Also of a graph that was deleted or has moved. */
    public CatalogEntry lastEntry(GraphId id) {
        return graphs.lastEntry(id);
    }

    /** The name of {@link #lastEntry}; empty once the graph is removed. */
    public Optional<String> lastName(GraphId id) {
        try {
            return Optional.of(graphs.lastEntry(id).name());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.GRAPH_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /**
     * A graph by name or id.
     *
     * @throws HedgerowException FORBIDDEN; GRAPH_NOT_FOUND, also for a graph of another tenant or
     *     outside the caller's scope
     */
    public Graph graph(Principal principal, Privilege needed, String what, String nameOrId) {
        return graphs.open(entry(principal, needed, what, nameOrId));
    }

    /** The same without waking a hibernated graph. */
    public CatalogEntry entry(Principal principal, Privilege needed, String what, String nameOrId) {
        check(principal, needed, what);
        Optional<CatalogEntry> found = graphs.resolve(principal.tenant(), nameOrId);
        if (found.isPresent()) {
            return countAccess(
                    principal, needed, allowed(principal, needed, what, nameOrId, found.get()));
        }
        // No graph was found. The lookup in a snapshot throws the error that says why.
        try (var now = store.snapshot()) {
            return graph(now, principal, needed, what, nameOrId);
        }
    }

    /** {@link #graph(Principal, Privilege, String, String)} at the reader's timestamp. */
    public CatalogEntry graph(
            Reader reader, Principal principal, Privilege needed, String what, String nameOrId) {
        return countAccess(principal, needed, uncounted(reader, principal, needed, what, nameOrId));
    }

    private CatalogEntry countAccess(Principal principal, Privilege needed, CatalogEntry entry) {
        UsageCounters.current().ifPresent(meter -> meter.attribute(entry.id()));
        if (needed == Privilege.READ) {
            audit.countRead(principal, entry.name());
        }
        return entry;
    }

    /** Repeats the checks of a query that has begun, which the audit log has counted already. */
    public void checkStillReads(Reader reader, Principal principal, CatalogEntry graph) {
        tokens.requireValid(reader, principal);
        CatalogEntry now =
                uncounted(reader, principal, Privilege.READ, "query", graph.id().value());
        if (MaskedCallers.includes(principal, now)
                && !(now.hidden().equals(graph.hidden())
                        && MaskedCallers.includes(principal, graph))) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "The hidden properties of the graph '%s' have changed during the transaction. Run it again."
                            .formatted(now.name()));
        }
    }

    private CatalogEntry uncounted(
            Reader reader, Principal principal, Privilege needed, String what, String nameOrId) {
        check(principal, needed, what);
        GraphId id =
                GraphId.matches(nameOrId)
                        ? new GraphId(nameOrId)
                        : graphs.find(reader, principal.tenant(), nameOrId)
                                .or(() -> graphs.released(reader, principal.tenant(), nameOrId))
                                .orElseThrow(() -> missing(principal, nameOrId));
        CatalogEntry entry;
        try {
            entry = graphs.entry(reader, id);
        } catch (HedgerowException e) {
            // not even the reason is for other callers
            throw allows(principal, Privilege.RUN, id)
                            && (e.failure() != Failure.MOVED
                                    || graphs.lastEntry(id).tenant().equals(principal.tenant()))
                    ? e
                    : missing(principal, nameOrId);
        }
        return allowed(principal, needed, what, nameOrId, entry);
    }

    private CatalogEntry allowed(
            Principal principal,
            Privilege needed,
            String what,
            String nameOrId,
            CatalogEntry entry) {
        if (!allows(principal, Privilege.RUN, entry)
                || !entry.tenant().equals(principal.tenant())) {
            throw refuse(
                    principal,
                    what,
                    entry.tenant().equals(principal.tenant()) ? entry.name() : "",
                    missing(principal, nameOrId));
        }
        require(
                principal,
                on(needed, entry.id(), entry.name()),
                new Refusal(needed, what, entry.name(), ""));
        if (principal.maskedRoute().isEmpty()) {
            checkUnmasks(principal, what, entry);
        }
        return entry;
    }

    /** A graph for a write to a branch. */
    public Graph branch(Principal principal, String what, String nameOrId, String branch) {
        return branch(principal, Privilege.WRITE, what, nameOrId, branch);
    }

    /**
     * A graph for a change of a branch.
     *
     * @throws HedgerowException as {@link #graph(Principal, Privilege, String, String)}; FORBIDDEN
     *     for a branch outside the caller's grants, or one that belongs to another actor
     */
    public Graph branch(
            Principal principal, Privilege needed, String what, String nameOrId, String branch) {
        Graph graph = graph(principal, needed, what, nameOrId);
        checkBranch(principal, needed, what, graph.entry(), branch);
        if (keepsPrivate(principal, graph.entry())) {
            checkOwner(principal, what, graph.entry(), graph.branch(branch));
        }
        if (respectsStanding(principal, graph.entry(), branch)) {
            try (var now = store.snapshot()) {
                checkStanding(now, principal, what, graph.entry(), branch);
            }
        }
        return graph;
    }

    void checkOwner(Principal principal, String what, CatalogEntry graph, Branch branch) {
        if (belongsToAnother(principal, graph, branch)) {
            String hint =
                    branch.rules().isPrivate()
                            ? ""
                            : ", or ask for a token with "
                                    + ShellWords.of("--branches", branch.name() + "$");
            throw notOwner(
                    principal,
                    what,
                    graph,
                    branch.name(),
                    "belongs to %s. Create a branch of your own%s".formatted(branch.actor(), hint));
        }
    }

    void checkStanding(
            Reader reader, Principal principal, String what, CatalogEntry graph, String branch) {
        Optional<String> agent = reservedFor(reader, principal, graph, branch);
        if (agent.isPresent()) {
            throw notOwner(
                    principal,
                    what,
                    graph,
                    branch,
                    "is the memory of %s. Create a branch of your own, or ask a signed-in user or an administrator"
                            .formatted(agent.get()));
        }
    }

    /**
     * The other agent whose standing branch this is, if that keeps the caller from changing it. An
     * agent recalls its branch without a review, so no scope lets another agent's token write
     * there.
     */
    public static Optional<String> reservedFor(
            Reader reader, Principal principal, CatalogEntry graph, String branch) {
        return respectsStanding(principal, graph, branch)
                ? GraphSettings.standingFor(reader, graph.id(), branch)
                        .filter(agent -> !agent.equals(principal.actor()))
                : Optional.empty();
    }

    private static boolean respectsStanding(
            Principal principal, CatalogEntry graph, String branch) {
        return !branch.equals(Branch.MAIN)
                && isToken(principal)
                && !administersAllBranches(principal, graph);
    }

    private static boolean isToken(Principal principal) {
        return principal.kind() != Principal.Kind.PERSON
                && principal.kind() != Principal.Kind.SERVER;
    }

    private HedgerowException notOwner(
            Principal principal, String what, CatalogEntry graph, String branch, String reason) {
        return refuse(
                principal,
                what,
                graph.name(),
                HedgerowException.of(
                        Failure.FORBIDDEN,
                        "The token of %s may not %s: the branch '%s' %s"
                                .formatted(principal.actor(), what, branch, reason),
                        Map.of(Reason.ACTOR.key(), principal.actor(), "branch", branch)));
    }

    /** A branch that a restricted token was given by its name is still not its own. */
    public void checkDeletion(Principal principal, String what, Branch branch) {
        if (RestrictedTokens.includes(principal) && !branch.actor().equals(principal.actor())) {
            throw unlisted(principal, "%s of %s".formatted(what, branch.actor()));
        }
    }

    /** Checks a privilege on branches with this name. */
    public void checkBranch(
            Principal principal, Privilege needed, String what, CatalogEntry graph, String branch) {
        Predicate<Grant> request =
                on(needed, graph.id(), graph.name()).and(grant -> grant.includesBranch(branch));
        // a rebuild merges its branch with the rights of the source, also into a protected main
        if (branch.startsWith(SOURCE_BRANCHES)) {
            checkBranch(
                    principal,
                    Privilege.ADMINISTER,
                    what + " below " + SOURCE_BRANCHES,
                    graph,
                    Branch.MAIN);
        }
        require(principal, request, new Refusal(needed, what, graph.name(), branch));
    }

    /**
     * What affects every branch, such as an erasure, needs the right to administer, and all
     * branches.
     */
    public CatalogEntry checkAllBranches(Principal principal, String what, CatalogEntry graph) {
        require(
                principal,
                onAllBranches(graph),
                new Refusal(Privilege.ADMINISTER, what, graph.name(), "*"));
        return graph;
    }

    /** Whether {@link #checkAllBranches} passes. */
    public static boolean administersAllBranches(Principal principal, CatalogEntry graph) {
        return allows(principal, onAllBranches(graph));
    }

    private static Predicate<Grant> onAllBranches(CatalogEntry graph) {
        return on(Privilege.ADMINISTER, graph.id(), graph.name()).and(Grant::hasAllBranches);
    }

    /** The graph for that, at the reader's timestamp. */
    public CatalogEntry whole(Reader reader, Principal principal, String what, String nameOrId) {
        return checkAllBranches(
                principal, what, graph(reader, principal, Privilege.ADMINISTER, what, nameOrId));
    }

    public Graph whole(Principal principal, String what, String nameOrId) {
        return graphs.open(
                checkAllBranches(
                        principal, what, entry(principal, Privilege.ADMINISTER, what, nameOrId)));
    }

    /** Tokens for some branches, or for a memory, do not share the branches that they create. */
    public static boolean keepsPrivate(Principal principal, CatalogEntry graph) {
        return isToken(principal)
                && (principal.credential().memoryOnly()
                        || !allows(
                                principal,
                                on(Privilege.WRITE, graph.id(), graph.name())
                                        .and(Grant::hasAllBranches)));
    }

    private static boolean belongsToAnother(
            Principal principal, CatalogEntry graph, Branch branch) {
        if (branch.rules().isPrivate()) {
            return !branch.actor().equals(principal.actor()) && keepsPrivate(principal, graph);
        }
        // A prefix is shared by many tokens, so only the whole name gives one a person's branch.
        return RestrictedTokens.includes(principal)
                && !branch.actor().equals(principal.actor())
                && !principal.ofToken().orElseThrow().namesBranch(branch.name());
    }

    /**
     * A graph for a change of a branch that is no commit, such as that of its release.
     *
     * @throws HedgerowException as {@link #branch}; FORBIDDEN for a protected branch without the
     *     right to administer
     */
    public Graph publish(
            Principal principal, Privilege needed, String what, String nameOrId, String branch) {
        Graph graph = branch(principal, needed, what, nameOrId, branch);
        if (graph.findBranch(branch).filter(found -> found.rules().isProtected()).isPresent()) {
            checkBranch(
                    principal,
                    Privilege.ADMINISTER,
                    "%s while '%s' is protected".formatted(what, branch),
                    graph.entry(),
                    branch);
        }
        return graph;
    }

    /** {@link #commit} for a change that must be possible above the quota too. */
    public Graph change(
            Principal principal, Privilege needed, String what, String nameOrId, String branch) {
        Graph graph = branch(principal, needed, what, nameOrId, branch);
        checkProtection(principal, what, graph, graph.findBranch(branch));
        return graph;
    }

    void checkProtection(Principal principal, String what, Graph graph, Optional<Branch> branch) {
        branch.ifPresent(Branch::requireSupportedProtection);
        if (branch.isPresent() && !mayCommit(principal, graph, branch.get())) {
            String name = branch.get().name();
            throw refuse(
                    principal,
                    what,
                    graph.entry().name(),
                    HedgerowException.of(
                            Failure.FORBIDDEN,
                            "The branch %s of %s is protected, so you cannot %s there directly: open a review of another branch that has the changes"
                                    .formatted(name, graph.entry().name(), what),
                            Map.of(
                                    Reason.ACTOR.key(),
                                    principal.actor(),
                                    "branch",
                                    name,
                                    Reason.PROTECTED.key(),
                                    true)));
        }
    }

    /** For the commits of a request that {@link #commit} has allowed. */
    public CommitGuard guard(Principal principal, Graph graph, String branch) {
        return new CommitGuard(this, tokens, principal, graph, branch, true);
    }

    /**
     * Whether the protection of a branch allows the caller to commit. Approvals bind administrators
     * too.
     */
    public static boolean mayCommit(Principal principal, Graph graph, String branch) {
        return graph.findBranch(branch)
                .map(found -> mayCommit(principal, graph, found))
                .orElse(true);
    }

    private static boolean mayCommit(Principal principal, Graph graph, Branch branch) {
        if (branch.rules().unknownRestriction().isPresent()) {
            return false;
        }
        return !branch.rules().isProtected()
                || (allows(principal, Privilege.ADMINISTER, graph.entry(), branch)
                        && (branch.rules().approvals() == 0
                                || principal.kind() == Principal.Kind.SERVER))
                || GraphCreation.isUnfinished(principal, graph, branch);
    }

    /**
     * A graph for a commit on a branch. A protected branch gets its commits from reviews, and from
     * callers with the right to administer.
     *
     * @throws HedgerowException as {@link #branch}; FORBIDDEN for a protected branch;
     *     LIMIT_EXCEEDED above the tenant's quota
     */
    public Graph commit(Principal principal, String what, String nameOrId, String branch) {
        Graph graph = change(principal, Privilege.WRITE, what, nameOrId, branch);
        checkStorage(principal);
        sizes.checkTier(graph.entry());
        return graph;
    }

    public Optional<Policy.Protection> protectionOfNewGraphs(Principal principal) {
        return tokens.policy(principal.tenant()).newGraphs();
    }

    /** Fails with LIMIT_EXCEEDED if the caller's tenant has used its disk space. */
    public void checkStorage(Principal principal) {
        sizes.checkQuota(principal.tenant());
    }

    /** The name of a graph that the caller can access; empty if it was deleted. */
    public Optional<String> name(GraphId id) {
        return graphs.find(id).map(CatalogEntry::name).or(() -> elsewhere.apply(id));
    }

    public HedgerowException missing(Principal principal, String nameOrId) {
        List<String> names =
                graphs.list(principal.tenant(), Optional.empty(), NAMES_LOOKED_AT).stream()
                        .filter(entry -> allows(principal, Privilege.RUN, entry))
                        .map(CatalogEntry::name)
                        .toList();
        String meant =
                SpellingSuggester.word(nameOrId, names)
                        .map(": did you mean `%s`?"::formatted)
                        .orElse("");
        return HedgerowException.of(
                Failure.GRAPH_NOT_FOUND, "There is no graph '%s'%s".formatted(nameOrId, meant));
    }
}
