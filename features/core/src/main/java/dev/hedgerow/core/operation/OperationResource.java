package dev.hedgerow.core.operation;

import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.api.OperationEndpoints.ListOperationsRequest;
import dev.hedgerow.api.OperationEndpoints.OfOperation;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphLocator;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.EventSink;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.ApplySchema;
import dev.hedgerow.database.host.ApplyToGraphs;
import dev.hedgerow.database.host.ChangeRule;
import dev.hedgerow.database.host.CompactGraph;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.Erase;
import dev.hedgerow.database.host.RemoveGraph;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Selection;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.Queries;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The operations that a caller can see, watch, cancel and retry. Other resources start theirs here.
 */
public final class OperationResource {
    private static final String LIST_OPERATIONS = "list operations";

    /** The pause after which a stream of events checks its token and sends a heartbeat. */
    public static final Duration BEAT = Duration.ofSeconds(5);

    private static final String CANCEL = "cancel this operation";
    private static final String RETRY = "run this operation again";

    private final Operations operations;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final ApplySchema applySchema;
    private final ChangeRule changeRule;

    /** The kinds that affect all branches of a graph. */
    private final Set<String> ofAllBranches =
            new CopyOnWriteArraySet<>(List.of(RemoveGraph.KIND, Erase.KIND, CompactGraph.KIND));

    public OperationResource(Engine engine, Authorizer authorizer, IdempotentExecutor once) {
        this.applySchema = engine.applySchema();
        this.changeRule = engine.changeRule();

        this.operations = engine.operations();
        this.authorizer = authorizer;
        this.once = once;
    }

    /** The two functions find the targets of graphs and tables by their names. */
    public List<Route> routes(GraphLocator graphs, BiFunction<Principal, String, Target> tables) {
        return List.of(
                Route.of(
                        OperationEndpoints.LIST_OPERATIONS,
                        (call, request) -> list(call, request, graphs, tables)),
                Route.of(
                        OperationEndpoints.SHOW_OPERATION,
                        (call, request) ->
                                show(call.principal(), new OperationId(request.operation()))),
                Route.of(OperationEndpoints.CANCEL_OPERATION, this::cancel)
                        .needs(Privilege.READ, "cancel an operation")
                        .unaudited("The operation names who has cancelled it"),
                Route.of(OperationEndpoints.RETRY_OPERATION, this::retry)
                        .needs(Privilege.READ, "retry an operation")
                        .auditedByItself(),
                Route.replying(OperationEndpoints.WATCH_OPERATION, this::events));
    }

    /**
     * Enqueues an operation of the caller, at most once for the idempotency key of the call.
     *
     * @param act identifies the action and its arguments
     */
    public <Q> dev.hedgerow.api.Operation start(
            Call call, String act, OperationType<Q> type, Q request) {
        return start(
                call, act, tx -> operations.enqueue(tx, type, request, call.principal().origin()));
    }

    /** Starts an operation in a transaction that has further checks or writes. */
    public dev.hedgerow.api.Operation start(
            Call call, String act, Function<Transaction, OperationId> enqueue) {
        var result = once.execute(call, act, tx -> enqueue.apply(tx).value());
        return show(call.principal(), new OperationId(result.text()));
    }

    private dev.hedgerow.api.Operation.Page list(
            Call call,
            ListOperationsRequest request,
            GraphLocator graphs,
            BiFunction<Principal, String, Target> tables) {
        Principal principal = call.principal();
        var wanted = new Page.Request(request.page().limit(), request.page().after());
        // An empty filter is not a missing one: no operation matches it.
        Selection selection = selection(request.state());
        Optional<String> graph = request.graph();
        Optional<String> table = request.table();
        if (Stream.of(graph, table, request.instance(), request.volume())
                        .filter(Optional::isPresent)
                        .count()
                > (request.allTenants() ? 0 : 1)) {
            throw Call.invalid(
                    "Give only one of 'graph', 'table', 'instance', 'volume' and 'allTenants'");
        }
        if (request.allTenants()) {
            authorizer.checkOperator(
                    principal, Privilege.ADMINISTER, "list the operations of all tenants");
            return seen(principal, operations.list(selection, wanted));
        }
        Optional<Target> target =
                graph.map(name -> Target.shared("graph", graphs.id(principal, name).value()))
                        .or(() -> table.map(name -> tables.apply(principal, name)))
                        .or(() -> request.instance().map(id -> Target.shared("instance", id)))
                        .or(() -> request.volume().map(id -> Target.shared("volume", id)));
        return target.isEmpty()
                ? list(principal, selection, wanted)
                : history(principal, target.get(), selection, wanted);
    }

