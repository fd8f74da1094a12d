package dev.hedgerow.core.stored;

import dev.hedgerow.api.QueryEndpoints.ValueForm;
import dev.hedgerow.api.StoredQuery;
import dev.hedgerow.api.StoredQuery.RunGq;
import dev.hedgerow.api.StoredQuery.RunStoredQuery;
import dev.hedgerow.api.StoredQuery.SaveStoredQuery;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints.DeleteStoredQueryRequest;
import dev.hedgerow.api.StoredQueryEndpoints.ListStoredQueriesRequest;
import dev.hedgerow.api.StoredQueryEndpoints.RunGqRequest;
import dev.hedgerow.api.StoredQueryEndpoints.RunStoredQueryRequest;
import dev.hedgerow.api.StoredQueryEndpoints.SaveStoredQueryRequest;
import dev.hedgerow.api.StoredQueryEndpoints.StoreGqRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.cypher.CellViews;
import dev.hedgerow.core.cypher.CypherResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.Declaration;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.database.host.SavedQuery.Kind;
import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.query.QueryRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The queries that belong to a graph. A query is versioned with the branch on which it was saved,
 * as nodes are.
 */
public final class StoredQueryResource {
    private static final String QUERY = "query";
    private static final String SAVE_QUERY = "save a query";
    private static final String DELETE_QUERY = "delete a query";

    private final Core core;
    private final Authorizer authorizer;
    private final QueryValidator validator;

    public StoredQueryResource(Core core) {
        this.core = core;
        this.authorizer = core.authorizer();
        this.validator = new QueryValidator(core.queries());
    }

    public List<Route> routes() {
        return List.of(
                Route.replying(StoredQueryEndpoints.RUN_STORED_QUERY, this::runStored)
                        .costs(Route.Cost.STATEMENT)
                        .admittingLimitedTokens()
                        .onlyCommits(),
                Route.replying(StoredQueryEndpoints.RUN_GQ, this::runGq)
                        .costs(Route.Cost.STATEMENT)
                        .needs(Privilege.READ, QUERY)
                        .onlyCommits(),
                Route.of(StoredQueryEndpoints.LIST_STORED_QUERIES, this::list)
                        .admittingLimitedTokens(),
                Route.of(StoredQueryEndpoints.SAVE_STORED_QUERY, this::put)
                        .needs(Privilege.WRITE, SAVE_QUERY)
                        .onlyCommits(),
                Route.of(StoredQueryEndpoints.DELETE_STORED_QUERY, this::delete)
                        .needs(Privilege.WRITE, DELETE_QUERY)
                        .onlyCommits(),
                Route.of(StoredQueryEndpoints.STORE_GQ, this::putFile)
                        .needs(Privilege.WRITE, SAVE_QUERY)
                        .onlyCommits());
    }

    /** Lists queries by name. A token that is limited to queries gets the signatures of its own. */
    private StoredQuery.Page list(Call call, ListStoredQueriesRequest request) {
        Principal principal = call.principal();
        ViewAddress at = Parameters.view(request.at());
        Graph open = authorizer.graph(principal, Privilege.RUN, "list queries", request.graph());
        Optional<NavigableSet<String>> allowed = Permissions.queries(principal, open.entry());
        try (GraphView view = open.view(readable(principal, allowed, at))) {
            List<SavedQuery> found =
                    allowed.map(names ->
                                    names.tailSet(request.page().after().orElse(""), false).stream()
                                            .flatMap(name -> GraphQueries.find(view, name).stream())
                                            .limit(request.page().limit())
                                            .map(SavedQuery::signature)
                                            .toList())
                            .orElseGet(() ->
                                    GraphQueries.list(
                                            view, request.page().after(), request.page().limit()));
            Optional<String> next =
                    request.page()
                            .next(found, SavedQuery::name)
                            .filter(last ->
                                    allowed.map(names -> names.higher(last) != null).orElse(true));
            return view(open, view.commit(), found, next);
        }
    }

