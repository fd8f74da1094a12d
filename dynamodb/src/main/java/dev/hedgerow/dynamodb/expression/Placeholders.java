package dev.hedgerow.dynamodb.expression;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.expression.parser.Lexer;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The placeholders of a request with their values, and which of them expressions have used. It
 * binds parsed expressions and checks what depends on the values.
 */
public final class Placeholders {
    private final Expressions expressions;
    private final Map<String, String> names;
    private final Map<String, Value> values;
    private final Set<String> used = new HashSet<>();

    /**
     * @param names null when the request has none
     * @param values null when the request has none
     * @throws dev.hedgerow.dynamodb.error.ApiException if they are present and empty, or have
     *     invalid names
     */
    public Placeholders(
            Expressions expressions,
            Optional<Map<String, String>> names,
            Optional<Map<String, Value>> values) {
        this.expressions = expressions;
        this.names = names.orElse(Map.of());
        this.values = values.orElse(Map.of());
        names.ifPresent(map -> check("ExpressionAttributeNames", map.keySet(), '#'));
        values.ifPresent(map -> check("ExpressionAttributeValues", map.keySet(), ':'));
    }

    private static void check(String parameter, Set<String> keys, char first) {
        if (keys.isEmpty()) {
            throw ErrorMessage.PLACEHOLDERS_EMPTY.refusal(parameter);
        }
        for (String key : keys) {
            if (!Lexer.isPlaceholder(key, first)) {
                throw ErrorMessage.PLACEHOLDER_SYNTAX.refusal(parameter, key);
            }
        }
    }

    /** Binds a filter or a condition. */
    public Condition condition(ExpressionKind expressionKind, String text) {
        return new ConditionBinder(this, expressionKind)
                .bind(expressions.condition(expressionKind, text));
    }

    /** Binds the key conditions of a query. */
    public KeyConditions keyConditions(String text) {
        return KeyConditions.of(condition(ExpressionKind.KEY_CONDITION, text));
    }

    public Update update(String text) {
        return new UpdateBinder(this).bind(expressions.update(text));
    }

    public Projection projection(String text) {
        List<Path> bound = new ArrayList<>();
        for (Path path : expressions.projection(text)) {
            bound.add(
                    path(path)
                            .orElseThrow(
                                    () -> ExpressionKind.PROJECTION.refusal(undefinedName(path))));
        }
        PathConflicts.find(bound)
                .ifPresent(fault -> {
                    throw ExpressionKind.PROJECTION.refusal(fault);
                });
        return new Projection(bound);
    }

    /**
     * Refuses placeholders that no bound expression has used.
     *
     * @throws dev.hedgerow.dynamodb.error.ApiException if there is one
     */
    public void checkAllUsed() {
        checkUsed("ExpressionAttributeNames", names.keySet());
        checkUsed("ExpressionAttributeValues", values.keySet());
    }

    private void checkUsed(String parameter, Set<String> defined) {
        if (!used.containsAll(defined)) {
            var unused = defined.stream().filter(name -> !used.contains(name)).toList();
            throw ErrorMessage.PLACEHOLDER_UNUSED.refusal(parameter, String.join(", ", unused));
        }
    }

    /** The path with the names of its placeholders; empty if one is undefined. */
    Optional<Path> path(Path path) {
        boolean bound = true;
        for (Path.Step step : path.steps()) {
            bound &= !(step instanceof Path.Step.Placeholder);
        }
        if (bound) {
            return Optional.of(path);
        }
        List<Path.Step> steps = new ArrayList<>(path.steps().size());
        for (Path.Step step : path.steps()) {
            if (step instanceof Path.Step.Placeholder(String placeholder)) {
                String name = names.get(placeholder);
                if (name == null) {
                    return Optional.empty();
                }
                used.add(placeholder);
                steps.add(new Path.Step.Name(name));
            } else {
                steps.add(step);
            }
        }
        return Optional.of(new Path(steps));
    }

    /** The message for a path that cannot be bound. */
    String undefinedName(Path path) {
        for (Path.Step step : path.steps()) {
            if (step instanceof Path.Step.Placeholder(String placeholder)
                    && !names.containsKey(placeholder)) {
                return ErrorMessage.NAME_UNDEFINED.text(placeholder);
            }
        }
        throw new IllegalArgumentException("it is bound: " + path);
    }

    Optional<Value> value(String placeholder) {
        Value value = values.get(placeholder);
        if (value != null) {
            used.add(placeholder);
        }
        return Optional.ofNullable(value);
    }
}
