package dev.hedgerow.cli.demo;

import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One server, with a working directory for commands beside its data. */
final class SingleServer implements DemoServers {
    private final DemoOutput out;
    private final ServerProcess process;
    private final DemoShell shell;
    private final Environment environment;
    private @Nullable HedgerowClient client;

    SingleServer(DemoOutput out, Path launcher, Path folder, int port, Environment environment)
            throws IOException {
        this.out = out;
        this.environment = environment;
        this.process = new ServerProcess(launcher, folder.resolve("data"), port, environment);
        Path files = Files.createDirectory(folder.resolve("files")).toRealPath();
        this.shell = new DemoShell(out, launcher, files, process, Optional.empty());
        process.addFlags(List.of("--source-locations", files.toString()));
    }

    @Override
    public HedgerowClient start() {
        long begun = out.now();
        client = process.startReady(PATIENCE);
        out.line("A server started in %s at %s".formatted(out.since(begun), process.url()));
        return client;
    }

    void kill() {
        process.keepPort();
        process.kill();
    }

    void restart() {
        var _ = start();
    }

    /** A client with the administrator's token. */
    HedgerowClient client() {
        return Objects.requireNonNull(client);
    }

    HedgerowClient client(String token) {
        return HedgerowClient.connect(
                client().address().withToken(Optional.of(token)), environment, PATIENCE);
    }

    DemoShell shell() {
        return shell;
    }

    @Override
    public void stop() {
        process.close();
    }

    @Override
    public void printSummary() {
        DemoServers.printSummary(out, process.data(), "graph list", List.of(process));
    }
}
