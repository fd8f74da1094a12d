package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.expression.ExpressionKind;
import dev.hedgerow.dynamodb.expression.Expressions;
import dev.hedgerow.dynamodb.expression.Projection;
import dev.hedgerow.dynamodb.item.Capacity;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.request.ExpressionParameters;
import dev.hedgerow.dynamodb.request.LegacyParameters;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.Parameters;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.Attributes;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.dynamodb.wire.RequestEcho;
import dev.hedgerow.dynamodb.wire.ValueWriter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Implements BatchGetItem. It reads all keys at one timestamp. */
public final class BatchReads {
    static final int KEYS_MAX = 100;

    /** The maximum size of a response. Further keys are returned as unprocessed. */
    static final long ANSWER_MAX = 16L << 20;

    private final ReadExecutor readExecutor;
    private final Expressions expressions;

    public BatchReads(ReadExecutor readExecutor, Expressions expressions) {
        this.readExecutor = readExecutor;
        this.expressions = expressions;
    }

    /** The parameters of the request. */
    private static final class Batch {
        private @Nullable Map<String, GetRequest> items;
        private @Nullable String returnConsumedCapacity;

        static Batch read(byte[] body) {
            var batch = new Batch();
            JsonInput.read(
                    body,
                    (name, input) -> {
                        switch (name) {
                            case "RequestItems" ->
                                    batch.items = input.map(() -> GetRequest.read(input));
                            case "ReturnConsumedCapacity" ->
                                    batch.returnConsumedCapacity = input.string();
                            default -> input.skip();
                        }
                    });
            return batch;
        }
    }

    /** The parsed keys of one table. */
    private static final class GetRequest {
        private final Parameters parameters = new Parameters();
        private @Nullable List<Attributes> keys;

        static GetRequest read(JsonInput input) {
            var request = new GetRequest();
            input.structure((name, member) -> {
                if (name.equals("Keys")) {
                    request.keys = member.list(member::attributes);
                } else {
                    request.parameters.member(name, member);
                }
            });
            return request;
        }
    }

    /** The keys of one table, after the checks that need no table. */
    private record RequestedKeys(
            Parameters parameters,
            List<Map<String, Value>> keys,
            Optional<Projection> projection) {}

    /** The keys that are read from one table. */
    private record FoundKeys(TableSchema table, List<Key> keys) {}

    public byte[] get(byte[] body) {
        Batch batch = Batch.read(body);
        Map<String, RequestedKeys> requested = wanted(batch, body);
        return readExecutor.read(tableResolver -> {
            var items = new LinkedHashMap<String, FoundKeys>();
            for (var each : requested.entrySet()) {
                TableSchema table = tableResolver.requireActive(each.getKey());
                var keys = new ArrayList<Key>();
                for (Map<String, Value> key : each.getValue().keys()) {
                    SchemaValidation.lookupKey(table, key);
                    keys.add(ItemKeys.item(table, key));
                }
                each.getValue()
                        .projection()
                        .ifPresent(paths -> SchemaValidation.projection(table, paths));
                items.put(each.getKey(), new FoundKeys(table, keys));
            }
            return got(tableResolver.reader(), batch, requested, items);
        });
    }

    private Map<String, RequestedKeys> wanted(Batch batch, byte[] body) {
        Map<String, GetRequest> requests = batch.items;
        if (requests != null && requests.isEmpty()) {
            throw ErrorMessage.BATCH_GET_EMPTY.refusal();
        }
        var parameterValidation = new ParameterValidation().notNull("requestItems", requests);
        if (requests != null) {
            checkTables(parameterValidation, requests, body);
        }
        parameterValidation
                .oneOf(
                        "returnConsumedCapacity",
                        batch.returnConsumedCapacity,
                        ParameterValidation.CAPACITY)
                .check();
        return wanted(SchemaValidation.require(requests));
    }

    private static void checkTables(
            ParameterValidation parameterValidation,
            Map<String, GetRequest> requests,
            byte[] body) {
        if (!requests.keySet().stream().allMatch(ParameterValidation::isTable)) {
            parameterValidation.found(
                    true, ErrorMessage.BATCH_NAME, RequestEcho.json(body, "RequestItems"));
        }
        for (var each : requests.entrySet()) {
            List<Attributes> keys = each.getValue().keys;
            new ParameterValidation()
                    .found(
                            keys != null && keys.size() > KEYS_MAX,
                            ErrorMessage.MEMBER_LONG_NEWER,
                            "RequestItems." + each.getKey() + ".member.Keys",
                            KEYS_MAX)
                    .check();
            String place = "requestItems." + each.getKey() + ".member.keys";
            parameterValidation.notNull(place, keys).length(place, keys, 1, KEYS_MAX);
        }
    }

