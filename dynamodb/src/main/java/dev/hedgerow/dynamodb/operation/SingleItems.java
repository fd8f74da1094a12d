package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.TableResolver;
import dev.hedgerow.dynamodb.access.WriteExecutor;
import dev.hedgerow.dynamodb.expression.ExpressionKind;
import dev.hedgerow.dynamodb.expression.Expressions;
import dev.hedgerow.dynamodb.expression.ItemView;
import dev.hedgerow.dynamodb.expression.Projection;
import dev.hedgerow.dynamodb.item.Capacity;
import dev.hedgerow.dynamodb.item.CapacityReport;
import dev.hedgerow.dynamodb.item.ItemChange;
import dev.hedgerow.dynamodb.item.ItemChange.WriteKind;
import dev.hedgerow.dynamodb.item.ItemCollections;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.ItemWriter;
import dev.hedgerow.dynamodb.item.ItemWriter.WriteResult;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.request.ExpressionParameters;
import dev.hedgerow.dynamodb.request.LegacyParameters;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.Parameters;
import dev.hedgerow.dynamodb.request.WriteRequestParser;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.dynamodb.wire.ValueWriter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;

/** Implements GetItem, PutItem, UpdateItem and DeleteItem. */
public final class SingleItems {
    private final ReadExecutor readExecutor;
    private final WriteExecutor writeExecutor;
    private final Expressions expressions;
    private final WriteRequestParser requests;

    public SingleItems(
            ReadExecutor readExecutor, WriteExecutor writeExecutor, Expressions expressions) {
        this.readExecutor = readExecutor;
        this.writeExecutor = writeExecutor;
        this.expressions = expressions;
        this.requests = new WriteRequestParser(expressions);
    }

    public byte[] get(byte[] body) {
        return readExecutor.read(getting(body));
    }

    /**
     * The same without blocking.
     *
     * @throws dev.hedgerow.store.WouldBlockException as {@link ReadExecutor#readInMemory}
     */
    public byte[] getInMemory(byte[] body) {
        return readExecutor.readInMemory(getting(body));
    }

    private Function<TableResolver, byte[]> getting(byte[] body) {
        Parameters p = Parameters.read(body);
        ParameterValidation.tableGiven(p.tableName);
        new ParameterValidation()
                .oneOf(
                        "returnConsumedCapacity",
                        p.returnConsumedCapacity,
                        ParameterValidation.CAPACITY)
                .notNull("tableName", p.tableName)
                .tableName("tableName", p.tableName)
                .notNull("key", p.key)
                .length("attributesToGet", p.attributesToGet, 1, 255)
                .check();
        var expression =
                new ExpressionParameters(p, expressions, List.of(ExpressionKind.PROJECTION));
        expression.checkTogether(
                p.attributesToGet == null ? List.of() : List.of("AttributesToGet"), false);
        Map<String, Value> keyValues = SchemaValidation.require(p.key).values();
        Optional<Projection> legacy =
                Optional.ofNullable(p.attributesToGet).map(LegacyParameters::projection);
        Optional<Projection> projection = expression.projection().or(() -> legacy);
        expression.checkAllUsed();
        return tableResolver -> {
            TableSchema table = tableResolver.requireActive(p.table());
            SchemaValidation.lookupKey(table, keyValues);
            projection.ifPresent(paths -> SchemaValidation.projection(table, paths));
            Key key = ItemKeys.item(table, keyValues);
            return got(
                    p,
                    table,
                    projection,
                    tableResolver.reader().get(key).map(entry -> new StoredItem(entry.value())));
        };
    }

    private static byte[] got(
            Parameters p,
            TableSchema table,
            Optional<Projection> projection,
            Optional<StoredItem> item) {
        return JsonOutput.object(out -> {
            if (item.isPresent()) {
                out.writeName("Item");
                write(out, item.get(), projection);
            }
            if (p.capacityReport() != CapacityReport.NONE) {
                var capacity = new Capacity(p.table());
                double units = Capacity.read(item.map(table::countedSize).orElse(0));
                capacity.addRead(p.isConsistent() ? units : units / 2);
                out.writeName("ConsumedCapacity");
                capacity.write(out, p.capacityReport(), false);
            }
        });
    }

    static void write(JsonGenerator out, StoredItem item, Optional<Projection> projection) {
        if (projection.isPresent()) {
            new ValueWriter(out).attributes(projection.get().of(ItemView.of(item)));
        } else {
            new ValueWriter(out).item(item);
        }
    }

    public byte[] change(WriteKind writeKind, byte[] body) {
        return writeExecutor.changeItems(changing(writeKind, body));
    }

    /** The same without blocking; see {@link WriteExecutor#begin}. */
    public void beginChange(
            WriteKind writeKind, byte[] body, Consumer<Store.AsyncOutcome<byte[]>> callback) {
        writeExecutor.begin(changing(writeKind, body), callback);
    }

    private BiFunction<Transaction, TableResolver, byte[]> changing(
            WriteKind writeKind, byte[] body) {
        Parameters p = Parameters.read(body);
        ItemChange change = requests.single(writeKind, p);
        String requested = p.returnValues == null ? "NONE" : p.returnValues;
        boolean before = requested.endsWith("_OLD") || p.capacityReport() != CapacityReport.NONE;
        return (tx, tableResolver) -> {
            TableSchema table = tableResolver.requireActive(change.table());
            ItemWriter.check(table, change);
            var capacity = new Capacity(p.table());
            WriteResult writeResult = ItemWriter.apply(tx, table, change, before, capacity);
            return changed(p, table, change, writeResult, capacity);
        };
    }

    private static byte[] changed(
            Parameters p,
            TableSchema table,
            ItemChange change,
            WriteResult writeResult,
            Capacity capacity) {
        return JsonOutput.object(out -> {
            writeAttributes(out, p, change, writeResult);
            if (p.capacityReport() != CapacityReport.NONE) {
                out.writeName("ConsumedCapacity");
                capacity.write(out, p.capacityReport(), false);
            }
            if ("SIZE".equals(p.returnItemCollectionMetrics)) {
                ItemCollections.write(out, table, change.attributes());
            }
        });
    }

    private static void writeAttributes(
            JsonGenerator out, Parameters p, ItemChange change, WriteResult writeResult) {
        Map<String, Value> attributes =
                switch (p.returnValues) {
                    case "ALL_OLD" ->
                            writeResult.before().map(StoredItem::attributes).orElse(Map.of());
                    case "ALL_NEW" -> writeResult.after();
                    case "UPDATED_OLD" ->
                            changedParts(change, writeResult.before().map(ItemView::of));
                    case "UPDATED_NEW" ->
                            changedParts(change, Optional.of(ItemView.of(writeResult.after())));
                    case null, default -> Map.of();
                };
        if (!attributes.isEmpty()) {
            out.writeName("Attributes");
            new ValueWriter(out).attributes(attributes);
        }
    }

    private static Map<String, Value> changedParts(ItemChange change, Optional<ItemView> item) {
        if (change.update().isEmpty() || item.isEmpty()) {
            return Map.of();
        }
        return change.update().get().places().of(item.get());
    }
}
