package dev.hedgerow.bench.served;

import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * FalkorDB with {@code appendfsync always}, so that it syncs a write before it answers, as Hedgerow
 * does. Its keys have an index, but no unique constraint.
 */
final class FalkorServer extends Server {
    static final String NAME = "falkordb";

    private static final Duration START_MAX = Duration.ofMinutes(1);

    private final Process process;
    private final Lane lane;

    /**
     * @param programs has {@code redis-server} and {@code falkordb.so}
     * @param data a directory that this creates
     */
    FalkorServer(Path programs, Path data) throws IOException, InterruptedException {
        int port = freePort();
        Path log = Files.createDirectory(data).resolve("log");
        var command = new ArrayList<String>();
        command.add(programs.resolve("redis-server").toString());
        command.addAll(List.of("--bind", "127.0.0.1", "--port", Integer.toString(port)));
        command.addAll(List.of("--appendonly", "yes", "--appendfsync", "always", "--save", ""));
        command.addAll(List.of("--loadmodule", programs.resolve("falkordb.so").toString()));
        lane = new Lane(NAME, port, new Resp());
        process =
                new ProcessBuilder(command)
                        .directory(data.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        long begin = System.nanoTime();
        while (!Files.readString(log).contains("Ready to accept")) {
            if (!process.isAlive() || System.nanoTime() - begin > START_MAX.toNanos()) {
                close();
                throw new IOException("FalkorDB did not start:\n" + Files.readString(log));
            }
            Environment.system().clock().sleep(Duration.ofMillis(50));
        }
    }

    /** The version of the module, such as 4.18.3. */
    String version() throws IOException {
        try (lane) {
            lane.connect(1);
            var modules = (List<?>) Resp.decode(lane.exchange(0, Resp.command("MODULE", "LIST")));
            for (Object each : modules) {
                if (each instanceof List<?> fields
                        && fields.contains("graph")
                        && fields.get(fields.indexOf("ver") + 1) instanceof Long number) {
                    return number / 10_000 + "." + number / 100 % 100 + "." + number % 100;
                }
            }
            throw new IOException("Redis must have the module graph, got " + modules);
        }
    }

    @Override
    long pid() {
        return process.pid();
    }

    @Override
    List<Lane> lanes() {
        return List.of(lane);
    }

    /** Short, because FalkorDB has no JIT compiler. */
    @Override
    Duration warmUpTime() {
        return Duration.ofMillis(200);
    }

    @Override
    void create(Lane lane, String graph, List<String> labels) throws IOException {
        // The indexes of 4.18.3 can miss the first node of a graph, and its unique constraints can
        // crash it.
        lane.execute(Call.of("CREATE (:Unused)").on(graph));
        for (String label : labels) {
            lane.execute(Call.of("CREATE INDEX FOR (n:" + label + ") ON (n.id)").on(graph));
        }
    }

    /** Its data is discarded, so it needs no orderly shutdown. */
    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        var _ = process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
