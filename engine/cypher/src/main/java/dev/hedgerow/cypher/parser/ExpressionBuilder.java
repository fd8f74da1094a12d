package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Slice;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.value.Budget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ComparisonExpression6Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression10Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression11Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression2Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression3Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression4Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression5Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression6Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression7Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression8Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression9Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.IndexPostfixContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LabelComparisonContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MapContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NamespaceContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NormalFormComparisonContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NullComparisonContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NumericLiteralContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ParameterContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PostFixContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PropertyPostfixContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RangePostfixContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.StringAndListComparisonContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SymbolicNameStringContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.TypeComparisonContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.VariableContext;

/** Builds expressions from operators and their operands; {@link AtomBuilder} builds the rest. */
final class ExpressionBuilder {
    static final int OPERANDS_MAX = 500;

    /** The work for an expression, in steps of the budget. */
    private static final int EXPRESSION_STEPS = 64;

    private final AtomBuilder primaries;
    private final Budget budget;

    ExpressionBuilder(ClauseBuilder clauses, PatternBuilder patterns, Budget budget) {
        this.budget = budget;

        this.primaries = new AtomBuilder(clauses, patterns, this);
    }

    Expression expression(ExpressionContext context) {
        return logical(BinaryOperator.OR, context, context.expression11(), this::exclusive);
    }

    private Expression exclusive(Expression11Context context) {
        return logical(BinaryOperator.XOR, context, context.expression10(), this::conjunction);
    }

    private Expression conjunction(Expression10Context context) {
        return logical(BinaryOperator.AND, context, context.expression9(), this::negation);
    }

    /**
     * A balanced tree, so that long conditions are not deep. All three operators are associative.
     */
    private static <T extends ParserRuleContext> Expression logical(
            BinaryOperator operator,
            ParserRuleContext context,
            List<T> operands,
            Function<T, Expression> build) {
        int count = operands.size();
        if (count == 1) {
            return build.apply(operands.getFirst());
        }
        return new BinaryOperation(
                operator,
                logical(operator, context, operands.subList(0, count / 2), build),
                logical(operator, context, operands.subList(count / 2, count), build),
                SourcePositions.of(context));
    }

    private Expression negation(Expression9Context context) {
        Expression expression = comparison(context.expression8());
        for (int i = 0; i < context.NOT().size(); i++) {
            expression =
                    new UnaryOperation(UnaryOperator.NOT, expression, SourcePositions.of(context));
        }
        return expression;
    }

    private Expression comparison(Expression8Context context) {
        List<Expression> terms = context.expression7().stream().map(this::predicate).toList();
        if (terms.size() == 1) {
            return terms.getFirst();
        }
        var operators = new ArrayList<ComparisonOperator>();
        for (int i = 1; i < context.getChildCount(); i += 2) {
            operators.add(comparisonOperator(context.getChild(i).getText()));
        }
        return new Comparison(terms, operators, SourcePositions.of(context));
    }

    static ComparisonOperator comparisonOperator(String symbol) {
        return switch (symbol) {
            case "=" -> ComparisonOperator.EQUAL;
            case "<" -> ComparisonOperator.LESS;
            case "<=", "≤" -> ComparisonOperator.LESS_OR_EQUAL;
            case ">" -> ComparisonOperator.GREATER;
            case ">=", "≥" -> ComparisonOperator.GREATER_OR_EQUAL;
            default -> ComparisonOperator.NOT_EQUAL;
        };
    }

    Expression predicate(Expression7Context context) {
        budget.step(EXPRESSION_STEPS);
        Expression operand = sum(context.expression6());
        return context.comparisonExpression6() == null
                ? operand
                : predicate(operand, context.comparisonExpression6());
    }

    /** The conditions that follow their operand, like {@code IS NULL} and {@code CONTAINS}. */
    Expression predicate(Expression operand, ComparisonExpression6Context context) {
        Position position = SourcePositions.of(context);
        return switch (context) {
            case NullComparisonContext nulls ->
                    new UnaryOperation(
                            nulls.NOT() != null ? UnaryOperator.IS_NOT_NULL : UnaryOperator.IS_NULL,
                            operand,
                            position);
            case StringAndListComparisonContext text ->
                    new BinaryOperation(
                            textOperator(text), operand, sum(text.expression6()), position);
            case LabelComparisonContext labels ->
                    negated(
                            labels.NOT() != null,
                            LabelBuilder.of(labels.labelExpression4(), operand, this)
                                    .predicate(operand, position),
                            position);
            case TypeComparisonContext typed ->
                    negated(
                            typed.NOT() != null,
                            new FunctionCall(
                                    FunctionLibrary.IS_TYPED,
                                    false,
                                    List.of(operand, new Literal(TypeBuilder.type(typed.type()))),
                                    position),
                            position);
            case NormalFormComparisonContext form ->
                    negated(
                            form.NOT() != null,
                            new FunctionCall(
                                    FunctionLibrary.IS_NORMALIZED,
                                    false,
                                    List.of(operand, keyword(form.normalForm(), "NFC")),
                                    position),
                            position);
            default -> throw SourcePositions.unsupported(context);
        };
    }

    static Expression negated(boolean not, Expression operand, Position position) {
        return not ? new UnaryOperation(UnaryOperator.NOT, operand, position) : operand;
    }

    /** A keyword as the argument of a function. */
    static Literal keyword(@Nullable ParserRuleContext context, String otherwise) {
        return new Literal(
                context == null ? otherwise : context.getText().toUpperCase(Locale.ROOT));
    }

