package dev.hedgerow.cypher.ast;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.SchemaRule.Command;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A command of the data definition language.
 *
 * @param command with an empty name, if a parameter gives the name
 * @param name that parameter
 * @param options the {@code OPTIONS} of a search index, which can have parameters too; or the
 *     arguments of a procedure
 */
public record Definition(
        Command command, Expression.@Nullable Parameter name, @Nullable Expression options)
        implements Statement {
    public Definition(Command command, Expression.@Nullable Parameter name) {
        this(command, name, null);
    }

    /**
     * The command with its name and options.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID if a parameter is no name, or
     *     for wrong options
     */
    public Command bind(Map<String, ? extends @Nullable Object> parameters) {
        Command named = named(parameters);
        if (named instanceof Command.Call call
                && options instanceof Expression.ListLiteral(List<Expression> arguments)) {
            return bound(call, arguments, parameters);
        }
        if (named instanceof Command.ChangeUser user
                && options instanceof Expression.ListLiteral(List<Expression> passwords)) {
            return user.with(
                    user.name(),
                    passwords.stream().map(each -> password(each, parameters)).toList());
        }
        return options != null
                        && named instanceof Command.Create(SchemaRule rule, boolean ifNotExists)
                ? new Command.Create(
                        rule.with(rule.name(), IndexConfig.read(rule, options, parameters)),
                        ifNotExists)
                : named;
    }

    private static Command bound(
            Command.Call call,
            List<Expression> arguments,
            Map<String, ? extends @Nullable Object> parameters) {
        Object options = arguments.size() < 2 ? null : value(arguments.get(1), parameters);
        if (!(value(arguments.getFirst(), parameters) instanceof String subject)
                || (options != null && !(options instanceof Map))) {
            throw CypherError.INVALID_ARGUMENT_TYPE.at(
                    Position.START,
                    "%s expects a string and an optional map of options."
                            .formatted(call.procedure()));
        }
        var given = new TreeMap<String, Object>();
        if (options instanceof Map<?, ?> all) {
            all.forEach((key, value) -> given.compute(String.valueOf(key), (_, _) -> value));
        }
        return new Command.Call(call.procedure(), subject, given, call.columns());
    }

    /** A command has no plan, so its values have only the forms that applications use. */
    static @Nullable Object value(
            Expression expression, Map<String, ? extends @Nullable Object> parameters) {
        return switch (expression) {
            case Expression.Literal(Object value) -> value;
            case Expression.Parameter(String name, Position at) -> {
                if (!parameters.containsKey(name)) {
                    throw CypherError.MISSING_PARAMETER.at(
                            at, "The parameter $%s has no value.".formatted(name));
                }
                yield parameters.get(name);
            }
            case Expression.MapLiteral(Map<String, Expression> entries) -> {
                var values = new LinkedHashMap<String, @Nullable Object>();
                entries.forEach((name, entry) -> values.put(name, value(entry, parameters)));
                yield values;
            }
            case Expression.FunctionCall call
                    when call.name().equals("tointeger") && call.arguments().size() == 1 -> {
                Object argument = value(call.arguments().getFirst(), parameters);
                yield argument instanceof Number number ? (Object) number.longValue() : argument;
            }
            default ->
                    throw CypherError.INVALID_ARGUMENT_VALUE.at(
                            Position.START,
                            CypherError.Type.ARGUMENT,
                            "Expressions are not allowed in this command. Use literals or parameters.");
        };
    }

    private Command named(Map<String, ? extends @Nullable Object> parameters) {
        if (name == null) {
            return command;
        }
        if (!parameters.containsKey(name.name())) {
            throw CypherError.MISSING_PARAMETER.at(
                    name.position(), "The parameter $%s has no value.".formatted(name.name()));
        }
        if (!(parameters.get(name.name()) instanceof String text) || text.isEmpty()) {
            throw CypherError.INVALID_ARGUMENT_VALUE.at(
                    name.position(),
                    "The parameter $%s is used as a name, so it must be a non-empty string."
                            .formatted(name.name()));
        }
        return switch (command) {
            case Command.Create(SchemaRule rule, boolean ifNotExists) ->
                    new Command.Create(rule.with(text, rule.options()), ifNotExists);
            case Command.Drop drop -> new Command.Drop(text, drop.isIndex(), drop.ifExists());
            case Command.Call _ -> command;
            case Command.ChangeUser user -> user.with(text, user.passwords());
            case Command.CreateDatabase create ->
                    new Command.CreateDatabase(text, create.ifNotExists());
            case Command.ReplaceDatabase _ -> new Command.ReplaceDatabase(text);
            case Command.DropDatabase drop -> new Command.DropDatabase(text, drop.ifExists());
        };
    }

    private static String password(
            Expression given, Map<String, ? extends @Nullable Object> parameters) {
        Object value =
                switch (given) {
                    case Expression.Parameter parameter -> parameters.get(parameter.name());
                    case Expression.Literal literal -> literal.value();
                    default -> null;
                };
        if (value instanceof String text) {
            return text;
        }
        throw CypherError.INVALID_ARGUMENT_VALUE.of("The password parameter must be a string.");
    }
}
