package dev.hedgerow.cli.imports;

import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.SourceOptions;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.connectors.Connectors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The options that choose the tables and rows of a database. */
final class DatabaseOptions {
    static final String PASSWORD = SourceOptions.PASSWORD;

    @Option(names = "--tables", paramLabel = "TABLE", split = ",")
    List<String> tables = new ArrayList<>();

    @Option(names = "--mapping", paramLabel = "FILE")
    Optional<Path> file = Optional.empty();

    void requireFor(String input) {
        if ((!tables.isEmpty() || file.isPresent()) && !Connectors.isPostgres(input)) {
            throw UsageErrors.of("--tables and --mapping apply only to postgresql:// URLs");
        }
    }

    Optional<List<Map<String, Object>>> mapping() throws IOException {
        if (file.isEmpty()) {
            return Optional.empty();
        }
        if (!tables.isEmpty()) {
            throw UsageErrors.of("Specify either --tables or --mapping");
        }
        try {
            var json = new JsonMapper();
            String text = InputFiles.text(file.get());
            var type = new TypeReference<List<Map<String, Object>>>() {};
            JsonNode inSource = json.readTree(text).path("mapping");
            return Optional.of(
                    inSource.isArray() && inSource.valueStream().allMatch(JsonNode::isObject)
                            ? json.treeToValue(inSource, type)
                            : json.readValue(text, type));
        } catch (JacksonException e) {
            throw UsageErrors.of(
                    "Mapping file %s must contain a JSON array of tables: %s, in line %d"
                            .formatted(
                                    file.get(),
                                    e.getOriginalMessage(),
                                    e.getLocation().getLineNr()));
        }
    }

    /** Arguments are visible to every user of the machine. */
    static Optional<String> password(Session session, String address) {
        return session.variable(PASSWORD)
                .filter(_ -> Connectors.isPostgres(address) || address.startsWith("jdbc:"));
    }
}
