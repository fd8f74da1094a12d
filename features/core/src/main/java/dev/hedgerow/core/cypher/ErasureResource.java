package dev.hedgerow.core.cypher;

import dev.hedgerow.api.Graph.EraseNode;
import dev.hedgerow.api.Graph.ErasedRow;
import dev.hedgerow.api.Graph.ErasurePlan;
import dev.hedgerow.api.Graph.Occurrence;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.api.StorageEndpoints.EraseNodeRequest;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.operation.OperationResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.ErasureQuery;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.ErasurePreview;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.RowSelection;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.query.QueryParameters;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The erasure of rows, and its dry run. */
public final class ErasureResource {
    private static final String ERASE = "erase a node";
    private static final String PREVIEW = "preview an erasure";
    private static final Duration CATCH_UP_MAX = Duration.ofMinutes(1);
    private static final int TEXTS_MAX = 100;
    private static final int TEXT_MIN = 4;
    private static final int TEXT_MAX = 1_024;

    /** A row can be in many results of a query. */
    private static final QueryRequest.Limits LIMITS =
            QueryRequest.Limits.INTERACTIVE.withTimeout(Duration.ofMinutes(5)).withMaxRows(100_000);

    private final Engine engine;
    private final Authorizer authorizer;
    private final OperationResource operations;
    private final Staleness staleness;

    public ErasureResource(
            Engine engine,
            Authorizer authorizer,
            OperationResource operations,
            Staleness staleness) {
        this.staleness = staleness;
        this.engine = engine;
        this.authorizer = authorizer;
        this.operations = operations;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(StorageEndpoints.ERASE_NODE, this::erase)
                        .needs(Privilege.ADMINISTER, ERASE)
                        .auditedByItself(),
                Route.of(StorageEndpoints.DRY_RUN_ERASURE, this::preview)
                        .costs(Route.Cost.SCAN)
                        .needs(Privilege.ADMINISTER, PREVIEW)
                        .unaudited("Nothing stored changes"));
    }

    private Operation erase(Call call, EraseNodeRequest request) {
        Principal principal = call.principal();
        Graph graph = open(principal, ERASE, request.graph());
        RowSelection rows = select(principal, graph, request.body());
        return operations.start(
                call,
                "erase %s\n%s".formatted(request.graph(), request.body()),
                tx -> erase(tx, principal, graph.id().value(), rows));
    }

    /**
     * Starts an erasure in a transaction.
     *
     * @throws HedgerowException FORBIDDEN unless the caller administers all branches
     */
    public OperationId erase(Transaction tx, Principal principal, String graph, RowSelection rows) {
        CatalogEntry entry = authorizer.whole(tx, principal, ERASE, graph);
        String name = new Ids(engine.environment()).body();
        OperationId id = engine.erase().start(tx, entry, rows, name, principal.origin());
        authorizer
                .audit()
                .record(tx, principal, ERASE, entry.name(), entry.id().value(), id.value());
        return id;
    }

    private ErasurePlan preview(Call call, EraseNodeRequest request) {
        Principal principal = call.principal();
        Graph graph = open(principal, PREVIEW, request.graph());
        RowSelection rows = select(principal, graph, request.body());
        ErasurePreview plan =
                engine.preview(
                        principal.origin(),
                        principal.account(),
                        graph,
                        () -> engine.erase().preview(graph.id(), rows));
        return new ErasurePlan(
                plan.rows().stream()
                        .map(each -> new ErasedRow(each.row(), each.properties(), each.versions()))
                        .toList(),
                plan.relationships(),
                plan.occurrences().stream()
                        .map(each -> new Occurrence(each.value(), each.count(), each.places()))
                        .toList(),
                plan.notes());
    }

    /**
     * Opens the graph, and wakes it if it hibernates. The caller must administer all branches,
     * because an erasure's query reads them all.
     */
    private Graph open(Principal principal, String act, String name) {
        Graph graph = authorizer.graph(principal, Privilege.ADMINISTER, act, name);
        var _ = authorizer.checkAllBranches(principal, act, graph.entry());
        return graph;
    }

    private RowSelection select(Principal principal, Graph graph, EraseNode body) {
        List<String> texts = body.texts().orElse(List.of());
        if (texts.size() > TEXTS_MAX
                || texts.stream()
                        .anyMatch(each ->
                                each.strip().length() < TEXT_MIN || each.length() > TEXT_MAX)) {
            throw Call.invalid(
                    "'texts' must have at most %d strings of %d to %,d characters"
                            .formatted(TEXTS_MAX, TEXT_MIN, TEXT_MAX));
        }
        boolean hasQuery = body.cypher().isPresent();
        if (body.type().isPresent() == hasQuery
                || body.key().isPresent() == hasQuery
                || (body.parameters().isPresent() && !hasQuery)) {
            throw Call.invalid(
                    "An erasure must have either 'type' and 'key', or 'cypher' with its 'parameters'");
        }
        boolean mayReturn = body.allowReturn().orElse(false);
        if (!hasQuery) {
            var node =
                    new EntityKey.NodeKey(
                            body.type().orElseThrow(), List.copyOf(body.key().orElseThrow()));
            return new RowSelection(List.of(node), Map.of(), texts, mayReturn);
        }
        QueryRequest query =
                new QueryRequest(
                                body.cypher().orElseThrow(),
                                QueryParameters.of(body.parameters().orElse(Map.of()), true),
                                Optional.empty(),
                                LIMITS)
                        .chargedTo(principal.account());
        // The query must see the deletions and anonymized values of the graph's source, because an
        // erasure of earlier values keeps the current one.
        staleness.catchUp(graph, CATCH_UP_MAX);
        return engine.preview(
                principal.origin(),
                principal.account(),
                graph,
                () ->
                        ErasureQuery.select(
                                engine.queries().runWithDeleted(graph, query), texts, mayReturn));
    }
}
