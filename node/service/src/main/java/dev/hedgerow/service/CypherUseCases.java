package dev.hedgerow.service;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryCheck;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.QueryStream;
import dev.hedgerow.query.RunningQueries.RunningQuery;
import dev.hedgerow.query.SlowQueryLog;
import dev.hedgerow.query.WriteAccess;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.access.Authorizer;
import dev.hedgerow.store.LostCommits;
import dev.hedgerow.store.Store;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Runs queries, lists them, and cancels them. */
public final class CypherUseCases {
    private static final int MESSAGE_MAX = 200;

    private final Authorizer authorizer;
    private final Queries queries;
    private final Clock clock;
    private final Store store;

    CypherUseCases(ServiceDependencies serviceDependencies, Authorizer authorizer) {
        this.authorizer = authorizer;
        this.queries = serviceDependencies.queries();
        this.store = serviceDependencies.store();
        this.clock = serviceDependencies.environment().clock();
    }

    /** A query result with the name of the graph. */
    public record QueryResponse(String graph, String at, QueryAnswer answer) {}

    /**
     * A query with the details of its commit, in case it changes the graph.
     *
     * @param at a branch, a commit or a time
     * @param readOnly whether a query that changes the graph is refused
     * @param message of the commit
     * @param key executes the changes at most once
     */
    public record Request(
            String at,
            QueryRequest query,
            boolean readOnly,
            Optional<String> message,
            Optional<String> key) {}

    /** Runs a query. Changes need the right to write to the branch. */
    public QueryResponse query(Principal principal, String graph, Request request) {
        ViewAddress address = ViewAddress.parse(request.at());
        Graph open = authorizer.graph(principal, AccessLevel.READ, "query", graph);
        requireKept(request);
        WriteAccess access =
                branch -> {
                    if (request.readOnly()) {
                        throw HedgerowException.of(
                                Failure.INVALID_REQUEST,
                                "The query changes the graph, and this request only reads");
                    }
                    var _ = authorizer.commit(principal, "write with Cypher", graph, branch);
                    return new WriteAccess.Author(
                            principal.actor(),
                            request.message().orElseGet(() -> shortened(request.query().cypher())),
                            principal
                                    .own(request.key())
                                    .map(text -> new IdempotencyKey(text, clock.instant())));
                };
        return new QueryResponse(
                open.entry().name(),
                request.at(),
                queries.run(
                        open,
                        past(open, address),
                        request.query().chargedTo(principal.account()),
                        access));
    }

    /** A later commit does not contain one that a restore has dropped. */
    private void requireKept(Request request) {
        request.query()
                .minCommit()
                .ifPresent(commit -> {
                    try (var now = store.snapshot()) {
                        LostCommits.requireKept(now, commit);
                    }
                });
    }

    /** Finds problems in the text of a query, without running it. */
    public QueryCheck check(Principal principal, String graph, String at, String cypher) {
        ViewAddress address = ViewAddress.parse(at);
        Graph open = authorizer.graph(principal, AccessLevel.READ, "query", graph);
        return queries.check(open, past(open, address), cypher, principal.account());
    }

    /** The beginning of a query, as the message of its commit. */
    private static String shortened(String cypher) {
        String line = cypher.strip().replaceAll("\\s+", " ");
        return line.length() <= MESSAGE_MAX ? line : line.substring(0, MESSAGE_MAX) + "…";
    }

    /** The newest commit for a time that is not over: the cache keeps the result of a time. */
    private ViewAddress past(Graph graph, ViewAddress address) {
        if (address instanceof ViewAddress.AtTime(String _, Instant time)
                && !time.isBefore(clock.instant())) {
            try (GraphView view = graph.view(address)) {
                return new ViewAddress.AtCommit(view.commit());
            }
        }
        return address;
    }

    /** A query that sends its rows while it runs, with the name of the graph. */
    public record QueryRows(String graph, String at, QueryStream stream) {}

    /** Prepares a query that sends its rows while it runs; empty for one that changes the graph. */
    public Optional<QueryRows> stream(Principal principal, String graph, Request request) {
        ViewAddress address = ViewAddress.parse(request.at());
        Graph open = authorizer.graph(principal, AccessLevel.READ, "query", graph);
        requireKept(request);
        return queries.stream(
                        open, past(open, address), request.query().chargedTo(principal.account()))
                .map(stream -> new QueryRows(open.entry().name(), request.at(), stream));
    }

    /** The running queries on graphs that the caller may see, the oldest first. */
    public List<RunningQuery> running(Principal principal) {
        authorizer.check(principal, AccessLevel.READ, "list queries");
        return queries.running().list(principal.tenant()).stream()
                .filter(query -> principal.scope().includes(query.graph()))
                .toList();
    }

    /** Statistics of the queries that this node has run on graphs that the caller may see. */
    public List<SlowQueryLog.SlowQuery> slow(Principal principal, SlowQueryLog.Order order) {
        authorizer.check(principal, AccessLevel.READ, "list queries");
        return queries.slow().list(principal.tenant(), order).stream()
                .filter(query -> principal.scope().includes(query.graph()))
                .toList();
    }

    /** The name of a graph; empty when it was deleted. */
    public Optional<String> name(GraphId graph) {
        return authorizer.name(graph);
    }

    /**
     * Cancels a query. That of another token needs the right to administer.
     *
     * @throws dev.hedgerow.kernel.HedgerowException ENTITY_NOT_FOUND when no such query runs
     */
    public RunningQuery cancel(Principal principal, String id) {
        Optional<RunningQuery> found =
                running(principal).stream().filter(query -> query.id().equals(id)).findFirst();
        found.ifPresent(query -> checkCancel(principal, query));
        return queries.running().cancel(found.isPresent() ? principal.tenant() : "", id);
    }

    private void checkCancel(Principal principal, RunningQuery query) {
        if (!query.owner().equals(principal.account())) {
            authorizer.check(
                    principal, AccessLevel.ADMINISTER, "cancel the query of another token");
        }
        query.changes()
                .ifPresent(branch -> {
                    String graph = query.graph().value();
                    var _ = authorizer.branch(principal, "cancel this query", graph, branch);
                });
    }
}
