package dev.hedgerow.server.live.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The same graphs and writes on two cells and on four. Each cell is a cluster of one, whose Raft
 * log counts what it applies.
 */
@LongTier
@Timeout(600)
class CapacityTest {
    private static final int GRAPHS = 24;
    private static final int COMMITS = 80;
    @TempDir Path folder;

    private record Load(double stored, double memory, double entries) {
        static Load of(LiveServer server) {
            return new Load(
                    server.gauge("hedgerow.store.bytes"),
                    server.gauge("hedgerow.query.memory"),
                    server.get("/v1/ranges").json().at("/groups/0/committed").asDouble());
        }
    }

    @Test
    void doublingTheCellsHalvesTheLoadOfEachServer() throws IOException {
        List<Load> two = loads(2);
        List<Load> four = loads(4);

        System.out.printf("two cells: %s%nfour cells: %s%n", two, four);
        for (var measure :
                List.<ToDoubleFunction<Load>>of(Load::stored, Load::memory, Load::entries)) {
            double before = two.stream().mapToDouble(measure).average().orElseThrow();
            assertThat(four)
                    .allSatisfy(server ->
                            assertThat(measure.applyAsDouble(server) / before).isBetween(0.4, 0.6));
        }
    }

    private List<Load> loads(int cells) throws IOException {
        var servers =
                new ArrayList<>(List.of(LiveServer.inCluster(folder.resolve(cells + "-control"))));
        try {
            LiveServer control = servers.getFirst();
            for (int i = 1; i < cells; i++) {
                Path home = folder.resolve(cells + "-" + i);
                servers.add(
                        LiveServer.inCluster(
                                home, false, control.invited(home, Map.of("name", "cell" + i))));
            }
            IntStream.range(0, GRAPHS).forEach(graph -> fill(control, "g" + graph));
            return servers.stream().map(Load::of).toList();
        } finally {
            servers.reversed().forEach(LiveServer::close);
        }
    }

    private static void fill(LiveServer server, String graph) {
        server.towns(graph);
        for (int i = 0; i < COMMITS; i++) {
            assertThat(
                            LiveFleet.query(
                                            server,
                                            graph,
                                            "UNWIND range(1, 100) AS i CREATE (:Town {code: randomUUID()})")
                                    .status())
                    .isEqualTo(200);
        }
        assertThat(LiveFleet.query(server, graph, "MATCH (t:Town) RETURN count(t)").body())
                .contains("[[8002]]");
    }
}
