package dev.hedgerow.service.session;

import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.cells.Router;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.BranchUseCases;
import dev.hedgerow.service.CypherUseCases;
import dev.hedgerow.service.CypherUseCases.Database;
import dev.hedgerow.service.FleetUseCases;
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

    private static final CellLink.Method<Address, Boolean> EXISTS =
            new CellLink.Method<>("database.exists", Address.class, Boolean.class);
    private static final CellLink.Method<Address, String> CREATE =
            new CellLink.Method<>("database.create", Address.class, String.class);

    private final Authorizer authorizer;
    private final GraphUseCases graphs;
    private final BranchUseCases branches;

    private final FleetUseCases fleet;

    private record Address(Principal principal, String address) {}

    public Databases(
            Authorizer authorizer,
            FleetUseCases fleet,
            GraphUseCases graphs,
            BranchUseCases branches) {
        this.fleet = fleet;
        this.authorizer = authorizer;
        this.graphs = graphs;
        this.branches = branches;
        fleet.link().serve(EXISTS, request -> existsHere(request.principal(), request.address()));
        fleet.link().serve(CREATE, request -> createHere(request.principal(), request.address()));
    }

    /** See {@link dev.hedgerow.service.CypherUseCases#locate}. */
    public CypherUseCases.Location locate(Principal principal, String user, Optional<String> name) {
        boolean isHome =
                name.map(text ->
                                text.equals(HOME) || (text.equals(SYSTEM) && !hasSystem(principal)))
                        .orElse(true);
        String address = isHome ? home(principal, user) : name.orElseThrow();
        ViewAddress.OfGraph parsed = ViewAddress.OfGraph.parse(address);
        Optional<Graph> here = find(principal, parsed.graph());
        if (here.isPresent()) {
            return new Database(name.orElse(address), here.get(), parsed.view());
        }
        Router.Hop owner = fleet.router().owner(principal.tenant(), parsed.graph());
        if (owner.graph().isEmpty()
                && parsed.graph().equals(HOME)
                && principal.right().includes(AccessLevel.WRITE)
                && principal.scope().isWhole()) {
            var _ = create(principal, HOME, true);
            owner = fleet.router().owner(principal.tenant(), HOME);
        }
        if (owner.graph().isPresent() && owner.cell() == fleet.link().self()) {
            return new Database(
                    name.orElse(address), open(principal, parsed.graph()), parsed.view());
        }
        // only the owner knows the name behind an id, which a pattern must match
        GraphId id =
                owner.graph()
                        .filter(found ->
                                principal.scope().includes(found, parsed.graph())
                                        || (GraphId.matches(parsed.graph())
                                                && exists(principal, parsed.graph())))
                        .orElseThrow(() -> authorizer.missing(principal, parsed.graph()));
        return new CypherUseCases.Elsewhere(name.orElse(address), id, owner.cell());
    }

    /** Without the control cell, its last answer for the tenant counts. */
    private boolean hasSystem(Principal principal) {
        try {
            return exists(principal, SYSTEM);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.UNAVAILABLE
                    || !fleet.directory().wasFree(principal.tenant(), SYSTEM)) {
                throw e;
            }
            return false;
        }
    }

    private String home(Principal principal, String user) {
        if (!user.isEmpty() && !user.equals(HOME)) {
            return user;
        }
        return principal
                .scope()
                .onlyIds()
                .filter(some -> some.size() == 1)
                .flatMap(only ->
                        authorizer
                                .name(only.getFirst())
                                .or(() ->
                                        Optional.of(only.getFirst().value())
                                                .filter(_ ->
                                                        fleet.link().topology().isDistributed())))
                .orElse(HOME);
    }

    private Graph open(Principal principal, String graph) {
        return authorizer.graph(principal, AccessLevel.READ, "query", graph);
    }

    private Optional<Graph> find(Principal principal, String graph) {
        try {
            return Optional.of(open(principal, graph));
        } catch (HedgerowException e) {
            if (e.failure() != Failure.GRAPH_NOT_FOUND && e.failure() != Failure.MOVED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Whether the caller sees the graph and branch of an address. */
    boolean exists(Principal principal, String address) {
        Router.Hop owner =
                fleet.router()
                        .owner(principal.tenant(), ViewAddress.OfGraph.parse(address).graph());
        return owner.graph().isPresent()
                && fleet.link().call(owner.cell(), EXISTS, new Address(principal, address));
    }

    private boolean existsHere(Principal principal, String address) {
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
            int cell =
                    address.contains("@")
                            ? fleet.router().owner(principal.tenant(), parsed.graph()).cell()
                            : choose(principal, address);
            var _ = fleet.link().call(cell, CREATE, new Address(principal, address));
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

    private int choose(Principal principal, String name) {
        authorizer.checkTenant(principal, AccessLevel.WRITE, "create a graph");
        return fleet.directory().choose(principal.tenant(), name, Requirements.NONE);
    }

    private String createHere(Principal principal, String address) {
        ViewAddress.OfGraph parsed = ViewAddress.OfGraph.parse(address);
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
                            principal,
                            address,
                            Schemas.OPEN,
                            "open.pg",
                            Requirements.NONE,
                            Optional.empty());
        }
        return address;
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