    /** Checks the requests of all tables. Together they have one kind of projection. */
    private Map<String, RequestedKeys> wanted(Map<String, GetRequest> requests) {
        boolean legacy =
                requests.values().stream().anyMatch(r -> r.parameters.attributesToGet != null);
        boolean newer =
                requests.values().stream().anyMatch(r -> r.parameters.projectionExpression != null);
        if (legacy && newer) {
            throw ErrorMessage.EXPRESSIONS_MIXED.refusal("AttributesToGet", "ProjectionExpression");
        }
        var requested = new LinkedHashMap<String, RequestedKeys>();
        int count = 0;
        for (var each : requests.entrySet()) {
            RequestedKeys table = wanted(each.getValue());
            count += table.keys().size();
            requested.put(each.getKey(), table);
        }
        if (count > KEYS_MAX) {
            throw ErrorMessage.BATCH_TOO_MANY.refusal("BatchGetItem");
        }
        return requested;
    }

    private RequestedKeys wanted(GetRequest request) {
        Parameters p = request.parameters;
        var expression =
                new ExpressionParameters(p, expressions, List.of(ExpressionKind.PROJECTION));
        expression.checkTogether(
                p.attributesToGet == null ? List.of() : List.of("AttributesToGet"), false);
        var keys = new ArrayList<Map<String, Value>>();
        var seen = new HashSet<Map<String, Value>>();
        for (Attributes key : SchemaValidation.require(request.keys)) {
            keys.add(key.values());
            if (!seen.add(keys.getLast())) {
                throw ErrorMessage.BATCH_TWICE.refusal();
            }
        }
        Optional<Projection> legacy =
                Optional.ofNullable(p.attributesToGet).map(LegacyParameters::projection);
        Optional<Projection> projection = expression.projection().or(() -> legacy);
        expression.checkAllUsed();
        return new RequestedKeys(p, keys, projection);
    }

    private static byte[] got(
            Reader reader,
            Batch batch,
            Map<String, RequestedKeys> requested,
            Map<String, FoundKeys> items) {
        var found = new LinkedHashMap<String, List<StoredItem>>();
        var left = new LinkedHashMap<String, List<Map<String, Value>>>();
        var capacities = new ArrayList<Capacity>();
        long bytes = 0;
        for (var table : items.entrySet()) {
            RequestedKeys request = SchemaValidation.require(requested.get(table.getKey()));
            var capacity = new Capacity(table.getKey());
            capacities.add(capacity);
            var stored = new ArrayList<StoredItem>();
            found.put(table.getKey(), stored);
            for (int i = 0; i < table.getValue().keys().size(); i++) {
                if (bytes >= ANSWER_MAX) {
                    left.computeIfAbsent(table.getKey(), _ -> new ArrayList<>())
                            .add(request.keys().get(i));
                    continue;
                }
                Optional<StoredItem> item =
                        reader.get(table.getValue().keys().get(i))
                                .map(entry -> new StoredItem(entry.value()));
                bytes += item.map(StoredItem::size).orElse(0);
                TableSchema schema = table.getValue().table();
                double units = Capacity.read(item.map(schema::countedSize).orElse(0));
                capacity.addRead(request.parameters().isConsistent() ? units : units / 2);
                item.ifPresent(stored::add);
            }
        }
        return JsonOutput.object(out -> {
            writeFound(out, requested, found);
            writeLeft(out, requested, left);
            Capacity.writeAll(out, batch.returnConsumedCapacity, capacities, false);
        });
    }

    private static void writeFound(
            JsonGenerator out,
            Map<String, RequestedKeys> requested,
            Map<String, List<StoredItem>> found) {
        out.writeName("Responses");
        out.writeStartObject();
        for (var table : found.entrySet()) {
            out.writeName(table.getKey());
            out.writeStartArray();
            for (StoredItem item : table.getValue()) {
                SingleItems.write(
                        out,
                        item,
                        SchemaValidation.require(requested.get(table.getKey())).projection());
            }
            out.writeEndArray();
        }
        out.writeEndObject();
    }

    private static void writeLeft(
            JsonGenerator out,
            Map<String, RequestedKeys> requested,
            Map<String, List<Map<String, Value>>> left) {
        out.writeName("UnprocessedKeys");
        out.writeStartObject();
        for (var table : left.entrySet()) {
            Parameters p = SchemaValidation.require(requested.get(table.getKey())).parameters();
            out.writeName(table.getKey());
            out.writeStartObject();
            out.writeName("Keys");
            out.writeStartArray();
            table.getValue().forEach(key -> new ValueWriter(out).attributes(key));
            out.writeEndArray();
            if (p.consistentRead != null) {
                out.writeBooleanProperty("ConsistentRead", p.consistentRead);
            }
            if (p.projectionExpression != null) {
                out.writeStringProperty("ProjectionExpression", p.projectionExpression);
            }
            if (p.names != null) {
                out.writeName("ExpressionAttributeNames");
                out.writeStartObject();
                for (var name : p.names.entrySet()) {
                    out.writeStringProperty(name.getKey(), name.getValue());
                }
                out.writeEndObject();
            }
            out.writeEndObject();
        }
        out.writeEndObject();
    }
}
