package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.Path;
import dev.hedgerow.dynamodb.expression.PathCollector;
import dev.hedgerow.dynamodb.expression.Projection;
import dev.hedgerow.dynamodb.expression.Update;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.IndexSchema.ProjectionType;
import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.KeySchema;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.Item;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.value.Value;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks keys, items and expressions against the schema of a table. */
public final class SchemaValidation {
    static final int HASH_BYTES_MAX = 2048;
    static final int RANGE_BYTES_MAX = 1024;

    private SchemaValidation() {}

    /** The value of an attribute that an earlier check has found. */
    public static <T> T require(@Nullable T value) {
        if (value == null) {
            throw new IllegalStateException("a validated member is missing");
        }
        return value;
    }

    /** Checks the key of a request: the key attributes and no others. */
    public static void lookupKey(TableSchema table, Map<String, Value> key) {
        List<KeyAttribute> parts = table.keys().all();
        if (key.size() != parts.size()) {
            throw ErrorMessage.KEY_MISMATCH.refusal();
        }
        for (KeyAttribute part : parts) {
            Value value = key.get(part.name());
            if (value == null || value.type() != part.type()) {
                throw ErrorMessage.KEY_MISMATCH.refusal();
            }
        }
        keyValues(table, key);
    }

    /** Whether the attributes contain a complete key. */
    public static boolean hasKey(TableSchema table, Map<String, Value> attributes) {
        for (KeyAttribute part : table.keys().all()) {
            Value value = attributes.get(part.name());
            if (value == null || value.type() != part.type()) {
                return false;
            }
        }
        return true;
    }

    /** Checks the key of an item that will be stored. */
    static void itemKey(TableSchema table, Map<String, Value> item) {
        for (KeyAttribute part : table.keys().all()) {
            Value value = item.get(part.name());
            if (value == null) {
                throw ErrorMessage.KEY_MISSING.refusal(part.name());
            }
            if (value.type() != part.type()) {
                throw ErrorMessage.KEY_TYPE.refusal(part.name(), part.type(), value.type());
            }
        }
        keyValues(table, item);
    }

    private static void keyValues(TableSchema table, Map<String, Value> attributes) {
        for (KeyAttribute part : table.keys().all()) {
            Value value = require(attributes.get(part.name()));
            if (isEmpty(value)) {
                throw ErrorMessage.KEY_EMPTY.refusal(word(value), part.name());
            }
        }
        sizes(table.keys(), attributes);
    }

    private static void sizes(KeySchema keys, Map<String, Value> attributes) {
        if (bytes(keys.hash(), attributes) > HASH_BYTES_MAX) {
            throw ErrorMessage.KEY_HASH_SIZE.refusal();
        }
        if (bytes(keys.range(), attributes) > RANGE_BYTES_MAX) {
            throw ErrorMessage.KEY_RANGE_SIZE.refusal();
        }
    }

    private static int bytes(List<KeyAttribute> keys, Map<String, Value> attributes) {
        int bytes = 0;
        for (KeyAttribute key : keys) {
            Value value = attributes.get(key.name());
            bytes += value == null ? 0 : value.size();
        }
        return bytes;
    }

    static boolean isEmpty(Value value) {
        return value.type() != Type.N && value.size() == 0;
    }

    static String word(Value value) {
        return value.type() == Type.S ? "string" : "binary";
    }

    /**
     * Checks the attributes of an item that are keys of indexes.
     *
     * @param updated whether the item comes from an update, which has another message for empty
     *     values
     */
    static void indexKeys(TableSchema table, Map<String, Value> item, boolean updated) {
        for (IndexSchema index : table.maintainedIndexes()) {
            if (index.kind() == IndexSchema.Kind.VECTOR) {
                continue;
            }
            for (KeyAttribute part : index.keys().all()) {
                Value value = item.get(part.name());
                if (value != null && value.type() != part.type()) {
                    throw ErrorMessage.INDEX_KEY_TYPE.refusal(
                            part.name(), part.type(), value.type(), index.name());
                }
                if (value != null && isEmpty(value)) {
                    throw updated
                            ? ErrorMessage.INDEX_KEY_EMPTY_UPDATE.refusal(word(value))
                            : ErrorMessage.INDEX_KEY_EMPTY.refusal(
                                    word(value), index.name(), part.name());
                }
            }
            sizes(index.keys(), item);
        }
    }

    /** Whether the item has all attributes of the index's key with valid types. */
    public static boolean isIndexable(IndexSchema index, Map<String, Value> item) {
        for (KeyAttribute part : index.keys().all()) {
            Value value = item.get(part.name());
            if (value == null || value.type() != part.type() || isEmpty(value)) {
                return false;
            }
        }
        if (index.vector().filter(vector -> !VectorEntries.isIndexable(vector, item)).isPresent()) {
            return false;
        }
        return bytes(index.keys().hash(), item) <= HASH_BYTES_MAX
                && bytes(index.keys().range(), item) <= RANGE_BYTES_MAX;
    }

    static void update(TableSchema table, Update update) {
        Set<String> keys = table.keyNames();
        for (var action : update.actions()) {
            if (keys.contains(action.path().head())) {
                throw ErrorMessage.KEY_UPDATE.refusal(action.path().head());
            }
        }
        scalars(table, update.actions().stream().map(action -> action.path()).toList());
        if (update.carriedBytes() > Item.SIZE_MAX) {
            throw ErrorMessage.ITEM_SIZE_UPDATE.refusal();
        }
    }

    public static void condition(TableSchema table, Condition condition) {
        scalars(table, PathCollector.condition(condition));
    }

    public static void projection(TableSchema table, Projection projection) {
        scalars(table, projection.paths());
    }

    /** Refuses paths into key attributes. */
    private static void scalars(TableSchema table, Collection<Path> paths) {
        for (Path path : paths) {
            if (path.isNested() && table.keyNames().contains(path.head())) {
                throw ErrorMessage.KEY_SCALAR.refusal("Key", path.head());
            }
            if (path.isNested() && table.keyTypes().containsKey(path.head())) {
                throw ErrorMessage.KEY_SCALAR.refusal("IndexKey", path.head());
            }
        }
    }

    /** Checks the size and the nesting of an item that will be stored. */
    public static void stored(Map<String, Value> item, ErrorMessage tooLarge) {
        if (Item.size(item) > Item.SIZE_MAX) {
            throw tooLarge.refusal();
        }
        for (Value value : item.values()) {
            if (Item.levels(value) > Value.LEVELS_MAX) {
                throw ErrorMessage.NESTING.refusal();
            }
        }
    }

    /** The attributes that a read of a global index may request. */
    public static void projected(
            TableSchema table, IndexSchema index, Collection<Path> paths, boolean consistent) {
        if (!index.global() || index.projection() == ProjectionType.ALL || consistent) {
            return;
        }
        var missing =
                paths.stream()
                        .map(Path::head)
                        .filter(name -> !index.holds(name, table.keyNames()))
                        .distinct()
                        .toList();
        if (!missing.isEmpty()) {
            throw ErrorMessage.INDEX_NOT_PROJECTED.refusal(
                    index.name(), String.join(", ", missing));
        }
    }
}
