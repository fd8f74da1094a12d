package dev.hedgerow.cli.demo;

import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.ShellWords;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** The servers of the demo, and the steps that end one of them. */
interface DemoServers {
    /** How long clients of the demo retry a lost request. */
    Duration PATIENCE = Duration.ofSeconds(30);

    /** Starts the servers, and prints where they are. */
    HedgerowClient start();

    void stop();

    /** Prints how to go on with servers that keep running. */
    void printSummary();

    static void printSummary(
            DemoOutput out, Path folder, String command, List<ServerProcess> servers) {
        out.line(
                "The servers run until you close this terminal; their data is in %s."
                        .formatted(folder));
        out.line(
                "Try:   "
                        + ShellWords.of(
                                "hedgerow",
                                List.of(command.split(" ", -1)),
                                "--url",
                                servers.getFirst().url()));
        out.line(
                "Stop:  kill "
                        + servers.stream()
                                .map(server -> Long.toString(server.pid()))
                                .collect(Collectors.joining(" ")));
        out.console(servers.getFirst());
    }
}
