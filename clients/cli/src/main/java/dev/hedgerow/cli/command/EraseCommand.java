package dev.hedgerow.cli.command;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.StorageEndpoints;
import dev.hedgerow.api.StorageEndpoints.EraseNodeRequest;
import dev.hedgerow.cli.query.Arguments;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.OperationOutputs;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.kernel.Failure;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code erase}. */
@Command
public final class EraseCommand {
    private final Session session;

    public EraseCommand(Session session) {
        this.session = session;
    }

    @Command(name = "erase")
    int erase(
            @Parameters(index = "0", paramLabel = "GRAPH") String graph,
            @Parameters(index = "1", arity = "0..1", paramLabel = "TYPE") Optional<String> type,
            @Parameters(index = "2..*", paramLabel = "KEY") @Nullable List<String> key,
            @Option(names = "--query", paramLabel = "CYPHER") Optional<String> cypher,
            @Option(
                            names = {"-p", "--parameter"},
                            paramLabel = "NAME=VALUE")
                    @Nullable List<String> parameters,
            @Option(names = "--text", paramLabel = "TEXT") @Nullable List<String> texts,
            @Option(names = "--allow-return") boolean allowReturn,
            @Option(names = "--dry-run") boolean isDryRun,
            @Option(names = "--yes") boolean yes)
            throws IOException {
        if (type.isPresent() == cypher.isPresent() || (type.isPresent() && key == null)) {
            throw UsageErrors.of("Name a node by TYPE and KEY, or the rows with --query");
        }
        var body =
                new Graph.EraseNode(
                        type,
                        Optional.ofNullable(key),
                        cypher,
                        Optional.ofNullable(parameters).map(Arguments::values),
                        Optional.ofNullable(texts),
                        Optional.of(allowReturn));
        var request = new EraseNodeRequest(graph, body);
        Supplier<Graph.ErasurePlan> plan =
                () -> session.server().call(StorageEndpoints.DRY_RUN_ERASURE, request);
        if (isDryRun) {
            return session.answer(plan.get(), this::print);
        }
        if (!yes
                && !(type.isPresent()
                        ? Confirmation.given(
                                session,
                                type.get() + key,
                                "its relationships from all history, permanently")
                        : Confirmation.toApply(session, () -> print(plan.get())))) {
            return 1;
        }
        return await(session, session.server().call(StorageEndpoints.ERASE_NODE, request).id());
    }

    private void print(Graph.ErasurePlan plan) {
        Table rows = Table.of("WOULD ERASE", "WHAT", ">VERSIONS");
        plan.rows()
                .forEach(each ->
                        rows.row(
                                each.row(),
                                each.properties().isEmpty()
                                        ? "the row"
                                        : "earlier values of "
                                                + String.join(", ", each.properties()),
                                TextFormat.count(each.versions())));
        session.table(rows, "No row was found.");
        if (plan.rows().isEmpty()) {
            return;
        }
        session.print("Relationships that go: " + TextFormat.count(plan.relationships()));
        Table places = Table.of("WOULD REMAIN", "IN");
        for (Graph.Occurrence each : plan.occurrences()) {
            each.places().forEach(place -> places.row(each.value(), place));
            if (each.count() > each.places().size()) {
                places.row(
                        each.value(),
                        "%,d more places".formatted(each.count() - each.places().size()));
            }
        }
        session.table(places, "Their strings would remain nowhere.");
        if (!plan.occurrences().isEmpty()) {
            session.print(
                    "To erase those too, return their rows from the query. Anonymise a row that must stay first, and return it with 'earlier'.");
        }
        plan.notes().forEach(each -> session.print("Note: " + TextFormat.plain(each)));
    }

    /** Watches an erasure, and returns the exit code. */
    public static int await(Session session, String id) {
        int code = OperationCommands.watch(session, id);
        // a script must not take a misspelt key for a completed erasure
        return code == 0 && OperationOutputs.foundNothing(session.server().operations().show(id))
                ? Failure.NOT_FOUND.kind().exitCode()
                : code;
    }
}
