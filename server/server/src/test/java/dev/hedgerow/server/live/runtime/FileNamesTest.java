package dev.hedgerow.server.live.runtime;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A data directory, an archive and an export can be on a disk of Windows or macOS. */
final class FileNamesTest {
    /** From Microsoft's "Naming Files, Paths, and Namespaces". */
    private static final String RESERVED =
            "(?i)(con|prn|aux|nul|(com|lpt)\\d)(\\..*)?|.*[<>:\"\\\\|?*].*|.*[. ]";

    private static final List<String> NAMES =
            List.of("Shop", "shop", "con", "con_", "nul.x", "shop.");
    private static final List<String> LABELS = List.of("Town", "TOWN", "Aux", "Aux_", "COM1");

    @TempDir private Path folder;

    @Test
    void noNamesDifferOnlyByCaseOrAreReserved() throws IOException {
        try (var server = new LiveServer(folder)) {
            for (String name : NAMES) {
                use(server, name, NAMES.indexOf(name));
            }
            ok(server.ask(server.token(), "PUT", "/v1/imports/i/files/aux.csv", "code\nZ\n"));
            for (String file : List.of("aux.csv", "aux_.csv")) {
                var choices = Map.of("files", Map.of(file, Map.of("type", "Chosen")));
                assertThat(ok(server.post("/v1/imports/i/proposal", choices)).body())
                        .contains("aux_.csv", "node Chosen ");
            }
            assertPortable(folder.toFile());

            for (String name : NAMES) {
                done(server, server.post("/v1/graphs/" + name + "/hibernate", null));
                ok(server.post("/v1/restores", Map.of("graph", name, "name", "of-" + name)));
                assertThat(query(server, "of-" + name, "main", "MATCH (t:Town) RETURN t.name"))
                        .contains("[[\"" + name + "\"]]");
            }
        }
        assertPortable(folder.toFile());
    }

    private static void use(LiveServer server, String name, int number) {
        String graph = "/v1/graphs/" + name;
        boolean isTyped = number % 2 == 0;
        String schema =
                LABELS.stream()
                        .map("node %s { name: String @key }\n"::formatted)
                        .collect(Collectors.joining());
        ok(
                server.post(
                        "/v1/graphs",
                        isTyped ? Map.of("name", name, "schema", schema) : Map.of("name", name)));
        for (String label : LABELS) {
            query(server, name, "main", "CREATE (:%s {name: '%s'})".formatted(label, name));
            if (!isTyped) {
                query(
                        server,
                        name,
                        "main",
                        "CREATE FULLTEXT INDEX %1$s FOR (n:%1$s) ON EACH [n.name]"
                                .formatted(label));
            }
        }
        query(server, name, "main", "CALL db.awaitIndexes(60)");
        for (String branch : List.of("Prn", "prn")) {
            ok(server.post(graph + "/branches", Map.of("name", branch)));
            query(server, name, branch, "CREATE (:Town {name: 'more'})");
        }
        done(server, server.post(graph + "/backups", null));
        done(server, server.post(graph + "/export", Map.of("to", server.files() + "/" + number)));
    }

    private static String query(LiveServer server, String graph, String branch, String cypher) {
        return ok(server.cypher(server.token(), graph, branch, cypher)).body();
    }

    /** Unlike a walk, this does not mind files that the server deletes meanwhile. */
    private static void assertPortable(File folder) {
        List<String> names = List.of(Objects.requireNonNullElse(folder.list(), new String[0]));
        assertThat(names.stream().map(name -> name.toLowerCase(Locale.ROOT)))
                .as("in %s", folder)
                .doesNotHaveDuplicates()
                .noneMatch(name -> name.matches(RESERVED));
        names.forEach(name -> assertPortable(new File(folder, name)));
    }
}
