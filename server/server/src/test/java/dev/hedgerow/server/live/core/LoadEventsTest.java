package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.row.LoadResource;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A load whose response begins before its rows have arrived. */
@Timeout(300)
class LoadEventsTest {
    @TempDir Path folder;

    @Test
    void everyRowIsWrittenWhileProgressIsReported() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("towns");
            int before = rows(server);
            var events = Map.of("Accept", "text/event-stream");
            for (int count : new int[] {1, 20_000}) {
                String rows =
                        IntStream.range(0, count)
                                .mapToObj(
                                        "{\"type\":\"Town\",\"data\":{\"code\":\"T%d\"}}\n"
                                                ::formatted)
                                .collect(Collectors.joining());
                var response =
                        server.ask(server.token(), "POST", "/v1/graphs/towns/load", rows, events);
                assertThat(response.body())
                        .contains("rows read", " MB", "event: written", "\"read\":" + count);
                assertThat(response.body().contains("building their columns")).isEqualTo(count > 1);
                assertThat(rows(server)).isEqualTo(before + count);
            }
        }
    }

    /**
     * Otherwise a token could run any number of loads of small files whose rows fill the buffers.
     */
    @Test
    void loadOfParquetIsChargedItsFullBuffers() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("towns");
            Core core = server.runtime().core();
            var charged = new AtomicLong();
            var load =
                    new LoadResource.Load(
                            "main",
                            List.of(RowSource.of("small.parquet", List.of())),
                            "",
                            Optional.empty(),
                            (_, _) -> charged.set(core.engine().queries().load().bytes()),
                            LoadRequest.Mode.MERGE);

            var _ =
                    core.loads()
                            .load(core.accessTokens().anyCaller(server.token(), ""), "towns", load);

            assertThat(charged.get()).isGreaterThan(8 << 20);
        }
    }

    private static int rows(LiveServer server) {
        return (int) server.get("/v1/graphs/towns/export").body().lines().count();
    }
}
