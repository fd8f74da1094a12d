package dev.hedgerow.cli.command;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.cli.query.CypherShell;
import dev.hedgerow.cli.query.QueryCancellation;
import dev.hedgerow.cli.query.ResultFormat;
import dev.hedgerow.cli.query.RowPrinter;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.JsonOutput;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.ResultTable;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.QueryRows;
import dev.hedgerow.kernel.Ids;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;

/** {@code query}, {@code shell}, {@code queries} and {@code find}. */
@Command
public final class QueryCommands {
    private static final int ROWS_ON_A_TERMINAL = 40;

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
        boolean streamed = format.isStreamed() && !session.json();
        Query.Builder builder = Query.builder(text).parameters(values(parameters));
        graphAddress.at().ifPresent(builder::at);
        minCommit.ifPresent(builder::minCommit);
        timeout.ifPresent(seconds -> builder.timeout(Duration.ofMillis((long) (seconds * 1000))));
        (streamed ? maxRows : maxRows.or(this::shown)).ifPresent(builder::maxRows);
        message.ifPresent(builder::message);
        merge.ifPresent(builder::merge);
        Query query = builder.id(new Ids(session.environment()).body()).build();
        return streamed ? stream(graphAddress, query, format) : answer(graphAddress, query, format);
    }

    private int stream(GraphAddress graphAddress, Query query, ResultFormat format)
            throws IOException {
        try (QueryRows rows =
                run(query, () -> session.node().graph(graphAddress.graph()).rows(query))) {
            new RowPrinter(session.terminal()).print(rows, format);
        }
        return 0;
    }

    /**
     * The number of rows for a terminal; absent elsewhere, which gives all rows up to the node's
     * limit.
     */
    private Optional<Integer> shown() {
        boolean read = session.terminal().live() && !session.json();
        return read ? Optional.of(ROWS_ON_A_TERMINAL) : Optional.empty();
    }

    private <T> T run(Query query, Supplier<T> call) {
        return QueryCancellation.run(session.node(), query.id().orElseThrow(), call);
    }

    private int answer(GraphAddress graphAddress, Query query, ResultFormat format) {
        QueryResult queryResult =
                run(query, () -> session.node().graph(graphAddress.graph()).query(query));
        return session.answer(
                queryResult,
                result -> {
                    if (format == ResultFormat.MARKDOWN) {
                        new RowPrinter(session.terminal()).markdown(result);
                    } else {
                        print(result);
                    }
                });
    }

    @Command(
            name = "shell",
            description = {
                "Run Cypher queries one after the other",
                "A query ends with a semicolon. Tab completes names, :exit ends the shell."
            })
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
                            var id = new Ids(session.environment()).body();
                            Query query =
                                    Query.builder(text).at(graphAddress.branch()).id(id).build();
                            var _ = answer(graphAddress, query, ResultFormat.TABLE);
                            session.terminal().out().flush();
                        },
                        failure -> session.print(String.valueOf(failure.getMessage())));
        if (Objects.requireNonNull(System.console()).isTerminal()) {
            shell.interact();
        } else {
            shell.run(InputFiles.standard());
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
                        Optional.of(values(where)),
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

    /** Parses {@code NAME=VALUE} pairs. A value is JSON, or else text. */
    static Map<String, @Nullable Object> values(@Nullable List<String> texts) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (String text : texts == null ? List.<String>of() : texts) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw UsageErrors.of("'%s' has no value: expected NAME=VALUE".formatted(text));
            }
            values.put(text.substring(0, equals), value(text.substring(equals + 1)));
        }
        return values;
    }

    private static @Nullable Object value(String text) {
        try {
            return JsonOutput.MAPPER.readValue(text, Object.class);
        } catch (JacksonException e) {
            return text;
        }
    }

    private void print(QueryResult queryResult) {
        if (!queryResult.columns().isEmpty()) {
            ResultTable.table(queryResult, Integer.MAX_VALUE).print(session.terminal());
        }
        session.print(session.terminal().faint(ResultTable.summary(queryResult)));
    }
}
