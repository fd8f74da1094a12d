package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.gq.Syntax.Value;
import dev.hedgerow.cypher.gq.Token.Kind;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Parses expressions by recursive descent: {@code or}, {@code and}, {@code not}, tests, operands.
 */
final class ValueParser {
    static final Set<String> RESERVED = Set.of("and", "or", "not", "is", "null", "in");
    static final Set<String> COMPARISONS = Set.of("=", "!=", "<", "<=", ">", ">=");
    private static final Set<String> TESTS = Set.of("contains", "starts_with", "in");
    private static final Set<String> ARITHMETIC = Set.of("+", "-", "*", "/", "%", "||");

    private final Tokens tokens;

    ValueParser(Tokens tokens) {
        this.tokens = tokens;
    }

    Value value() {
        return tokens.nested(() -> chain("or", () -> chain("and", this::negation)));
    }

    private Value chain(String operator, Supplier<Value> operand) {
        var operands = new ArrayList<>(List.of(operand.get()));
        Token at = tokens.peek();
        while (tokens.accept(operator)) {
            operands.add(operand.get());
        }
        return operands.size() == 1 ? operands.getFirst() : new Syntax.Logical(at, operands);
    }

    private Value negation() {
        return tokens.peek().is("not")
                ? new Syntax.Not(tokens.next(), tokens.nested(this::negation))
                : test();
    }

    private Value test() {
        Value left = operand();
        Token at = tokens.peek();
        if (tokens.accept("is")) {
            boolean negated = tokens.accept("not");
            tokens.expect("null");
            return new Syntax.IsNull(at, left, negated);
        }
        if (at.is("<>")) {
            throw at.ofEdition3("'<>'", "Write '!='.");
        }
        if (!isAny(at, COMPARISONS) && !isAny(at, TESTS)) {
            return left;
        }
        var test = new Syntax.Test(tokens.next(), left, operand());
        if (isAny(tokens.peek(), COMPARISONS)) {
            throw tokens.peek()
                    .error(
                            CypherError.UNEXPECTED_SYNTAX,
                            "Comparisons cannot be chained. Combine them with 'and'.");
        }
        return test;
    }

    static boolean isAny(Token token, Set<String> words) {
        return words.contains(token.text()) && token.is(token.text());
    }

    private Value operand() {
        refuseArithmetic();
        Value operand = primary();
        refuseArithmetic();
        return operand;
    }

    private void refuseArithmetic() {
        if (isAny(tokens.peek(), ARITHMETIC)) {
            throw tokens.peek()
                    .ofEdition3(
                            "arithmetic or negative literals", "Pass the value as a parameter.");
        }
    }

    private Value primary() {
        Token at = tokens.peek();
        if (tokens.accept("(")) {
            Value inner = value();
            tokens.expect(")");
            return inner;
        }
        if (tokens.accept("[")) {
            return new Syntax.ListOf(at, until("]", this::constant));
        }
        if (at.kind() == Kind.VARIABLE) {
            tokens.next();
            return tokens.accept(".")
                    ? new Syntax.Property(at, propertyName())
                    : new Syntax.Variable(at);
        }
        if (at.is("null")) {
            throw at.ofEdition3("literal 'null'", "Use 'is null', or an optional parameter.");
        }
        boolean isCall = tokens.peek(1).is("(");
        boolean isLiteral =
                at.is("true") || at.is("false") || (isCall && (at.is("date") || at.is("datetime")));
        if (at.kind() == Kind.META
                || (at.kind() == Kind.NAME && !isLiteral && !RESERVED.contains(at.text()))) {
            return isCall ? call() : new Syntax.Name(tokens.next());
        }
        return constant();
    }

    /** Hedgerow's properties can begin with a capital. */
    Token propertyName() {
        Kind kind = tokens.peek().kind();
        if (kind != Kind.NAME && kind != Kind.TYPE && kind != Kind.META) {
            throw tokens.expected("the name of a property");
        }
        return tokens.next();
    }

    private Value call() {
        Token name = tokens.next();
        tokens.expect("(");
        boolean distinct = !tokens.peek(1).is(")") && tokens.accept("distinct");
        return new Syntax.Call(name, distinct, until(")", this::value));
    }

    /** The items of a list with commas, and the symbol that closes it. */
    <T> List<T> until(String end, Supplier<T> item) {
        var items = new ArrayList<T>();
        while (!tokens.accept(end)) {
            items.add(item.get());
            if (!tokens.accept(",") && !tokens.peek().is(end)) {
                throw tokens.expected("',' or '%s'".formatted(end));
            }
        }
        return items;
    }

    private Syntax.Constant constant() {
        refuseArithmetic();
        Token at = tokens.peek();
        if (tokens.accept("date") || tokens.accept("datetime")) {
            tokens.expect("(");
            Object time = time(at, tokens.expect(Kind.STRING, "a string"));
            tokens.expect(")");
            return new Syntax.Constant(at, time);
        }
        Object value =
                switch (at.kind()) {
                    case STRING -> at.text();
                    case INTEGER -> integer(at);
                    case FLOAT -> real(at);
                    default -> {
                        if (!at.is("true") && !at.is("false")) {
                            throw tokens.expected("a value");
                        }
                        yield at.is("true");
                    }
                };
        return new Syntax.Constant(tokens.next(), value);
    }

    /** Queries see a {@code U64} from 2^63 on as a decimal. */
    private static Object integer(Token at) {
        var number = new BigInteger(at.text());
        if (number.bitLength() > Long.SIZE) {
            throw at.error(
                    CypherError.INTEGER_OVERFLOW, "The integer %s does not fit into 64 bits.", at);
        }
        return number.bitLength() < Long.SIZE
                ? (Object) number.longValue()
                : new BigDecimal(number);
    }

    private static Object real(Token at) {
        double number = Double.parseDouble(at.text());
        if (Double.isInfinite(number)) {
            throw at.error(
                    CypherError.FLOATING_POINT_OVERFLOW,
                    "The number %s does not fit into an F64.",
                    at);
        }
        return number;
    }

    /** A time without an offset is in UTC. */
    private static Object time(Token function, Token text) {
        try {
            if (function.is("date")) {
                return LocalDate.parse(text.text());
            }
            boolean hasOffset =
                    text.text()
                            .chars()
                            .skip("2026-01-31".length())
                            .anyMatch(c -> "Zz+-".indexOf(c) >= 0);
            return hasOffset
                    ? OffsetDateTime.parse(text.text()).atZoneSameInstant(ZoneOffset.UTC)
                    : LocalDateTime.parse(text.text()).atZone(ZoneOffset.UTC);
        } catch (DateTimeException _) {
            throw text.error(
                    CypherError.INVALID_ARGUMENT_VALUE,
                    "Expected a value such as \"%s\", found %s.",
                    function.is("date") ? "2026-01-31" : "2026-01-31T12:00:00Z",
                    text);
        }
    }
}
