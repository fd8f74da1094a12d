package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.SchemaRule.Command.ChangeUser;
import dev.hedgerow.cypher.SchemaRule.Command.ChangeUser.Verb;
import dev.hedgerow.cypher.ast.Definition;
import dev.hedgerow.cypher.ast.Expression;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AlterCurrentUserContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CommandNameExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CreateUserContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PasswordChangeRequiredContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PasswordContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PasswordExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.UserStatusContext;

/**
 * Builds the commands for users. Their passwords are the options of the definition. No error quotes
 * the text.
 */
final class UserBuilder {
    private UserBuilder() {}

    static Definition create(CreateUserContext context, boolean replaces) {
        if (context.password().isEmpty() || (replaces && context.IF() != null)) {
            throw unsupported(
                    context,
                    "CREATE USER needs SET PASSWORD, and at most one of OR REPLACE and IF NOT EXISTS.");
        }
        return change(replaces ? Verb.REPLACE : Verb.CREATE, context);
    }

    static Definition own(AlterCurrentUserContext context) {
        return new Definition(
                new ChangeUser(Verb.ALTER_OWN, "", false, List.of(), Optional.empty()),
                null,
                passwords(context.passwordExpression()));
    }

    static Definition change(Verb verb, ParserRuleContext context) {
        List<PasswordContext> passwords = context.getRuleContexts(PasswordContext.class);
        List<UserStatusContext> status = context.getRuleContexts(UserStatusContext.class);
        List<PasswordChangeRequiredContext> changes =
                Stream.concat(Stream.of(context), passwords.stream())
                        .flatMap(each ->
                                each.getRuleContexts(PasswordChangeRequiredContext.class).stream())
                        .toList();
        int known =
                1
                        + passwords.size()
                        + status.size()
                        + context.getRuleContexts(PasswordChangeRequiredContext.class).size();
        if (context.getRuleContexts(ParserRuleContext.class).size() > known
                || context.getToken(Cypher25Parser.REMOVE, 0) != null
                || passwords.size() > 1
                || status.size() > 1
                || passwords.stream().anyMatch(each -> each.ENCRYPTED() != null)
                || changes.stream().anyMatch(each -> each.NOT() == null)) {
            throw unsupported(
                    context,
                    "A user command supports only one plaintext SET PASSWORD, CHANGE NOT REQUIRED, and one SET STATUS.");
        }
        CommandNameExpressionContext name =
                context.getRuleContext(CommandNameExpressionContext.class, 0);
        var command =
                new ChangeUser(
                        verb,
                        name.parameter() == null
                                ? ExpressionBuilder.name(name.symbolicNameString())
                                : "",
                        context.getToken(Cypher25Parser.IF, 0) != null,
                        List.of(),
                        status.stream().findAny().map(each -> each.SUSPENDED() != null));
        return new Definition(
                command,
                name.parameter() == null ? null : ExpressionBuilder.parameter(name.parameter()),
                passwords(passwords.stream().map(PasswordContext::passwordExpression).toList()));
    }

    private static Expression passwords(List<PasswordExpressionContext> all) {
        return new Expression.ListLiteral(
                all.stream()
                        .<Expression>map(each ->
                                each.parameter() != null
                                        ? ExpressionBuilder.parameter(each.parameter())
                                        : new Expression.Literal(
                                                Literals.text(
                                                        each.stringLiteral().getText(),
                                                        SourcePositions.of(each))))
                        .toList());
    }

    private static RuntimeException unsupported(ParserRuleContext context, String sentence) {
        return CypherError.UNSUPPORTED_COMMAND.at(SourcePositions.of(context), sentence);
    }
}
