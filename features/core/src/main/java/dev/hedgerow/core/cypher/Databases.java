package dev.hedgerow.core.cypher;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.cells.Router;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.SignIns;
import dev.hedgerow.core.branch.BranchResource;
import dev.hedgerow.core.catalog.GraphLocator;
import dev.hedgerow.core.catalog.GraphResource;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.database.host.Access;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.Commands;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.VersionControl;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.query.RunningQueries;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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

    private static final CellLink.Method<Address, String> DROP =
            new CellLink.Method<>("database.drop", Address.class, String.class);
    private static final CellLink.Method<Address, String> REPLACE =
            new CellLink.Method<>("database.replace", Address.class, String.class);
    private static final int PAGE = 1_000;

    private final Engine engine;
    private final Authorizer authorizer;
    private final GraphResource graphs;
    private final BranchResource branches;

    private final GraphLocator fleet;

    private final OpenTransactions transactions;
    private final Supplier<Optional<String>> commitKeys;

    private volatile BiFunction<Principal, Graph, VersionControl> versionControl =
            (_, _) -> {
                throw Dbms.refused();
            };

    private record Address(Principal principal, String address) {}

    /** Where a database is served. */
    public sealed interface Location {
        String name();

        GraphId id();
    }

    /**
     * A database in this cell.
     *
     * @param name as the session calls it
     */
    public record Database(String name, Graph graph, ViewAddress at) implements Location {
        /** Whether this stands for the database of commands, which only borrows a graph. */
        public boolean isSystem() {
            return name.equals(SYSTEM) && !graph.entry().name().equals(SYSTEM);
        }

        @Override
        public GraphId id() {
            return graph.id();
        }
    }

    /** A database in another cell. */
    public record Elsewhere(String name, GraphId id, int cell) implements Location {}

    /**
     * @param commitKeys a new one at each call; empty where no outcome can be unknown
     */
    public Databases(
            Engine engine,
            Authorizer authorizer,
            GraphLocator fleet,
            GraphResource graphs,
            BranchResource branches,
            OpenTransactions transactions,
            Supplier<Optional<String>> commitKeys) {
        this.engine = engine;
        this.transactions = transactions;
        this.commitKeys = commitKeys;
        this.fleet = fleet;
        this.authorizer = authorizer;
        this.graphs = graphs;
        this.branches = branches;
        fleet.link().serve(EXISTS, request -> existsHere(request.principal(), request.address()));
        fleet.link().serve(CREATE, request -> createHere(request.principal(), request.address()));
        fleet.link()
                .serve(
                        REPLACE,
                        request -> {
                            graphs.replace(request.principal(), request.address());
                            return request.address();
                        });
        fleet.link().serve(DROP, request -> dropHere(request.principal(), request.address()));
    }

    /**
     * Resolves the database of a session. Its name is an address: {@code graph}, {@code
     * graph@branch}, {@code graph@co_…} or {@code graph@TIME}.
     *
     * <p>No name, and {@code neo4j}, mean the home database: the user's name as an address. For the
     * user {@code neo4j} that is the only graph of the token, or else the open graph {@code neo4j},
     * which is created at its first use.
     *
     * @throws HedgerowException GRAPH_NOT_FOUND; INVALID_REQUEST for a name that is no address
     */
    public Location locate(Principal principal, String user, Optional<String> name) {
        Location location = find(MaskedCallers.enteringCypher(principal), user, name);
        return location instanceof Database found
                ? new Database(found.name(), found.graph(), engine.past(found.graph(), found.at()))
                : location;
    }

    /** Adds what the procedures for versions call, before the server serves. */
    public void include(BiFunction<Principal, Graph, VersionControl> ofFeature) {
        versionControl = ofFeature;
    }

    /** Begins a transaction of a session, with the metadata that its client has sent. */
    public CheckedTransaction begin(
            Principal principal,
            String user,
            Database database,
            CheckedTransaction.Settings settings,
            Map<String, @Nullable Object> metadata) {
        return new CheckedTransaction(
                CommitPolicy.TRUSTED,
                engine,
                new TokenAccess(
                        MaskedCallers.enteringCypher(principal), Optional.of(user), true, metadata),
                database.graph(),
                database.at(),
                settings);
    }

    private Location find(Principal principal, String user, Optional<String> name) {
        String address = resolve(principal, user, name.orElse(HOME));
        try {
            return open(principal, name, address);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.GRAPH_NOT_FOUND || !name.equals(Optional.of(SYSTEM))) {
                throw e;
            }
            // Commands need a session on some graph, which must not write to it.
            Placement any =
                    fleet.graphs(principal, "*", Optional.empty(), 1).stream()
                            .findAny()
                            .orElseThrow(() -> e);
            Location found = open(principal, name, any.name());
            return found instanceof Database here
                    ? new Database(
                            SYSTEM,
                            here.graph(),
                            new ViewAddress.AtCommit(here.graph().head(Branch.MAIN)))
                    : found;
        }
    }

    private String resolve(Principal principal, String user, String name) {
        return name.equals(HOME) || (name.equals(SYSTEM) && !hasSystem(principal))
                ? home(principal, user)
                : name;
    }

    private Location open(Principal principal, Optional<String> name, String address) {
        ViewAddress.OfGraph parsed = ViewAddress.OfGraph.parse(address);
        Optional<Graph> here = find(principal, parsed.graph());
        if (here.isPresent()) {
            return new Database(name.orElse(address), here.get(), parsed.view());
        }
        Router.Hop owner = fleet.router().owner(principal.tenant(), parsed.graph());
        if (owner.graph().isEmpty()
                && parsed.graph().equals(HOME)
                && Authorizer.mayCreate(principal, HOME)) {
            var _ = Commands.create(access(principal), HOME, true);
            owner = fleet.router().owner(principal.tenant(), HOME);
        }
        if (owner.graph().isPresent() && owner.cell() == fleet.link().self()) {
            return new Database(
                    name.orElse(address), open(principal, parsed.graph()), parsed.view());
        }
        // Only the owner knows the name behind an id, which a pattern must match.
        GraphId id =
                owner.graph()
                        .filter(found ->
                                Authorizer.allows(principal, Privilege.READ, found, parsed.graph())
                                        || (GraphId.matches(parsed.graph())
                                                && exists(principal, parsed.graph())))
                        .orElseThrow(() -> authorizer.missing(principal, parsed.graph()));
        return new Elsewhere(name.orElse(address), id, owner.cell());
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
        return authorizer.graph(principal, Privilege.READ, "query", graph);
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
                .flatMap(graph -> graph.findBranch(Commands.branch(parsed)))
                .isPresent();
    }

    /** Creates an open graph, or for {@code graph@branch} a branch from the head of main. */
    private void create(Principal principal, String address) {
        ViewAddress.OfGraph parsed = ViewAddress.OfGraph.parse(address);
        int cell =
                address.contains("@")
                        ? fleet.router().owner(principal.tenant(), parsed.graph()).cell()
                        : choose(principal, address);
        var _ = fleet.link().call(cell, CREATE, new Address(principal, address));
    }

    private int choose(Principal principal, String name) {
        authorizer.checkCreate(principal, "create a graph", name);
        return fleet.directory().choose(principal.tenant(), name, Requirements.NONE);
    }

    private String createHere(Principal principal, String address) {
        ViewAddress.OfGraph parsed = ViewAddress.OfGraph.parse(address);
        if (address.contains("@")) {
            branches.create(principal, parsed.graph(), Commands.branch(parsed), ViewAddress.MAIN);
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

    private String dropHere(Principal principal, String address) {
        ViewAddress.OfGraph parsed = ViewAddress.OfGraph.parse(address);
        var _ =
                address.contains("@")
                        ? branches.delete(
                                principal,
                                parsed.graph(),
                                Commands.branch(parsed),
                                Optional.empty())
                        : graphs.delete(principal, parsed.graph(), Optional.empty());
        return address;
    }

    /** The rights of a token, as the database asks for them. */
    public Access access(Principal principal) {
        return access(principal, true);
    }

    /** See {@code CommitGuard.proposes}. */
    Access access(Principal principal, boolean proposes) {
        return new TokenAccess(principal, Optional.empty(), proposes, Map.of());
    }

    private final class TokenAccess implements Access, Dbms.Catalog {
        private final boolean proposes;
        private final Principal principal;

        /** The user of a connection has a home database. */
        private final Optional<String> user;

        private final Map<String, @Nullable Object> metadata;

        TokenAccess(
                Principal principal,
                Optional<String> user,
                boolean proposes,
                Map<String, @Nullable Object> metadata) {
            this.metadata = metadata;
            this.proposes = proposes;
            this.user = user;
            this.principal = principal;
        }

        @Override
        public Origin origin() {
            return principal.origin();
        }

        @Override
        public Map<String, @Nullable Object> metadata() {
            return metadata;
        }

        @Override
        public String account() {
            return principal.account();
        }

        @Override
        public String client() {
            return principal.credential().client();
        }

        @Override
        public Optional<String> commitKey() {
            return principal.own(commitKeys.get());
        }

        @Override
        public void checkRead(Reader reader, Graph graph) {

            authorizer.checkStillReads(reader, principal, graph.entry());
        }

        @Override
        public void checkCommit(GraphId graph, String branch) {
            var _ = authorizer.commit(principal, "write with Cypher", graph.value(), branch);
        }

        @Override
        public void checkCall(Graph graph, String name) {
            authorizer.checkListed(principal, graph.entry(), name);
        }

        @Override
        public boolean isMasked(Graph graph) {
            return MaskedCallers.includes(principal, graph.entry());
        }

        @Override
        public void confirmCommit(Transaction tx, Graph graph, String branch) {
            authorizer.guard(principal, graph, branch).proposing(proposes).check(tx);
        }

        @Override
        public void recordCaller(Transaction tx, OperationId change) {
            engine.operations().putInput(tx, change, principal);
        }

        @Override
        public Origin schemaOrigin(Graph graph) {
            return Authorizer.schemaOrigin(principal, graph);
        }

        @Override
        public void checkSchemaChange(GraphId graph, String branch, boolean addsRule) {
            Graph open =
                    authorizer.change(
                            principal,
                            Privilege.SCHEMA,
                            "change the schema",
                            graph.value(),
                            branch);
            var _ = open.branch(branch);
            if (addsRule && !Authorizer.allows(principal, Privilege.ADMINISTER, open.entry())) {
                authorizer.checkStorage(principal);
            }
        }

        @Override
        public Dbms.Catalog catalog() {
            return this;
        }

        @Override
        public VersionControl versionControl(Graph graph) {
            return versionControl.apply(principal, graph);
        }

        @Override
        public String right() {
            return Permissions.right(principal);
        }

        @Override
        public boolean changeUser(SchemaRule.Command.ChangeUser command) {
            return fleet.link()
                    .call(
                            Cell.CONTROL,
                            SignIns.CHANGE_USER,
                            new SignIns.UserCommand(principal, command));
        }

        @Override
        public List<Dbms.User> users(Optional<String> after) {
            return fleet
                    .link()
                    .call(Cell.CONTROL, SignIns.LIST_USERS, new SignIns.UserPage(principal, after))
                    .users()
                    .stream()
                    .map(each -> new Dbms.User(each.name(), each.groups(), each.disabled()))
                    .toList();
        }

        @Override
        public Optional<String> home() {
            return user.map(name -> Databases.this.home(principal, name));
        }

        @Override
        public String resolve(String name) {
            return user.map(each -> Databases.this.resolve(principal, each, name)).orElse(name);
        }

        @Override
        public List<String> graphs(Optional<String> after) {
            return fleet.graphs(principal, "*", after, PAGE).stream().map(Placement::name).toList();
        }

        @Override
        public List<Dbms.Transaction> transactions() {
            return transactions.list(principal).stream().map(this::shown).toList();
        }

        @Override
        public Optional<Dbms.Transaction> terminate(String id) {
            return transactions.cancel(principal, id).map(this::shown);
        }

        private Dbms.Transaction shown(RunningQueries.RunningQuery query) {
            return query.on(authorizer.name(query.graph()).orElse(query.graph().value()));
        }

        @Override
        public void drop(String address) {
            int cell =
                    fleet.router()
                            .owner(principal.tenant(), ViewAddress.OfGraph.parse(address).graph())
                            .cell();
            var _ = fleet.link().call(cell, DROP, new Address(principal, address));
        }

        @Override
        public void replace(String graph) {
            int cell = fleet.router().owner(principal.tenant(), graph).cell();
            var _ = fleet.link().call(cell, REPLACE, new Address(principal, graph));
        }

        @Override
        public boolean exists(String address) {
            return Databases.this.exists(principal, address);
        }

        @Override
        public void create(String address) {
            Databases.this.create(principal, address);
        }
    }
}
