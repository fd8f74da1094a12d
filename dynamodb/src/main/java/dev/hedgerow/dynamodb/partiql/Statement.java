package dev.hedgerow.dynamodb.partiql;

import dev.hedgerow.dynamodb.expression.Action;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.Path;
import dev.hedgerow.dynamodb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A parsed PartiQL statement. */
public sealed interface Statement {
    String table();

    /** Whether it only reads. */
    default boolean isRead() {
        return this instanceof Select;
    }

    /**
     * @param paths the selected attributes; all if empty
     */
    record Select(
            Optional<List<Path>> paths,
            String table,
            Optional<String> index,
            Optional<Condition> where,
            List<Order> order)
            implements Statement {}

    /** Inserts an item that must not exist. */
    record Insert(String table, Map<String, Value> item) implements Statement {}

    record Update(
            String table,
            List<Action> actions,
            Optional<Condition> where,
            Optional<ReturnValues> returning)
            implements Statement {}

    record Delete(String table, Optional<Condition> where, Optional<ReturnValues> returning)
            implements Statement {}

    /** In a transaction: the item must exist. */
    record Exists(Select select) implements Statement {
        @Override
        public String table() {
            return select.table();
        }
    }

    /** An attribute by which items are sorted. */
    record Order(Path path, boolean descending) {}

    /** The attributes of the old or new item in the response. */
    enum ReturnValues {
        ALL_OLD,
        ALL_NEW,
        MODIFIED_OLD,
        MODIFIED_NEW
    }
}
