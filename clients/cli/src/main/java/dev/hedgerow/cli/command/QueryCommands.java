package dev.hedgerow.cli.command;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.GraphQuery;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.QueryEndpoints.OfQuery;
import dev.hedgerow.cli.query.Arguments;
import dev.hedgerow.cli.query.CypherShell;
import dev.hedgerow.cli.query.GqOption;
import dev.hedgerow.cli.query.QueryOptions;
import dev.hedgerow.cli.query.QueryRunner;
import dev.hedgerow.cli.query.ResultFormat;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code query}, {@code shell}, {@code queries} and {@code find}. */
@Command
public final class QueryCommands {

    private final Session session;

    public QueryCommands(Session session) {
        this.session = session;
    }

    @Command(
            name = "query",
            description = "Run a Cypher query, which can also change the graph",
            footer = {
                "",
                "It also runs one query of a .gq file:",
                "  hedgerow query team team.gq experts --edition 2 -p topic=engine"
            })
    int query(
            @Parameters(index = "0", paramLabel = "GRAPH[@VIEW]") GraphAddress address,
            @Parameters(
                            index = "1",
                            paramLabel = "CYPHER|FILE.gq",
                            description = "The query; - reads Cypher from the standard input")
                    String source,
            @Parameters(
                            index = "2",
                            arity = "0..1",
                            paramLabel = "NAME",
                            description = "The query, if the .gq file has several")
                    Optional<String> name,
            @Mixin GqOption gq,
            @Mixin QueryOptions options)
            throws IOException {
        Optional<GraphQuery.GqFile> file = gq.file(source);
        var runner = new QueryRunner(session, options.format());
        var graph = session.node().graph(address.graph());
        if (file.isPresent()) {
            GraphQuery.RunGq run = options.gq(file.get(), name, address, runner);
            return runner.run(() -> graph.stored().run(run), () -> graph.stored().rows(run));
        }
        if (name.isPresent()) {
            throw UsageErrors.of(
                    "'%s' follows the query: put all of the Cypher in quotes"
                            .formatted(name.get()));
        }
        Query query =
                options.cypher(
                        source.equals("-") ? InputFiles.standard() : source, address, runner);
        return runner.run(() -> graph.query(query), () -> graph.rows(query));
    }

    @Command(
            name = "shell",
            description = {
                "Run Cypher queries one after the other",
                "A query ends with a semicolon. Tab completes names, :exit ends the shell."
            })
    @SuppressWarnings("SystemConsoleNull") // it is null again since JDK 25
    int shell(@Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress)
            throws IOException {
        var graph = session.node().graph(graphAddress.graph());
        Path history = session.home().resolve(".hedgerow/history");
        var shell =
                new CypherShell(
                        graphAddress.address(),
                        graph.schema(graphAddress.at()),
                        history,
                        text -> {
                            var runner = new QueryRunner(session, ResultFormat.TABLE);
                            Query query =
                                    Query.builder(text)
                                            .at(graphAddress.branch())
                                            .id(runner.id())
                                            .build();
                            var _ = runner.print(() -> graph.query(query));
                            session.terminal().out().flush();
                        },
                        failure -> session.print(String.valueOf(failure.getMessage())));
        Console console = System.console();
        if (console != null && console.isTerminal()) {
            shell.interact();
        } else {
            var _ = shell.run(InputFiles.standard(), session.terminal().err()::println);
        }
        return 0;
    }

    @Command(
            name = "queries",
            description = "List the running queries and open transactions, or cancel one")
    int queries(
            @Option(
                            names = "--cancel",
                            paramLabel = "ID",
                            description = "Cancel the query with this id")
                    Optional<String> cancelled) {
        if (cancelled.isPresent()) {
            return session.answer(
                    session.node().call(QueryEndpoints.CANCEL_QUERY, new OfQuery(cancelled.get())),
                    query -> session.print("cancelled " + query.id()));
        }
        return session.answer(
                session.node().call(QueryEndpoints.LIST_QUERIES).queries(),
                running -> {
                    Table table =
                            Table.of("ID", "GRAPH", "ACTOR", "SINCE", "STATE", "LOCKS", "QUERY");
                    running.forEach(query ->
                            table.row(
                                    query.id(),
                                    query.graph().orElse("deleted"),
                                    query.actor(),
                                    TextFormat.moment(query.since()),
                                    state(query),
                                    String.valueOf(query.locks()),
                                    query.cypher()));
                    session.table(table, "No query is running.");
                });
    }

    private static String state(Query.RunningQueries.RunningQuery query) {
        if (!query.waitsFor().isEmpty()) {
            return "waits for " + String.join(", ", query.waitsFor());
        }
        return query.cypher().isEmpty()
                ? "idle for %d s".formatted(query.idleMs() / 1_000)
                : "running";
    }

    @Command(name = "find", description = "Find nodes or edges by property values")
    int find(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress,
            @Parameters(
                            paramLabel = "TYPE",
                            description = "A node type, an edge type or an interface")
                    String type,
            @Parameters(
                            arity = "0..*",
                            paramLabel = "PROPERTY=VALUE",
                            description = "The value is JSON, or else a string")
                    @Nullable List<String> where,
            @Option(
                            names = {"-n", "--limit"},
                            paramLabel = "N",
                            defaultValue = "100")
                    int limit) {
        var requested =
                new FindResult.FindRequest(
                        type,
                        Optional.of(Arguments.values(where)),
                        graphAddress.at(),
                        Optional.of(limit),
                        Optional.empty());
        FindResult.Page page = session.node().graph(graphAddress.graph()).find(requested);
        return session.answer(page, this::print);
    }

    private void print(FindResult.Page page) {
        Set<String> names = new LinkedHashSet<>();
        page.rows().forEach(row -> names.addAll(row.properties().keySet()));
        List<String> head = new ArrayList<>(List.of("ROW"));
        head.addAll(names);
        Table table = Table.of(head.toArray(String[]::new));
        for (FindResult.Row row : page.rows()) {
            List<String> cells = new ArrayList<>(List.of(named(row)));
            names.forEach(name -> cells.add(CellFormat.text(row.properties().get(name))));
            table.row(cells);
        }
        session.table(table, "There are none.");
        String more = page.next().isPresent() ? ", and more" : "";
        String rows = TextFormat.plural(page.rows().size(), "row") + more;
        session.print(session.terminal().faint(rows + " at " + page.commit()));
    }

    private static String named(FindResult.Row row) {
        return row.edge()
                .map(edge ->
                        "%s %s → %s"
                                .formatted(
                                        edge,
                                        CellFormat.text(row.from()),
                                        CellFormat.text(row.to())))
                .orElseGet(() -> row.type().orElse("") + " " + CellFormat.text(row.key()));
    }
}
