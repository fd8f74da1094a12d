package dev.hedgerow.cli.analytics;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Schema;
import dev.hedgerow.cli.command.RowCommands;
import dev.hedgerow.cli.imports.TemporaryFolder;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.Load;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.schema.Schemas;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Spools the values of an analysis to a file, and writes them to its branch. A typed graph gets
 * them as one load. A load would replace all properties in an open graph, so that gets them by
 * Cypher, in batches.
 */
final class ResultBranch {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int BATCH = 10_000;

    private final HedgerowClient server;
    private final GraphClient graph;
    private final Analysis analysis;
    private final String branch;
    private final String property;
    private final ProgressBar bar;
    private final Map<String, Schema.NodeType> types = new LinkedHashMap<>();
    private long nodes;

    ResultBranch(
            HedgerowClient server,
            Analysis analysis,
            String branch,
            String property,
            ProgressBar bar) {
        this.server = server;
        this.graph = server.graph(analysis.graph());
        this.analysis = analysis;
        this.branch = branch;
        this.property = property;
        this.bar = bar;
    }

    /** Returns the number of nodes. */
    long fill(Engine engine) throws IOException {
        try (var folder = new TemporaryFolder()) {
            Path file = folder.path().resolve("results.jsonl");
            try (Writer out = Files.newBufferedWriter(file)) {
                engine.compute(
                        analysis,
                        (type, key, value) -> {
                            out.write(
                                    JSON.writeValueAsString(
                                                    analysis.schema().open()
                                                            ? List.of(key.getFirst(), value)
                                                            : row(type, key, value))
                                            + "\n");
                            if (++nodes % BATCH == 0) {
                                bar.show("computing", nodes, 0, "%,d nodes".formatted(nodes));
                            }
                        });
            }
            String message = "analyze: %s of %s".formatted(property, analysis.schema().commit());
            if (analysis.schema().open()) {
                set(file, message);
            } else if (nodes > 0) {
                declare();
                graph.load(
                        new Load(branch, List.of(), List.of(), List.of(file), message, null),
                        RowCommands.listener(bar));
            }
            return nodes;
        }
    }

    private Map<String, Object> row(String type, List<Object> key, Number value) {
        List<String> names = types.computeIfAbsent(type, this::checked).key();
        var data = new LinkedHashMap<String, Object>(Map.of(property, value));
        for (int i = 0; i < names.size(); i++) {
            data.put(names.get(i), key.get(i));
        }
        return names.isEmpty()
                ? Map.of("op", "update", "type", type, "id", key.getFirst(), "data", data)
                : Map.of("op", "update", "type", type, "data", data);
    }

    private Schema.NodeType checked(String name) {
        Schema.NodeType type =
                analysis.schema().nodes().stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        if (type.key().contains(property)
                || existing(type)
                        .filter(each -> !each.type().startsWith(analysis.algorithm().type))
                        .isPresent()) {
            throw UsageErrors.of(
                    "Cannot store the results in %s.%s, which is a key or is not of type %s: choose another name with --property"
                            .formatted(name, property, analysis.algorithm().type));
        }
        return type;
    }

    private Optional<Schema.Property> existing(Schema.NodeType type) {
        return type.properties().stream().filter(each -> each.name().equals(property)).findFirst();
    }

    /**
     * Adds the property to the canonical text of the schema, in which each type ends with a line of
     * its own.
     */
    private void declare() {
        var text =
                new StringBuilder(
                        "\n"
                                + Schemas.print(
                                        Schemas.parse(analysis.graph(), analysis.schema().text())));
        for (Schema.NodeType type : types.values()) {
            if (existing(type).isEmpty()) {
                int start = text.indexOf("\nnode " + Schemas.quoted(type.name()) + " ");
                text.insert(
                        text.indexOf("\n}\n", start),
                        "\n" + Schemas.quoted(property) + ": " + analysis.algorithm().type + "?");
            }
        }
        var change =
                new Schema.ChangeSchema(
                        text.toString(),
                        Optional.of(branch),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        Optional<String> operation = graph.applySchema(change).operation().map(Operation::id);
        if (operation.isPresent()
                && !server.operations().watch(operation.get(), _ -> {}).succeeded()) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "Cannot add the property '%s': see %s"
                            .formatted(
                                    property,
                                    ShellWords.cited("hedgerow operation show", operation.get())));
        }
    }

    private void set(Path file, String message) throws IOException {
        String cypher =
                "UNWIND $rows AS row MATCH (n) WHERE elementId(n) = row[0] SET n.%s = row[1]"
                        .formatted(Schemas.quoted(property));
        try (BufferedReader in = Files.newBufferedReader(file)) {
            for (long done = 0; done < nodes; done += BATCH) {
                bar.show("writing", done, nodes, "%,d nodes".formatted(done));
                var rows = new ArrayList<Object>();
                while (rows.size() < Math.min(BATCH, nodes - done)) {
                    rows.add(JSON.readValue(in.readLine(), List.class));
                }
                graph.query(
                        Query.builder(cypher)
                                .at(branch)
                                .parameters(Map.of("rows", rows))
                                .message(message)
                                .timeout(Duration.ofMinutes(5))
                                .build());
            }
        }
    }
}