    private static BinaryOperator textOperator(StringAndListComparisonContext context) {
        if (context.REGEQ() != null) {
            return BinaryOperator.MATCHES;
        }
        if (context.STARTS() != null) {
            return BinaryOperator.STARTS_WITH;
        }
        if (context.ENDS() != null) {
            return BinaryOperator.ENDS_WITH;
        }
        return context.CONTAINS() != null ? BinaryOperator.CONTAINS : BinaryOperator.IN;
    }

    Expression sum(Expression6Context context) {
        return chain(context, context.expression5(), this::product);
    }

    private Expression product(Expression5Context context) {
        return chain(context, context.expression4(), this::power);
    }

    private Expression power(Expression4Context context) {
        return chain(context, context.expression3(), this::signed);
    }

    /** Operators of one rank, from left to right. */
    private static <T extends ParserRuleContext> Expression chain(
            ParserRuleContext context, List<T> operands, Function<T, Expression> build) {
        Expression expression = build.apply(operands.getFirst());
        if (operands.size() > OPERANDS_MAX) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    SourcePositions.of(context),
                    "The expression has more than %,d operands.".formatted(OPERANDS_MAX));
        }
        for (int i = 1; i < operands.size(); i++) {
            BinaryOperator operator =
                    switch (context.getChild(2 * i - 1).getText()) {
                        case "+" -> BinaryOperator.ADD;
                        case "||" -> BinaryOperator.CONCATENATE;
                        case "*" -> BinaryOperator.MULTIPLY;
                        case "/" -> BinaryOperator.DIVIDE;
                        case "%" -> BinaryOperator.MODULO;
                        case "^" -> BinaryOperator.POWER;
                        default -> BinaryOperator.SUBTRACT;
                    };
            expression =
                    new BinaryOperation(
                            operator,
                            expression,
                            build.apply(operands.get(i)),
                            SourcePositions.of(context));
        }
        return expression;
    }

    private Expression signed(Expression3Context context) {
        boolean minus = context.MINUS() != null;
        if (!minus && context.PLUS() == null) {
            return postfix(context.expression2());
        }
        if (minus
                && context.expression2().postFix().isEmpty()
                && context.expression2().expression1().literal() instanceof NumericLiteralContext) {
            return Literals.numeric(context.getText(), SourcePositions.of(context));
        }
        return new UnaryOperation(
                minus ? UnaryOperator.NEGATE : UnaryOperator.PLUS,
                postfix(context.expression2()),
                SourcePositions.of(context));
    }

    /** {@code expression2}: a primary expression with property names and indexes. */
    Expression expression(Expression2Context context) {
        return postfix(context);
    }

    private Expression postfix(Expression2Context context) {
        Expression expression = primaries.expression(context.expression1());
        if (context.postFix().size() > OPERANDS_MAX) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    SourcePositions.of(context),
                    "The expression has more than %,d indexes or property accesses in a row, as in a[0].b. Split it with WITH."
                            .formatted(OPERANDS_MAX));
        }
        for (PostFixContext postfix : context.postFix()) {
            Position position = SourcePositions.of(postfix);
            Expression target = expression;
            expression =
                    switch (postfix) {
                        case PropertyPostfixContext property ->
                                new PropertyAccess(
                                        target,
                                        nonEmpty(property.property().propertyKeyName()),
                                        position);
                        case IndexPostfixContext index ->
                                new Subscript(target, expression(index.expression()), position);
                        case RangePostfixContext range ->
                                new Slice(target, optional(range.fromExp), optional(range.toExp));
                        default -> throw SourcePositions.unsupported(postfix);
                    };
        }
        return expression;
    }

    @Nullable Expression optional(@Nullable ExpressionContext context) {
        return context == null ? null : expression(context);
    }

    MapLiteral map(MapContext context) {
        var entries = new LinkedHashMap<String, Expression>();
        for (int i = 0; i < context.propertyKeyName().size(); i++) {
            entries.put(
                    unquoted(context.propertyKeyName(i).getText()),
                    expression(context.expression(i)));
        }
        return new MapLiteral(entries);
    }

    static Parameter parameter(ParameterContext context) {
        return new Parameter(
                unquoted(context.parameterName().getText()), SourcePositions.of(context));
    }

    static Variable variable(VariableContext context) {
        return new Variable(name(context), SourcePositions.of(context));
    }

    static String name(VariableContext context) {
        return unquoted(context.getText());
    }

    static String name(SymbolicNameStringContext context) {
        return unquoted(context.getText());
    }

    /** The name of a property or a label. Only the key of a map can be empty. */
    static String nonEmpty(ParserRuleContext context) {
        String name = unquoted(context.getText());
        if (name.isEmpty()) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    SourcePositions.of(context), "A name cannot be empty.");
        }
        return name;
    }

    /** The map of a pattern, whose keys name properties. */
    MapLiteral properties(MapContext context) {
        context.propertyKeyName().forEach(ExpressionBuilder::nonEmpty);
        return map(context);
    }

    /** A name with its namespace. */
    static String qualified(NamespaceContext namespace, SymbolicNameStringContext name) {
        var qualified = new StringBuilder();
        namespace.symbolicNameString().forEach(each -> qualified.append(name(each)).append('.'));
        return qualified.append(name(name)).toString();
    }

    static String unquoted(String name) {
        return name.length() > 1 && name.startsWith("`")
                ? name.substring(1, name.length() - 1).replace("``", "`")
                : name;
    }
}
