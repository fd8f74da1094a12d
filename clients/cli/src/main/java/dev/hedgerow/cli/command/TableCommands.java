package dev.hedgerow.cli.command;

import dev.hedgerow.api.Operation;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.JsonOutput;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The commands {@code table list|describe|scan|get|put|delete} for tables of the DynamoDB API. */
@Command(name = "table")
public final class TableCommands {
    private static final int NOTHING_FOUND = 3;

    private final Session session;

    public TableCommands(Session session) {
        this.session = session;
    }

    private JsonNode ask(String operation, Map<String, ?> request) {
        return session.server().tables().ask(operation, request);
    }

    @Command(name = "list")
    int list() {
        var names = new ArrayList<String>();
        Optional<String> after = Optional.empty();
        do {
            Map<String, String> request =
                    after.map(name -> Map.of("ExclusiveStartTableName", name)).orElse(Map.of());
            JsonNode page = ask("ListTables", request);
            page.path("TableNames").forEach(name -> names.add(name.asString()));
            after = text(page, "LastEvaluatedTableName");
        } while (after.isPresent());
        return session.answer(
                Map.of("tables", names),
                _ -> {
                    if (names.isEmpty()) {
                        session.print("There are no tables.");
                    }
                    names.forEach(session::print);
                });
    }

    @Command(name = "show")
    int describe(@Parameters(paramLabel = "TABLE") String name) {
        JsonNode table = ask("DescribeTable", Map.of("TableName", name)).path("Table");
        return session.answer(
                table,
                found -> {
                    session.print(
                            "%s  %s  keys %s"
                                    .formatted(
                                            found.path("TableName").asString(),
                                            found.path("TableStatus").asString(),
                                            keys(found)));
                    Table indexes = Table.of("INDEX", "KIND", "KEYS", "PROJECTS", "STATE");
                    for (String kind : List.of("Local", "Global")) {
                        for (JsonNode index : found.path(kind + "SecondaryIndexes")) {
                            indexes.row(
                                    index.path("IndexName").asString(),
                                    kind.toLowerCase(Locale.ROOT),
                                    keys(index),
                                    index.at("/Projection/ProjectionType").asString(),
                                    index.path("IndexStatus").asString(""));
                        }
                    }
                    session.table(indexes, "It has no indexes.");
                    Optional<Operation> last = session.server().tables().lastOperation(name);
                    if (last.isPresent()) {
                        session.print("Last operation: " + OperationCommands.summary(last));
                    }
                });
    }

    private static String keys(JsonNode of) {
        var keys = new ArrayList<String>();
        of.path("KeySchema").forEach(key -> keys.add(key.path("AttributeName").asString()));
        return String.join(", ", keys);
    }

    @Command(name = "scan")
    int scan(
            @Parameters(paramLabel = "TABLE") String name,
            @Option(names = "--index", paramLabel = "INDEX") Optional<String> index,
            @Option(names = "--filter", paramLabel = "EXPRESSION") Optional<String> filter,
            @Option(names = "--values", paramLabel = "JSON") Optional<String> values,
            @Option(names = "--names", paramLabel = "JSON") Optional<String> names,
            @Option(names = "--limit", paramLabel = "N") Optional<Long> limit)
            throws IOException {
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("TableName", name);
        index.ifPresent(text -> request.put("IndexName", text));
        filter.ifPresent(text -> request.put("FilterExpression", text));
        values.ifPresent(text -> request.put("ExpressionAttributeValues", json(text)));
        names.ifPresent(text -> request.put("ExpressionAttributeNames", json(text)));
        long max = limit.orElse(Long.MAX_VALUE);
        if (max < 1) {
            throw UsageErrors.of("--limit must be at least 1, got " + max);
        }
        long printed = 0;
        JsonNode start = null;
        do {
            if (start != null) {
                request.put("ExclusiveStartKey", start);
            }
            JsonNode page = ask("Scan", request);
            for (JsonNode item : page.path("Items")) {
                if (printed == max) {
                    break;
                }
                printed++;
                session.print(item.toString());
            }
            session.terminal().check();
            start = page.get("LastEvaluatedKey");
        } while (start != null && printed < max);
        session.terminal().err().println(TextFormat.plural(printed, "item") + " of " + name);
        return 0;
    }

    @Command(name = "get")
    int get(
            @Parameters(paramLabel = "TABLE") String name,
            @Parameters(paramLabel = "KEY") String key) {
        Map<String, ?> request =
                Map.of("TableName", name, "Key", json(key), "ConsistentRead", true);
        JsonNode item = ask("GetItem", request).get("Item");
        if (item == null) {
            session.terminal().err().println("hedgerow: %s has no such item".formatted(name));
            return NOTHING_FOUND;
        }
        return session.answer(item, found -> session.print(found.toString()));
    }

    @Command(name = "put")
    int put(
            @Parameters(paramLabel = "TABLE") String name,
            @Parameters(paramLabel = "ITEM") String item)
            throws IOException {
        List<String> items =
                item.equals("-")
                        ? InputFiles.standard().lines().filter(line -> !line.isBlank()).toList()
                        : List.of(item);
        for (String each : items) {
            var _ = ask("PutItem", Map.of("TableName", name, "Item", json(each)));
        }
        return session.answer(
                Map.of("put", items.size()),
                _ ->
                        session.print(
                                "Put %s into %s"
                                        .formatted(TextFormat.plural(items.size(), "item"), name)));
    }

    @Command(name = "delete")
    int delete(
            @Parameters(paramLabel = "TABLE") String name,
            @Parameters(paramLabel = "KEY", arity = "0..1") Optional<String> key,
            @Option(names = "--whole") boolean whole,
            @Option(names = "--yes") boolean yes)
            throws IOException {
        if (whole == key.isPresent()) {
            throw UsageErrors.of("Specify either an item key, or --whole to delete the table");
        }
        if (whole) {
            if (!yes && !Confirmation.given(session, name, "all its items")) {
                return 1;
            }
            JsonNode table = ask("DeleteTable", Map.of("TableName", name)).path("TableDescription");
            return session.answer(table, _ -> session.print("%s is being deleted".formatted(name)));
        }
        Map<String, ?> request =
                Map.of(
                        "TableName",
                        name,
                        "Key",
                        json(key.orElseThrow()),
                        "ReturnValues",
                        "ALL_OLD");
        JsonNode old = ask("DeleteItem", request).get("Attributes");
        return session.answer(
                Map.of("deleted", old != null),
                _ ->
                        session.print(
                                old == null
                                        ? "%s had no such item".formatted(name)
                                        : "Deleted from %s: %s".formatted(name, old)));
    }

    private static Optional<String> text(JsonNode of, String name) {
        return Optional.ofNullable(of.get(name)).map(JsonNode::asString);
    }

    private static JsonNode json(String text) {
        try {
            return JsonOutput.MAPPER.readTree(text);
        } catch (JacksonException e) {
            throw UsageErrors.of("Invalid JSON '%s': %s".formatted(text, e.getOriginalMessage()));
        }
    }
}
