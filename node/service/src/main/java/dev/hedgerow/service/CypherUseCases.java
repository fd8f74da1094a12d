package dev.hedgerow.service;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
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
import dev.hedgerow.service.search.HybridSearch;
import dev.hedgerow.service.session.Commands;
import dev.hedgerow.service.session.Databases;
import dev.hedgerow.service.session.Dependencies;
import dev.hedgerow.service.session.SessionTransaction;
import dev.hedgerow.service.session.Watchdog;
import dev.hedgerow.service.source.Staleness;
import dev.hedgerow.store.LostCommits;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs queries and the transactions of sessions, lists queries, and cancels them. */
public final class CypherUseCases {

    private final Authorizer authorizer;
    private final Queries queries;
    private final Clock clock;
    private final Store store;

    private final Commands commands;
    private final Staleness staleness;
    private final Dependencies.Source source;
    private final Watchdog watchdog;
    private final Databases databases;
    private final ServiceDependencies serviceDependencies;

    CypherUseCases(
            ServiceDependencies serviceDependencies,
            Authorizer authorizer,
            Databases databases,
            Commands commands,
            AccessTokens tokens) {
        this.source =
                new Dependencies.Source(
                        serviceDependencies.store(),
                        serviceDependencies.operations(),
                        authorizer,
                        tokens::requireValid);
        this.watchdog = new Watchdog(serviceDependencies.environment());
        this.serviceDependencies = serviceDependencies;
        this.databases = databases;
        this.commands = commands;
        this.staleness = new Staleness(serviceDependencies);
        this.authorizer = authorizer;
        this.queries = serviceDependencies.queries();
        this.store = serviceDependencies.store();
        this.clock = serviceDependencies.environment().clock();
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
        var dependencies = new Dependencies(source, principal, open, address);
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
                                            SessionTransaction.shortened(request.query().text())),
                            principal
                                    .own(request.key())
                                    .map(text -> new IdempotencyKey(text, clock.instant())));
                };
        QueryAnswer answer =
                queries.run(
                        open,
                        past(open, address),
                        request.query().chargedTo(principal.account()),
                        access);
        answer.command()
                .ifPresent(command -> {
                    if (principal.scope().queries().isPresent()) {
                        // only a row that was written past the checks of saving has such a text
                        throw HedgerowException.of(
                                Failure.FORBIDDEN,
                                "A stored query cannot change indexes, constraints or databases");
                    }
                    boolean mayWrite = !request.readOnly() && request.query().merged().isEmpty();
                    var _ =
                            commands.execute(
                                    new Commands.Call(principal, open, address, mayWrite), command);
                });
        return new QueryResponse(
                open.entry().name(),
                request.at(),
                answer,
                staleness.of(open, address, answer.commit()));
    }

    /**
     * Searches by words and by meaning, with the right to query.
     *
     * @throws HedgerowException INVALID_REQUEST if the graph has nothing to search
     */
    public RowSearch.RankedHits search(
            Principal principal, String graph, ViewAddress at, RowSearch.RankRequest request) {
        Graph open = authorizer.graph(principal, AccessLevel.READ, "search", graph);
        RowSearch.RankedHits hits =
                HybridSearch.run(queries, open, past(open, at), request, principal.account());
        return hits.withWarnings(staleness.of(open, at, hits.version().commit()));
    }

    /**
     * Waits until the texts that a query would read now have their computed vectors.
     *
     * @throws HedgerowException those of {@link Queries#awaitVectors}
     */
    public void awaitVectors(Principal principal, String graph, Request request) {
        Graph open = authorizer.graph(principal, AccessLevel.READ, "query", graph);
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
                ? new Database(found.name(), found.graph(), past(found.graph(), found.at()))
                : location;
    }

    /** Where a database is served. */
    public sealed interface Location {
        String name();

        GraphId id();
    }

    /** A database in another cell. */
    public record Elsewhere(String name, GraphId id, int cell) implements Location {}

    /**
     * The settings of a transaction.
     *
     * @param message of its commit; if empty, its first statement that writes, without values
     * @param minCommit a commit of the branch that it must see. If a release hides it, it reads the
     *     head.
     * @param cancellation ends its running statement, and all later ones
     */
    public record Settings(
            boolean isAutoCommit,
            boolean isReadOnly,
            boolean isSerializable,
            Optional<String> message,
            Optional<CommitTimestamp> minCommit,
            Cancellation cancellation) {}

    /**
     * A statement of a transaction.
     *
     * @param applied its command, if that changes anything
     */
    public record Statement(QueryStream stream, Optional<SchemaRule.Command> applied) {}

    /**
     * A {@link GraphTransaction} with the checks of {@link #query} for each statement, and for its
     * commit. After a failure, it can only be closed.
     */
    public interface Transaction extends AutoCloseable {
        /**
         * Begins a statement. A command in an explicit transaction is checked now, and executed by
         * the commit.
         *
         * @param timeout at most a day, until its last row is read
         */
        Statement run(String cypher, Map<String, @Nullable Object> parameters, Duration timeout);

        /** {@link QueryStream#run} with a {@link #checkResult} before each page after the first. */
        QueryStream.Summary read(Statement statement, Consumer<List<List<@Nullable Object>>> sink);

        /** See {@link Dependencies#checkResult}. */
        void checkResult();

        /** Why the {@link Watchdog} has ended it. It keeps its locks until it is closed. */
        Optional<HedgerowException> ended();

        /** Commits an explicit transaction. */
        void commit(Duration timeout);

        /** Its commit, if it has changed rows. */
        Optional<CommitTimestamp> committed();

        @Override
        void close();
    }

    /** Why the result of a statement is behind its branch or source. */
    public List<String> behind(Database database, Statement statement) {
        return staleness.of(database.graph(), database.at(), statement.stream().version().commit());
    }

    /** Begins a transaction on a database of the caller. */
    public Transaction begin(Principal principal, Database database, Settings settings) {
        return new SessionTransaction(
                serviceDependencies, source, watchdog, commands, principal, database, settings);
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
    public record QueryRows(String graph, String at, QueryStream stream, List<String> behind) {}

    /** Prepares a query that sends its rows while it runs; empty for one that changes the graph. */
    public Optional<QueryRows> stream(Principal principal, String graph, Request request) {
        ViewAddress address = ViewAddress.parse(request.at());
        Graph open = authorizer.graph(principal, AccessLevel.READ, "query", graph);
        requireKept(request);
        var dependencies = new Dependencies(source, principal, open, address);
        Optional<QueryStream> planned =
                queries.stream(
                        open, past(open, address), request.query().chargedTo(principal.account()));
        planned.ifPresent(stream -> dependencies.add(stream.version().epoch()));
        return planned.map(stream ->
                new QueryRows(
                        open.entry().name(),
                        request.at(),
                        stream.checkedBy(dependencies::checkResult),
                        staleness.of(open, address, stream.version().commit())));
    }

    /** {@link Dependencies#checkResult} for the versions of a comparison. */
    public void checkResult(GraphQueryUseCases.ComparisonPlan plan) {
        var dependencies =
                new Dependencies(source, plan.principal(), plan.graph(), ViewAddress.MAIN);
        dependencies.add(plan.versions().epoch());
        dependencies.checkResult();
    }

    /** The running queries on graphs that the caller may see, the oldest first. */
    public List<RunningQuery> running(Principal principal) {
        authorizer.check(principal, AccessLevel.READ, "list queries");
        return queries.running().list(principal.tenant()).stream()
                .filter(query -> authorizer.includes(principal, query.graph()))
                .toList();
    }

    /** Statistics of the queries that this node has run on graphs that the caller may see. */
    public List<SlowQueryLog.SlowQuery> slow(Principal principal, SlowQueryLog.Order order) {
        authorizer.check(principal, AccessLevel.READ, "list queries");
        return queries.slow().list(principal.tenant(), order).stream()
                .filter(query -> authorizer.includes(principal, query.graph()))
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
