package dev.hedgerow.bench.served;

import dev.hedgerow.bench.MeasuredServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A distribution of Hedgerow with open graphs and a heap of 2 GiB, over Bolt and REST. */
final class HedgerowServer extends Server {
    private final MeasuredServer server;
    private final List<Lane> lanes;

    /** The lanes are named {@code bolt} and {@code rest}, after the prefix. */
    HedgerowServer(Path distribution, Path data, String prefix) throws IOException {
        int bolt = freePort();
        server =
                MeasuredServer.start(
                        distribution,
                        data,
                        Map.of("HEDGEROW_HEAP", "2g"),
                        "--bolt-port",
                        Integer.toString(bolt));
        String token = server.address().token().orElseThrow();
        int http = server.address().url().getPort();
        lanes =
                List.of(
                        new Lane(prefix + "bolt", bolt, new Bolt(token)),
                        new Lane(prefix + "rest", http, new Rest(http, token)));
    }

    @Override
    long pid() {
        return server.pid();
    }

    @Override
    List<Lane> lanes() {
        return lanes;
    }

    @Override
    Duration warmUpTime() {
        return Duration.ofMillis(1500);
    }

    @Override
    void create(Lane lane, String graph, List<String> labels) throws IOException {
        lane.execute(Call.of("CREATE DATABASE " + graph).on("system"));
        for (String label : labels) {
            String cypher = "CREATE CONSTRAINT FOR (n:" + label + ") REQUIRE n.id IS UNIQUE";
            lane.execute(Call.of(cypher).on(graph));
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
