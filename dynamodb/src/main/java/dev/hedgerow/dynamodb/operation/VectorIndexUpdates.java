package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.request.UpdateTableRequest;
import dev.hedgerow.dynamodb.request.UpdateTableRequest.VectorIndexUpdate;
import dev.hedgerow.dynamodb.request.VectorIndexRequest;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.IndexSchema.Kind;
import dev.hedgerow.dynamodb.schema.IndexSchema.State;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.store.Transaction;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** Applies the changes of vector indexes in UpdateTable. */
final class VectorIndexUpdates {
    private final Transaction tx;
    private final UpdateTableRequest request;

    VectorIndexUpdates(Transaction tx, UpdateTableRequest request) {
        this.tx = tx;
        this.request = request;
    }

    TableSchema apply(TableSchema table) {
        List<VectorIndexUpdate> updates = request.vectorIndexUpdates();
        VectorIndexRequest create = updates.getFirst().create();
        VectorIndexRequest delete = updates.getFirst().delete();
        // an index that is being created can be deleted, and nothing else can change meanwhile
        boolean busy =
                table.indexes().stream()
                        .filter(index -> delete == null || !index.name().equals(delete.name()))
                        .anyMatch(index -> index.state() != State.ACTIVE);
        if (updates.size() > 1 || busy) {
            throw ErrorMessage.UPDATE_ONE_INDEX.refusal();
        }
        TableSchema changed = delete == null ? table : deleted(table, delete.name());
        return create == null ? changed : created(changed, create);
    }

    private static TableSchema deleted(TableSchema table, String name) {
        IndexSchema index =
                table.index(name)
                        .filter(found -> found.kind() == Kind.VECTOR)
                        .orElseThrow(() ->
                                ErrorMessage.UPDATE_INDEX_UNKNOWN.refusal(name, table.name()));
        return table.with(index.with(State.DELETING));
    }

    private TableSchema created(TableSchema table, VectorIndexRequest create) {
        if (!table.settings().onDemand()) {
            throw VectorMessage.ON_DEMAND.refusal();
        }
        if (table.index(create.name()).isPresent()) {
            throw ErrorMessage.UPDATE_INDEX_EXISTS.refusal();
        }
        Map<String, Type> types = TableUpdate.definitions(table, request);
        create.check(types.keySet());
        var defined = new HashSet<>(types.keySet());
        defined.addAll(table.keyTypes().keySet());
        create.checkBeside(table.indexes(Kind.VECTOR), defined);
        return table.with(create.schema(TableCatalog.nextPlace(tx), types, State.CREATING));
    }
}