    private static Selection selection(Optional<String> word) {
        if (word.isEmpty()) {
            return Selection.ALL;
        }
        return switch (word.orElseThrow()) {
            case "in-flight" -> Selection.IN_FLIGHT;
            case "ended" -> Selection.ENDED;
            default ->
                    throw Call.invalid(
                            "Invalid value '%s' for 'state': expected in-flight or ended"
                                    .formatted(word.orElseThrow()));
        };
    }

    /** The operations that the caller can access, newest first. */
    public dev.hedgerow.api.Operation.Page list(
            Principal principal, Selection selection, Page.Request page) {
        authorizer.check(principal, Privilege.READ, LIST_OPERATIONS);
        return seen(
                principal,
                operations.list(
                        principal.tenant(), selection, each -> isFor(principal, each), page));
    }

    /** The operations on a target that the caller can access, newest first. */
    private dev.hedgerow.api.Operation.Page history(
            Principal principal, Target target, Selection selection, Page.Request page) {
        authorizer.check(principal, Privilege.READ, LIST_OPERATIONS);
        return seen(
                principal,
                operations.history(target, selection, each -> isFor(principal, each), page));
    }

    private dev.hedgerow.api.Operation.Page seen(Principal principal, Page<Operation> page) {
        return new dev.hedgerow.api.Operation.Page(
                page.items().stream().map(each -> seen(principal, each)).toList(), page.next());
    }

    private dev.hedgerow.api.Operation seen(Principal principal, Operation operation) {
        return OperationViews.detailed(
                operation,
                operations.steps(operation.id()),
                operations.progress(operation.id()),
                names(operation),
                operation.state() == State.WAITING
                        ? operations.blockedBy(operation.id()).stream()
                                .filter(each -> canSee(principal, each))
                                .toList()
                        : List.of());
    }

    private Map<String, String> names(Operation operation) {
        var names = new TreeMap<String, String>();
        for (Target target : operation.targets()) {
            RequestOperation.branchOf(target)
                    .ifPresent(branch ->
                            name(new GraphId(branch.getKey()))
                                    .ifPresent(name ->
                                            names.put(
                                                    target.id(),
                                                    branch.getValue().equals(Branch.MAIN)
                                                            ? name
                                                            : name + "@" + branch.getValue())));
            if (GraphId.matches(target.id())) {
                name(new GraphId(target.id())).ifPresent(name -> names.put(target.id(), name));
            }
        }
        return names;
    }

    private Optional<String> name(GraphId graph) {
        return authorizer.name(graph).or(() -> authorizer.lastName(graph));
    }

    public dev.hedgerow.api.Operation show(Principal principal, OperationId id) {
        authorizer.check(principal, Privilege.READ, "read an operation");
        return seen(principal, require(principal, id));
    }

    private Operation require(Principal principal, OperationId id) {
        Operation operation = operations.require(id);
        if (!canSee(principal, operation)) {
            throw HedgerowException.of(
                    Failure.OPERATION_NOT_FOUND, "Unknown operation %s".formatted(id));
        }
        return operation;
    }

    private boolean canSee(Principal principal, Operation operation) {
        return isFor(principal, operation)
                || (principal.tenant().equals(AccessTokens.TENANT)
                        && Authorizer.allowsInTenant(principal, Privilege.ADMINISTER));
    }

    /**
     * Whether the operation belongs to the caller's tenant, and all its targets are in the caller's
     * scope.
     */
    private boolean isFor(Principal principal, Operation operation) {
        // Tables have no tenant: their operations count as those of the server's own.
        String tenant =
                operation.targets().getFirst().kind().equals("table")
                        ? AccessTokens.TENANT
                        : operation.origin().tenant();
        if (!tenant.equals(principal.tenant())) {
            return false;
        }
        List<GraphId> graphs = graphs(operation);
        // The report of an operation can quote values, and an operation on a pattern names no graph
        // to check.
        return (Permissions.readsAll(principal)
                        && (!authorizer.isMaskedSomewhere(principal)
                                || (graphs.isEmpty()
                                        && operation.origin().actor().equals(principal.actor()))))
                || (!graphs.isEmpty()
                        && graphs.stream()
                                .allMatch(graphId -> authorizer.includes(principal, graphId)));
    }

