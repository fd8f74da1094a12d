package dev.hedgerow.cli.command;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.Query;
import dev.hedgerow.cli.query.Arguments;
import dev.hedgerow.cli.query.CypherShell;
import dev.hedgerow.cli.query.QueryRunner;
import dev.hedgerow.cli.query.ResultFormat;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code query}, {@code shell}, {@code queries} and {@code find}. */
@Command
public final class QueryCommands {

    private final Session session;

    public QueryCommands(Session session) {
        this.session = session;
    }

    @Command(name = "query", description = "Run a Cypher query, which can also change the graph")
    int query(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress,
            @Parameters(
                            paramLabel = "CYPHER",
                            description = "The query; - reads it from the standard input")
                    String cypher,
            @Option(
                            names = {"-p", "--parameter"},
                            paramLabel = "NAME=VALUE",
                            description = "A parameter; the value is JSON, or else a string")
                    @Nullable List<String> parameters,
            @Option(
                            names = "--format",
                            paramLabel = "FORMAT",
                            defaultValue = "table",
                            description = "table, csv, jsonl or markdown")
                    ResultFormat format,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT",
                            description = "The message of the commit, if there is one")
                    Optional<String> message,
            @Option(
                            names = "--merge",
                            paramLabel = "BRANCH",
                            description = "Query the state after a merge of this branch")
                    Optional<String> merge,
            @Option(
                            names = "--min-commit",
                            paramLabel = "COMMIT",
                            description = "Fail when the answer cannot contain this commit")
                    Optional<String> minCommit,
            @Option(
                            names = "--timeout",
                            paramLabel = "SECONDS",
                            description = "Cancel the query after this time; default: 10")
                    Optional<Double> timeout,
            @Option(
                            names = "--max-rows",
                            paramLabel = "N",
                            description =
                                    "Default: 40 on a terminal, 10,000 elsewhere, all as csv or jsonl")
                    Optional<Integer> maxRows)
            throws IOException {
        String text = cypher.equals("-") ? InputFiles.standard() : cypher;
        var runner = new QueryRunner(session, format);
        Query.Builder builder = Query.builder(text).parameters(Arguments.values(parameters));
        graphAddress.at().ifPresent(builder::at);
        minCommit.ifPresent(builder::minCommit);
        timeout.ifPresent(seconds -> builder.timeout(Duration.ofMillis((long) (seconds * 1000))));
        runner.maxRows(maxRows).ifPresent(builder::maxRows);
        message.ifPresent(builder::message);
        merge.ifPresent(builder::merge);
        Query query = builder.id(runner.id()).build();
        var graph = session.node().graph(graphAddress.graph());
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
        Path history = Path.of(System.getProperty("user.home"), ".hedgerow", "history");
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

    @Command(name = "queries", description = "List the running queries, or cancel one")
    int queries(
            @Option(
                            names = "--cancel",
                            paramLabel = "ID",
                            description = "Cancel the query with this id")
                    Optional<String> cancelled) {
        if (cancelled.isPresent()) {
            return session.answer(
                    session.node().queries().cancel(cancelled.get()),
                    query -> session.print("cancelled " + query.id()));
        }
        return session.answer(
                session.node().queries().running(),
                running -> {
                    Table table = Table.of("ID", "GRAPH", "SINCE", "QUERY");
                    running.forEach(query ->
                            table.row(
                                    query.id(),
                                    query.graph().orElse("deleted"),
                                    TextFormat.moment(query.since()),
                                    query.cypher()));
                    session.table(table, "No query is running.");
                });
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
