package dev.hedgerow.dynamodb.partiql;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.partiql.Token.Form;
import dev.hedgerow.dynamodb.value.Decimal;
import dev.hedgerow.dynamodb.value.ScalarOrder;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Parses values: literals and parameters. */
final class LiteralParser {
    /** The place of a value in error messages. Its own members follow. */
    private static final String ROOT = "root";

    private LiteralParser() {}

    /** Whether a value begins here. */
    static boolean isNext(StatementTokens statementTokens) {
        Token token = statementTokens.peek();
        return switch (token.form()) {
            case TEXT, NUMBER -> true;
            case WORD -> token.isWord("TRUE") || token.isWord("FALSE") || token.isWord("NULL");
            case SYMBOL -> "?[{-+".contains(token.text()) || token.is("<<");
            case NAME, END -> false;
        };
    }

    static Value read(StatementTokens statementTokens) {
        return read(statementTokens, ROOT, 1);
    }

    private static Value read(StatementTokens statementTokens, String place, int level) {
        if (level > Value.LEVELS_MAX) {
            statementTokens.refuseLater(StatementMessage.NESTING.refusal(place));
        }
        Token token = statementTokens.next();
        if (token.form() == Form.TEXT) {
            return new Value.Text(token.text());
        }
        if (token.form() == Form.NUMBER) {
            return number(statementTokens, token.text(), place);
        }
        if (token.isWord("TRUE") || token.isWord("FALSE")) {
            return new Value.Bool(token.isWord("TRUE"));
        }
        if (token.isWord("NULL")) {
            return new Value.Null();
        }
        if (token.is("?")) {
            return statementTokens.parameter();
        }
        statementTokens.enter();
        Value value =
                switch (token.text()) {
                    case "-", "+" -> signed(statementTokens, token.text(), place);
                    case "[" -> new Value.Sequence(list(statementTokens, "]", place, level));
                    case "<<" -> set(list(statementTokens, ">>", place, level));
                    case "{" -> new Value.Document(map(statementTokens, place, level));
                    default -> throw StatementTokens.malformed("Unexpected term");
                };
        statementTokens.leave();
        return value;
    }

    private static Value signed(StatementTokens statementTokens, String sign, String place) {
        Token token = statementTokens.next();
        if (token.form() != Form.NUMBER) {
            throw StatementTokens.malformed("Expected number");
        }
        String text = sign.equals("-") ? "-" + token.text() : token.text();
        return number(statementTokens, text, place);
    }

    /** Parses a number. One that Java's {@code BigDecimal} cannot have is a syntax error. */
    private static Value number(StatementTokens statementTokens, String text, String place) {
        try {
            return new Value.Numeric(Decimal.parseOfStatement(text));
        } catch (ApiException apiException) {
            if (apiException.sentence() == ErrorMessage.NUMBER_SYNTAX) {
                throw StatementTokens.malformed("");
            }
            statementTokens.refuseLater(apiException.around("", " under " + place));
            return new Value.Numeric(Decimal.ZERO);
        }
    }

    /** Values up to the closing symbol. */
    static List<Value> list(StatementTokens statementTokens, String close) {
        return list(statementTokens, close, ROOT, 0);
    }

    private static List<Value> list(
            StatementTokens statementTokens, String close, String place, int level) {
        var values = new ArrayList<Value>();
        if (statementTokens.take(close)) {
            return values;
        }
        do {
            values.add(read(statementTokens, place + '[' + values.size() + ']', level + 1));
        } while (statementTokens.take(","));
        statementTokens.expect(close);
        return values;
    }

    private static Value set(List<Value> members) {
        if (members.isEmpty()) {
            throw StatementTokens.malformed("A set may not be empty");
        }
        Type type =
                switch (members.getFirst().type()) {
                    case S -> Type.SS;
                    case N -> Type.NS;
                    case B -> Type.BS;
                    default -> throw StatementTokens.malformed("Unexpected member of a set");
                };
        if (members.stream().anyMatch(member -> member.type() != type.member())) {
            throw StatementTokens.malformed("The members of a set must have the same type");
        }
        return ScalarOrder.sorted(members)
                .map(sorted -> new Value.Set(type, sorted))
                .orElseThrow(() ->
                        ErrorMessage.SS_DUPLICATES.refusal(
                                members.stream()
                                        .map(LiteralParser::shown)
                                        .collect(Collectors.joining(", "))));
    }

    private static String shown(Value member) {
        return switch (member) {
            case Value.Text(String text, _) -> text;
            case Value.Numeric(Decimal number) -> number.toString();
            default -> member.type().name();
        };
    }

    /** The attributes of an item after an opening brace. Each has a separate value. */
    static Map<String, Value> item(StatementTokens statementTokens) {
        return map(statementTokens, "", 0);
    }

    private static Map<String, Value> map(
            StatementTokens statementTokens, String place, int level) {
        var map = new LinkedHashMap<String, Value>();
        if (statementTokens.take("}")) {
            return map;
        }
        do {
            Token name = statementTokens.next();
            if (name.form() != Form.TEXT && name.form() != Form.NAME) {
                throw StatementTokens.malformed("Expected the name of an attribute");
            }
            statementTokens.expect(":");
            String member = place.isEmpty() ? ROOT : place + '.' + name.text();
            if (map.put(name.text(), read(statementTokens, member, level + 1)) != null) {
                throw StatementTokens.malformed("Duplicate attribute " + name.text());
            }
        } while (statementTokens.take(","));
        statementTokens.expect("}");
        return map;
    }
}
