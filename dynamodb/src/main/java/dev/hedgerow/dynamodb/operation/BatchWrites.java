package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.ParallelTransactions;
import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.TableResolver;
import dev.hedgerow.dynamodb.access.WriteExecutor;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.Capacity;
import dev.hedgerow.dynamodb.item.CapacityReport;
import dev.hedgerow.dynamodb.item.ItemChange;
import dev.hedgerow.dynamodb.item.ItemChange.WriteKind;
import dev.hedgerow.dynamodb.item.ItemCollections;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.ItemWriter;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.Parameters;
import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.Attributes;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.dynamodb.wire.RequestEcho;
import dev.hedgerow.dynamodb.wire.ValueLayer;
import dev.hedgerow.dynamodb.wire.ValueWriter;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Implements BatchWriteItem. Each item has its own transaction, and they run in parallel. */
public final class BatchWrites {
    static final int WRITES_MAX = 25;

    private final ReadExecutor readExecutor;
    private final ParallelTransactions parallelTransactions;

    public BatchWrites(
            ReadExecutor readExecutor, WriteExecutor writeExecutor, Environment environment) {
        this.readExecutor = readExecutor;
        this.parallelTransactions = new ParallelTransactions(writeExecutor, environment);
    }

    /** The parameters of the request. */
    private static final class Batch {
        private @Nullable Map<String, List<WriteRequest>> items;
        private @Nullable String returnConsumedCapacity;
        private @Nullable String returnItemCollectionMetrics;

        static Batch read(byte[] body) {
            var batch = new Batch();
            JsonInput.read(
                    body,
                    ValueLayer.OLDER,
                    (name, input) -> {
                        switch (name) {
                            case "RequestItems" ->
                                    batch.items =
                                            input.map(() ->
                                                    input.list(() -> WriteRequest.read(input)));
                            case "ReturnConsumedCapacity" ->
                                    batch.returnConsumedCapacity = input.string();
                            case "ReturnItemCollectionMetrics" ->
                                    batch.returnItemCollectionMetrics = input.string();
                            default -> input.skip();
                        }
                    });
            return batch;
        }
    }

    /** A parsed put or delete. */
    private static final class WriteRequest {
        private @Nullable Parameters put;
        private @Nullable Parameters delete;

        static WriteRequest read(JsonInput input) {
            var request = new WriteRequest();
            input.structure((name, member) -> {
                switch (name) {
                    case "PutRequest" -> request.put = Parameters.read(member);
                    case "DeleteRequest" -> request.delete = Parameters.read(member);
                    default -> member.skip();
                }
            });
            return request;
        }

        String shown() {
            return "WriteRequest(putRequest="
                    + (put == null ? "null" : "PutRequest(item=" + names(put.item) + ')')
                    + ", deleteRequest="
                    + (delete == null ? "null" : "DeleteRequest(key=" + names(delete.key) + ')')
                    + ')';
        }

        private static String names(@Nullable Attributes attributes) {
            return attributes == null
                    ? "null"
                    : attributes.names().stream()
                            .map(name -> name + "=...")
                            .collect(Collectors.joining(", ", "{", "}"));
        }
    }

    public byte[] write(byte[] body) {
        Batch batch = Batch.read(body);
        List<ItemChange> changes = changes(batch);
        Map<String, TableSchema> tables =
                readExecutor.read(tableResolver -> checked(tableResolver, changes));
        var capacities = new LinkedHashMap<String, Capacity>();
        var functions = new ArrayList<BiFunction<Transaction, TableResolver, Capacity>>();
        for (ItemChange change : changes) {
            capacities.computeIfAbsent(change.table(), Capacity::new);
            // the size of the replaced item is only needed for the units
            boolean before = CapacityReport.of(batch.returnConsumedCapacity) != CapacityReport.NONE;
            functions.add((tx, tableResolver) -> apply(tx, tableResolver, change, before));
        }
        List<ItemChange> unprocessed = new ArrayList<>();
        List<ParallelTransactions.Result<Capacity>> results =
                parallelTransactions.transact(functions);
        for (int i = 0; i < results.size(); i++) {
            ParallelTransactions.Result<Capacity> result = results.get(i);
            if (result.failure().isEmpty()) {
                SchemaValidation.require(capacities.get(changes.get(i).table()))
                        .add(result.value().orElseThrow());
            } else if (isTransient(result.failure().get())) {
                unprocessed.add(changes.get(i));
            } else {
                throw result.failure().get();
            }
        }
        if (unprocessed.size() == changes.size()) {
            throw results.getFirst().failure().orElseThrow();
        }
        return written(batch, changes, tables, unprocessed, capacities);
    }

    private static Capacity apply(
            Transaction tx, TableResolver tableResolver, ItemChange change, boolean before) {
        TableSchema table = tableResolver.requireActive(change.table());
        var capacity = new Capacity(table.name());
        ItemWriter.apply(tx, table, change, before, capacity);
        return capacity;
    }

    /** Whether a retry can help and does no harm. */
    private static boolean isTransient(RuntimeException failure) {
        return failure instanceof HedgerowException hedgerow
                && (hedgerow.failure().kind() == Failure.Kind.UNAVAILABLE
                        || hedgerow.failure() == Failure.TRANSACTION_CONFLICT);
    }

