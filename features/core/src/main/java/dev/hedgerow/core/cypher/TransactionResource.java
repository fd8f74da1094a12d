package dev.hedgerow.core.cypher;

import dev.hedgerow.api.TransactionEndpoints;
import dev.hedgerow.api.TransactionEndpoints.BeginRequest;
import dev.hedgerow.api.TransactionEndpoints.BeginTransaction;
import dev.hedgerow.api.TransactionEndpoints.OfTransaction;
import dev.hedgerow.api.TransactionEndpoints.Statement;
import dev.hedgerow.api.TransactionEndpoints.StatementRequest;
import dev.hedgerow.api.TransactionEndpoints.Transaction;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.route.RunningRequest;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.LeasedTransactions;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryParameters;
import dev.hedgerow.query.QueryRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Transactions of several requests. The id of one is the idempotency key of its commit, so a lost
 * outcome can be looked up.
 */
public final class TransactionResource {
    private static final String ACTION = "run a transaction";
    private static final long LEASE_MS = 30_000;
    private static final long LEASE_MIN_MS = 100;
    private static final long LEASE_MAX_MS = 300_000;

    private final Core core;
    private final LeasedTransactions leased;
    private final Ids ids;

    public TransactionResource(Core core) {
        this.core = core;
        leased = core.leasedTransactions();
        ids = new Ids(core.environment());
    }

    public List<Route> routes() {
        return Stream.of(
                        Route.of(TransactionEndpoints.BEGIN_TRANSACTION, this::begin),
                        Route.replying(TransactionEndpoints.RUN_STATEMENT, this::run)
                                .costs(Route.Cost.STATEMENT),
                        Route.of(TransactionEndpoints.COMMIT_TRANSACTION, this::commit),
                        Route.of(TransactionEndpoints.RENEW_TRANSACTION, this::renew),
                        Route.of(TransactionEndpoints.ROLL_BACK_TRANSACTION, this::rollBack))
                .map(route -> route.needs(Privilege.READ, ACTION).onlyCommits())
                .toList();
    }

    private Graph open(Call call, String graph) {
        return core.authorizer().graph(call.principal(), Privilege.READ, ACTION, graph);
    }

    /** Other clients get another key for the same id. */
    private static String key(Call call, Graph graph, String id) {
        return call.principal()
                .own(Optional.of(graph.id().value() + " " + TransactionHandle.parse(id).random()))
                .orElseThrow();
    }

    private Transaction begin(Call call, BeginRequest request) {
        Graph graph = open(call, request.graph());
        BeginTransaction body = request.body();
        long lease = body.leaseMs().orElse(LEASE_MS);
        if (lease < LEASE_MIN_MS || lease > LEASE_MAX_MS) {
            throw Call.invalid(
                    "'leaseMs' must be between %d and %d, got %d"
                            .formatted(LEASE_MIN_MS, LEASE_MAX_MS, lease));
        }
        ViewAddress at = core.engine().past(graph, ViewAddress.parse(Parameters.branch(body.at())));
        if (!(at instanceof ViewAddress.Head(String branch))) {
            throw Call.invalid(
                    ("Cannot begin a transaction on '%s': it is not a branch."
                                    + " Queries at a tag or commit are consistent without a transaction.")
                            .formatted(Parameters.branch(body.at())));
        }
        var _ = graph.branch(branch);
        String id =
                new TransactionHandle(
                                ids.body(),
                                branch,
                                core.cluster().map(each -> each.self().value()).orElse(""))
                        .toString();
        String key = key(call, graph, id);
        var ofRequest =
                new CheckedTransaction.OfRequest(Optional.of(key), false, false, Optional.empty());
        leased.begin(
                key,
                call.principal().account(),
                Duration.ofMillis(lease),
                cancellation ->
                        new CheckedTransaction(
                                CommitPolicy.TRUSTED,
                                core.engine(),
                                core.databases().access(call.principal()),
                                graph,
                                at,
                                new CheckedTransaction.Settings(
                                        false,
                                        false,
                                        true,
                                        body.message(),
                                        Optional.empty(),
                                        cancellation,
                                        Optional.of(ofRequest))));
        return new Transaction(id, graph.id().value(), Optional.empty());
    }

