package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.packagedserver.SystemCommand;
import io.modelcontextprotocol.client.transport.ServerParameters;
import io.modelcontextprotocol.modern.McpSchema.CallToolResult;
import io.modelcontextprotocol.modern.client.McpClient;
import io.modelcontextprotocol.modern.client.McpSyncClient;
import io.modelcontextprotocol.modern.client.transport.StdioMcpClientTransport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A memory that agents use with the official MCP client, and a person with a shell. Their only
 * program is the {@code hedgerow} of the wheels.
 *
 * @param home where {@code smoke-test --keep} has installed them
 * @param directory the working directory, in which the memory is {@code memory}
 */
record InstalledMemory(Path home, Path directory) {
    /** The first group of the first match. */
    static String found(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }

    private List<String> shell(String line) {
        return List.of(
                "env",
                "-i",
                "PATH=" + home.resolve("new env/bin"),
                "HOME=" + home,
                "/bin/sh",
                "-c",
                "cd '%s' && %s".formatted(directory, line));
    }

    /** Runs a command line, which must succeed, and returns its output. */
    String run(String line) {
        return SystemCommand.run(shell(line).toArray(String[]::new));
    }

    String showOnlyReview() {
        String list = run("hedgerow review list memory --open memory");
        assertThat(list).containsOnlyOnce("agent/");
        return run(
                "hedgerow review show memory %s --open memory"
                        .formatted(found("(?m)^ *(\\d+) ", list)));
    }

    /** Starts a process for an agent, and waits until it answers. */
    Conversation converse(String agent) {
        List<String> words =
                shell("echo $$ >pid && exec hedgerow mcp --memory --open memory --as " + agent);
        var transport =
                StdioMcpClientTransport.builder(
                                ServerParameters.builder(words.getFirst())
                                        .args(words.subList(1, words.size()))
                                        .build())
                        .start();
        McpSyncClient client =
                McpClient.sync(transport).roundTimeout(Duration.ofMinutes(2)).build();
        assertThat(client.listTools().list().tools()).hasSize(4);
        try {
            long pid = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
            return new Conversation(transport, client, ProcessHandle.of(pid).orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    record Conversation(
            StdioMcpClientTransport transport, McpSyncClient client, ProcessHandle process)
            implements AutoCloseable {
        JsonNode call(String tool, Map<String, Object> arguments) {
            CallToolResult result = client.tool(tool).arguments(arguments).call();
            assertThat(result.isError()).as(result::toString).isNotEqualTo(true);
            return JsonMapper.shared().valueToTree(result.structuredContent());
        }

        void remember(String... texts) {
            var facts = Stream.of(texts).map(text -> Map.of("text", text)).toList();
            assertThat(call("remember", Map.of("facts", facts)).path("ids")).hasSize(texts.length);
        }

        /** The texts of the facts about anyone. */
        List<String> recall() {
            return call("recall", Map.of("query", "What about Anna and Ben?"))
                    .get("facts")
                    .valueStream()
                    .map(line -> line.asString().split(": ", 2)[1])
                    .toList();
        }

        void kill() {
            assertThat(process.destroyForcibly()).isTrue();
            var _ = process.onExit().join();
        }

        @Override
        public void close() {
            transport.close();
            var _ = process.onExit().join();
        }
    }
}
