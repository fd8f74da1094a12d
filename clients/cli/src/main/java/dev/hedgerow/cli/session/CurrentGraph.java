package dev.hedgerow.cli.session;

import dev.hedgerow.kernel.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The graph that {@code .} stands for: {@code HEDGEROW_GRAPH}, or the graph that {@code hedgerow
 * use} has set for the server. The file {@code ~/.hedgerow/graph} has a line {@code URL
 * GRAPH[@BRANCH]} for each server.
 */
public final class CurrentGraph {
    /** The argument that stands for the current graph. */
    static final String SIGN = ".";

    private final Map<String, String> environment;
    private final Supplier<String> server;

    /**
     * @param server the URL of the server
     */
    CurrentGraph(Map<String, String> environment, Supplier<String> server) {
        this.environment = environment;
        this.server = server;
    }

    /** The address of the current graph, {@code GRAPH} or {@code GRAPH@BRANCH}. */
    public Optional<String> address() {
        String given = environment.getOrDefault("HEDGEROW_GRAPH", "").strip();
        if (!given.isEmpty()) {
            return Optional.of(given);
        }
        String prefix = server.get() + " ";
        return lines().stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .findFirst();
    }

    /** Sets the current graph of the server, or none. */
    public void use(Optional<GraphAddress> view) {
        String prefix = server.get() + " ";
        var lines = new ArrayList<String>(lines());
        lines.removeIf(line -> line.startsWith(prefix));
        view.ifPresent(set -> lines.add(prefix + set.address()));
        try {
            Files.createDirectories(file().resolveSibling(""));
            Files.write(file(), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> lines() {
        try {
            return Files.readAllLines(file()).stream().filter(line -> !line.isBlank()).toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private Path file() {
        return Platform.home(environment).resolve(".hedgerow/graph");
    }

    /** The current branch, if the address names its graph alone and so means main instead. */
    Optional<GraphAddress> bypassedBy(GraphAddress given) {
        if (given.at().isPresent()) {
            return Optional.empty();
        }
        return address()
                .filter(current -> current.startsWith(given.graph() + "@"))
                .map(GraphAddress::parse)
                .filter(current -> !current.branch().equals(GraphAddress.MAIN));
    }

    /** The view with {@code .} replaced by the current graph. */
    GraphAddress resolved(GraphAddress graphAddress) {
        if (!graphAddress.graph().equals(SIGN)) {
            return graphAddress;
        }
        GraphAddress current =
                GraphAddress.parse(
                        address()
                                .orElseThrow(() ->
                                        UsageErrors.of(
                                                "There is no current graph: name one, or set it"
                                                        + " with 'hedgerow use GRAPH'")));
        return graphAddress.at().isEmpty()
                ? current
                : new GraphAddress(current.graph(), graphAddress.at());
    }
}
