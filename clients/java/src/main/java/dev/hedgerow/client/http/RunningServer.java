package dev.hedgerow.client.http;

import dev.hedgerow.kernel.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * An entry of the user's {@linkplain Platform#serverRegistry server registry}. Addresses come only
 * from there, because any other directory can be a cloned repository (docs/internals/access.md).
 *
 * @param cluster the id of its cluster; empty if it runs alone
 * @param certificate the file with its certificate; empty if it uses no TLS
 * @param holds the port for {@link Hold}s; empty unless the server is managed
 */
public record RunningServer(
        String url,
        String data,
        long pid,
        Optional<String> cluster,
        Optional<String> certificate,
        Optional<Integer> holds) {
    /**
     * The running server of the given data directory. Without one, that of {@code ./hedgerow-data},
     * or else all that are not managed.
     */
    public static List<RunningServer> all(Path home, Optional<Path> data) {
        // A link could lead to a managed server, which only those use who name its directory.
        Optional<RunningServer> chosen =
                data.or(() ->
                                Optional.of(Path.of("hedgerow-data"))
                                        .filter(here -> !Files.isSymbolicLink(here)))
                        .flatMap(directory -> of(home, directory))
                        .filter(RunningServer::isAlive);
        if (data.isPresent() || chosen.isPresent()) {
            return chosen.stream().toList();
        }
        try (Stream<Path> files = Files.list(Platform.serverRegistry(home))) {
            return files.sorted()
                    .flatMap(file -> read(file).stream())
                    .filter(each -> each.holds().isEmpty() && each.isAlive())
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    /**
     * The entry that a data directory names by its process id, if the entry names that directory
     * too.
     */
    static Optional<RunningServer> of(Path home, Path data) {
        return read(data.resolve("server.json"))
                .flatMap(claimed ->
                        read(Platform.serverRegistry(home).resolve(claimed.pid() + ".json")))
                .filter(registered -> registered.uses(data));
    }

    private boolean uses(Path directory) {
        try {
            return Files.isSameFile(Path.of(data), directory);
        } catch (IOException _) {
            return false;
        }
    }

    private boolean isAlive() {
        return ProcessHandle.of(pid).isPresent();
    }

    private static Optional<RunningServer> read(Path file) {
        try {
            // A link to a device would block, or consume the standard input.
            return Files.isRegularFile(file)
                    ? Optional.ofNullable(Json.MAPPER.readValue(file, RunningServer.class))
                    : Optional.empty();
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }
}