    /**
     * Others may be able to write any other branch, and older commits have texts that were
     * withdrawn.
     */
    private static ViewAddress readable(
            Principal principal, Optional<?> allowed, ViewAddress definitions) {
        if (allowed.isPresent() && !definitions.equals(ViewAddress.MAIN)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may use only the stored queries of main, not those of '%s'"
                            .formatted(principal.actor(), definitions),
                    Reason.ACTOR.with(principal.actor()));
        }
        return definitions;
    }

    private static StoredQuery.Page view(
            Graph graph, CommitTimestamp commit, List<SavedQuery> queries, Optional<String> next) {
        return new StoredQuery.Page(
                graph.entry().name(),
                commit.toString(),
                queries.stream().map(StoredQueryResource::view).toList(),
                next);
    }

    private static StoredQuery view(SavedQuery query) {
        Optional<String> text = Optional.of(query.text()).filter(each -> !each.isEmpty());
        return new StoredQuery(
                query.name(),
                ResponseFormats.word(query.kind()),
                text.filter(_ -> query.language() == Cypher.Language.CYPHER),
                text.filter(_ -> query.language() == Cypher.Language.GQ2),
                query.parameters().values(),
                Optional.of(query.parameters().types()).filter(types -> !types.isEmpty()),
                query.description(),
                query.commit().toString());
    }

    /**
     * Runs a stored query. Its text is that of the head of the view on which it runs, also if a
     * release is pinned, or that of main for a token that is limited to queries.
     */
    private Reply runStored(Call call, RunStoredQueryRequest request) {
        Principal principal = call.principal();
        String name = request.name();
        ViewAddress at = ViewAddress.parse(Parameters.branch(request.body().at()));
        Optional<ViewAddress> definedAt = request.body().definedAt().map(ViewAddress::parse);
        Graph open = authorizer.graph(principal, Privilege.RUN, QUERY, request.graph());
        GraphQueries.checkName(name);
        Optional<NavigableSet<String>> allowed = Permissions.queries(principal, open.entry());
        if (allowed.filter(names -> !names.contains(name)).isPresent()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may not run the query '%s'; 'hedgerow token self' lists the allowed queries"
                            .formatted(principal.actor(), name),
                    Reason.ACTOR.with(principal.actor()));
        }
        ViewAddress definitions =
                readable(
                        principal,
                        allowed,
                        definedAt.orElse(allowed.isPresent() ? ViewAddress.MAIN : at));
        SavedQuery query;
        try (GraphView view = open.view(definitions)) {
            query =
                    GraphQueries.find(view, name)
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.NOT_FOUND,
                                            "The graph %s has no query '%s' at %s; 'hedgerow stored-query list' shows its queries"
                                                    .formatted(
                                                            open.entry().name(),
                                                            name,
                                                            definitions)));
        }
        if (allowed.isPresent() && !mayRunAt(principal.running(name), open, at)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s may run its queries only on main and on its own branches, got '%s': leave out 'at'"
                            .formatted(principal.actor(), at),
                    Reason.ACTOR.with(principal.actor()));
        }
        if (query.kind() == SavedQuery.Kind.CHECK
                && request.body().parameters().orElse(Map.of()).isEmpty()) {
            core.queries()
                    .requirePossible(
                            open,
                            at,
                            query.request(principal.account())
                                    .from(
                                            MaskedCallers.includes(principal, open.entry())
                                                    ? Dbms.MASKED
                                                    : Dbms.NONE));
        }
        // A grant for a name is one for the text on main.
        Principal runner =
                definitions.equals(ViewAddress.MAIN) ? principal.running(name) : principal;
        return run(call, runner, open, query, request.form(), request.body());
    }

    /**
     * Allows main and the caller's own branches. Other versions can have rows that were withdrawn,
     * or that nobody has reviewed or released.
     */
    private static boolean mayRunAt(Principal principal, Graph graph, ViewAddress at) {
        return at.equals(ViewAddress.MAIN)
                || (at instanceof ViewAddress.Head(String branch)
                        && (Permissions.mayWrite(principal, graph.entry(), branch)
                                || Authorizer.allows(
                                        principal,
                                        grant ->
                                                grant.includes(graph.id(), graph.entry().name())
                                                        && !grant.hasAllBranches()
                                                        && grant.includesBranch(branch))));
    }

    /**
     * Runs one query of a {@code .gq} file, which is not stored. Its errors have positions in the
     * file.
     */
    private Reply runGq(Call call, RunGqRequest request) {
        RunGq body = request.body();
        Graph graph = authorizer.graph(call.principal(), Privilege.READ, QUERY, request.graph());
        Declaration declaration = GqFiles.select(parse(call.principal(), body.file()), body.name());
        return run(
                call,
                call.principal(),
                graph,
                GqFiles.query(declaration, declaration.placedText()),
                request.form(),
                new RunStoredQuery(
                        body.parameters(),
                        body.at(),
                        Optional.empty(),
                        body.minCommit(),
                        body.timeoutMs(),
                        body.maxRows(),
                        body.message(),
                        body.id(),
                        body.waitForVectors(),
                        Optional.empty()));
    }

    /** Only a mutation may write, whatever its text is: clients trust the kind. */
    private Reply run(
            Call call,
            Principal runner,
            Graph graph,
            SavedQuery query,
            ValueForm values,
            RunStoredQuery run) {
        CellViews.Form form = CellViews.Form.of(values);

        QueryRequest bound =
                query.request(
                        run.parameters().orElse(Map.of()),
                        form.typed(),
                        run.minCommit().map(Parameters::commit),
                        CypherResource.limits(call, run.timeoutMs(), run.maxRows()));
        var request =
                new CypherResource.Execution(
                        runner,
                        graph.id().value(),
                        Parameters.branch(run.at()),
                        // The query of a file, which the caller has just sent, has no commit.
                        (query.commit().equals(CommitTimestamp.ZERO) ? bound : bound.stored())
                                .withId(Parameters.queryId(run.id())),
                        query.kind() != SavedQuery.Kind.MUTATION,
                        true,
                        true,
                        run.message()
                                .or(() ->
                                        Optional.of(
                                                "Run the query '%.100s'".formatted(query.name()))),
                        run.waitForVectors().orElse(false),
                        run.minSourcePosition());
        return core.cypher().execute(call, form, request);
    }

    private List<Declaration> parse(Principal principal, StoredQuery.GqFile file) {
        return core.queries()
                .admit(
                        principal.account(),
                        QueryRequest.Limits.INTERACTIVE.timeout(),
                        _ -> GqFiles.parse(file.text(), file.edition()));
    }

    /** Saves or replaces a query, as one commit of a branch. */
    private StoredQuery.Page put(Call call, SaveStoredQueryRequest request) {
        SaveStoredQuery body = request.body();
        var query =
                new SavedQuery(
                        request.name(),
                        body.kind().map(StoredQueryResource::kind).orElse(Kind.SAVED),
                        Cypher.Language.CYPHER,
                        body.cypher(),
                        new SavedQuery.Parameters(
                                body.types().orElse(Map.of()), body.parameters().orElse(Map.of())),
                        body.description(),
                        CommitTimestamp.ZERO);
        String branch = Parameters.branch(request.on());
        Graph graph = authorizer.commit(call.principal(), SAVE_QUERY, request.graph(), branch);
        QueryValidator.checkRoom(graph, branch, List.of(query));
        // A masked caller's query stays masked: others can run it with their rights, and everybody
        // sees the outcome of a check.
        SavedQuery stored =
                MaskedCallers.includes(call.principal(), graph.entry()) ? query.masked() : query;
        validator.check(call.principal(), graph, branch, stored);
        return save(call, graph, branch, List.of(stored));
    }

    private static Kind kind(String word) {
        return Stream.of(Kind.values())
                .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(word))
                .findFirst()
                .orElseThrow(() ->
                        Call.invalid(
                                "Unknown query kind '%s': expected saved, mutation, watched or check"
                                        .formatted(word)));
    }

    /**
     * Saves all queries of a {@code .gq} file as one commit, or none. They replace those with their
     * names.
     */
    private StoredQuery.Page putFile(Call call, StoreGqRequest request) {
        Principal principal = call.principal();
        String branch = Parameters.branch(request.on());
        Graph open = authorizer.commit(principal, SAVE_QUERY, request.graph(), branch);
        List<Declaration> declarations = parse(principal, request.body());
        List<SavedQuery> all =
                declarations.stream().map(each -> GqFiles.query(each, each.text())).toList();
        QueryValidator.checkRoom(open, branch, all);
        declarations.forEach(each ->
                validator.check(principal, open, branch, GqFiles.query(each, each.placedText())));
        return save(call, open, branch, all);
    }

    private StoredQuery.Page save(Call call, Graph graph, String branch, List<SavedQuery> all) {
        List<Row> rows = all.stream().map(GraphQueries::upsert).toList();
        String message =
                all.size() == 1
                        ? "Save the query '%s'".formatted(all.getFirst().name())
                        : "Save %d queries".formatted(all.size());
        CommitTimestamp commit = write(call, graph, branch, rows, message).orThrow().commit();
        try (GraphView view = graph.view(new ViewAddress.AtCommit(commit))) {
            return view(
                    graph,
                    commit,
                    all.stream()
                            .map(SavedQuery::name)
                            .sorted()
                            .flatMap(name -> GraphQueries.find(view, name).stream())
                            .toList(),
                    Optional.empty());
        }
    }

    /** Deletes a query, as one commit of a branch. */
    private StoredQuery.Page delete(Call call, DeleteStoredQueryRequest request) {
        String branch = Parameters.branch(request.on());
        String name = request.name();
        Graph open = authorizer.commit(call.principal(), DELETE_QUERY, request.graph(), branch);
        String message = "Delete the query '%s'".formatted(name);
        Row row = GraphQueries.deletion(name);
        WriteOutcome outcome = write(call, open, branch, List.of(row), message);
        if (outcome instanceof WriteOutcome.Rejected) {
            throw missing(open, name);
        }
        return view(open, outcome.orThrow().commit(), List.of(), Optional.empty());
    }

    public static HedgerowException missing(Graph graph, String name) {
        return HedgerowException.of(
                Failure.NOT_FOUND,
                "The graph %s has no query '%s'".formatted(graph.entry().name(), name));
    }

    private WriteOutcome write(
            Call call, Graph graph, String branch, List<Row> rows, String message) {
        Principal principal = call.principal();
        var request =
                new WriteRequest(
                        branch,
                        rows,
                        Optional.empty(),
                        message,
                        principal.actor(),
                        core.once().commitKey(principal, call.key()));
        return graph.write(authorizer.guard(principal, graph, branch).ofRows(), request);
    }
}
