package dev.hedgerow.cli.demo;

import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.Load;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The real data of the demos: {@code examples/flights}. */
record Flights(Path directory) {
    static final String GRAPH = "flights";
    static final String AIRPORTS = "airports.csv";
    static final String ROUTES = "flights-airport.csv";
    static final String ROUTE_COLUMNS = ":from=origin,to=destination,flights=count";

    String text(String file) {
        try {
            return Files.readString(directory.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates and loads the graph, as a step. */
    void load(DemoOutput out, HedgerowClient client) {
        out.step(
                "Load airports and routes into the graph 'flights'",
                () -> {
                    var _ = client.graphs().create(GRAPH, text("flights.pg"));
                    var load =
                            new Load(
                                    "main",
                                    List.of("Airport=" + directory.resolve(AIRPORTS)),
                                    List.of("Route=" + directory.resolve(ROUTES) + ROUTE_COLUMNS),
                                    List.of(),
                                    "airports, and routes of 2008",
                                    null,
                                    new Load.Options("merge", List.of("NA"), false));
                    WriteResult loaded = client.graph(GRAPH).load(load, Load.Listener.NONE);
                    out.line(
                            "%s in 1 commit: %s"
                                    .formatted(
                                            CellFormat.counts(loaded.counts()), loaded.commit()));
                });
    }
}
