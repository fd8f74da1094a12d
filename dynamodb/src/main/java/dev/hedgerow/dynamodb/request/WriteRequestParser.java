package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.ExpressionKind;
import dev.hedgerow.dynamodb.expression.Expressions;
import dev.hedgerow.dynamodb.expression.Update;
import dev.hedgerow.dynamodb.item.ItemChange;
import dev.hedgerow.dynamodb.item.ItemChange.WriteKind;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses the parameters of write requests, as far as this needs no table. */
public final class WriteRequestParser {
    private final Expressions expressions;

    public WriteRequestParser(Expressions expressions) {
        this.expressions = expressions;
    }

    /** Parses PutItem, UpdateItem or DeleteItem, which the newer layer validates. */
    public ItemChange single(WriteKind writeKind, Parameters parameters) {
        var validation = new SingleWriteValidation(writeKind, parameters);
        validation.check();
        if (validation.isOlder()) {
            return change(writeKind, parameters, false, 0);
        }
        try {
            return change(writeKind, parameters, true, 0);
        } catch (ApiException apiException) {
            throw apiException.around(ErrorMessage.ENVELOPE.text(""), "");
        }
    }

    /** Parses a member of a transaction, which the older layer validates. */
    public ItemChange member(WriteKind writeKind, Parameters parameters, int place) {
        return change(writeKind, parameters, false, place);
    }

    private ItemChange change(WriteKind writeKind, Parameters p, boolean newer, int place) {
        var kinds =
                writeKind == WriteKind.UPDATE
                        ? List.of(ExpressionKind.UPDATE, ExpressionKind.CONDITION)
                        : List.of(ExpressionKind.CONDITION);
        var expression = new ExpressionParameters(p, expressions, kinds);
        expression.checkTogether(legacy(writeKind, p), newer);
        p.checkOperator(p.expected);
        Map<String, Value> attributes =
                SchemaValidation.require(writeKind == WriteKind.PUT ? p.item : p.key).values();
        if (writeKind == WriteKind.PUT) {
            SchemaValidation.stored(attributes, ErrorMessage.ITEM_SIZE);
        }
        if (writeKind == WriteKind.PUT || writeKind == WriteKind.DELETE) {
            boolean known =
                    p.returnValues == null
                            || p.returnValues.equals("ALL_OLD")
                            || p.returnValues.equals("NONE");
            if (!known) {
                throw ErrorMessage.RETURN_VALUES_OLD.refusal();
            }
        }
        Optional<Update> legacyUpdate =
                Optional.ofNullable(p.attributeUpdates).map(LegacyParameters::updates);
        Optional<Condition> legacyCondition =
                Optional.ofNullable(p.expected)
                        .flatMap(map -> LegacyParameters.expected(map, p.conditionalOperator));
        Optional<Update> update = expression.update().or(() -> legacyUpdate);
        Optional<Condition> condition =
                expression.condition(ExpressionKind.CONDITION).or(() -> legacyCondition);
        expression.checkAllUsed();
        return new ItemChange(
                writeKind,
                p.table(),
                attributes,
                condition,
                update,
                "ALL_OLD".equals(p.returnValuesOnConditionCheckFailure),
                place);
    }

    private static List<String> legacy(WriteKind writeKind, Parameters p) {
        var legacy = new ArrayList<String>();
        if (writeKind == WriteKind.UPDATE && p.attributeUpdates != null) {
            legacy.add("AttributeUpdates");
        }
        if (p.expected != null) {
            legacy.add("Expected");
        }
        if (p.conditionalOperator != null) {
            legacy.add("ConditionalOperator");
        }
        return legacy;
    }
}
