package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.Length;
import dev.hedgerow.cypher.ast.Pattern.NodePattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Pattern.Selector;
import dev.hedgerow.cypher.ast.Position;
import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.Nullable;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AllPathContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AllShortestPathContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AnonymousPatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AnyLabelContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AnyPathContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AnyShortestPathContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LabelExpression1Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LabelExpression2Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LabelExpression3Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LabelExpression4Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LabelExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LabelNameContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NodePatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NonNegativeIntegerSpecificationContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ParenthesizedLabelExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PathLengthContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PathPatternPrefixContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PatternListContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PropertiesContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.QuantifierContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RelationshipPatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShortestGroupContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShortestPathPatternContext;

/** Builds patterns and label expressions. */
final class PatternBuilder {
    private static final int SELECTED_MAX = 10_000;

    private final ClauseBuilder clauses;
    private int unnamed;

    PatternBuilder(ClauseBuilder clauses) {
        this.clauses = clauses;
    }

    List<Pattern> patterns(PatternListContext context) {
        return context.pattern().stream().map(this::pattern).toList();
    }

    Pattern pattern(PatternContext context) {
        String path =
                context.variable() == null ? null : ExpressionBuilder.name(context.variable());
        AnonymousPatternContext pattern = context.anonymousPattern();
        ShortestPathPatternContext shortest = pattern.shortestPathPattern();
        if (shortest != null) {
            boolean all = shortest.ALL_SHORTEST_PATHS() != null;
            var selector =
                    new Selector(all ? Selector.Kind.SHORTEST_GROUPS : Selector.Kind.SHORTEST, 1);
            Pattern chain = chain(path, shortest.patternElement(), selector);
            if (chain.relationships().size() != 1) {
                throw CypherError.INVALID_RELATIONSHIP_PATTERN.at(
                        SourcePositions.of(shortest),
                        "A shortest path needs exactly one relationship.");
            }
            return chain;
        }
        Pattern chain =
                chain(path, pattern.patternElement(), selector(context.pathPatternPrefix()));
        if (chain.selector().kind() != Selector.Kind.ALL && chain.relationships().size() != 1) {
            throw CypherError.UNSUPPORTED.at(
                    SourcePositions.of(context), "A shortest path needs exactly one relationship.");
        }
        return chain;
    }

    private static Selector selector(@Nullable PathPatternPrefixContext context) {
        return switch (context) {
            case null -> Selector.ALL;
            case AllPathContext _ -> Selector.ALL;
            case AnyPathContext any ->
                    new Selector(
                            Selector.Kind.SHORTEST,
                            count(any.nonNegativeIntegerSpecification(), any));
            case AnyShortestPathContext any ->
                    new Selector(
                            Selector.Kind.SHORTEST,
                            count(any.nonNegativeIntegerSpecification(), any));
            case AllShortestPathContext _ -> new Selector(Selector.Kind.SHORTEST_GROUPS, 1);
            case ShortestGroupContext groups ->
                    new Selector(
                            Selector.Kind.SHORTEST_GROUPS,
                            count(groups.nonNegativeIntegerSpecification(), groups));
            default -> throw SourcePositions.unsupported(context);
        };
    }

    private static int count(
            @Nullable NonNegativeIntegerSpecificationContext context, ParserRuleContext whole) {
        if (context == null) {
            return 1;
        }
        if (context.UNSIGNED_DECIMAL_INTEGER() == null) {
            throw SourcePositions.unsupported(context);
        }
        int count = integer(context.UNSIGNED_DECIMAL_INTEGER().getSymbol());
        if (count < 1 || count > SELECTED_MAX) {
            throw CypherError.NUMBER_OUT_OF_RANGE.at(
                    SourcePositions.of(whole), "Ask for 1 to %,d paths.".formatted(SELECTED_MAX));
        }
        return count;
    }

    /** Builds a path pattern from nodes, relationships and quantifiers in their order. */
    Pattern chain(@Nullable String path, ParserRuleContext context, Selector selector) {
        var nodes = new ArrayList<NodePattern>();
        var relationships = new ArrayList<RelationshipPattern>();
        for (ParseTree child : context.children) {
            switch (child) {
                case NodePatternContext node -> nodes.add(node(node));
                case RelationshipPatternContext relationship ->
                        relationships.add(relationship(relationship));
                case QuantifierContext quantifier -> {
                    RelationshipPattern last = relationships.removeLast();
                    relationships.add(quantified(last, length(quantifier)));
                }
                case ParserRuleContext other -> throw SourcePositions.unsupported(other);
                default -> throw SourcePositions.unsupported(context);
            }
        }
        if (nodes.size() != relationships.size() + 1) {
            throw SourcePositions.unsupported(context);
        }
        return new Pattern(path, nodes, relationships, selector, SourcePositions.of(context));
    }

