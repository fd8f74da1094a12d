package dev.hedgerow.core;

import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.database.RowSearch;
import dev.hedgerow.database.host.Administration;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.Commands;
import dev.hedgerow.database.host.Dependencies;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.HybridSearch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Comparison;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryCheck;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.QueryStream;
import dev.hedgerow.query.SlowQueryLog;
import dev.hedgerow.query.WriteAccess;
import dev.hedgerow.store.LostCommits;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs queries and the transactions of sessions. */
public final class CypherUseCases {

    private final Authorizer authorizer;
    private final Queries queries;
    private final Clock clock;
    private final Store store;

    private final Commands commands;
    private final Staleness staleness;

    private final Databases databases;
    private final Engine engine;

    CypherUseCases(Engine engine, Authorizer authorizer, Databases databases, Staleness staleness) {
        this.engine = engine;
        this.databases = databases;
        this.commands = new Commands(engine.changeRule());
        this.staleness = staleness;
        this.authorizer = authorizer;
        this.queries = engine.queries();
        this.store = engine.store();
        this.clock = engine.environment().clock();
    }

    /** A query result with the name of the graph, and the reasons why it is behind. */
    public record QueryResponse(String graph, String at, QueryAnswer answer, List<String> behind) {}

    /**
     * A query with the details of its commit, in case it changes the graph.
     *
     * @param at a branch, a commit or a time
     * @param readOnly whether a query that changes the graph is refused
     * @param message of the commit
     * @param key executes the changes at most once
     * @param isOwn whether the caller has written the text. A stored query cannot administer with
     *     the rights of whoever runs it.
     */
    public record Request(
            String at,
            QueryRequest query,
            boolean readOnly,
            Optional<String> message,
            Optional<String> key,
            boolean isOwn) {}

    /** Runs a query. Changes need the right to write to the branch. */
    public QueryResponse query(Principal principal, String graph, Request request) {
        ViewAddress address = ViewAddress.parse(request.at());
        Graph open = authorizer.graph(principal, Privilege.READ, "query", graph);
        requireKept(request);
        var dependencies = new Dependencies(engine, databases.access(principal), open, address);
        WriteAccess access =
                branch -> {
                    if (request.readOnly()) {
                        throw Commands.readOnly();
                    }
                    dependencies.check();
                    var _ = authorizer.commit(principal, "write with Cypher", graph, branch);
                    return new WriteAccess.Author(
                            principal.actor(),
                            request.message()
                                    .orElseGet(() ->
                                            CheckedTransaction.shortened(request.query().text())),
                            principal
                                    .own(request.key())
                                    .map(text -> new IdempotencyKey(text, clock.instant())));
                };
        QueryAnswer answer =
                authorizer
                        .guard(principal, open, address.toString())
                        .around(() ->
                                queries.run(
                                        open,
                                        engine.past(open, address),
                                        bound(principal, open, address, request),
                                        access));
        answer.command()
                .ifPresent(command -> {
                    if (!request.isOwn()) {
                        // only a row that was written past the checks of saving has such a text
                        throw HedgerowException.of(
                                Failure.FORBIDDEN,
                                "A stored query cannot change indexes, constraints or databases");
                    }
                    var _ = commands.execute(call(principal, open, address, request), command);
                });
        return new QueryResponse(
                open.entry().name(),
                request.at(),
                answer,
                staleness.of(open, address, answer.commit()));
    }

    private Commands.Call call(Principal principal, Graph graph, ViewAddress at, Request request) {
        return new Commands.Call(
                databases.access(principal),
                graph,
                at,
                !request.readOnly() && request.query().merged().isEmpty());
    }

    private QueryRequest bound(Principal principal, Graph graph, ViewAddress at, Request request) {
        Commands.Call call = call(principal, graph, at, request);
        return request.query()
                .chargedTo(principal.account())
                .from(
                        request.isOwn()
                                ? new Administration(
                                        engine, call, all -> commands.execute(call, all))
                                : Dbms.only(principal.actor()));
    }

