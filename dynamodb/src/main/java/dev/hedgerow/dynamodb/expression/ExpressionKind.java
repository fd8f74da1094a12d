package dev.hedgerow.dynamodb.expression;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;

/** The parameters that hold an expression. */
public enum ExpressionKind {
    KEY_CONDITION("KeyConditionExpression"),
    FILTER("FilterExpression"),
    CONDITION("ConditionExpression"),
    PROJECTION("ProjectionExpression"),
    UPDATE("UpdateExpression"),
    SEARCH_CONDITION("SearchConditionExpression");

    private final String parameter;

    ExpressionKind(String parameter) {
        this.parameter = parameter;
    }

    /** The name of the parameter. */
    public String parameter() {
        return parameter;
    }

    /** The error for an expression of this kind. */
    public ApiException refusal(String fault) {
        return ErrorMessage.EXPRESSION.refusal(parameter, fault);
    }
}
