package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.ExpressionKind;
import dev.hedgerow.dynamodb.expression.Expressions;
import dev.hedgerow.dynamodb.expression.Placeholders;
import dev.hedgerow.dynamodb.expression.Projection;
import dev.hedgerow.dynamodb.expression.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The expressions of a request with their placeholders. */
public final class ExpressionParameters {
    private final Parameters parameters;
    private final Expressions expressions;
    private final List<ExpressionKind> kinds;
    private @Nullable Placeholders placeholders;

    /**
     * @param kinds the expressions of the operation, in the order of the messages
     */
    public ExpressionParameters(
            Parameters parameters, Expressions expressions, List<ExpressionKind> kinds) {
        this.parameters = parameters;
        this.expressions = expressions;
        this.kinds = kinds;
    }

    private @Nullable String text(ExpressionKind expressionKind) {
        return switch (expressionKind) {
            case KEY_CONDITION -> parameters.keyConditionExpression;
            case FILTER -> parameters.filterExpression;
            case CONDITION -> parameters.conditionExpression;
            case PROJECTION -> parameters.projectionExpression;
            case UPDATE -> parameters.updateExpression;
            case SEARCH_CONDITION -> parameters.searchConditionExpression;
        };
    }

    private List<String> given() {
        var given = new ArrayList<String>();
        for (ExpressionKind expressionKind : kinds) {
            if (text(expressionKind) != null) {
                given.add(expressionKind.parameter());
            }
        }
        return given;
    }

    /**
     * Refuses expressions together with legacy parameters, and placeholders without expressions.
     *
     * @param legacy the legacy parameters of the request
     * @param newer whether the newer layer reports the error, which does not list the missing
     *     expressions
     */
    public void checkTogether(List<String> legacy, boolean newer) {
        List<String> given = given();
        if (!given.isEmpty() && !legacy.isEmpty()) {
            throw ErrorMessage.EXPRESSIONS_MIXED.refusal(
                    String.join(", ", legacy), String.join(", ", given));
        }
        if (parameters.names != null && given.isEmpty()) {
            throw ErrorMessage.NAMES_ALONE.refusal();
        }
        var valued =
                kinds.stream()
                        .filter(expressionKind -> expressionKind != ExpressionKind.PROJECTION)
                        .toList();
        boolean alone = valued.stream().allMatch(expressionKind -> text(expressionKind) == null);
        if (parameters.values != null && !valued.isEmpty() && alone) {
            if (newer) {
                throw ErrorMessage.VALUES_ALONE.refusal();
            }
            var names = valued.stream().map(ExpressionKind::parameter).toList();
            throw ErrorMessage.VALUES_ALONE_OLDER.refusal(
                    String.join(" and ", names), names.size() > 1 ? "are" : "is");
        }
    }

    /** The values of the placeholders. */
    public Placeholders placeholders() {
        if (placeholders == null) {
            placeholders =
                    new Placeholders(
                            expressions,
                            Optional.ofNullable(parameters.names),
                            Optional.ofNullable(parameters.values)
                                    .map(values ->
                                            values.values(
                                                    ErrorMessage.PLACEHOLDER_VALUE_BEFORE.text(),
                                                    ErrorMessage.PLACEHOLDER_VALUE_AFTER.text())));
        }
        return placeholders;
    }

    public Optional<Condition> condition(ExpressionKind expressionKind) {
        return Optional.ofNullable(text(expressionKind))
                .map(text -> placeholders().condition(expressionKind, text));
    }

    Optional<Update> update() {
        return Optional.ofNullable(parameters.updateExpression)
                .map(text -> placeholders().update(text));
    }

    public Optional<Projection> projection() {
        return Optional.ofNullable(parameters.projectionExpression)
                .map(text -> placeholders().projection(text));
    }

    /** Refuses unused placeholders. */
    public void checkAllUsed() {
        if (!given().isEmpty()) {
            placeholders().checkAllUsed();
        }
    }
}
