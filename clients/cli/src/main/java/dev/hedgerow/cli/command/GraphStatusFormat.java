package dev.hedgerow.cli.command;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Release.Freshness;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;

/** How commands show graphs and their state. */
final class GraphStatusFormat {
    private GraphStatusFormat() {}

    static Table table(List<Graph> graphs) {
        Table table = Table.of("GRAPH", "HOLDS", "FRESHNESS", "HEAD", "CREATED");
        for (Graph graph : graphs) {
            table.row(
                    graph.name(),
                    CellFormat.totals(graph.counts()),
                    graph.hibernated()
                            ? "hibernated"
                            : graph.freshness().map(GraphStatusFormat::freshness).orElse(""),
                    graph.commit(),
                    TextFormat.moment(graph.createdAt()));
        }
        return table;
    }

    static String freshness(Freshness freshness) {
        return freshness.commits() == 0
                ? freshness.state()
                : "behind by " + TextFormat.plural(freshness.commits(), "commit");
    }

    static String offline(List<Graph.Offline> graphs) {
        return "%s offline: no answer from the cells %s"
                .formatted(
                        TextFormat.plural(graphs.size(), "graph"),
                        String.join(
                                ", ",
                                graphs.stream().map(Graph.Offline::cell).distinct().toList()));
    }
}
