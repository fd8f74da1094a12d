package dev.hedgerow.service.session;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.BranchUseCases;
import dev.hedgerow.service.CypherUseCases.Database;
import dev.hedgerow.service.GraphUseCases;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.access.Authorizer;
import java.util.Map;
import java.util.Optional;

/** Graphs and branches under the names of Neo4j's databases. */
public final class Databases {
    /** The default name of a user and of a database in applications. */
    private static final String HOME = "neo4j";

    /** Drivers and tools connect to it to check a login, and for commands. */
    private static final String SYSTEM = "system";

    private final Authorizer authorizer;
    private final GraphUseCases graphs;
    private final BranchUseCases branches;

    public Databases(Authorizer authorizer, GraphUseCases graphs, BranchUseCases branches) {
        this.authorizer = authorizer;
        this.graphs = graphs;
        this.branches = branches;
    }

    /** See {@link dev.hedgerow.service.CypherUseCases#database}. */
    public Database resolve(Principal principal, String user, Optional<String> name) {
        boolean isHome =
                name.map(text ->
                                text.equals(HOME)
                                        || (text.equals(SYSTEM)
                                                && find(principal, SYSTEM).isEmpty()))
                        .orElse(true);
        String address = isHome ? home(principal, user) : name.orElseThrow();
        ViewAddress.OfGraph parsed = ViewAddress.OfGraph.parse(address);
        Graph graph =
                parsed.graph().equals(HOME)
                                && principal.right().includes(AccessLevel.WRITE)
                                && principal.scope().isWhole()
                        ? find(principal, HOME).orElseGet(() -> createHome(principal))
                        : open(principal, parsed.graph());
        return new Database(name.orElse(address), graph, parsed.view());
    }

    private String home(Principal principal, String user) {
        if (!user.isEmpty() && !user.equals(HOME)) {
            return user;
        }
        return principal
                .scope()
                .graphs()
                .filter(some -> some.size() == 1)
                .flatMap(only -> authorizer.name(only.getFirst()))
                .orElse(HOME);
    }

    private Graph open(Principal principal, String graph) {
        return authorizer.graph(principal, AccessLevel.READ, "query", graph);
    }

    private Optional<Graph> find(Principal principal, String graph) {
        try {
            return Optional.of(open(principal, graph));
        } catch (HedgerowException e) {
            if (e.failure() != Failure.GRAPH_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Graph createHome(Principal principal) {
        var _ = create(principal, HOME, true);
        return open(principal, HOME);
    }

    /** Whether the caller sees the graph and branch of an address. */
    boolean exists(Principal principal, String address) {
        ViewAddress.OfGraph parsed = ViewAddress.OfGraph.parse(address);
        return find(principal, parsed.graph())
                .flatMap(graph -> graph.findBranch(branch(parsed)))
                .isPresent();
    }

    /**
     * Creates an open graph, or for {@code graph@branch} a branch from the head of main.
     *
     * @return false if it exists already
     * @throws HedgerowException ALREADY_EXISTS unless it may
     */
    boolean create(Principal principal, String address, boolean mayExist) {
        ViewAddress.OfGraph parsed = ViewAddress.OfGraph.parse(address);
        try {
            if (address.contains("@")) {
                var _ =
                        branches.create(
                                principal,
                                parsed.graph(),
                                branch(parsed),
                                ViewAddress.MAIN,
                                Optional.empty());
            } else {
                var _ =
                        graphs.create(
                                principal, address, Schemas.OPEN, "open.pg", Optional.empty());
            }
            return true;
        } catch (HedgerowException e) {
            if (e.failure() != Failure.ALREADY_EXISTS) {
                throw e;
            }
            if (!mayExist) {
                throw existing(address);
            }
            return false;
        }
    }

    static HedgerowException existing(String address) {
        return HedgerowException.of(
                Failure.ALREADY_EXISTS,
                "The database '%s' exists already. Add IF NOT EXISTS, or choose another name."
                        .formatted(address),
                Map.of("detail", "ExistingDatabaseFound"));
    }

    private static String branch(ViewAddress.OfGraph address) {
        if (address.view() instanceof ViewAddress.Head(String branch)) {
            return branch;
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "'%s' cannot be created: a new database is GRAPH or GRAPH@BRANCH"
                        .formatted(address));
    }
}
