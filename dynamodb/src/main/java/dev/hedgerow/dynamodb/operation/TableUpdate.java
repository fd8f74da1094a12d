package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.request.CreateTableRequest;
import dev.hedgerow.dynamodb.request.IndexRequest;
import dev.hedgerow.dynamodb.request.KeyMember;
import dev.hedgerow.dynamodb.request.OnDemandRequest;
import dev.hedgerow.dynamodb.request.TableRequest;
import dev.hedgerow.dynamodb.request.ThroughputRequest;
import dev.hedgerow.dynamodb.request.UpdateTableRequest;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.IndexSchema.Kind;
import dev.hedgerow.dynamodb.schema.KeySchema;
import dev.hedgerow.dynamodb.schema.StreamCatalog;
import dev.hedgerow.dynamodb.schema.StreamDefinition;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TableSchema.State;
import dev.hedgerow.dynamodb.schema.TableSettings;
import dev.hedgerow.dynamodb.schema.Throughput;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.store.Transaction;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Applies the changes of UpdateTable to the definition of a table. */
final class TableUpdate {
    private final Transaction tx;
    private final UpdateTableRequest request;
    private final long nowMillis;

    TableUpdate(Transaction tx, UpdateTableRequest request, long nowMillis) {
        this.tx = tx;
        this.request = request;
        this.nowMillis = nowMillis;
    }

    /**
     * The changed table, in the state UPDATING.
     *
     * @throws dev.hedgerow.dynamodb.error.ApiException if this change is impossible for the table,
     *     or in its present state
     */
    TableSchema apply(TableSchema table) {
        if (table.state() != State.ACTIVE) {
            throw ErrorMessage.TABLE_CHANGING.refusal(word(table.state()), table.name());
        }
        TableSchema changed = units(table);
        TableSettings settings = changed.settings();
        changed =
                changed.with(
                        settings.with(
                                OnDemandRequest.apply(request.maximum, settings.throughput()),
                                settings.onDemandSince()));
        if (request.encryption != null) {
            changed = changed.with(changed.settings().withEncryptionKey(request.encryption.key()));
        }
        changed = stream(changed);
        if (request.deletionProtection != null) {
            changed = changed.with(changed.settings().withProtection(request.deletionProtection));
        }
        if (request.tableClass != null) {
            boolean infrequent = TableRequest.CLASSES.getLast().equals(request.tableClass);
            changed = changed.with(changed.settings().withInfrequentAccess(infrequent));
        }
        for (UpdateTableRequest.IndexUpdate update : request.indexUpdates()) {
            if (update.update != null) {
                changed = updated(changed, update.update);
            }
            if (update.delete != null) {
                changed = deleted(changed, SchemaValidation.require(update.delete.name));
            }
            if (update.create != null) {
                changed = created(changed, update.create);
            }
        }
        if (!request.vectorIndexUpdates().isEmpty()) {
            changed = new VectorIndexUpdates(tx, request).apply(changed);
        }
        checkIndexUnits(changed);
        return changed.with(State.UPDATING);
    }

    private static String word(State state) {
        return switch (state) {
            case CREATING -> "created";
            case DELETING -> "deleted";
            case ACTIVE, UPDATING -> "updated";
        };
    }

    private TableSchema units(TableSchema table) {
        TableSettings settings = table.settings();
        if (request.isOnDemand()) {
            if (settings.onDemand()) {
                return table;
            }
            TableSchema onDemand = table.with(settings.with(Throughput.ON_DEMAND, nowMillis));
            for (IndexSchema index : table.indexes()) {
                onDemand = onDemand.with(index.with(Throughput.ON_DEMAND));
            }
            return onDemand;
        }
        if (request.throughput == null) {
            if (request.billingMode != null && settings.onDemand()) {
                throw ErrorMessage.UPDATE_UNITS_MISSING.refusal();
            }
            return table;
        }
        if (settings.onDemand() && request.billingMode == null) {
            throw ErrorMessage.TABLE_THROUGHPUT_ON_DEMAND.refusal();
        }
        if (settings.onDemand() && !table.indexes(Kind.VECTOR).isEmpty()) {
            throw VectorMessage.STAYS_ON_DEMAND.refusal();
        }
        Throughput requested = request.throughput.units();
        if (requested.equals(settings.throughput()) && request.indexUpdates().isEmpty()) {
            throw ErrorMessage.UPDATE_UNITS_SAME.refusal(requested.reads(), requested.writes());
        }
        return table.with(settings.with(requested, 0));
    }

