package dev.hedgerow.cypher.ast;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.SchemaRule.Command;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A command of the data definition language.
 *
 * @param command with an empty name, if a parameter gives the name
 * @param name that parameter
 * @param options the {@code OPTIONS} of a search index, which can have parameters too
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
                    "The parameter $%s is a name, so it must be a string that is not empty."
                            .formatted(name.name()));
        }
        return switch (command) {
            case Command.Create(SchemaRule rule, boolean ifNotExists) ->
                    new Command.Create(rule.with(text, rule.options()), ifNotExists);
            case Command.Drop drop -> new Command.Drop(text, drop.isIndex(), drop.ifExists());
            case Command.ChangeUser user -> user.with(text, user.passwords());
            case Command.CreateDatabase create ->
                    new Command.CreateDatabase(text, create.ifNotExists());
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
        throw CypherError.INVALID_ARGUMENT_VALUE.of(
                "The parameter of a password needs a string as its value.");
    }
}