    /**
     * Searches by words and by meaning, with the right to query.
     *
     * @throws HedgerowException INVALID_REQUEST if the graph has nothing to search
     */
    public RowSearch.RankedHits search(
            Principal principal, String graph, ViewAddress at, RowSearch.RankRequest request) {
        Graph open = authorizer.graph(principal, Privilege.READ, "search", graph);
        RowSearch.RankedHits hits =
                HybridSearch.run(
                        queries, open, engine.past(open, at), request, principal.account());
        return hits.withWarnings(staleness.of(open, at, hits.version().commit()));
    }

    /**
     * Waits until the texts that a query would read now have their computed vectors.
     *
     * @throws HedgerowException those of {@link Queries#awaitVectors}
     */
    public void awaitVectors(Principal principal, String graph, Request request) {
        Graph open = authorizer.graph(principal, Privilege.READ, "query", graph);
        Duration timeout = request.query().limits().timeout();
        var _ = queries.awaitVectors(open, ViewAddress.parse(request.at()), timeout, true);
        request.query()
                .merged()
                .ifPresent(from ->
                        queries.awaitVectors(open, new ViewAddress.Head(from), timeout, true));
    }

    /**
     * What a session works on.
     *
     * @param name as the session calls it
     */
    public record Database(String name, Graph graph, ViewAddress at) implements Location {
        @Override
        public GraphId id() {
            return graph.id();
        }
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
        Location location = databases.locate(principal, user, name);
        return location instanceof Database found
                ? new Database(found.name(), found.graph(), engine.past(found.graph(), found.at()))
                : location;
    }

    /** Where a database is served. */
    public sealed interface Location {
        String name();

        GraphId id();
    }

    /** A database in another cell. */
    public record Elsewhere(String name, GraphId id, int cell) implements Location {}

    /** Why the result of a statement is behind its branch or source. */
    public List<String> behind(Database database, CheckedTransaction.Statement statement) {
        return staleness.of(database.graph(), database.at(), statement.stream().version().commit());
    }

    /** Begins a transaction on a database of the caller. */
    public CheckedTransaction begin(
            Principal principal,
            String user,
            Database database,
            CheckedTransaction.Settings settings) {
        return new CheckedTransaction(
                engine,
                databases.access(principal, Optional.of(user)),
                database.graph(),
                database.at(),
                settings);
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
        Graph open = authorizer.graph(principal, Privilege.READ, "query", graph);
        return queries.check(open, engine.past(open, address), cypher, principal.account());
    }

    /** A query that sends its rows while it runs, with the name of the graph. */
    public record QueryRows(String graph, String at, QueryStream stream, List<String> behind) {}

    /** Prepares a query that sends its rows while it runs; empty for one that changes the graph. */
    public Optional<QueryRows> stream(Principal principal, String graph, Request request) {
        ViewAddress address = ViewAddress.parse(request.at());
        Graph open = authorizer.graph(principal, Privilege.READ, "query", graph);
        requireKept(request);
        var dependencies = new Dependencies(engine, databases.access(principal), open, address);
        Optional<QueryStream> planned =
                queries.stream(
                        open, engine.past(open, address), bound(principal, open, address, request));
        planned.ifPresent(stream -> dependencies.add(stream.version().epoch()));
        return planned.map(stream ->
                new QueryRows(
                        open.entry().name(),
                        request.at(),
                        stream.checkedBy(dependencies::checkResult),
                        staleness.of(open, address, stream.version().commit())));
    }

    /** {@link Dependencies#checkResult} for the versions of a comparison. */
    public void checkResult(Principal principal, Graph graph, Comparison.Versions versions) {
        var dependencies =
                new Dependencies(engine, databases.access(principal), graph, ViewAddress.MAIN);
        dependencies.add(versions.epoch());
        dependencies.checkResult();
    }

    /** Statistics of the queries that this node has run on graphs that the caller may see. */
    public List<SlowQueryLog.SlowQuery> slow(Principal principal, SlowQueryLog.Order order) {
        authorizer.check(principal, Privilege.READ, "list queries");
        return queries.slow().list(principal.tenant(), order).stream()
                .filter(query -> authorizer.includes(principal, query.graph()))
                .toList();
    }

    /** The name of a graph; empty when it was deleted. */
    public Optional<String> name(GraphId graph) {
        return authorizer.name(graph);
    }
}
