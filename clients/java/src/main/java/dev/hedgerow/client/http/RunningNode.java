package dev.hedgerow.client.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * The file that a running node writes, so that commands on the same machine find it.
 *
 * @param cluster the id of its cluster; empty if it runs alone
 * @param certificate the file with its certificate; empty if it uses no TLS
 */
public record RunningNode(
        String url, String data, long pid, Optional<String> cluster, Optional<String> certificate) {
    /** The nodes that run on this machine, or only the node of the given data folder. */
    public static List<RunningNode> all(Path home, Optional<Path> data) {
        if (data.isPresent()) {
            return read(data.orElseThrow().resolve("node.json")).stream().toList();
        }
        List<RunningNode> found = new ArrayList<>();
        read(Path.of("hedgerow-data", "node.json")).ifPresent(found::add);
        if (!found.isEmpty()) {
            return found;
        }
        try (Stream<Path> files = Files.list(home.resolve(".hedgerow/nodes"))) {
            files.sorted().map(RunningNode::read).flatMap(Optional::stream).forEach(found::add);
        } catch (IOException e) {
            return List.of();
        }
        return found;
    }

    /** Reads the file. Empty if it does not exist, or if its process has ended. */
    private static Optional<RunningNode> read(Path file) {
        try {
            RunningNode node = Json.MAPPER.readValue(Files.readString(file), RunningNode.class);
            return ProcessHandle.of(node.pid()).isPresent() ? Optional.of(node) : Optional.empty();
        } catch (IOException | JacksonException e) {
            return Optional.empty();
        }
    }
}
