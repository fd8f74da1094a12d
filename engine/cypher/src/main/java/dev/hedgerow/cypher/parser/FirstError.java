package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.kernel.SpellingSuggester;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.BaseErrorListener;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Recognizer;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;
import org.jspecify.annotations.Nullable;
import org.neo4j.cypher.internal.parser.v25.Cypher25Lexer;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser;

/**
 * Reports the first syntax error, with what to write instead where that is likely. The messages of
 * the grammar would list keywords.
 */
final class FirstError extends BaseErrorListener {
    private static final List<String> KEYWORDS =
            List.of(
                    "MATCH",
                    "OPTIONAL",
                    "WHERE",
                    "RETURN",
                    "WITH",
                    "UNWIND",
                    "ORDER",
                    "SKIP",
                    "LIMIT",
                    "UNION",
                    "CALL",
                    "DISTINCT",
                    "EXISTS",
                    "COUNT",
                    "COLLECT",
                    "CASE",
                    "WHEN",
                    "THEN",
                    "ELSE",
                    "END",
                    "AND",
                    "OR",
                    "NOT",
                    "STARTS",
                    "ENDS",
                    "CONTAINS");

    /** How SQL statements start. Consulted only for a query that is not valid Cypher. */
    private static final Pattern SQL =
            Pattern.compile(
                    "(SELECT|UPDATE|DESCRIBE|INSERT INTO|DELETE FROM|(CREATE|DROP) TABLE|SHOW TABLES)\\b.*",
                    Pattern.DOTALL);

    /** What to write instead of a word of SQL. */
    private static final Map<String, String> INSTEAD =
            Map.of(
                    "LIKE", "CONTAINS, STARTS WITH, ENDS WITH, or =~ with a regular expression",
                    "BETWEEN", "1 <= x <= 9",
                    "HAVING", "WITH x, count(*) AS n WHERE n > 1 before RETURN",
                    "UPDATE", "SET n.name = 'Ada'",
                    "JOIN", "a pattern such as (a)-[:KNOWS]->(b)");

    /**
     * A wrong form, by the bracket around it and its last tokens, which end with the invalid one.
     */
    private record Habit(String open, Pattern ending, String advice) {
        Habit(String open, String ending, String advice) {
            this(open, Pattern.compile(" " + ending + " $"), advice);
        }
    }

    private static final int HABIT_TOKENS = 8;
    private static final List<Habit> HABITS =
            List.of(
                    new Habit(
                            "",
                            "(MATCH|CREATE|MERGE) \\w+ \\S+",
                            "Put a node in parentheses, as in (n:Label)"),
                    new Habit(
                            "", "\\) - >", "Write a relationship as (a)-->(b) or (a)-[:TYPE]->(b)"),
                    new Habit("", "NOT", "Put NOT before the condition, as in NOT x IN [1, 2]"),
                    new Habit(
                            "",
                            "RETURN .* WHERE",
                            "Put WHERE before RETURN, or filter aggregates with WITH … WHERE"),
                    new Habit(
                            "",
                            "[=<>] RETURN \\S+",
                            "A value is missing before RETURN; in double quotes, a shell removes a $parameter"),
                    new Habit("(", "IN \\( .* ,", "Put a list in square brackets, as in [1, 2]"),
                    new Habit(
                            "{",
                            "[{,] \\w+ =",
                            "Write properties with a colon, as in {name: 'Ada'}"));

    private static final Set<Integer> OPENING =
            Set.of(Cypher25Lexer.LPAREN, Cypher25Lexer.LBRACKET, Cypher25Lexer.LCURLY);
    private static final Set<Integer> CLOSING =
            Set.of(Cypher25Lexer.RPAREN, Cypher25Lexer.RBRACKET, Cypher25Lexer.RCURLY);

    @Override
    public void syntaxError(
            Recognizer<?, ?> recognizer,
            @Nullable Object symbol,
            int line,
            int column,
            String message,
            @Nullable RecognitionException cause) {
        var position = new Position(line, column + 1);
        if (!(symbol instanceof Token token) || !(recognizer instanceof Cypher25Parser parser)) {
            throw CypherError.UNEXPECTED_SYNTAX.at(position, "Invalid syntax at this position.");
        }
        if (token.getText().matches("[0-9].*")) {
            throw CypherError.INVALID_NUMBER_LITERAL.at(
                    position, "'%s' is not a valid number here.".formatted(shortened(token)));
        }
        throw CypherError.UNEXPECTED_SYNTAX.at(position, sentence(token, parser.getTokenStream()));
    }

