package dev.hedgerow.cypher.ast;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An expression of the language. */
public sealed interface Expression {
    /** A constant: null, Boolean, Long, Double, String, or the type after {@code IS ::}. */
    record Literal(@Nullable Object value) implements Expression {}

    record Parameter(String name, Position position) implements Expression {}

    record Variable(String name, Position position) implements Expression {}

    /** A property of an entity or map, or a component of a temporal value. */
    record PropertyAccess(Expression target, String property, Position position)
            implements Expression {}

    /** An element of a list, or a property with a computed name. */
    record Subscript(Expression target, Expression index, Position position)
            implements Expression {}

    /** A part of a list; a missing bound means the first or last element. */
    record Slice(Expression target, @Nullable Expression from, @Nullable Expression to)
            implements Expression {}

    /**
     * A call of a function or an aggregate.
     *
     * @param name in lower case, with its namespace
     */
    record FunctionCall(
            String name, boolean distinct, List<Expression> arguments, Position position)
            implements Expression {
        public FunctionCall {
            arguments = List.copyOf(arguments);
        }
    }

    /** The aggregate {@code count(*)}. */
    record CountAll() implements Expression {}

    record ListLiteral(List<Expression> items) implements Expression {
        public ListLiteral {
            items = List.copyOf(items);
        }
    }

    /** A map; the order of its entries is kept. */
    record MapLiteral(Map<String, Expression> entries) implements Expression {
        public MapLiteral {
            entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
        }
    }

    record BinaryOperation(
            BinaryOperator operator, Expression left, Expression right, Position position)
            implements Expression {}

    /** A chain like {@code 1 < a <= 5}: all of its comparisons hold. */
    record Comparison(List<Expression> terms, List<ComparisonOperator> operators, Position position)
            implements Expression {
        public Comparison {
            terms = List.copyOf(terms);
            operators = List.copyOf(operators);
        }
    }

    record UnaryOperation(UnaryOperator operator, Expression operand, Position position)
            implements Expression {}

    /** Whether an entity satisfies a condition on its labels or type. */
    record LabelPredicate(Expression target, LabelExpression labels, Position position)
            implements Expression {}

    /**
     * With a subject, the first branch whose value equals it; without one, the first true branch.
     */
    record CaseExpression(
            @Nullable Expression subject, List<Branch> branches, @Nullable Expression otherwise)
            implements Expression {
        public CaseExpression {
            branches = List.copyOf(branches);
        }

        /** A condition or value, and the result that belongs to it. */
        public record Branch(Expression condition, Expression result) {}
    }

    record ListComprehension(
            Variable variable,
            Expression list,
            @Nullable Expression where,
            @Nullable Expression result)
            implements Expression {}

    /** {@code all}, {@code any}, {@code none} or {@code single} over a list. */
    record Quantifier(
            QuantifierKind kind, Variable variable, Expression list, @Nullable Expression where)
            implements Expression {}

    record Reduce(
            Variable accumulator,
            Expression initial,
            Variable variable,
            Expression list,
            Expression step)
            implements Expression {}

    /** {@code person {.name, .*, age: 5, friend}}. */
    record MapProjection(Variable target, List<Item> items) implements Expression {
        public MapProjection {
            items = List.copyOf(items);
        }

        /** An entry of the projected map. */
        public sealed interface Item {}

        /** All properties of the target. */
        public record AllProperties() implements Item {}

        /** An entry with a value of its own. */
        public record Entry(String key, Expression value) implements Item {}
    }

    record PatternComprehension(Pattern pattern, @Nullable Expression where, Expression result)
            implements Expression {}

    /** A subquery as a value. */
    record Subquery(SubqueryKind kind, Query query, Position position) implements Expression {
        /** The clause whose matches it tests, if it is nothing but such a test; else null. */
        public Clause.@Nullable Match existing() {
            List<Clause> clauses = query.parts().getFirst().clauses();
            boolean tests =
                    (kind == SubqueryKind.EXISTS || kind == SubqueryKind.PATTERN)
                            && query.parts().size() == 1
                            && clauses.size() == 1;
            return tests && clauses.getFirst() instanceof Clause.Match match && !match.optional()
                    ? match
                    : null;
        }
    }

    /** What a subquery returns. */
    enum SubqueryKind {
        /** Whether there is a row. */
        EXISTS,
        /** The same for a pattern without braces; it cannot introduce variables. */
        PATTERN,
        /** The number of rows. */
        COUNT,
        /** The values of the only column. */
        COLLECT
    }

    /** How many elements of a list have to satisfy the condition. */
    enum QuantifierKind {
        ALL,
        ANY,
        NONE,
        SINGLE
    }
}
