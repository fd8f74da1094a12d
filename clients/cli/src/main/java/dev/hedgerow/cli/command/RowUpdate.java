package dev.hedgerow.cli.command;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.Schema;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.query.Arguments;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.SchemaAdvice;
import dev.hedgerow.kernel.SpellingSuggester;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sets properties of all rows that match property values, as one commit. It finds the rows first
 * and writes them with their versions, so it never overwrites a concurrent change.
 */
final class RowUpdate {
    private static final int PAGE = 1_000;
    private static final int ATTEMPTS = 5;

    private final GraphClient calls;
    private final String branch;
    private final String type;
    private final List<String> where;
    private final List<String> set;
    private final Map<String, List<String>> keys = new LinkedHashMap<>();
    private final Map<String, List<Schema.Property>> properties = new LinkedHashMap<>();

    /**
     * @param where {@code NAME=VALUE} pairs that select rows
     * @param set {@code NAME=VALUE} pairs to write
     */
    RowUpdate(GraphClient calls, String branch, String type, List<String> where, List<String> set) {
        this.calls = calls;
        this.branch = branch;
        this.type = type;
        this.where = where;
        this.set = set;
    }

    /**
     * Finds the rows and writes them.
     *
     * @param load sends a file of rows
     * @return empty if no row matches
     */
    Optional<WriteResult> run(Function<Path, WriteResult> load) throws IOException {
        Schema schema = calls.schema(Optional.of(branch));
        schema.nodes().forEach(node -> learn(node.name(), node.key(), node.properties()));
        schema.edges().forEach(edge -> learn(edge.name(), edge.key(), edge.properties()));
        // the conditions apply to all pairs of an edge type
        properties.computeIfAbsent(
                type,
                _ ->
                        schema.edges().stream()
                                .filter(edge -> edge.relationshipType().equals(type))
                                .flatMap(edge -> edge.properties().stream())
                                .toList());
        checkNames(schema.graph());
        Path file = Files.createTempFile("hedgerow-update-", ".jsonl");
        try {
            for (int attempt = 1; ; attempt++) {
                if (write(file) == 0) {
                    return Optional.empty();
                }
                try {
                    return Optional.of(load.apply(file));
                } catch (ClientException e) {
                    boolean moved = e.failure().equals(Optional.of(Failure.PRECONDITION_FAILED));
                    if (!moved || attempt == ATTEMPTS) {
                        throw withoutPlaces(e);
                    }
                }
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Names the problems without their places, which are lines of the temporary file. */
    private static ClientException withoutPlaces(ClientException exception) {
        if (exception.violations().isEmpty()) {
            return exception;
        }
        String problems =
                exception.violations().stream()
                        .map(each ->
                                each.fix().isEmpty()
                                        ? each.problem()
                                        : each.problem() + " (" + each.fix() + ")")
                        .distinct()
                        .collect(Collectors.joining("; "));
        return ClientException.local(
                exception.failure().orElse(Failure.INTERNAL),
                "Nothing was changed: " + problems,
                exception);
    }

    /** Fails for a property that the type does not have, also if no row has the values. */
    private void checkNames(String graph) {
        List<String> known =
                properties.getOrDefault(type, List.of()).stream()
                        .map(Schema.Property::name)
                        .toList();
        for (String name : Arguments.values(set).keySet()) {
            if (!known.isEmpty() && !known.contains(name)) {
                String command = SchemaAdvice.addProperty(type, name, SchemaAdvice.ANY_VALUE);
                String message =
                        "%s has no property '%s': %s (to add it, use %s)"
                                .formatted(type, name, SpellingSuggester.fix(name, known), command);
                throw UsageErrors.of(SchemaAdvice.addressed(message, graph, branch));
            }
        }
    }

    private void learn(String name, List<String> key, List<Schema.Property> all) {
        keys.put(name, key);
        properties.put(name, all);
    }

    /** Writes the matching rows of one commit to the file and returns their number. */
    private long write(Path file) throws IOException {
        long rows = 0;
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            Map<String, @Nullable Object> requested = values(type, where);
            String at = calls.headAddress(branch);
            Optional<Map<String, @Nullable Object>> after = Optional.empty();
            do {
                FindResult.Page page =
                        calls.find(
                                new FindResult.FindRequest(
                                        type,
                                        Optional.of(requested),
                                        Optional.of(at),
                                        Optional.of(PAGE),
                                        after));
                for (FindResult.Row row : page.rows()) {
                    out.write(JsonMapper.shared().writeValueAsString(op(row)));
                    out.write('\n');
                    rows++;
                }
                at = page.commit();
                after = page.next();
            } while (after.isPresent());
        }
        return rows;
    }

    private Map<String, @Nullable Object> op(FindResult.Row row) {
        Map<String, @Nullable Object> op = new LinkedHashMap<>();
        op.put("op", "update");
        String name = row.type().or(row::edge).orElseThrow();
        if (row.edge().isPresent()) {
            op.put("edge", name);
            op.put("from", row.from());
            op.put("to", row.to());
        } else {
            op.put("type", name);
        }
        op.put("ifVersion", row.version());
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        List<String> key = keys.getOrDefault(name, List.of());
        key.forEach(property -> data.put(property, row.properties().get(property)));
        if (key.isEmpty() && row.key() != null) {
            op.put("id", row.key());
        }
        values(name, set)
                .forEach((property, value) -> {
                    if (key.contains(property)) {
                        throw UsageErrors.of(
                                "%s is the key of %s and cannot change: insert new rows, and delete the old"
                                        .formatted(property, name));
                    }
                    data.put(property, value);
                });
        op.put("data", data);
        return op;
    }

    /** Parses values as JSON, or else as text. The value of a text property is always text. */
    private Map<String, @Nullable Object> values(String of, List<String> texts) {
        Map<String, @Nullable Object> values = Arguments.values(texts);
        for (String text : texts) {
            String name = text.substring(0, text.indexOf('='));
            boolean isText =
                    properties.getOrDefault(of, List.of()).stream()
                            .anyMatch(p -> p.name().equals(name) && p.type().equals("String"));
            if (isText && values.get(name) != null && !(values.get(name) instanceof String)) {
                values.put(name, text.substring(name.length() + 1));
            }
        }
        return values;
    }
}
