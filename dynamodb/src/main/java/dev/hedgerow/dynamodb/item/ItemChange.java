package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.ApiAction;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.Update;
import dev.hedgerow.dynamodb.value.Value;
import java.util.Map;
import java.util.Optional;

/**
 * One write to one item.
 *
 * @param attributes the item for a put, its key for the others
 * @param tellItem whether the error of a failed condition contains the item
 * @param place the position among the changes of its transaction, from 0
 */
public record ItemChange(
        WriteKind act,
        String table,
        Map<String, Value> attributes,
        Optional<Condition> condition,
        Optional<Update> update,
        boolean tellItem,
        int place) {

    /** The kind of write. */
    public enum WriteKind {
        PUT(ApiAction.PUT_ITEM, ApiAction.PARTIQL_INSERT),
        UPDATE(ApiAction.UPDATE_ITEM, ApiAction.PARTIQL_UPDATE),
        DELETE(ApiAction.DELETE_ITEM, ApiAction.PARTIQL_DELETE),
        CHECK(ApiAction.CONDITION_CHECK_ITEM, ApiAction.PARTIQL_SELECT);

        private final ApiAction action;
        private final ApiAction statement;

        WriteKind(ApiAction action, ApiAction statement) {
            this.action = action;
            this.statement = statement;
        }

        /** The action in DynamoDB's policies. */
        public ApiAction action() {
            return action;
        }

        /** The action in DynamoDB's policies for a PartiQL statement. */
        public ApiAction statement() {
            return statement;
        }
    }
}