    private Reply run(Call call, StatementRequest request) {
        Clock clock = core.environment().clock();
        long begun = clock.nanos();
        var form = CellViews.Form.of(request.form());
        Statement body = request.body();
        QueryRequest.Limits limits = CypherResource.limits(call, body.timeoutMs(), body.maxRows());
        boolean isStreamed = CypherResource.isStreamed(call);
        // A stream has all rows, as that of a query. They count against the token's memory.
        var query =
                new QueryRequest(
                        body.cypher(),
                        QueryParameters.of(body.parameters().orElse(Map.of()), form.typed()),
                        Optional.empty(),
                        new QueryRequest.Limits(
                                limits.timeout(),
                                limits.maxRows(),
                                isStreamed ? Long.MAX_VALUE : limits.maxBytes()));
        Graph graph = open(call, request.graph());
        String key = key(call, graph, request.transaction());
        QueryAnswer answer =
                RunningRequest.current()
                        .whenAbandoned(
                                () -> leased.cancel(key),
                                () -> leased.run(key, body.number(), query));
        String branch = TransactionHandle.parse(request.transaction()).branch();
        var views =
                new QueryViews(
                        graph.entry().name(),
                        branch,
                        core.staleness()
                                .of(
                                        call.principal(),
                                        graph,
                                        new ViewAddress.Head(branch),
                                        answer.commit()),
                        form,
                        () -> GraphSettings.captions(core.store(), graph.id()),
                        () -> (clock.nanos() - begun) / 1e6);
        return CypherResource.whole(answer, views, isStreamed);
    }

    private Transaction commit(Call call, OfTransaction request) {
        Graph graph = open(call, request.graph());
        TransactionHandle id = TransactionHandle.parse(request.transaction());
        String key = key(call, graph, request.transaction());
        Optional<LeasedTransactions.Outcome.Committed> known;
        try {
            known = leased.commit(key);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.OUTCOME_UNKNOWN) {
                throw e;
            }
            // The lease remembers the doubt, which the store can have settled since.
            return view(graph, request, Optional.of(earlier(graph, id, key, () -> e)));
        }
        return view(
                graph,
                request,
                known.map(LeasedTransactions.Outcome.Committed::commit)
                        .orElseGet(
                                () -> Optional.of(earlier(graph, id, key, () -> forgotten(id)))));
    }

    private CommitTimestamp earlier(
            Graph graph, TransactionHandle id, String key, Supplier<HedgerowException> ifAbsent) {
        Optional<WriteOutcome.Committed> first;
        try {
            first =
                    graph.replay(
                            new IdempotencyKey(key, core.environment().clock().instant()),
                            id.branch(),
                            "");
        } catch (HedgerowException e) {
            if (e.failure() == Failure.MOVED) {
                throw e;
            }
            // Other codes would say that nothing was written.
            throw HedgerowException.causedBy(
                    e,
                    Failure.OUTCOME_UNKNOWN,
                    "Cannot determine whether the transaction committed: %s. Repeat the commit to check again."
                            .formatted(e.failure().sentence()));
        }
        return first.orElseThrow(ifAbsent).commit();
    }

    /**
     * In a cluster, the commit of a process that has ended can still be on its way through the log.
     */
    private static HedgerowException forgotten(TransactionHandle id) {
        return id.member().isEmpty()
                ? LeasedTransactions.lost()
                : HedgerowException.of(
                        Failure.OUTCOME_UNKNOWN,
                        ("The server %s has lost the transaction or is unreachable, and its commit is not visible"
                                        + " so far. Repeat the commit to check again.")
                                .formatted(id.member()));
    }

    private Transaction renew(Call call, OfTransaction request) {
        Graph graph = open(call, request.graph());
        leased.renew(key(call, graph, request.transaction()));
        return view(graph, request, Optional.empty());
    }

    private Transaction rollBack(Call call, OfTransaction request) {
        Graph graph = open(call, request.graph());
        return view(graph, request, leased.rollBack(key(call, graph, request.transaction())));
    }

    private static Transaction view(
            Graph graph, OfTransaction request, Optional<CommitTimestamp> commit) {
        return new Transaction(
                request.transaction(), graph.id().value(), commit.map(CommitTimestamp::toString));
    }
}
