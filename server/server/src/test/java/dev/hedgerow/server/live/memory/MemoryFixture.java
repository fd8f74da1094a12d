package dev.hedgerow.server.live.memory;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.memory.LiveMemory.Agent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server for each class, and a reviewed memory with two agents for each test. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class MemoryFixture {
    static final Map<String, ?> ALL = Map.of("limit", 100);
    private final AtomicInteger serial = new AtomicInteger();
    private Path folder;
    LiveServer server;
    LiveMemory memory;
    Agent robin;
    Agent wren;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        this.folder = folder;
        server = new LiveServer(folder);
    }

    void restart() throws IOException {
        server.close();
        server = new LiveServer(folder);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @BeforeEach
    void create() {
        memory = LiveMemory.reviewed(() -> server, "m" + serial.incrementAndGet());
        robin = memory.agent("robin");
        wren = memory.agent("wren");
    }
}
