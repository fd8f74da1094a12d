package dev.hedgerow.core.catalog;

import dev.hedgerow.cells.Intent;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Policy;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.UsageCounters;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds graphs to the catalog of this cell and to the registry, with the protection that the policy
 * gives new graphs.
 */
public record GraphCreation(Engine engine, Authorizer authorizer, IdempotentExecutor once) {
    private static final int PAGE = 16;
    private static final int COMMITS_MAX = 1_000;

    /**
     * @param act identifies the request for its idempotency key
     * @param entry the action in the audit log
     */
    public record Request(
            Principal principal,
            String name,
            Requirements wanted,
            Optional<String> key,
            String act,
            String entry) {}

    /** Creates a graph without rows. */
    public Graph create(Request request, CreateGraph graph) {
        return create(
                request,
                true,
                Optional.empty(),
                (tx, main) -> engine.graphs().create(tx, graph, main));
    }

    static Branch.Rules rules(Optional<Policy.Protection> protection, boolean isEmpty) {
        return protection
                .map(each ->
                        new Branch.Rules(
                                true, each.allowsSelfMerge(), false, each.approvals(), isEmpty))
                .orElse(Branch.Rules.NONE);
    }

    private Graph create(
            Request request,
            boolean isEmpty,
            Optional<GraphId> forked,
            BiFunction<Transaction, Branch.Rules, GraphId> register) {
        Principal principal = request.principal();
        request.wanted()
                .cell()
                .ifPresent(_ ->
                        authorizer.checkOperator(principal, Privilege.CREATE, "choose a cell"));
        authorizer.checkStorage(principal);
        Optional<Policy.Protection> protection = authorizer.protectionOfNewGraphs(principal);
        Branch.Rules main = rules(protection, isEmpty);
        String details =
                Stream.concat(
                                forked.map(source -> "from " + source).stream(),
                                protection.map(each -> "main has at least " + each).stream())
                        .collect(Collectors.joining("; "));
        try (var change = engine.cells().catalog().begin()) {
            Function<Transaction, String> create =
                    tx -> {
                        GraphId id = register.apply(tx, main);
                        authorizer
                                .audit()
                                .record(
                                        tx,
                                        principal,
                                        request.entry(),
                                        request.name(),
                                        id.value(),
                                        details);
                        change.record(
                                tx,
                                Intent.create(
                                        id,
                                        principal.tenant(),
                                        principal.actor(),
                                        request.name(),
                                        request.wanted()));
                        return id.value();
                    };
            var id =
                    new GraphId(
                            once.execute(principal, request.key(), request.act(), create).text());
            // Its size counts from today, even without a request.
            engine.graphs().usage().add(id, UsageCounters.Totals.ZERO);
            return engine.graphs().open(id);
        }
    }

    /**
     * The same for staged rows. What would refuse them at the end is checked before they are
     * written.
     */
    public Graph publish(Request request, Optional<GraphId> forked, Supplier<Graphs.Staged> stage) {
        Graphs graphs = engine.graphs();
        Principal principal = request.principal();
        String name = request.name();
        Optional<String> earlier = once.previousResult(principal, request.key(), request.act());
        if (earlier.isPresent()) {
            return graphs.open(new GraphId(earlier.get()));
        }
        authorizer.checkStorage(principal);
        try (var now = engine.store().snapshot()) {
            graphs.requireFree(now, principal.tenant(), name);
        }
        engine.cells().catalog().precheck(principal.tenant(), principal.actor(), name);
        try (Graphs.Staged staged = engine.charged(principal.account(), stage)) {
            return create(
                    request,
                    false,
                    forked,
                    (tx, main) -> {
                        GraphId id =
                                graphs.publish(
                                        tx,
                                        staged,
                                        principal.tenant(),
                                        name,
                                        principal.actor(),
                                        main);
                        forked.ifPresent(source -> {
                            Copies.recordFork(tx, source, id, name);
                            GraphSettings.copyToFork(tx, source, id);
                        });
                        return id;
                    });
        }
    }

    /**
     * Whether the caller is still creating the graph of a protected main. An import is several
     * requests, so the creation lasts until the first commit with rows. Its creator could have
     * brought these by a fork too.
     */
    public static boolean isUnfinished(Principal principal, Graph graph, Branch branch) {
        return isCreator(principal, branch) && hasHadNoRows(graph);
    }

    public static boolean isCreator(Principal principal, Branch branch) {
        return branch.rules().admitsCreator() && branch.actor().equals(principal.actor());
    }

    /** Whether no commit of main has changed a row. */
    public static boolean hasHadNoRows(Graph graph) {
        Optional<CommitTimestamp> before = Optional.empty();
        for (int read = 0; read < COMMITS_MAX; read += PAGE) {
            List<Commit> page = graph.log(Branch.MAIN, before, PAGE);
            if (page.isEmpty() || page.stream().anyMatch(each -> each.counts().total() > 0)) {
                return false;
            }
            before = Optional.of(page.getLast().id());
            if (before.get().equals(graph.entry().created())) {
                return true;
            }
        }
        return false;
    }
}
