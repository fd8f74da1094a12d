package dev.hedgerow.core;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks whether a caller can access a graph or a function. Every access to a graph passes through
 * it. A graph outside the tenant or the scope of the caller is reported as not found, so that its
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

    /**
     * @param elsewhere the names of graphs in other cells, as far as this one knows them
     */
    public Authorizer(
            Store store,
            Graphs graphs,
            GraphSizes sizes,
            Function<GraphId, Optional<String>> elsewhere) {
        this.elsewhere = elsewhere;
        this.store = store;
        this.sizes = sizes;
        this.graphs = graphs;
    }

    /**
     * Checks the caller's right. The caller of this method must restrict the result to the scope.
     *
     * @throws HedgerowException FORBIDDEN
     */
    public void check(Principal principal, AccessLevel needed, String what) {
        if (!principal.right().includes(needed)) {
            String word = needed.name().toLowerCase(Locale.ROOT);
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may not %s: that needs the right '%s', and it has only '%s'"
                            .formatted(
                                    principal.actor(),
                                    what,
                                    word,
                                    principal.right().name().toLowerCase(Locale.ROOT)),
                    Map.of("actor", principal.actor(), "needs", word));
        }
    }

    /**
     * Checks the caller's right for the complete tenant.
     *
     * @throws HedgerowException FORBIDDEN
     */
    public void checkTenant(Principal principal, AccessLevel needed, String what) {
        check(principal, needed, what);
        if (!principal.scope().isWhole()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may not %s: it is restricted to %s. Use a token without a restriction of graphs or branches"
                            .formatted(principal.actor(), what, principal.scope().restriction()),
                    Map.of("actor", principal.actor(), "needs", "a token for all graphs"));
        }
    }

    /** {@link #checkTenant} for what all tenants share: nodes, cells, backups and tables. */
    public void checkOperator(Principal principal, AccessLevel needed, String what) {
        checkTenant(principal, needed, what);
        if (!principal.tenant().equals(AccessTokens.TENANT)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may not %s: that is for the tenant '%s', which operates the fleet"
                            .formatted(principal.actor(), what, AccessTokens.TENANT),
                    Map.of("actor", principal.actor(), "needs", "a token of the operator"));
        }
    }

    /**
     * Whether the caller's scope has a graph, by its id or by the last name that it had in this
     * cell.
     */
    public boolean includes(Principal principal, GraphId id) {
        Principal.Scope scope = principal.scope();
        try {
            return scope.includes(
                    id, scope.patterns().isEmpty() ? "" : graphs.lastEntry(id).name());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.GRAPH_NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    /**
     * A graph by name or id.
     *
     * @throws HedgerowException FORBIDDEN; GRAPH_NOT_FOUND, also for a graph of another tenant or
     *     outside the caller's scope
     */
    public Graph graph(Principal principal, AccessLevel needed, String what, String nameOrId) {
        return graphs.open(entry(principal, needed, what, nameOrId));
    }

    /** The same without waking a hibernated graph. */
    public CatalogEntry entry(
            Principal principal, AccessLevel needed, String what, String nameOrId) {
        check(principal, needed, what);
        try (var now = store.snapshot()) {
            return graph(now, principal, needed, what, nameOrId);
        }
    }

    /** {@link #graph(Principal, AccessLevel, String, String)} at the reader's timestamp. */
    public CatalogEntry graph(
            Reader reader, Principal principal, AccessLevel needed, String what, String nameOrId) {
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
            throw includes(principal, id)
                            && (e.failure() != Failure.MOVED
                                    || graphs.lastEntry(id).tenant().equals(principal.tenant()))
                    ? e
                    : missing(principal, nameOrId);
        }
        if (!principal.scope().includes(id, entry.name())
                || !entry.tenant().equals(principal.tenant())) {
            throw missing(principal, nameOrId);
        }
        return entry;
    }

    /**
     * A graph for a write to a branch.
     *
     * @throws HedgerowException as {@link #graph(Principal, AccessLevel, String, String)};
     *     FORBIDDEN for a branch outside the caller's scope, or a private one of another actor
     */
    public Graph branch(Principal principal, String what, String nameOrId, String branch) {
        Graph graph = graph(principal, AccessLevel.WRITE, what, nameOrId);
        checkBranch(principal, what, branch);
        if (principal.scope().branches().isPresent()) {
            checkOwner(principal, what, graph.branch(branch));
        }
        return graph;
    }

    /** Whether the caller's right and scope include a branch, whatever its protection. */
    public static boolean mayWrite(Principal principal, Branch branch) {
        return principal.right().includes(AccessLevel.WRITE)
                && principal.scope().includesBranch(branch.name())
                && !belongsToAnother(principal, branch);
    }

    /** Tokens that share a branch prefix do not share the branches that they create. */
    private static boolean belongsToAnother(Principal principal, Branch branch) {
        return principal.scope().branches().isPresent()
                && branch.rules().isPrivate()
                && !branch.actor().equals(principal.actor());
    }

    private static void checkOwner(Principal principal, String what, Branch branch) {
        if (belongsToAnother(principal, branch)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may not %s: the branch '%s' belongs to %s. Create a branch of your own"
                            .formatted(principal.actor(), what, branch.name(), branch.actor()),
                    Map.of("actor", principal.actor(), "branch", branch.name()));
        }
    }

    /**
     * A graph for a change of what the readers of a branch see, without a commit.
     *
     * @throws HedgerowException as {@link #branch}; FORBIDDEN for a protected branch without the
     *     right to administer
     */
    public Graph publish(Principal principal, String what, String nameOrId, String branch) {
        Graph graph = branch(principal, what, nameOrId, branch);
        if (isProtected(graph, branch)) {
            check(
                    principal,
                    AccessLevel.ADMINISTER,
                    "%s while '%s' is protected".formatted(what, branch));
        }
        return graph;
    }

    /**
     * A graph for a commit on a branch. A protected branch gets its commits from reviews, and from
     * callers with the right to administer.
     *
     * @throws HedgerowException as {@link #branch}; FORBIDDEN for a protected branch;
     *     LIMIT_EXCEEDED above the tenant's quota
     */
    public Graph commit(Principal principal, String what, String nameOrId, String branch) {
        Graph graph = change(principal, what, nameOrId, branch);
        checkStorage(principal);
        sizes.checkTier(graph.entry());
        return graph;
    }

    /**
     * What affects every branch, such as an erasure, needs the right to administer, and all
     * branches.
     */
    public void checkAllBranches(Principal principal, String what) {
        check(principal, AccessLevel.ADMINISTER, what);
        if (principal.scope().branches().isPresent()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may not %s: that affects all branches, and it is restricted to %s"
                            .formatted(principal.actor(), what, principal.scope().restriction()),
                    Map.of("actor", principal.actor(), "needs", "a token for all branches"));
        }
    }

    /** Fails with LIMIT_EXCEEDED if the caller's tenant has used its disk space. */
    public void checkStorage(Principal principal) {
        sizes.checkQuota(principal.tenant());
    }

    /** {@link #commit} for a change that must be possible above the quota too. */
    public Graph change(Principal principal, String what, String nameOrId, String branch) {
        Graph graph = branch(principal, what, nameOrId, branch);
        if (!mayCommit(principal, graph, branch)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    ("The branch %s of %s is protected: %s on another branch, and open a review of"
                                    + " it")
                            .formatted(branch, graph.entry().name(), what),
                    Map.of("actor", principal.actor(), "branch", branch));
        }
        return graph;
    }

    /** Whether the protection of a branch allows the caller to commit. */
    public boolean mayCommit(Principal principal, Graph graph, String branch) {
        return principal.right().includes(AccessLevel.ADMINISTER) || !isProtected(graph, branch);
    }

    /**
     * Checks that the caller can write to branches with this name.
     *
     * @throws HedgerowException FORBIDDEN
     */
    public void checkBranch(Principal principal, String what, String branch) {
        check(principal, AccessLevel.WRITE, what);
        // a rebuild merges its branch with the rights of the source, also into a protected main
        if (branch.startsWith(SOURCE_BRANCHES)) {
            check(principal, AccessLevel.ADMINISTER, what + " below " + SOURCE_BRANCHES);
            checkBranch(principal, what, Branch.MAIN);
        }
        if (!principal.scope().includesBranch(branch)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may not %s: it cannot write to the branch '%s'. It is restricted to %s"
                            .formatted(
                                    principal.actor(),
                                    what,
                                    branch,
                                    principal.scope().restriction()),
                    Map.of("actor", principal.actor(), "branch", branch));
        }
    }

    /** The name of a graph that the caller can access; empty if it was deleted. */
    public Optional<String> name(GraphId id) {
        return graphs.find(id).map(CatalogEntry::name).or(() -> elsewhere.apply(id));
    }

    public HedgerowException missing(Principal principal, String nameOrId) {
        List<String> names =
                graphs.list(principal.tenant(), Optional.empty(), NAMES_LOOKED_AT).stream()
                        .filter(entry -> principal.scope().includes(entry.id(), entry.name()))
                        .map(CatalogEntry::name)
                        .toList();
        String meant =
                SpellingSuggester.word(nameOrId, names)
                        .map(": did you mean `%s`?"::formatted)
                        .orElse("");
        return HedgerowException.of(
                Failure.GRAPH_NOT_FOUND, "There is no graph '%s'%s".formatted(nameOrId, meant));
    }

    private static boolean isProtected(Graph graph, String branch) {
        return graph.findBranch(branch).filter(found -> found.rules().isProtected()).isPresent();
    }
}
