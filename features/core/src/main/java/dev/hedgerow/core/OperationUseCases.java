package dev.hedgerow.core;

import dev.hedgerow.database.host.ApplySchema;
import dev.hedgerow.database.host.ApplySchemaToGraphs;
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
import dev.hedgerow.operations.Event;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Selection;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.Queries;
import dev.hedgerow.store.Store;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArraySet;

/** Lists, watches and cancels operations. */
public final class OperationUseCases {
    private static final String CANCEL = "cancel this operation";
    private static final String RETRY = "run this operation again";

    private final Operations operations;
    private final Authorizer authorizer;
    private final IdempotentExecutor idempotentExecutor;
    private final ApplySchema applySchema;
    private final ChangeRule changeRule;
    private final ApplySchemaToGraphs applySchemaToGraphs;

    /** The kinds that affect all branches of a graph. */
    private final Set<String> ofAllBranches =
            new CopyOnWriteArraySet<>(List.of(RemoveGraph.KIND, Erase.KIND, CompactGraph.KIND));

    OperationUseCases(Engine engine, Authorizer authorizer, IdempotentExecutor idempotentExecutor) {
        this.applySchema = engine.applySchema();
        this.changeRule = engine.changeRule();
        this.applySchemaToGraphs = new ApplySchemaToGraphs(engine.store(), engine.graphs());
        this.operations = engine.operations();
        this.authorizer = authorizer;
        this.idempotentExecutor = idempotentExecutor;
    }

    /** The operations that the caller can access, newest first. */
    public dev.hedgerow.api.Operation.Page list(
            Principal principal, Selection selection, Page.Request page) {
        authorizer.check(principal, Privilege.READ, "list operations");
        return seen(
                principal,
                operations.list(
                        principal.tenant(), selection, each -> isFor(principal, each), page));
    }

    /** The operations on a target that the caller can access, newest first. */
    public dev.hedgerow.api.Operation.Page history(
            Principal principal, Target target, Selection selection, Page.Request page) {
        authorizer.check(principal, Privilege.READ, "list operations");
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
                                .filter(each -> isFor(principal, each))
                                .toList()
                        : List.of());
    }

    private Map<String, String> names(Operation operation) {
        var names = new TreeMap<String, String>();
        for (Target target : operation.targets()) {
            RequestOperation.branchOf(target)
                    .ifPresent(branch ->
                            authorizer
                                    .name(new GraphId(branch.getKey()))
                                    .ifPresent(name ->
                                            names.put(
                                                    target.id(),
                                                    branch.getValue().equals(Branch.MAIN)
                                                            ? name
                                                            : name + "@" + branch.getValue())));
            if (GraphId.matches(target.id())) {
                authorizer
                        .name(new GraphId(target.id()))
                        .ifPresent(name -> names.put(target.id(), name));
            }
        }
        return names;
    }

    public dev.hedgerow.api.Operation show(Principal principal, OperationId id) {
        authorizer.check(principal, Privilege.READ, "read an operation");
        return seen(principal, require(principal, id));
    }

    private Operation require(Principal principal, OperationId id) {
        Operation operation = operations.require(id);
        if (!isFor(principal, operation)) {
            throw HedgerowException.of(
                    Failure.OPERATION_NOT_FOUND, "There is no operation %s".formatted(id));
        }
        return operation;
    }

    /**
     * Whether the operation belongs to the caller's tenant, and all its targets are in the caller's
     * scope.
     */
    private boolean isFor(Principal principal, Operation operation) {
        // tables have no tenant: their operations count as those of the node's own
        String tenant =
                operation.targets().getFirst().kind().equals("table")
                        ? AccessTokens.TENANT
                        : operation.origin().tenant();
        if (!tenant.equals(principal.tenant())) {
            return false;
        }
        List<GraphId> graphs = graphs(operation);
        return Permissions.readsAll(principal)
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
    public dev.hedgerow.api.Operation cancel(
            Principal principal, OperationId id, Optional<String> key) {

        authorizer.checkChanges(principal, CANCEL);
        Operation operation = require(principal, id);
        checkStart(principal, CANCEL, operation);
        if (operation.kind().equals(Erase.KIND) && !operation.state().ended()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "An erasure cannot be cancelled, because it would leave half of the data");
        }
        idempotentExecutor.execute(
                principal,
                key,
                "cancel " + id,
                tx -> operations.cancel(tx, id, principal.actor()).id().value());
        return seen(principal, require(principal, id));
    }

    /**
     * Runs an operation that ended without success again, as a new one. This needs the same right
     * as starting it.
     */
    public dev.hedgerow.api.Operation retry(
            Principal principal, OperationId id, Optional<String> key) {

        authorizer.checkChanges(principal, RETRY);
        Operation failed = require(principal, id);
        checkStart(principal, RETRY, failed);
        String graph = graphs(failed).stream().findFirst().flatMap(authorizer::name).orElse("");
        var origin = principal.origin();
        String made =
                idempotentExecutor
                        .execute(
                                principal,
                                key,
                                "retry " + id,
                                tx -> {
                                    String again = operations.retry(tx, id, origin).value();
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
        } else if (Operations.request(operation, applySchemaToGraphs)
                .filter(request -> !request.administers())
                .isPresent()) {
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

    /** The operation's events after the given number. */
    public List<Event> events(Principal principal, OperationId id, long after, int limit) {
        authorizer.check(principal, Privilege.READ, "watch an operation");
        var _ = require(principal, id);
        return operations.events(id, after, limit);
    }

    /** Signals each change of the operation. The caller closes the watch. */
    public Store.Watch watch(Principal principal, OperationId id) {
        authorizer.check(principal, Privilege.READ, "watch an operation");
        var _ = require(principal, id);
        return operations.watch(id);
    }
}
