package dev.hedgerow.cli.command;

import dev.hedgerow.api.QueryResult;
import dev.hedgerow.api.StoredQuery;
import dev.hedgerow.cli.query.Arguments;
import dev.hedgerow.cli.query.StoredCommands;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.ResultTable;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.kernel.Failure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code check add|list|run|delete}. */
@Command(name = "check")
public final class CheckCommands {
    private static final String CHECK = "check";
    private static final int ROWS_SHOWN = 5;

    private final Session session;

    public CheckCommands(Session session) {
        this.session = session;
    }

    /** The outcome of a check, with the first rows that violate it, or why it could not run. */
    record Outcome(
            String name,
            boolean passed,
            Optional<QueryResult> violations,
            Optional<String> error) {}

    @Command(name = "add")
    int add(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "QUERY") String cypher,
            @Option(names = "--watch") boolean watch,
            @Option(
                            names = {"-p", "--parameter"},
                            paramLabel = "NAME=VALUE")
                    @Nullable List<String> parameters) {
        GraphClient graph = graph(address);
        Optional<StoredQuery> replaced =
                graph.storedQueries().list(Optional.of(address.branch())).queries().stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst();
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        replaced.ifPresent(old -> values.putAll(old.parameters()));
        values.putAll(Arguments.values(parameters));
        var query =
                new StoredQuery.SaveStoredQuery(
                        cypher,
                        Optional.of(values),
                        replaced.flatMap(StoredQuery::types),
                        Optional.of(watch ? "watched" : CHECK),
                        replaced.flatMap(StoredQuery::description));
        StoredQuery.Page saved = graph.storedQueries().add(address.branch(), name, query);
        int shown = StoredCommands.printCommit(session, "Saved " + name, address, saved);
        if (!watch && !session.json()) {
            // SQL's CHECK states what must hold, so a first check is often the wrong way round.
            Outcome outcome = outcome(graph, name, saved.commit());
            if (!outcome.passed()) {
                print(List.of(outcome));
                session.print(
                        "A check must return the rows that violate its rule, and passes if there are none. 'check add' replaces its query.");
            }
        }
        return shown;
    }

    @Command(name = "list")
    int list(@Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress address) {
        StoredQuery.Page saved = graph(address).storedQueries().list(address.at());
        Table table = Table.of("NAME", "KIND", "QUERY");
        saved.queries()
                .forEach(query ->
                        table.row(
                                query.name(),
                                query.kind(),
                                query.cypher().or(query::gq).orElse("")));
        return session.answer(saved, _ -> session.table(table, "There are no checks."));
    }

    @Command(name = "run")
    int run(@Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress address) {
        GraphClient graph = graph(address);
        StoredQuery.Page saved = graph.storedQueries().list(address.at());
        var outcomes = new ArrayList<Outcome>();
        for (StoredQuery check : saved.queries()) {
            if (check.kind().equals(CHECK)) {
                outcomes.add(outcome(graph, check.name(), saved.commit()));
            }
        }
        int shown = session.answer(outcomes, this::print);
        boolean passed = outcomes.stream().allMatch(Outcome::passed);
        return passed ? shown : Failure.CHECK_FAILED.kind().exitCode();
    }

    private static Outcome outcome(GraphClient graph, String name, String commit) {
        var run =
                new StoredQuery.RunStoredQuery(
                        Optional.empty(),
                        Optional.of(commit),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(ROWS_SHOWN),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        try {
            QueryResult result = graph.storedQueries().run(name, run);
            return new Outcome(
                    name, result.rows().isEmpty(), Optional.of(result), Optional.empty());
        } catch (ClientException e) {
            return new Outcome(name, false, Optional.empty(), Optional.of(e.detail()));
        }
    }

    private void print(List<Outcome> outcomes) {
        if (outcomes.isEmpty()) {
            session.print("There are no checks.");
        }
        for (Outcome outcome : outcomes) {
            session.print((outcome.passed() ? "passed  " : "FAILED  ") + outcome.name());
            outcome.error().ifPresent(error -> session.print("  " + error));
            outcome.violations().filter(_ -> !outcome.passed()).ifPresent(this::print);
        }
    }

    private void print(QueryResult violations) {
        ResultTable.table(violations, ROWS_SHOWN).print(session.terminal(), "  ");
        if (violations.truncated()) {
            session.print("  … and more");
        }
    }

    @Command(name = "delete")
    int delete(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Parameters(paramLabel = "NAME") String name) {
        return StoredCommands.printCommit(
                session,
                "Deleted " + name,
                address,
                graph(address).storedQueries().delete(address.branch(), name));
    }

    private GraphClient graph(GraphAddress address) {
        return session.server().graph(address.graph());
    }
}
