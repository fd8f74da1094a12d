package dev.hedgerow.cli.command;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.QueryEndpoints.OfQuery;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands {@code running-query list|cancel}. */
@Command(name = "running-query")
public final class RunningQueryCommands {
    private final Session session;

    public RunningQueryCommands(Session session) {
        this.session = session;
    }

    @Command(name = "cancel")
    int cancel(@Parameters(paramLabel = "ID") String id) {
        return session.answer(
                session.server().call(QueryEndpoints.CANCEL_RUNNING_QUERY, new OfQuery(id)),
                query -> session.print("cancelled " + query.id()));
    }

    @Command(name = "list")
    int list() {
        return session.answer(
                session.server().call(QueryEndpoints.LIST_RUNNING_QUERIES).queries(),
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
}
