package dev.hedgerow.service;

import dev.hedgerow.cells.Cells;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.dynamodb.Tables;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.machines.Provider;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.query.Queries;
import dev.hedgerow.service.access.Authorizer;
import dev.hedgerow.service.access.IdempotentExecutor;
import dev.hedgerow.service.automation.Actions;
import dev.hedgerow.service.automation.Events;
import dev.hedgerow.service.automation.Promotions;
import dev.hedgerow.service.job.ApplySchema;
import dev.hedgerow.service.job.ApplySchemaToGraphs;
import dev.hedgerow.service.job.ChangeRule;
import dev.hedgerow.service.job.FillIndexes;
import dev.hedgerow.service.job.RemoveGraph;
import dev.hedgerow.service.job.UnfinishedChange;
import dev.hedgerow.service.retention.CompactGraph;
import dev.hedgerow.service.retention.Erase;
import dev.hedgerow.service.retention.GraphDeletion;
import dev.hedgerow.service.retention.GraphSizes;
import dev.hedgerow.service.review.Checks;
import dev.hedgerow.service.session.Commands;
import dev.hedgerow.service.session.Databases;
import dev.hedgerow.service.source.RefreshSource;
import dev.hedgerow.service.source.SourceContext;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates and holds all use cases of a node. */
public final class UseCases {
    private final GraphUseCases graphs;
    private final BranchUseCases branches;
    private final SchemaUseCases schemas;
    private final RowUseCases rows;
    private final TransferUseCases.Exports exports;
    private final MergeUseCases merges;
    private final ReviewUseCases reviews;
    private final GraphQueryUseCases graphQueries;
    private final CypherUseCases cypher;
    private final ReleaseUseCases releases;
    private final OperationUseCases operations;
    private final AccessTokens access;
    private final TokenUseCases tokens;
    private final StorageUseCases storage;
    private final TableKeys tableKeys;
    private final KeyUseCases keys;
    private final TableUseCases tables;
    private final ClusterUseCases cluster;
    private final RemoveGraph removeGraph;
    private final Erase erase;
    private final CompactGraph compactGraph;
    private final GraphDeletion deletion;
    private final FleetUseCases fleet;
    private final ApplySchema applySchema;
    private final ChangeRule changeRule;
    private final FillIndexes fillIndexes;

    private final Authorizer authorizer;
    private final Promotions promotions;
    private final AutomationUseCases automation;
    private final SourceUseCases sources;
    private final TransferUseCases transfers;

    public UseCases(
            ServiceDependencies parts,
            Quotas quotas,
            Duration registryGrace,
            Optional<Provider> provider) {
        var sizes = GraphSizes.of(parts, quotas.tenantBytes());
        authorizer = new Authorizer(parts.store(), parts.graphs(), sizes, parts::registered);
        var once = new IdempotentExecutor(parts.store(), parts.environment());
        removeGraph = new RemoveGraph(parts);
        erase = Erase.of(parts);
        compactGraph = new CompactGraph(parts.store(), parts.graphs());
        deletion = new GraphDeletion(parts, removeGraph, erase);
        fleet = new FleetUseCases(parts, authorizer, once, () -> transfers().moveGraph());
        fillIndexes = new FillIndexes(parts.graphs(), parts.operations());
        parts.graphs().onIncompleteIndex(fillIndexes);
        var unfinished = new UnfinishedChange(parts.operations());
        applySchema = new ApplySchema(parts.graphs(), unfinished, erase, Failpoints.none());
        changeRule = new ChangeRule(parts.graphs(), parts.operations(), authorizer, applySchema);
        var applySchemaToGraphs = new ApplySchemaToGraphs(parts.store(), parts.graphs());
        graphs = new GraphUseCases(parts, authorizer, once, deletion);
        schemas =
                new SchemaUseCases(
                        parts, authorizer, once, applySchema, applySchemaToGraphs, unfinished);
        branches = new BranchUseCases(parts, authorizer, once, quotas);
        rows = new RowUseCases(parts, authorizer);
        exports = new TransferUseCases.Exports(parts, authorizer, once, rows);
        var checks = new Checks(parts.queries(), authorizer);
        reviews = new ReviewUseCases(parts, authorizer, once, checks);
        merges = new MergeUseCases(parts, authorizer, reviews, branches, checks);
        graphQueries = new GraphQueryUseCases(parts, authorizer, reviews);
        access =
                new AccessTokens(
                        parts.store(), parts.cells().link(), registryGrace, parts.environment());
        var databases = new Databases(authorizer, fleet, graphs, branches);
        cypher =
                new CypherUseCases(
                        parts, authorizer, databases, new Commands(databases, changeRule), access);
        promotions = new Promotions(parts, checks);
        releases = new ReleaseUseCases(parts, authorizer, once, promotions);
        operations =
                new OperationUseCases(
                        parts.operations(), authorizer, once, applySchema, changeRule);

        tokens = new TokenUseCases(parts, authorizer, once, access, fleet);
        storage =
                new StorageUseCases(parts, authorizer, once, sizes, deletion, erase, compactGraph);
        tableKeys = new TableKeys(parts.store(), parts.environment());
        keys = new KeyUseCases(parts, authorizer, once, tableKeys);
        tables = new TableUseCases(parts, authorizer, once);
        cluster = new ClusterUseCases(parts, authorizer, provider);
        var actions = new Actions(parts, authorizer, promotions, compactGraph);
        var context = new SourceContext(parts, authorizer);
        var refresh = new RefreshSource(context, branches, reviews, checks, promotions);
        sources = new SourceUseCases(parts, authorizer, once, refresh, actions);
        transfers = new TransferUseCases(parts, authorizer, once, graphs, erase, deletion, actions);
        automation = new AutomationUseCases(parts, authorizer, once, operations, actions);
    }