    private static String sentence(Token token, TokenStream tokens) {
        Token before = before(token, tokens);
        String text = token.getText();
        if (before != null
                && before.getType() == Cypher25Lexer.AS
                && (text.startsWith("'") || text.startsWith("\""))) {
            return "An alias must be a name, not a string. Write AS `%s`."
                    .formatted(text.substring(1, text.length() - 1));
        }
        if (before != null && before.getText().equals("=") && text.equals("=")) {
            return "'==' is not an operator. Write '='.";
        }
        String start =
                tokens.get(0).getText() + " " + (tokens.size() > 1 ? tokens.get(1).getText() : "");

        if (text.equals(":") && start.equalsIgnoreCase("CREATE INDEX")) {
            return "This is the syntax of Neo4j 3. Write CREATE INDEX FOR (n:Label) ON (n.property).";
        }
        if (start.equalsIgnoreCase("ALTER TABLE")) {
            return "The query must be Cypher, not SQL. An open graph takes any property; change a typed one with 'hedgerow schema add-property' or 'hedgerow schema apply'.";
        }
        if (SQL.matcher(Keywords.upper(start)).matches()) {
            return "The query must be Cypher, not SQL. Read with MATCH (n:Label) RETURN n, write with CREATE (:Label {id: 1}), and list the labels with CALL db.labels().";
        }
        String word = Keywords.upper(text);
        if (INSTEAD.containsKey(word)) {
            return "Cypher has no %s. Write %s.".formatted(word, INSTEAD.get(word));
        }
        String open = unclosed(token, tokens);
        if (token.getType() == Token.EOF) {
            return "The query ends too early." + missing(open, token, tokens);
        }
        String unexpected = "'%s' is not valid here".formatted(shortened(token));
        if (!open.isEmpty() && KEYWORDS.contains(word)) {
            return "%s. Close the '%s' before it.".formatted(unexpected, open);
        }
        Optional<String> habit = habit(token, tokens, open);
        return SpellingSuggester.word(text, KEYWORDS)
                .filter(similar -> habit.isEmpty() && !similar.equals(word))
                .map(similar -> "%s; did you mean %s?".formatted(unexpected, similar))
                .orElse(unexpected + "." + habit.map(" %s."::formatted).orElse(""));
    }

    /**
     * What to write instead of a common wrong form.
     *
     * @param open the bracket that the token is in; empty if there is none
     */
    private static Optional<String> habit(Token token, TokenStream tokens, String open) {
        int index = token.getTokenIndex();
        if (index == 0) {
            return SpellingSuggester.word(token.getText(), KEYWORDS).isPresent()
                    ? Optional.empty()
                    : Optional.of(
                            "A query starts with a clause such as MATCH, CREATE, CALL or RETURN");
        }
        // The last tokens up to this one, with a space around each.
        var near = new StringBuilder(" ");
        for (int i = Math.max(0, index - HABIT_TOKENS); i <= index; i++) {
            near.append(Keywords.upper(shortened(tokens.get(i)))).append(' ');
        }
        return HABITS.stream()
                .filter(each -> each.open().equals(open) && each.ending().matcher(near).find())
                .map(Habit::advice)
                .findFirst();
    }

    private static String missing(String open, Token end, TokenStream tokens) {
        if (!open.isEmpty()) {
            return " Close the '%s'.".formatted(open);
        }
        for (int i = 0; i < end.getTokenIndex(); i++) {
            if (tokens.get(i).getType() == Cypher25Lexer.RETURN) {
                return "";
            }
        }
        return " Does it have a RETURN?";
    }

    private static @Nullable Token before(Token token, TokenStream tokens) {
        return token.getTokenIndex() > 0 ? tokens.get(token.getTokenIndex() - 1) : null;
    }

    /** The last bracket before the token that is not closed; empty if there is none. */
    private static String unclosed(Token token, TokenStream tokens) {
        int closed = 0;
        for (int i = token.getTokenIndex() - 1; i >= 0; i--) {
            Token each = tokens.get(i);
            if (CLOSING.contains(each.getType())) {
                closed++;
            } else if (OPENING.contains(each.getType()) && closed-- == 0) {
                return each.getText();
            }
        }
        return "";
    }

    private static String shortened(Token token) {
        String text = token.getText();
        return text.length() <= 40 ? text : text.substring(0, 39) + "…";
    }
}
