package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Statement;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.LexerATNSimulator;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.ParseCancellationException;
import org.neo4j.cypher.internal.parser.v25.Cypher25Lexer;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.StatementContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.StatementsContext;

/**
 * Parses a query with ANTLR's adaptive LL(*) algorithm (Parr et al., OOPSLA 2014) and builds the
 * AST. It tries the fast SLL mode first, and full LL only after an error.
 */
public final class CypherParser {
    /** Characters of the longest text. */
    public static final int TEXT_MAX = 1 << 20;

    private static final int DEPTH_MAX = 100;
    private static final int TOKENS_MAX = 100_000;

    /** The parser needs some microseconds for a token. */
    private static final int TOKEN_STEPS = 32;

    private static final Pattern OF_USER =
            Pattern.compile(
                    "(?i)\\b(?:(?:CREATE|REPLACE|ALTER|ALTER\\s++CURRENT)\\s++USER|(?:SET|PLAINTEXT|ENCRYPTED)\\s++PASSWORD)\\b(?!\\s*+[.=:+])");

    private CypherParser() {}

    /**
     * @param databases the names after {@code USE}
     * @param parameters the first use of each, in the order of the text
     */
    public record Parsed(Statement statement, List<String> databases, List<Parameter> parameters) {}

    /**
     * Reads one statement.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID with the place of the error;
     *     DEADLINE_EXCEEDED
     */
    public static Parsed parse(String text, Budget budget) {
        try {
            return parsed(text, budget);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.CYPHER_INVALID
                    || withoutPassword(text).equals(text)
                    || CypherError.UNSUPPORTED_COMMAND.is(e)) {
                throw e;
            }
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    Position.START,
                    "Invalid user command (not shown, because it may contain a password). Expected a form such as CREATE USER name SET PASSWORD $password.");
        }
    }

    /** A text that may be shown: it ends where a command for a user begins, also a wrong one. */
    public static String withoutPassword(String text) {
        // the pattern needs 100 ms for a megabyte, so a plain scan comes first
        for (int at = 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            if (((letter == 'u' || letter == 'U') && text.regionMatches(true, at, "USER", 0, 4))
                    || ((letter == 'p' || letter == 'P')
                            && text.regionMatches(true, at, "PASSWORD", 0, 8))) {
                Matcher command = OF_USER.matcher(text);
                return command.find() ? text.substring(0, command.end()) + " …" : text;
            }
        }
        return text;
    }

    private static Parsed parsed(String text, Budget budget) {
        CommonTokenStream tokens = tokens(text, budget);
        StatementContext statement = statement(tokens, budget);
        var clauses = new ClauseBuilder(budget);
        Statement parsed =
                statement.command() == null
                        ? clauses.statement(statement.queryWithLocalDefinitions())
                        : new DefinitionBuilder(clauses).definition(statement.command());
        return new Parsed(parsed, clauses.databases(), parameters(tokens.getTokens()));
    }

    /** The names of the parameters in a text, in their order. The text can have errors. */
    public static List<String> parameters(String text, Budget budget) {
        return parameters(tokens(text, budget).getTokens()).stream().map(Parameter::name).toList();
    }

    private static List<Parameter> parameters(List<Token> tokens) {
        var first = new LinkedHashMap<String, Parameter>();
        // the last token is the end of the text
        for (int i = 1; i < tokens.size() - 1; i++) {
            if (tokens.get(i - 1).getType() == Cypher25Lexer.DOLLAR && !isDynamicLabel(tokens, i)) {
                String name = ExpressionBuilder.unquoted(tokens.get(i).getText());
                first.putIfAbsent(name, new Parameter(name, SourcePositions.of(tokens.get(i - 1))));
            }
        }
        return List.copyOf(first.values());
    }

    /**
     * Whether the token after a dollar sign continues it as {@code $(}, {@code $all(} or {@code
     * $any(}.
     */
    private static boolean isDynamicLabel(List<Token> tokens, int at) {
        int type = tokens.get(at).getType();
        return type == Cypher25Lexer.LPAREN
                || ((type == Cypher25Lexer.ALL || type == Cypher25Lexer.ANY)
                        && tokens.get(at + 1).getType() == Cypher25Lexer.LPAREN);
    }

    private static StatementContext statement(CommonTokenStream tokens, Budget budget) {
        checkTokens(tokens);
        StatementsContext tree = tree(tokens, budget);
        if (tree.statement().size() != 1) {
            throw CypherError.UNEXPECTED_SYNTAX.at(Position.START, "Send one statement at a time.");
        }
        return tree.statement(0);
    }

    private static CommonTokenStream tokens(String text, Budget budget) {
        if (text.length() > TEXT_MAX) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    Position.START, "The query is longer than 1 MiB. Pass data as parameters.");
        }
        if (text.isBlank()) {
            throw CypherError.UNEXPECTED_SYNTAX.at(Position.START, "The query is empty.");
        }
        var lexer = new LimitedLexer(text, budget);
        lexer.removeErrorListeners();
        var tokens =
                new CommonTokenStream(lexer) {
                    @Override
                    public void consume() {
                        budget.step(TOKEN_STEPS);
                        super.consume();
                    }
                };
        tokens.fill();
        return tokens;
    }

    /** The fast prediction mode first; a text that it refuses is read again to find the place. */
    private static StatementsContext tree(CommonTokenStream tokens, Budget budget) {
        try {
            var parser = new Cypher25Parser(tokens);
            parser.removeErrorListeners();
            parser.setInterpreter(BoundedParserSimulator.of(parser, budget));
            parser.getInterpreter().setPredictionMode(PredictionMode.SLL);
            parser.setErrorHandler(new BailErrorStrategy());
            return parser.statements();
        } catch (ParseCancellationException _) {
            tokens.seek(0);
            var parser = new Cypher25Parser(tokens);
            parser.removeErrorListeners();
            parser.setInterpreter(BoundedParserSimulator.of(parser, budget));
            parser.addErrorListener(new FirstError());
            return parser.statements();
        }
    }

    /**
     * Refuses deep nesting before the recursive parser meets it, and characters without a token.
     */
    private static void checkTokens(CommonTokenStream tokens) {
        int depth = 0;
        int prefixes = 0;
        for (Token token : tokens.getTokens()) {
            int type = token.getType();
            switch (type) {
                case Cypher25Lexer.LPAREN,
                        Cypher25Lexer.LBRACKET,
                        Cypher25Lexer.LCURLY,
                        Cypher25Lexer.INTERPOLATED_EXPR_START_SINGLE,
                        Cypher25Lexer.INTERPOLATED_EXPR_START_DOUBLE,
                        Cypher25Lexer.CASE ->
                        depth++;
                case Cypher25Lexer.RPAREN,
                        Cypher25Lexer.RBRACKET,
                        Cypher25Lexer.RCURLY,
                        Cypher25Lexer.END ->
                        depth--;
                case Cypher25Lexer.ErrorChar -> throw unexpected(token);
                default -> {}
            }
            boolean prefix = type == Cypher25Lexer.NOT || type == Cypher25Lexer.MINUS;
            prefixes = prefix ? prefixes + 1 : 0;
            if (depth > DEPTH_MAX || prefixes > DEPTH_MAX) {
                throw CypherError.UNEXPECTED_SYNTAX.at(
                        SourcePositions.of(token),
                        "The query is nested more than %d levels deep.".formatted(DEPTH_MAX));
            }
        }
    }

    private static RuntimeException unexpected(Token token) {
        String text = token.getText();
        if (text.equals("'") || text.equals("\"") || text.equals("`")) {
            return CypherError.UNEXPECTED_SYNTAX.at(
                    SourcePositions.of(token),
                    "Unterminated string or name: the closing %s is missing.".formatted(text));
        }
        return CypherError.INVALID_UNICODE_CHARACTER.at(
                SourcePositions.of(token), "The character '%s' is not valid here.".formatted(text));
    }

    /** Refuses texts with too many tokens, since each needs much more memory than its text. */
    private static final class LimitedLexer extends Cypher25Lexer {
        private int count;

        LimitedLexer(String text, Budget budget) {
            super(CharStreams.fromString(text));
            setInterpreter(
                    new LexerATNSimulator(this, _ATN, _decisionToDFA, _sharedContextCache) {
                        @Override
                        public void consume(CharStream input) {
                            budget.step();
                            super.consume(input);
                        }
                    });
        }

        /** Drops spaces and comments, which the limit does not count. */
        @Override
        public Token nextToken() {
            Token token = super.nextToken();
            while (token.getChannel() != Token.DEFAULT_CHANNEL) {
                token = super.nextToken();
            }
            return token;
        }

        @Override
        public void emit(Token token) {
            if (token.getChannel() == Token.DEFAULT_CHANNEL && ++count > TOKENS_MAX) {
                throw CypherError.UNEXPECTED_SYNTAX.at(
                        SourcePositions.of(token),
                        "The query has more than %,d tokens. Pass data as parameters."
                                .formatted(TOKENS_MAX));
            }
            super.emit(token);
        }
    }
}