    /** Checks that each global index of a provisioned table has its own units. */
    private static void checkIndexUnits(TableSchema table) {
        for (IndexSchema index : table.indexes()) {
            if (index.global() && !table.settings().onDemand() && index.throughput().isOnDemand()) {
                throw ErrorMessage.INDEX_NO_THROUGHPUT.refusal(index.name());
            }
        }
    }

    private TableSchema stream(TableSchema table) {
        if (request.stream == null) {
            return table;
        }
        boolean on = table.settings().stream().isPresent();
        if (request.stream.isOn()) {
            if (on) {
                throw ErrorMessage.STREAM_ON.refusal(table.name());
            }
            var view =
                    new StreamDefinition(
                            TableCatalog.nextId(tx), request.stream.wanted(), nowMillis);
            TableSchema streaming = table.with(table.settings().withStream(Optional.of(view)));
            StreamCatalog.open(tx, streaming);
            return streaming;
        }
        if (!on) {
            throw ErrorMessage.STREAM_OFF.refusal(table.name());
        }
        StreamCatalog.close(tx, table);
        return table.with(table.settings().withStream(Optional.empty()));
    }

    private static TableSchema updated(TableSchema table, IndexRequest request) {
        IndexSchema index = global(table, SchemaValidation.require(request.name), "update");
        if (request.throughput == null) {
            return table.with(
                    index.with(OnDemandRequest.apply(request.maximum, index.throughput())));
        }
        if (table.settings().onDemand()) {
            throw ErrorMessage.TABLE_THROUGHPUT_ON_DEMAND.refusal();
        }
        ThroughputRequest units = SchemaValidation.require(request.throughput);
        units.checkBounds();
        Throughput requested = OnDemandRequest.apply(request.maximum, units.units());
        if (requested.equals(index.throughput())) {
            throw ErrorMessage.UPDATE_INDEX_UNITS_SAME.refusal(
                    requested.reads(), requested.writes(), index.name());
        }
        return table.with(index.with(requested));
    }

    private static TableSchema deleted(TableSchema table, String name) {
        IndexSchema index = global(table, name, "delete");
        boolean other =
                table.indexes().stream()
                        .anyMatch(each ->
                                each.state() != IndexSchema.State.ACTIVE
                                        && !each.name().equals(name));
        if (other) {
            throw ErrorMessage.UPDATE_ONE_INDEX.refusal();
        }
        return table.with(index.with(IndexSchema.State.DELETING));
    }

    private static IndexSchema global(TableSchema table, String name, String act) {
        IndexSchema index =
                table.index(name)
                        .filter(found -> found.kind() != Kind.VECTOR)
                        .orElseThrow(() ->
                                ErrorMessage.UPDATE_INDEX_UNKNOWN.refusal(name, table.name()));
        if (!index.global()) {
            throw ErrorMessage.UPDATE_INDEX_LOCAL.refusal(act, name);
        }
        return index;
    }

    private TableSchema created(TableSchema table, IndexRequest requested) {
        if (table.index(SchemaValidation.require(requested.name)).isPresent()) {
            throw ErrorMessage.UPDATE_INDEX_EXISTS.refusal();
        }
        if (table.indexes().stream().anyMatch(i -> i.state() != IndexSchema.State.ACTIVE)) {
            throw ErrorMessage.UPDATE_ONE_INDEX.refusal();
        }
        if (table.indexes(Kind.GLOBAL).size() >= CreateTableRequest.GLOBAL_MAX) {
            throw ErrorMessage.UPDATE_INDEXES_TOO_MANY.refusal(CreateTableRequest.GLOBAL_MAX);
        }
        Map<String, Type> types = definitions(table, request);
        requested.checkVectors(table.indexes(Kind.VECTOR), types);
        requested.check(types.keySet(), new LinkedHashSet<>(), KeySchema.PARTS_MAX);
        requested.checkThroughput(!table.settings().onDemand());
        return table.with(
                requested.schema(
                        TableCatalog.nextPlace(tx), true, types, IndexSchema.State.CREATING));
    }

    /** The attributes that the request defines. Those that the table has keep their types. */
    static Map<String, Type> definitions(TableSchema table, UpdateTableRequest request) {
        Map<String, Type> types =
                KeyMember.types(request.definitions == null ? List.of() : request.definitions);
        Map<String, Type> known = table.keyTypes();
        types.replaceAll((name, type) -> known.getOrDefault(name, type));
        return types;
    }
}
