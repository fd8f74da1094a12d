package dev.hedgerow.core;

import dev.hedgerow.cells.Cells;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.AuditLog;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.core.access.SignIns;
import dev.hedgerow.core.apply.ApplyResource;
import dev.hedgerow.core.apply.DeployedSource;
import dev.hedgerow.core.branch.BranchExpiry;
import dev.hedgerow.core.branch.BranchResource;
import dev.hedgerow.core.branch.CommitResource;
import dev.hedgerow.core.branch.TagResource;
import dev.hedgerow.core.catalog.GraphLocator;
import dev.hedgerow.core.catalog.GraphResource;
import dev.hedgerow.core.catalog.GraphSizes;
import dev.hedgerow.core.catalog.SchemaResource;
import dev.hedgerow.core.catalog.StorageResource;
import dev.hedgerow.core.cypher.CypherResource;
import dev.hedgerow.core.cypher.Databases;
import dev.hedgerow.core.cypher.ErasureResource;
import dev.hedgerow.core.cypher.OpenTransactions;
import dev.hedgerow.core.cypher.SearchResource;
import dev.hedgerow.core.cypher.Staleness;
import dev.hedgerow.core.cypher.TransactionResource;
import dev.hedgerow.core.event.EventResource;
import dev.hedgerow.core.operation.Actions;
import dev.hedgerow.core.operation.OperationResource;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.row.LoadResource;
import dev.hedgerow.core.row.RowResource;
import dev.hedgerow.core.stored.StoredQueryResource;
import dev.hedgerow.database.host.ApplyToGraphs;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.LeasedTransactions;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.Queries;
import dev.hedgerow.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What every {@link Feature} builds on: the database, authorization, and the resources of graphs.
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
    private final GraphResource catalog;
    private final SchemaResource schemas;
    private final ApplyResource apply;
    private final BranchResource branches;
    private final CommitResource commits;
    private final RowResource rows;
    private final LoadResource loads;
    private final Databases databases;
    private final CypherResource cypher;

    private final OperationResource operationResource;
    private final StorageResource storage;
    private final ErasureResource erasures;
    private final LeasedTransactions leased;

    /**
     * @param cluster empty if the server runs alone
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
        engine.cells().placements().onSuccessor(AccessTokens::transfer);
        authorizer =
                new Authorizer(
                        store, engine.graphs(), sizes, audit, accessTokens, this::registered);
        once = new IdempotentExecutor(store, accessTokens, environment);
        signIns = new SignIns(engine.cells().link(), accessTokens);
        locator = new GraphLocator(engine, authorizer, once);
        staleness = new Staleness(store, engine.queries());
        leased = new LeasedTransactions(environment);
        actions = new Actions(engine, authorizer);
        operationResource = new OperationResource(engine, authorizer, once);
        catalog = new GraphResource(engine, authorizer, once, operationResource);
        schemas = new SchemaResource(engine, authorizer, once, operationResource);
        engine.applySchema().authorizeWith(this::policyOfSchemaChange);
        branches = new BranchResource(engine, authorizer, once, quotas);
        actions.add(BranchExpiry.KIND, branches.expiry(), this::expiry);
        commits = new CommitResource(engine, authorizer, once);
        rows = new RowResource(engine, authorizer, once);
        loads = new LoadResource(engine, authorizer, once);
        var transactions = new OpenTransactions(engine.queries().running(), authorizer, cluster);
        databases =
                new Databases(
                        engine,
                        authorizer,
                        locator,
                        catalog,
                        branches,
                        transactions,
                        () -> cluster.map(_ -> new Ids(environment).body()));
        apply =
                new ApplyResource(
                        engine, authorizer, databases, catalog, schemas, operationResource, egress);
        cypher = new CypherResource(engine, authorizer, databases, staleness, transactions);

        erasures = new ErasureResource(engine, authorizer, operationResource, staleness);
        storage =
                new StorageResource(
                        engine,
                        authorizer,
                        once,
                        operationResource,
                        sizes,
                        cluster.map(member -> member.self().toString()));
    }

    private BranchExpiry.Request expiry(Principal principal, String graph, String branch) {
        Actions.requireMain(BranchExpiry.KIND, branch);
        String what = "expire branches";
        var entry = authorizer.entry(principal, Privilege.ADMINISTER, what, graph);
        return new BranchExpiry.Request(
                authorizer.checkAllBranches(principal, what, entry).id().value());
    }

    private Optional<String> registered(GraphId graph) {
        return store().transact(tx -> cells().placements().find(tx, graph))
                .filter(row -> row.state().isLive())
                .map(Placement::name);
    }

    /** Whether this server does the work that one server does for its cell. */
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
    public GraphResource catalog() {
        return catalog;
    }

    public SchemaResource schemas() {
        return schemas;
    }

    /**
     * Sets the parser for the source that an applied directory declares. Call it before serving.
     */
    public void deploySourcesWith(DeployedSource.Parser parser) {
        apply.deploySourcesWith(parser);
    }

    /** The operation that changes the matching graphs of this cell. */
    public ApplyToGraphs applyToGraphs() {
        return apply.operationType();
    }

    public BranchResource branches() {
        return branches;
    }

    public CommitResource commits() {
        return commits;
    }

    public LoadResource loads() {
        return loads;
    }

    public ErasureResource erasures() {
        return erasures;
    }

    public StorageResource storage() {
        return storage;
    }

    public RowResource rows() {
        return rows;
    }

    /** The open transactions of the REST API. */
    public LeasedTransactions leasedTransactions() {
        return leased;
    }

    public Databases databases() {
        return databases;
    }

    public CypherResource cypher() {
        return cypher;
    }

    public OperationResource operationResource() {
        return operationResource;
    }

    /**
     * Returns the routes of graphs, schemas, branches, rows, Cypher, operations and storage.
     *
     * @param tables finds the target of a table's operations by its name
     * @param checkBackup throws if the server would not keep a backup in that directory
     */
    public List<Route> routes(
            BiFunction<Principal, String, Target> tables, Consumer<Path> checkBackup) {
        return Feature.join(
                Stream.of(
                        catalog.routes(),
                        schemas.routes(),
                        apply.routes(),
                        branches.routes(),
                        new TagResource(authorizer, once).routes(),
                        commits.routes(),
                        rows.routes(),
                        new SearchResource(engine, authorizer, staleness).routes(),
                        loads.routes(),
                        cypher.routes(),
                        new TransactionResource(this).routes(),
                        new StoredQueryResource(this).routes(),
                        operationResource.routes(locator, tables),
                        new EventResource(engine, authorizer, operationResource, branches::reviews)
                                .routes(),
                        erasures.routes(),
                        storage.routes(checkBackup)));
    }

    /** Runs a preview for a caller; see {@link Engine#preview}. */
    public <T> T preview(Principal principal, Graph graph, Supplier<T> work) {
        return engine().preview(principal.origin(), principal.account(), graph, work);
    }

    /** A change without a caller is the server's own, or that of a program. */
    private CommitPolicy policyOfSchemaChange(OperationId change) {
        return engine.operations()
                .input(change, Principal.class)
                .map(caller ->
                        CommitPolicy.of(
                                tx -> accessTokens.requireNotRevoked(tx.snapshot(), caller)))
                .orElse(CommitPolicy.TRUSTED);
    }
}