    private NodePattern node(NodePatternContext context) {
        return new NodePattern(
                context.variable() == null
                        ? " node" + unnamed++
                        : ExpressionBuilder.name(context.variable()),
                labels(context.labelExpression()),
                properties(context.properties()),
                context.expression() == null
                        ? null
                        : clauses.expressions().expression(context.expression()),
                SourcePositions.of(context));
    }

    private RelationshipPattern relationship(RelationshipPatternContext context) {
        boolean left = context.leftArrow() != null;
        boolean right = context.rightArrow() != null;
        Direction direction =
                left == right ? Direction.BOTH : left ? Direction.INCOMING : Direction.OUTGOING;
        return new RelationshipPattern(
                context.variable() == null
                        ? " relationship" + unnamed++
                        : ExpressionBuilder.name(context.variable()),
                labels(context.labelExpression()),
                properties(context.properties()),
                context.expression() == null
                        ? null
                        : clauses.expressions().expression(context.expression()),
                direction,
                context.pathLength() == null ? null : length(context.pathLength()),
                SourcePositions.of(context));
    }

    private static RelationshipPattern quantified(RelationshipPattern one, Length length) {
        return new RelationshipPattern(
                one.variable(),
                one.types(),
                one.properties(),
                one.where(),
                one.direction(),
                length,
                one.position());
    }

    private static Length length(PathLengthContext context) {
        if (context.single != null) {
            int length = integer(context.single);
            return new Length(length, length);
        }
        return new Length(
                context.from == null ? 1 : integer(context.from),
                context.to == null ? Integer.MAX_VALUE : integer(context.to));
    }

    private static Length length(QuantifierContext context) {
        if (context.PLUS() != null) {
            return new Length(1, Integer.MAX_VALUE);
        }
        if (context.TIMES() != null) {
            return new Length(0, Integer.MAX_VALUE);
        }
        if (context.COMMA() == null) {
            int length = integer(context.UNSIGNED_DECIMAL_INTEGER(0).getSymbol());
            return new Length(length, length);
        }
        return new Length(
                context.from == null ? 0 : integer(context.from),
                context.to == null ? Integer.MAX_VALUE : integer(context.to));
    }

    private static int integer(Token token) {
        try {
            return Integer.parseInt(token.getText().replace("_", ""));
        } catch (NumberFormatException _) {
            throw CypherError.INTEGER_OVERFLOW.at(
                    SourcePositions.of(token),
                    "'%s' is too large here.".formatted(token.getText()));
        }
    }

    private @Nullable Expression properties(@Nullable PropertiesContext context) {
        if (context == null) {
            return null;
        }
        if (context.parameter() != null) {
            String name = context.parameter().parameterName().getText();
            return new Parameter(name, SourcePositions.of(context));
        }
        return clauses.expressions().map(context.map());
    }

    @Nullable LabelExpression labels(@Nullable LabelExpressionContext context) {
        return context == null ? null : labels(context.labelExpression4());
    }

    LabelExpression labels(LabelExpression4Context context) {
        List<LabelExpression> operands =
                context.labelExpression3().stream().map(this::labels).toList();
        return operands.size() == 1 ? operands.getFirst() : new LabelExpression.Or(operands);
    }

    private LabelExpression labels(LabelExpression3Context context) {
        List<LabelExpression> operands =
                context.labelExpression2().stream().map(this::labels).toList();
        return operands.size() == 1 ? operands.getFirst() : new LabelExpression.And(operands);
    }

    private LabelExpression labels(LabelExpression2Context context) {
        LabelExpression labels = labels(context.labelExpression1());
        return context.EXCLAMATION_MARK().size() % 2 == 0
                ? labels
                : new LabelExpression.Not(labels);
    }

    private LabelExpression labels(LabelExpression1Context context) {
        Position position = SourcePositions.of(context);
        return switch (context) {
            case LabelNameContext name ->
                    new LabelExpression.Name(
                            ExpressionBuilder.name(name.symbolicNameString()), position);
            case AnyLabelContext _ -> new LabelExpression.Any();
            case ParenthesizedLabelExpressionContext inner -> labels(inner.labelExpression4());
            default -> throw SourcePositions.unsupported(context);
        };
    }
}
