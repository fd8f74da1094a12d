package dev.hedgerow.cli.command;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Release.Freshness;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code warm} and {@code freshness}. */
@Command
public final class FreshnessCommands {
    private final Session session;

    public FreshnessCommands(Session session) {
        this.session = session;
    }

    @Command(name = "warm", description = "Read a graph into memory before its first query")
    int warm(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Option(names = "--no-wait", description = "Only start it") boolean noWait) {
        Operation started = session.node().graph(graphAddress.graph()).warm();
        return noWait
                ? session.answer(started, o -> session.print("Started %s".formatted(o.id())))
                : OperationCommands.watch(session, started.id());
    }

    @Command(name = "freshness", description = "Show how far the readers of each graph are behind")
    int freshness(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "GRAPH[@BRANCH]",
                            description = "Default: all graphs, the one furthest behind first")
                    Optional<GraphAddress> view) {
        Map<String, Freshness> found = new LinkedHashMap<>();
        view.ifPresentOrElse(
                address ->
                        found.put(
                                address.address(),
                                session.node()
                                        .graph(address.graph())
                                        .release(address.branch())
                                        .freshness()),
                () ->
                        session.node().graphs().all().stream()
                                .filter(graph -> graph.freshness().isPresent())
                                .sorted(
                                        Comparator.comparingLong(
                                                graph -> -graph.freshness().orElseThrow().lagMs()))
                                .forEach(graph ->
                                        found.put(graph.name(), graph.freshness().orElseThrow())));
        return view.isPresent()
                ? session.answer(found.values().iterator().next(), _ -> print(found))
                : session.answer(found, this::print);
    }

    private void print(Map<String, Freshness> graphs) {
        Table table = Table.of("GRAPH", "STATE", "VISIBLE", "HEAD", ">BEHIND", ">LAG");
        graphs.forEach((name, freshness) ->
                table.row(
                        name,
                        freshness.state(),
                        freshness.visible(),
                        freshness.head(),
                        TextFormat.count(freshness.commits()),
                        TextFormat.duration(Duration.ofMillis(freshness.lagMs()))));
        session.table(table, "There are no graphs.");
    }
}
