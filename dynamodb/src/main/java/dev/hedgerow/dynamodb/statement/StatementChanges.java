package dev.hedgerow.dynamodb.statement;

import dev.hedgerow.dynamodb.ApiAction;
import dev.hedgerow.dynamodb.access.TableResolver;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.ItemView;
import dev.hedgerow.dynamodb.expression.Operand;
import dev.hedgerow.dynamodb.expression.Path;
import dev.hedgerow.dynamodb.expression.Update;
import dev.hedgerow.dynamodb.item.ItemChange;
import dev.hedgerow.dynamodb.item.ItemChange.WriteKind;
import dev.hedgerow.dynamodb.item.ItemWriter.WriteResult;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.partiql.Statement;
import dev.hedgerow.dynamodb.partiql.Statement.ReturnValues;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts writing statements to changes for {@link dev.hedgerow.dynamodb.item.ItemWriter}. */
final class StatementChanges {
    private StatementChanges() {}

    /**
     * The change of the statement's item.
     *
     * @throws dev.hedgerow.dynamodb.error.ApiException if the condition does not identify one item
     *     of the table
     */
    static ItemChange change(TableSchema table, Statement statement, boolean tellItem, int place) {
        return switch (statement) {
            case Statement.Insert(String name, Map<String, Value> item) -> {
                SchemaValidation.stored(item, ErrorMessage.ITEM_SIZE);
                yield new ItemChange(
                        WriteKind.PUT,
                        name,
                        item,
                        Optional.of(exists(table, false)),
                        Optional.empty(),
                        tellItem,
                        place);
            }
            case Statement.Update update -> {
                var keys = new StatementKeys(update.where());
                yield new ItemChange(
                        WriteKind.UPDATE,
                        update.table(),
                        keys.key(table),
                        Optional.of(and(exists(table, true), keys.rest(table))),
                        Optional.of(Update.checked(update.actions())),
                        tellItem,
                        place);
            }
            case Statement.Delete delete -> {
                var keys = new StatementKeys(delete.where());
                // an item that does not exist counts as deleted, whatever the condition
                Optional<Condition> condition =
                        keys.rest(table).map(rest -> new Condition.Or(exists(table, false), rest));
                yield new ItemChange(
                        WriteKind.DELETE,
                        delete.table(),
                        keys.key(table),
                        condition,
                        Optional.empty(),
                        tellItem,
                        place);
            }
            case Statement.Exists(Statement.Select select) -> {
                if (select.index().isPresent()) {
                    throw StatementMessage.INDEX.refusal();
                }
                var keys = new StatementKeys(select.where());
                yield new ItemChange(
                        WriteKind.CHECK,
                        select.table(),
                        keys.key(table),
                        Optional.of(and(exists(table, true), keys.rest(table))),
                        Optional.empty(),
                        tellItem,
                        place);
            }
            case Statement.Select _ -> throw new IllegalArgumentException("it changes nothing");
        };
    }

    /** The action in DynamoDB's policies. */
    static ApiAction action(Statement statement) {
        return switch (statement) {
            case Statement.Select _, Statement.Exists _ -> WriteKind.CHECK.statement();
            case Statement.Insert _ -> WriteKind.PUT.statement();
            case Statement.Update _ -> WriteKind.UPDATE.statement();
            case Statement.Delete _ -> WriteKind.DELETE.statement();
        };
    }

    /** The table of the statement, if the caller has the permission. */
    static TableSchema table(TableResolver tableResolver, Statement statement) {
        return tableResolver.requireActive(action(statement), statement.table());
    }

    private static Condition and(Condition first, Optional<Condition> second) {
        return second.map(rest -> (Condition) new Condition.And(first, rest)).orElse(first);
    }

    private static Condition exists(TableSchema table, boolean requested) {
        var key = new Operand.At(Path.of(table.keys().hash().getFirst().name()));
        String function = requested ? "attribute_exists" : "attribute_not_exists";
        return new Condition.Test(new Operand.Call(function, List.of(key)));
    }

    static Optional<ReturnValues> returning(Statement statement) {
        return switch (statement) {
            case Statement.Update update -> update.returning();
            case Statement.Delete delete -> delete.returning();
            case Statement.Select _, Statement.Insert _, Statement.Exists _ -> Optional.empty();
        };
    }

    /** The part of the item in the response; empty when the statement does not request one. */
    static Map<String, Value> shown(
            Optional<ReturnValues> returning, ItemChange change, WriteResult writeResult) {
        if (returning.isEmpty()) {
            return Map.of();
        }
        Map<String, Value> before =
                writeResult.before().map(StoredItem::attributes).orElse(Map.of());
        return switch (returning.get()) {
            case ALL_OLD -> before;
            case ALL_NEW -> writeResult.after();
            case MODIFIED_OLD -> places(change, before);
            case MODIFIED_NEW -> places(change, writeResult.after());
        };
    }

    private static Map<String, Value> places(ItemChange change, Map<String, Value> item) {
        return change.update()
                .map(update -> update.places().of(ItemView.of(item)))
                .orElse(Map.of());
    }
}
