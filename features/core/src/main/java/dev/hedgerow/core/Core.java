package dev.hedgerow.core;

import dev.hedgerow.cells.Cells;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.query.Queries;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.Optional;

/**
 * What every {@link Feature} builds on: the database, authorization, and the use cases of graphs.
 */
public final class Core {
    private final Engine engine;
    private final Egress egress;
    private final Optional<Cluster> cluster;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final AccessTokens accessTokens;
    private final SignIns signIns;
    private final GraphLocator locator;
    private final Staleness staleness;
    private final Actions actions;
    private final GraphUseCases catalog;
    private final SchemaUseCases schemas;
    private final BranchUseCases branches;
    private final RowUseCases rows;
    private final Databases databases;
    private final CypherResource cypher;
    private final OpenTransactions transactions;
    private final OperationUseCases operationUseCases;
    private final StorageUseCases storage;

    /**
     * @param cluster empty if the node runs alone
     * @param registryGrace how long cached tokens count without word from the control cell
     */
    public Core(
            Engine engine,
            Egress egress,
            Optional<Cluster> cluster,
            Quotas quotas,
            Duration registryGrace,
            boolean auditsReads) {
        this.engine = engine;
        this.egress = egress;
        this.cluster = cluster;
        Store store = engine.store();
        Environment environment = engine.environment();
        var sizes = GraphSizes.of(engine, quotas.tenantBytes());
        var audit = new AuditLog(store, auditsReads);
        accessTokens =
                new AccessTokens(store, engine.cells().link(), registryGrace, audit, environment);
        authorizer =
                new Authorizer(
                        store, engine.graphs(), sizes, audit, accessTokens, this::registered);
        once = new IdempotentExecutor(store, accessTokens, environment);
        signIns = new SignIns(engine.cells().link(), accessTokens);
        locator = new GraphLocator(engine, authorizer, once);
        staleness = new Staleness(store);
        actions = new Actions(engine, authorizer);
        catalog = new GraphUseCases(engine, authorizer, once);
        schemas = new SchemaUseCases(engine, authorizer, once);
        branches = new BranchUseCases(engine, authorizer, once, quotas);
        actions.add(
                BranchExpiry.KIND,
                branches.expiry(),
                (principal, graph, branch) -> {
                    Actions.requireMain(BranchExpiry.KIND, branch);
                    String what = "expire branches";
                    var entry = authorizer.entry(principal, Privilege.ADMINISTER, what, graph);
                    return new BranchExpiry.Request(
                            authorizer.checkAllBranches(principal, what, entry).id().value());
                });
        rows = new RowUseCases(engine, authorizer);
        transactions = new OpenTransactions(engine.queries().running(), authorizer, cluster);
        databases =
                new Databases(
                        engine,
                        authorizer,
                        locator,
                        catalog,
                        branches,
                        transactions,
                        () -> cluster.map(_ -> new Ids(environment).body()));
        cypher = new CypherResource(engine, authorizer, databases, staleness, transactions);
        operationUseCases = new OperationUseCases(engine, authorizer, once);

        storage =
                new StorageUseCases(
                        engine,
                        authorizer,
                        once,
                        sizes,
                        cluster.map(member -> member.self().toString()));
    }

    private Optional<String> registered(GraphId graph) {
        return store().transact(tx -> cells().placements().find(tx, graph))
                .filter(row -> row.state().isLive())
                .map(Placement::name);
    }

    /** Whether this node does the work that one node does for its cell. */
    public boolean leads() {
        return cluster.isEmpty() || store().leadership().leads();
    }

    public Engine engine() {
        return engine;
    }

    public Egress egress() {
        return egress;
    }

    public Optional<Cluster> cluster() {
        return cluster;
    }

    public Store store() {
        return engine.store();
    }

    public Graphs graphs() {
        return engine.graphs();
    }

    public Cells cells() {
        return engine.cells();
    }

    public Operations operations() {
        return engine.operations();
    }

    public Queries queries() {
        return engine.queries();
    }

    public Environment environment() {
        return engine.environment();
    }

    public Authorizer authorizer() {
        return authorizer;
    }

    public IdempotentExecutor once() {
        return once;
    }

    /** Finds the holders of access tokens. */
    public AccessTokens accessTokens() {
        return accessTokens;
    }

    public SignIns signIns() {
        return signIns;
    }

    public AuditLog audit() {
        return authorizer.audit();
    }

    public GraphLocator locator() {
        return locator;
    }

    public Staleness staleness() {
        return staleness;
    }

    /** The operations that users can queue and schedule by name. */
    public Actions actions() {
        return actions;
    }

    /** Creates, lists, renames and deletes graphs. */
    public GraphUseCases catalog() {
        return catalog;
    }

    public SchemaUseCases schemas() {
        return schemas;
    }

    public BranchUseCases branches() {
        return branches;
    }

    public RowUseCases rows() {
        return rows;
    }

    public Databases databases() {
        return databases;
    }

    public CypherResource cypher() {
        return cypher;
    }

    public OpenTransactions transactions() {
        return transactions;
    }

    public OperationUseCases operationUseCases() {
        return operationUseCases;
    }

    /** Retention, erasure and backups. */
    public StorageUseCases storage() {
        return storage;
    }
}
