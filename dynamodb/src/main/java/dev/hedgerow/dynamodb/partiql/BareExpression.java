package dev.hedgerow.dynamodb.partiql;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.partiql.Token.Form;

/** A text that is an expression and no statement. DynamoDB names the kind of the expression. */
final class BareExpression {
    private final StatementTokens statementTokens;

    private BareExpression(StatementTokens statementTokens) {
        this.statementTokens = statementTokens;
    }

    /** The error for a text that does not begin with the keyword of a statement. */
    static ApiException refusal(StatementTokens statementTokens) {
        if (statementTokens.hasWord("FROM") || statementTokens.peek().form() == Form.END) {
            return StatementTokens.malformed("Expected data manipulation");
        }
        var expression = new BareExpression(statementTokens);
        String kind = expression.kind();
        if (statementTokens.takeWord("IS")) {
            boolean not = statementTokens.takeWord("NOT");
            TypeNames.read(statementTokens);
            kind = not ? "" : "IsType";
        } else if (!expression.isEnd() && expression.isOperator()) {
            kind = "";
            expression.skip();
        }
        if (!expression.isEnd()) {
            return StatementTokens.malformed("Unexpected token after expression");
        }
        return kind.isEmpty()
                ? StatementMessage.EXISTS.refusal()
                : StatementMessage.EXPRESSION.refusal(kind);
    }

    private String kind() {
        Token token = statementTokens.peek();
        if (token.isWord(TypeNames.MISSING)) {
            statementTokens.next();
            return "Missing";
        }
        if (LiteralParser.isNext(statementTokens)) {
            String kind =
                    switch (token.text()) {
                        case "?" -> "Parameter";
                        case "[" -> "List";
                        case "{" -> "Struct";
                        case "<<" -> "Bag";
                        default -> "Lit";
                    };
            LiteralParser.read(statementTokens);
            return token.form() == Form.SYMBOL ? kind : "Lit";
        }
        return statementTokens.operandPath().isNested() ? "Path" : "Id";
    }

    private boolean isEnd() {
        return statementTokens.peek().form() == Form.END || statementTokens.peek().is(";");
    }

    private boolean isOperator() {
        Token token = statementTokens.peek();
        return token.form() == Form.SYMBOL
                || token.isWord("AND")
                || token.isWord("OR")
                || token.isWord("IN")
                || token.isWord("BETWEEN");
    }

    private void skip() {
        while (!isEnd()) {
            statementTokens.next();
        }
    }
}
