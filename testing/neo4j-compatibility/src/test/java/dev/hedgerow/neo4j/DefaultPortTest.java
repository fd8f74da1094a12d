package dev.hedgerow.neo4j;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server beside Neo4j, or beside another server. */
@Timeout(120)
@LongTier
final class DefaultPortTest {
    @TempDir Path folder;

    @Test
    void serverRunsWithoutBoltIfTheDefaultPortIsTakenUnlessItWasAskedFor() throws Exception {
        try (var other = new ServerSocket()) {
            try {
                other.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7687));
            } catch (BindException _) {
                // another program has it, which is as good
            }

            assertThat(start()).contains("running without Bolt", "--bolt-port", "listening on");
            assertThat(start("--bolt-port", "7687"))
                    .contains("Cannot listen")
                    .doesNotContain("listening on");
        }
    }

    /** What a server prints until it listens or ends. */
    private String start(String... flags) throws IOException, InterruptedException {
        var command =
                new ArrayList<>(
                        List.of(
                                PackagedServer.distribution().resolve("bin/hedgerow").toString(),
                                "up",
                                "--port",
                                "0",
                                "--data",
                                folder.resolve("data").toString()));
        command.addAll(List.of(flags));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("HOME", folder.toString());
        Process server = builder.start();
        try (BufferedReader lines = server.inputReader()) {
            var printed = new StringBuilder();
            for (String line = lines.readLine();
                    line != null;
                    line = line.contains("listening on") ? null : lines.readLine()) {
                printed.append(line).append('\n');
            }
            return printed.toString();
        } finally {
            server.destroyForcibly().waitFor();
        }
    }
}