    /** The operation types of the use cases, for the runner. */
    public List<OperationType<?>> operationTypes() {
        List<OperationType<?>> own =
                List.of(
                        promotions,
                        automation.delivery(),
                        sources.operationType(),
                        removeGraph,
                        exports.operationType(),
                        applySchema,
                        changeRule,
                        fillIndexes,
                        erase,
                        compactGraph,
                        deletion);
        return Stream.of(own, transfers.operationTypes(), fleet.operationTypes())
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Fails if the caller lacks the right for an action. Servers call it before they read a large
     * body. The use case checks again.
     *
     * @param what the action, for the message: {@code create a graph}
     * @throws dev.hedgerow.kernel.HedgerowException FORBIDDEN
     */
    public void checkRight(Principal principal, AccessLevel needed, String what) {
        authorizer.check(principal, needed, what);
    }

    /** Creates, lists, renames and deletes graphs. */
    public GraphUseCases graphs() {
        return graphs;
    }

    public SchemaUseCases schemas() {
        return schemas;
    }

    /** Branches and their history. */
    public BranchUseCases branches() {
        return branches;
    }

    /** Reads and writes rows. */
    public RowUseCases rows() {
        return rows;
    }

    public TransferUseCases.Exports exports() {
        return exports;
    }

    public MergeUseCases merges() {
        return merges;
    }

    /** Requests to merge a branch. */
    public ReviewUseCases reviews() {
        return reviews;
    }

    /** The queries that belong to graphs, and comparisons of their results. */
    public GraphQueryUseCases graphQueries() {
        return graphQueries;
    }

    public CypherUseCases cypher() {
        return cypher;
    }

    /** Releases and their lock. */
    public ReleaseUseCases releases() {
        return releases;
    }

    /** Dependent operations, schedules and webhooks. */
    public AutomationUseCases automation() {
        return automation;
    }

    /** Moves, hibernation and backups. */
    public TransferUseCases transfers() {
        return transfers;
    }

    public SourceUseCases sources() {
        return sources;
    }

    public OperationUseCases operations() {
        return operations;
    }

    /** Finds the holders of access tokens. */
    public AccessTokens accessTokens() {
        return access;
    }

    /** The DynamoDB API for holders of an access token. */
    public TableUseCases tables() {
        return tables;
    }

    /** Creates, lists and revokes access keys for tables. */
    public KeyUseCases keys() {
        return keys;
    }

    /** The keys that verify signatures. */
    public TableKeys tableKeys() {
        return tableKeys;
    }

    /** Retention, erasure and backups. */
    public StorageUseCases storage() {
        return storage;
    }

    /** Creates, lists and revokes access tokens. */
    public TokenUseCases tokens() {
        return tokens;
    }

    /** Cells, tiers and placements. */
    public FleetUseCases fleet() {
        return fleet;
    }

    /** The members of the cluster, and its instances and volumes. */
    public ClusterUseCases cluster() {
        return cluster;
    }

    /**
     * The components that the use cases need.
     *
     * @param cluster empty if the node runs alone
     */
    public record ServiceDependencies(
            Store store,
            Graphs graphs,
            Fleet fleet,
            Cells cells,
            Operations operations,
            Queries queries,
            Tables tables,
            Optional<Cluster> cluster,
            Egress egress,
            Environment environment) {
        /** Creates the dependencies. The use cases take the time from the store. */
        public ServiceDependencies {
            environment = environment.withTime(store::time);
        }

        private Optional<String> registered(GraphId graph) {
            return store.transact(tx -> cells.placements().find(tx, graph))
                    .filter(row -> row.state().isLive())
                    .map(Placement::name);
        }

        public Events events() {
            return new Events(this);
        }

        /** Runs work whose rows count against the working memory of the caller's token. */
        public <T> T charged(Principal principal, Supplier<T> work) {
            return queries.withMemory(principal.account(), account -> account.bind(work));
        }
    }

    /**
     * Limits for a tenant and for each of its tokens.
     *
     * @param tenant the limits for all tokens together
     * @param token the limits for each token
     * @param tenantBytes of the graphs of a tenant on disk, with their history; 0 for no limit
     */
    public record Quotas(Quota tenant, Quota token, long tenantBytes) {
        /**
         * The limits of one tenant or token.
         *
         * @param graphs existing ones; for a token, those that it has created
         * @param branches of a graph without main; for a token, those that it has created
         * @param requests running at the same time
         * @param bodyMemory the share of the memory for request bodies, in percent
         */
        public record Quota(int graphs, int branches, int requests, int bodyMemory) {}

        /**
         * The default limits. They are far above ordinary use, and stop a program that is out of
         * control.
         */
        public static final Quotas DEFAULT =
                new Quotas(new Quota(10_000, 1_000, 896, 90), new Quota(10_000, 1_000, 256, 60), 0);
    }
}
