package dev.hedgerow.server.live.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hidden properties on the command line, for an administrator and for an agent. */
@Timeout(240)
final class HideCommandsTest {
    @TempDir Path folder;

    private record User(LiveServer server, String token, Path home) {
        /** The output and the errors, after the exit code unless it is 0. */
        String run(String... words) {
            var out = new ByteArrayOutputStream();
            int code =
                    Main.run(
                            List.of(words),
                            Terminal.plain(out, new PrintStream(out, true, StandardCharsets.UTF_8)),
                            server.environment(),
                            Map.of(
                                    "HEDGEROW_URL",
                                    "http://127.0.0.1:" + server.port(),
                                    "HEDGEROW_TOKEN",
                                    token,
                                    "HOME",
                                    home.toString()));
            return (code == 0 ? "" : "exit " + code + " ") + out.toString(StandardCharsets.UTF_8);
        }

        String ok(String... words) {
            String output = run(words);
            assertThat(output).doesNotStartWith("exit");
            return output;
        }
    }

    @Test
    void agentDoesItsDayWithoutThePropertiesOfAPattern() throws IOException {
        try (var server = new LiveServer(folder.resolve("server"))) {
            var admin = new User(server, server.token(), folder);
            server.post("/v1/graphs", Map.of("name", "cust/a", "schema", LiveServer.TOWNS));
            admin.ok("graph", "create", "cust/b");
            admin.ok(
                    "query",
                    "cust/b",
                    "CREATE (:Person {name: 'Ada', email: 'ada@example.org'})",
                    "-m",
                    "Add ada@example.org");
            var agent =
                    new User(
                            server,
                            admin.ok(
                                            "token",
                                            "create",
                                            "robin",
                                            "--right",
                                            "write",
                                            "--branches",
                                            "agent/")
                                    .lines()
                                    .findFirst()
                                    .orElseThrow(),
                            folder);

            assertThat(admin.run("hide", "cust/*", "email"))
                    .startsWith("exit 1")
                    .contains("cust/a failed", "cust/b hides *.email", "robin (");

            agent.ok("branch", "create", "cust/b", "agent/a");
            agent.ok("query", "cust/b@agent/a", "MATCH (p) SET p.name = 'Eve'");
            agent.ok("review", "open", "cust/b", "agent/a");
            for (String command :
                    List.of(
                            "hide cust/b",
                            "graph show cust/b",
                            "graph list",
                            "branch list cust/b --tree",
                            "log cust/b",
                            "schema show cust/b",
                            "search cust/b ada",
                            "review show cust/b 1")) {
                assertThat(agent.ok(command.split(" "))).as(command).doesNotContain("ada@");
            }
            assertThat(agent.ok("review", "show", "cust/b", "1")).contains("Eve", "'unmask'");
            assertThat(admin.ok("graph", "show", "cust/b")).contains("*.email", "on disk");
            admin.ok(
                    "query",
                    "cust/b",
                    "CREATE CONSTRAINT FOR (p:Person) REQUIRE p.email IS UNIQUE");
            admin.ok("graph", "convert", "cust/b", "typed");
            assertThat(agent.ok("query", "typed", "MATCH (p) RETURN p"))
                    .contains("Ada")
                    .doesNotContain("ada@");
            assertThat(admin.ok("unhide", "cust/b", "email")).contains("cust/b hides nothing");
        }
    }
}
