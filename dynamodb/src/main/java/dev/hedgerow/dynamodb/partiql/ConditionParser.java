package dev.hedgerow.dynamodb.partiql;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.expression.Comparator;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.Operand;
import dev.hedgerow.dynamodb.partiql.Token.Form;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Parses conditions. NOT binds closer than AND, and AND closer than OR. Comparators, BETWEEN, IN
 * and IS bind closest.
 */
final class ConditionParser {
    private static final Map<String, Comparator> COMPARATORS =
            Map.of(
                    "=", Comparator.EQUAL,
                    "<>", Comparator.NOT_EQUAL,
                    "!=", Comparator.NOT_EQUAL,
                    "<", Comparator.LESS,
                    "<=", Comparator.LESS_OR_EQUAL,
                    ">", Comparator.GREATER,
                    ">=", Comparator.GREATER_OR_EQUAL);

    /** Functions that are conditions, with their number of operands. */
    private static final Map<String, Integer> FUNCTIONS =
            Map.of(
                    "attribute_exists", 1,
                    "attribute_not_exists", 1,
                    "attribute_type", 2,
                    "begins_with", 2,
                    "contains", 2);

    private final StatementTokens statementTokens;

    private ConditionParser(StatementTokens statementTokens) {
        this.statementTokens = statementTokens;
    }

    static Condition read(StatementTokens statementTokens) {
        return new ConditionParser(statementTokens).or();
    }

    private Condition or() {
        statementTokens.enter();
        Condition left = and();
        while (statementTokens.takeWord("OR")) {
            checkRightSide();
            left = new Condition.Or(left, and());
        }
        statementTokens.leave();
        return left;
    }

    private Condition and() {
        Condition left = not();
        while (statementTokens.takeWord("AND")) {
            checkRightSide();
            left = new Condition.And(left, not());
        }
        return left;
    }

    private void checkRightSide() {
        if (statementTokens.peek().form() == Form.END) {
            throw StatementTokens.malformed("Missing right-hand side expression of infix operator");
        }
    }

    private Condition not() {
        if (statementTokens.takeWord("NOT")) {
            statementTokens.enter();
            var not = new Condition.Not(not());
            statementTokens.leave();
            return not;
        }
        if (statementTokens.take("(")) {
            Condition inner = or();
            statementTokens.expect(")");
            return inner;
        }
        return predicate();
    }

    private Condition predicate() {
        if (statementTokens.peek().form() == Form.WORD && statementTokens.peekAfter().is("(")) {
            Integer operands =
                    FUNCTIONS.get(statementTokens.peek().text().toLowerCase(Locale.ROOT));
            if (operands != null) {
                return truth(function(operands));
            }
        }
        String place = statementTokens.peek().place();
        Operand left = operand();
        Comparator comparator =
                statementTokens.peek().form() == Form.SYMBOL
                        ? COMPARATORS.get(statementTokens.peek().text())
                        : null;
        if (comparator != null) {
            statementTokens.next();
            return compare(comparator, left, operand());
        }
        if (statementTokens.takeWord("IS")) {
            return is(left, place);
        }
        boolean not = statementTokens.takeWord("NOT");
        Condition condition;
        if (statementTokens.takeWord("BETWEEN")) {
            Operand low = operand();
            statementTokens.expectWord("AND");
            Operand high = operand();
            requireOrdered("BETWEEN", left, low, high);
            condition = new Condition.Between(left, low, high);
        } else if (statementTokens.takeWord("IN")) {
            condition = new Condition.In(left, candidates());
        } else {
            throw StatementTokens.malformed("Unexpected term");
        }
        return not ? new Condition.Not(condition) : condition;
    }

    private static Condition compare(Comparator comparator, Operand left, Operand right) {
        if (comparator != Comparator.EQUAL && comparator != Comparator.NOT_EQUAL) {
            requireOrdered(comparator.symbol(), left, right);
        }
        return new Condition.Compare(comparator, left, right);
    }