    /** The requests like AWS shows them, as Java objects, but without their values. */
    private static String shown(Map<String, List<WriteRequest>> requests) {
        return RequestEcho.shortened(
                requests.entrySet().stream()
                        .map(table ->
                                table.getKey()
                                        + '='
                                        + table.getValue().stream()
                                                .map(WriteRequest::shown)
                                                .toList())
                        .collect(Collectors.joining(", ", "{", "}")));
    }

    private static List<ItemChange> changes(Batch batch) {
        Map<String, List<WriteRequest>> requests = batch.items;
        new ParameterValidation()
                .oneOf(
                        "returnConsumedCapacity",
                        batch.returnConsumedCapacity,
                        ParameterValidation.CAPACITY)
                .oneOf(
                        "returnItemCollectionMetrics",
                        batch.returnItemCollectionMetrics,
                        ParameterValidation.METRICS)
                .notNull("requestItems", requests)
                .found(
                        requests != null
                                && !requests.keySet().stream()
                                        .allMatch(ParameterValidation::isTable),
                        ErrorMessage.BATCH_NAME,
                        requests == null ? "" : shown(requests))
                .check();
        var changes = new ArrayList<ItemChange>();
        if (requests == null || requests.isEmpty()) {
            throw ErrorMessage.BATCH_WRITE_EMPTY.refusal();
        }
        for (var table : requests.entrySet()) {
            if (table.getValue().isEmpty() || table.getValue().size() > WRITES_MAX) {
                throw ErrorMessage.BATCH_WRITE_COUNT.refusal(
                        table.getKey(), table.getValue().isEmpty() ? "" : "...");
            }
        }
        for (var table : requests.entrySet()) {
            for (WriteRequest request : table.getValue()) {
                changes.add(change(table.getKey(), request));
            }
        }
        if (changes.size() > WRITES_MAX) {
            throw ErrorMessage.BATCH_TOO_MANY.refusal("BatchWriteItem");
        }
        return changes;
    }

    private static ItemChange change(String table, WriteRequest request) {
        if ((request.put == null) == (request.delete == null)) {
            throw ErrorMessage.VALUE_TWO_TYPES.refusal();
        }
        boolean put = request.put != null;
        Parameters parameters = SchemaValidation.require(put ? request.put : request.delete);
        Attributes given = put ? parameters.item : parameters.key;
        if (given == null) {
            new ParameterValidation()
                    .notNull(
                            "requestItems."
                                    + table
                                    + ".member."
                                    + (put ? "putRequest.item" : "deleteRequest.key"),
                            null)
                    .check();
        }
        Map<String, Value> attributes = SchemaValidation.require(given).values();
        if (put) {
            SchemaValidation.stored(attributes, ErrorMessage.ITEM_SIZE);
        }
        return new ItemChange(
                put ? WriteKind.PUT : WriteKind.DELETE,
                table,
                attributes,
                Optional.empty(),
                Optional.empty(),
                false,
                0);
    }

    private static Map<String, TableSchema> checked(
            TableResolver tableResolver, List<ItemChange> changes) {
        var tables = new LinkedHashMap<String, TableSchema>();
        Set<Key> keys = new HashSet<>();
        for (ItemChange change : changes) {
            TableSchema table =
                    tables.computeIfAbsent(change.table(), tableResolver::requireActive);
            for (KeyAttribute part : table.keys().all()) {
                Value value = change.attributes().get(part.name());
                // a batch has the same message for puts and deletes
                if (value != null && value.type() != part.type()) {
                    throw ErrorMessage.KEY_MISMATCH.refusal();
                }
            }
            ItemWriter.check(table, change);
            if (!keys.add(ItemKeys.item(table, change.attributes()))) {
                throw ErrorMessage.BATCH_TWICE.refusal();
            }
        }
        return tables;
    }

    private static byte[] written(
            Batch batch,
            List<ItemChange> changes,
            Map<String, TableSchema> tables,
            List<ItemChange> unprocessed,
            Map<String, Capacity> capacities) {
        return JsonOutput.object(out -> {
            out.writeName("UnprocessedItems");
            out.writeStartObject();
            for (String table : tables.keySet()) {
                var left =
                        unprocessed.stream()
                                .filter(change -> change.table().equals(table))
                                .toList();
                if (!left.isEmpty()) {
                    out.writeName(table);
                    out.writeStartArray();
                    left.forEach(change -> writeRequest(out, change));
                    out.writeEndArray();
                }
            }
            out.writeEndObject();
            if ("SIZE".equals(batch.returnItemCollectionMetrics)) {
                ItemCollections.writeAll(out, changes, tables);
            }
            Capacity.writeAll(out, batch.returnConsumedCapacity, capacities.values(), false);
        });
    }

    private static void writeRequest(JsonGenerator out, ItemChange change) {
        boolean put = change.act() == WriteKind.PUT;
        out.writeStartObject();
        out.writeName(put ? "PutRequest" : "DeleteRequest");
        out.writeStartObject();
        out.writeName(put ? "Item" : "Key");
        new ValueWriter(out).attributes(change.attributes());
        out.writeEndObject();
        out.writeEndObject();
    }
}