    private static List<GraphId> graphs(Operation operation) {
        return operation.targets().stream()
                .filter(target -> Set.of("graph", Queries.VECTORS).contains(target.kind()))
                .map(target -> new GraphId(target.id()))
                .toList();
    }

    /** Cancels an operation. This needs the same right as starting it. */
    private dev.hedgerow.api.Operation cancel(Call call, OfOperation request) {
        Principal principal = call.principal();
        OperationId id = new OperationId(request.operation());

        authorizer.checkChanges(principal, CANCEL);
        Operation operation = require(principal, id);
        // Only the operator gets here with the operation of another tenant.
        if (isFor(principal, operation)) {
            checkStart(principal, CANCEL, operation);
        } else {
            authorizer
                    .audit()
                    .announce(
                            principal,
                            "cancel an operation of " + operation.origin().tenant(),
                            "",
                            id.value());
        }
        if (operation.kind().equals(Erase.KIND) && !operation.state().ended()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "An erasure cannot be cancelled, because the data would be left partly erased");
        }
        String actor = principal.actor() + (isFor(principal, operation) ? "" : " (operator)");
        once.execute(call, "cancel " + id, tx -> operations.cancel(tx, id, actor).id().value());
        return seen(principal, require(principal, id));
    }

    /**
     * Runs an operation that ended without success again, as a new one. This needs the same right
     * as starting it.
     */
    private dev.hedgerow.api.Operation retry(Call call, OfOperation request) {
        Principal principal = call.principal();
        OperationId id = new OperationId(request.operation());

        authorizer.checkChanges(principal, RETRY);
        Operation failed = require(principal, id);
        if (!isFor(principal, failed)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "Cannot retry %s: use a token of its tenant '%s'"
                            .formatted(id, failed.origin().tenant()));
        }
        checkStart(principal, RETRY, failed);
        String graph = graphs(failed).stream().findFirst().flatMap(authorizer::name).orElse("");
        var origin =
                List.of(applySchema.kind(), changeRule.kind()).contains(failed.kind())
                        ? Authorizer.schemaOrigin(
                                principal,
                                authorizer.graph(
                                        principal,
                                        Privilege.READ,
                                        RETRY,
                                        graphs(failed).getFirst().value()))
                        : principal.origin();
        String made =
                once.execute(
                                call,
                                "retry " + id,
                                tx -> {
                                    String again = repeat(tx, principal, failed, origin).value();
                                    authorizer
                                            .audit()
                                            .record(
                                                    tx,
                                                    principal,
                                                    "retry " + failed.kind(),
                                                    graph,
                                                    id.value(),
                                                    again);
                                    return again;
                                })
                        .text();
        return seen(principal, require(principal, new OperationId(made)));
    }

    private OperationId repeat(
            Transaction tx, Principal principal, Operation failed, Origin origin) {
        OperationId again = operations.retry(tx, failed.id(), origin);
        // It gets the rights of whoever retries it.
        if (failed.kind().equals(ApplyToGraphs.KIND)) {

            var change = operations.input(failed.id(), ApplyInput.class).orElseThrow().change();
            operations.putInput(tx, again, new ApplyInput(principal, change));
        } else if (List.of(applySchema.kind(), changeRule.kind()).contains(failed.kind())) {
            operations.putInput(tx, again, principal);
        }
        return again;
    }

    /**
     * Lets the administrators of a graph cancel and retry these kinds, and not only those of its
     * tenant.
     */
    public void addGraphKinds(String... kinds) {
        ofAllBranches.addAll(List.of(kinds));
    }

    private void checkStart(Principal principal, String action, Operation operation) {
        Optional<ApplySchema.Request> schema = Operations.request(operation, applySchema);
        Optional<ChangeRule.Request> rule = Operations.request(operation, changeRule);
        var branch =
                operation.targets().stream()
                        .flatMap(each -> RequestOperation.branchOf(each).stream())
                        .findFirst();
        if (rule.isPresent()) {
            checkBranch(
                    principal, Privilege.SCHEMA, action, rule.get().graph(), rule.get().branch());
        } else if (schema.isPresent()) {
            if (schema.get().allowDataLoss()) {
                var _ = authorizer.whole(principal, action, schema.get().graph());
            }
            checkBranch(
                    principal,
                    Privilege.SCHEMA,
                    action,
                    schema.get().graph(),
                    schema.get().branch());
        } else if (branch.isPresent() && operation.kind().equals("promote")) {
            var _ =
                    authorizer.publish(
                            principal,
                            Privilege.RELEASE,
                            action,
                            branch.get().getKey(),
                            branch.get().getValue());
        } else if (branch.isPresent()) {
            checkBranch(
                    principal,
                    Privilege.WRITE,
                    action,
                    branch.get().getKey(),
                    branch.get().getValue());
        } else {
            checkKind(principal, action, operation);
        }
    }

    /** A cancellation commits nothing, so approvals do not keep an administrator from it. */
    private void checkBranch(
            Principal principal, Privilege needed, String action, String graph, String branch) {
        var _ =
                action.equals(CANCEL)
                        ? authorizer.publish(principal, needed, action, graph, branch)
                        : authorizer.change(principal, needed, action, graph, branch);
    }

    private void checkKind(Principal principal, String action, Operation operation) {
        List<GraphId> graphs = graphs(operation);
        if (List.of(Queries.WARM, Queries.EMBED).contains(operation.kind()) && !graphs.isEmpty()) {
            graphs.forEach(id ->
                    authorizer.checkBranch(
                            principal,
                            Privilege.WRITE,
                            action,
                            authorizer.lastEntry(id),
                            Branch.MAIN));
        } else if (operation.kind().equals(RequestOperation.FORK)) {
            authorizer.checkTenant(principal, Privilege.CREATE, action);
        } else if (operation.kind().equals(ApplyToGraphs.KIND)
                && !Authorizer.allowsInTenant(
                        operations.input(operation.id(), ApplyInput.class).orElseThrow().caller(),
                        Privilege.ADMINISTER)) {
            authorizer.checkTenant(principal, Privilege.SCHEMA, action);
        } else if (ofAllBranches.contains(operation.kind())
                && !graphs.isEmpty()
                && !Authorizer.allowsInTenant(principal, Privilege.ADMINISTER)) {
            graphs.forEach(
                    id -> authorizer.checkAllBranches(principal, action, authorizer.lastEntry(id)));
        } else {
            authorizer.checkTenant(principal, Privilege.ADMINISTER, action);
        }
    }

    /** Signals each change of the operation. The caller closes the watch. */
    public Store.Watch watch(Principal principal, OperationId id) {
        authorizer.check(principal, Privilege.READ, "watch an operation");
        var _ = require(principal, id);
        return operations.watch(id);
    }

    /** Sends the complete operation after each change, until it has ended. */
    private Reply events(Call call, OfOperation request) {
        OperationId id = new OperationId(request.operation());
        var first = show(call.principal(), id);
        return Reply.events(events -> follow(call, id, first, events));
    }

    private void follow(
            Call call, OperationId id, dev.hedgerow.api.Operation first, EventSink events) {
        try (var watch = watch(call.reauthenticate(), id)) {
            var operation = first;
            events.send("operation", operation);
            while (events.open() && !operation.ended()) {
                operation = show(call.reauthenticate(), id);
                events.send("operation", operation);
                while (events.open() && !operation.ended() && !watch.await(BEAT)) {
                    beat(call, events);
                }
            }
        }
    }

    /** Ends the stream if its token is no longer valid, also when there are no events. */
    public static void beat(Call call, EventSink events) {
        var _ = call.reauthenticate();
        events.beat();
    }

    /**
     * Waits for the end of an operation that a request has started.
     *
     * @param check runs about once a second, and throws to stop waiting
     */
    public dev.hedgerow.api.Operation await(Principal principal, OperationId id, Runnable check) {
        try (Store.Watch watch = watch(principal, id)) {
            dev.hedgerow.api.Operation operation = show(principal, id);
            while (!operation.ended()) {
                check.run();
                var _ = watch.await(Duration.ofSeconds(1));
                operation = show(principal, id);
            }
            return operation;
        }
    }
}