    private static void requireOrdered(String operator, Operand... operands) {
        for (Operand each : operands) {
            if (each instanceof Operand.Literal(Value value) && !value.type().isOrdered()) {
                throw ErrorMessage.OPERATOR_OPERAND.refusal(operator, value.type());
            }
        }
    }

    /** A function with an optional comparison: {@code attribute_exists(a) = false}. */
    private Condition truth(Condition function) {
        boolean equal = statementTokens.peek().is("=");
        boolean compared =
                equal || statementTokens.peek().is("<>") || statementTokens.peek().is("!=");
        boolean value = statementTokens.peekAfter().isWord("TRUE");
        if (!compared || !(value || statementTokens.peekAfter().isWord("FALSE"))) {
            return function;
        }
        statementTokens.next();
        statementTokens.next();
        return equal == value ? function : new Condition.Not(function);
    }

    private Condition function(int operands) {
        String name = statementTokens.next().text().toLowerCase(Locale.ROOT);
        statementTokens.expect("(");
        var arguments = new ArrayList<Operand>();
        if (!statementTokens.peek().is(")")) {
            do {
                arguments.add(operand());
            } while (statementTokens.take(","));
        }
        statementTokens.expect(")");
        if (arguments.size() != operands) {
            throw ErrorMessage.OPERAND_COUNT.refusal(name, arguments.size());
        }
        if (operands == 1 && !(arguments.getFirst() instanceof Operand.At)) {
            throw ErrorMessage.PATH_REQUIRED.refusal(name);
        }
        return new Condition.Test(new Operand.Call(name, arguments));
    }

    private Condition is(Operand left, String place) {
        boolean not = statementTokens.takeWord("NOT");
        String name = TypeNames.read(statementTokens);
        if (name.equals(TypeNames.MISSING)) {
            if (!(left instanceof Operand.At)) {
                throw StatementTokens.malformed("Expected a path before IS MISSING");
            }
            return new Condition.Test(
                    new Operand.Call(
                            not ? "attribute_exists" : "attribute_not_exists", List.of(left)));
        }
        Type type = TypeNames.supported(name).orElse(Type.NULL);
        if (TypeNames.supported(name).isEmpty()) {
            statementTokens.refuseLater(
                    StatementMessage.TYPE.refusal(TypeNames.unsupported(name), place));
        }
        var literal = new Operand.Literal(new Value.Text(type.name()));
        var condition =
                new Condition.Test(new Operand.Call("attribute_type", List.of(left, literal)));
        return not ? new Condition.Not(condition) : condition;
    }

    private List<Operand> candidates() {
        var candidates = new ArrayList<Operand>();
        if (statementTokens.take("?")) {
            Value list = statementTokens.parameter();
            if (!(list instanceof Value.Sequence(var values))) {
                throw StatementTokens.malformed("IN needs a list");
            }
            values.forEach(value -> candidates.add(new Operand.Literal(value)));
            return candidates;
        }
        String close = statementTokens.take("[") ? "]" : ")";
        if (close.equals(")")) {
            statementTokens.expect("(");
        }
        for (Value value : LiteralParser.list(statementTokens, close)) {
            candidates.add(new Operand.Literal(value));
        }
        if (candidates.isEmpty()) {
            throw StatementTokens.malformed("IN needs values");
        }
        return candidates;
    }

    /** A value, {@code size} of a path, or a path. */
    private Operand operand() {
        if (LiteralParser.isNext(statementTokens)) {
            return new Operand.Literal(LiteralParser.read(statementTokens));
        }
        if (statementTokens.peek().isWord("size") && statementTokens.peekAfter().is("(")) {
            statementTokens.next();
            statementTokens.expect("(");
            Operand inner = new Operand.At(statementTokens.path());
            statementTokens.expect(")");
            return new Operand.Call("size", List.of(inner));
        }
        return new Operand.At(statementTokens.operandPath());
    }
}
