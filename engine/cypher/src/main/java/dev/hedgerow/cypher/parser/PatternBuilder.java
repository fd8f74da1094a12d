package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.Length;
import dev.hedgerow.cypher.ast.Pattern.Mode;
import dev.hedgerow.cypher.ast.Pattern.NodePattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Pattern.Selector;
import dev.hedgerow.cypher.value.Budget;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AllPathContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AllShortestPathContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AnonymousPatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AnyPathContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AnyShortestPathContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.InsertNodePatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.InsertPatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.InsertRelationshipPatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MapContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MatchModeContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NodePatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NonNegativeIntegerSpecificationContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ParenthesizedPathContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PathLengthContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PathModeContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PathPatternPrefixContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PatternElementContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PatternListContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PropertiesContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.QuantifierContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RelationshipPatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShortestGroupContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShortestPathPatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SymbolicNameStringContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.VariableContext;

/** Builds patterns. */
final class PatternBuilder {

    private final ClauseBuilder clauses;
    private final Budget budget;
    private int unnamed;

    PatternBuilder(ClauseBuilder clauses, Budget budget) {
        this.budget = budget;
        this.clauses = clauses;
    }

    List<Pattern> patterns(PatternListContext context, @Nullable MatchModeContext matchMode) {
        boolean repeatable = matchMode != null && matchMode.REPEATABLE() != null;
        List<Pattern> patterns =
                context.pattern().stream()
                        .map(each -> pattern(each, repeatable ? Mode.WALK : Mode.TRAIL))
                        .toList();
        if (patterns.size() > 1
                && patterns.stream().anyMatch(each -> each.isSelected() && !each.isSimple())) {
            throw SourcePositions.unsupported(
                    context,
                    "Give the pattern with the selector (such as ANY or SHORTEST) a MATCH of its own.");
        }
        return patterns;
    }

    /** A pattern of {@code CREATE} or {@code MERGE}. */
    Pattern created(PatternContext context) {
        PatternElementContext element = context.anonymousPattern().patternElement();
        boolean plain =
                context.pathPatternPrefix() == null
                        && element != null
                        && element.parenthesizedPath().isEmpty()
                        && element.nodePattern().stream()
                                .allMatch(each -> each.expression() == null)
                        && element.relationshipPattern().stream()
                                .allMatch(each -> each.expression() == null);
        if (!plain) {
            throw SourcePositions.unsupported(
                    context,
                    "Selectors (such as SHORTEST), path modes (such as ACYCLIC), parenthesized paths and WHERE in patterns are allowed only in MATCH.");
        }
        return pattern(context, Mode.TRAIL);
    }

    Pattern inserted(InsertPatternContext context) {
        if (context.symbolicNameString() != null) {
            throw SourcePositions.unsupported(
                    context, "Use CREATE to name a path: INSERT accepts no path variable.");
        }
        var nodes = new ArrayList<NodePattern>();
        for (InsertNodePatternContext node : context.insertNodePattern()) {
            nodes.add(
                    new NodePattern(
                            variable(node.variable(), " node"),
                            names(node.insertNodeLabelExpression()),
                            inserted(node.map(), node.expression()),
                            null,
                            SourcePositions.of(node)));
        }
        var relationships = new ArrayList<RelationshipPattern>();
        for (InsertRelationshipPatternContext each : context.insertRelationshipPattern()) {
            relationships.add(
                    new RelationshipPattern(
                            variable(each.variable(), " relationship"),
                            names(each.insertRelationshipLabelExpression()),
                            inserted(each.map(), each.expression()),
                            null,
                            direction(each.leftArrow() != null, each.rightArrow() != null),
                            null,
                            SourcePositions.of(each)));
        }
        return new Pattern(
                null,
                nodes,
                relationships,
                Selector.ALL,
                Mode.TRAIL,
                null,
                SourcePositions.of(context));
    }

    private @Nullable Expression inserted(
            @Nullable MapContext map, @Nullable ExpressionContext where) {
        if (where != null) {
            throw SourcePositions.unsupported(
                    where, "WHERE in a pattern is allowed only in MATCH.");
        }
        return map == null ? null : clauses.expressions().properties(map);
    }

    private static @Nullable LabelExpression names(@Nullable ParserRuleContext context) {
        if (context == null) {
            return null;
        }
        List<LabelExpression> names =
                context.getRuleContexts(SymbolicNameStringContext.class).stream()
                        .<LabelExpression>map(each ->
                                new LabelExpression.Name(
                                        ExpressionBuilder.nonEmpty(each), SourcePositions.of(each)))
                        .toList();
        return names.size() == 1 ? names.getFirst() : new LabelExpression.And(names);
    }

    /** The written name, or a hidden one that begins with the prefix. */
    String variable(@Nullable VariableContext context, String prefix) {
        return context == null ? prefix + unnamed++ : ExpressionBuilder.name(context);
    }

    private Pattern pattern(PatternContext context, Mode matchMode) {
        String path =
                context.variable() == null ? null : ExpressionBuilder.name(context.variable());
        PathPatternPrefixContext prefix = context.pathPatternPrefix();
        AnonymousPatternContext pattern = context.anonymousPattern();
        if (pattern.shortestPathPattern() != null) {
            if (prefix != null || matchMode == Mode.WALK) {
                throw SourcePositions.unsupported(
                        context,
                        "Use SHORTEST instead of the function shortestPath() or allShortestPaths(), as in MATCH p = SHORTEST 1 (a)-->{1,5}(b).");
            }
            return shortest(path, pattern.shortestPathPattern());
        }
        PathModeContext written =
                prefix == null ? null : prefix.getRuleContext(PathModeContext.class, 0);
        if (matchMode == Mode.WALK && written != null && written.WALK() == null) {
            throw SourcePositions.unsupported(written, "REPEATABLE ELEMENTS allows only WALK.");
        }
        Mode mode = written != null && written.ACYCLIC() != null ? Mode.ACYCLIC : matchMode;
        Pattern chain = chain(path, pattern.patternElement(), mode).withSelector(selector(prefix));
        if (mode == Mode.WALK
                && chain.relationships().stream()
                        .anyMatch(each ->
                                each.length() != null
                                        && each.length().max() == Integer.MAX_VALUE)) {
            throw SourcePositions.unsupported(
                    context, "With REPEATABLE ELEMENTS, give each quantifier an upper bound.");
        }
        return chain;
    }

    /** {@code shortestPath(…)}; its relationship variable is always a list. */
    Pattern shortest(@Nullable String path, ShortestPathPatternContext context) {
        Pattern chain = chain(path, context.patternElement(), Mode.TRAIL);
        if (!chain.isSimple()) {
            throw CypherError.INVALID_RELATIONSHIP_PATTERN.at(
                    SourcePositions.of(context), "A shortest path needs exactly one relationship.");
        }
        RelationshipPattern only = chain.relationships().getFirst();
        var kind =
                context.ALL_SHORTEST_PATHS() != null
                        ? Selector.Kind.SHORTEST_GROUPS
                        : Selector.Kind.SHORTEST;
        return new Pattern(
                chain.path(),
                chain.nodes(),
                List.of(only.length() == null ? quantified(only, new Length(1, 1)) : only),
                new Selector(kind, 1, true, null),
                Mode.TRAIL,
                chain.where(),
                chain.position());
    }

    private static Selector selector(@Nullable PathPatternPrefixContext context) {
        return switch (context) {
            case null -> Selector.ALL;
            case AllPathContext _ -> Selector.ALL;
            case AnyPathContext _, AnyShortestPathContext _ ->
                    counted(Selector.Kind.SHORTEST, context);
            case AllShortestPathContext _, ShortestGroupContext _ ->
                    counted(Selector.Kind.SHORTEST_GROUPS, context);
            default -> throw SourcePositions.unsupported(context);
        };
    }

    private static Selector counted(Selector.Kind kind, PathPatternPrefixContext context) {
        NonNegativeIntegerSpecificationContext count =
                context.getRuleContext(NonNegativeIntegerSpecificationContext.class, 0);
        if (count == null || count.parameter() != null) {
            return new Selector(
                    kind,
                    1,
                    false,
                    count == null ? null : ExpressionBuilder.parameter(count.parameter()));
        }
        return Selector.of(kind, (long) integer(count.getStart()), SourcePositions.of(context));
    }

    /** Builds a path pattern from nodes, relationships and quantifiers in their order. */
    Pattern chain(@Nullable String path, ParserRuleContext context, Mode mode) {
        if (context.getChildCount() == 1
                && context.getChild(0) instanceof ParenthesizedPathContext whole
                && whole.quantifier() == null) {
            Pattern inner = parenthesized(whole, mode);
            if (path != null && inner.path() != null) {
                throw SourcePositions.unsupported(whole, "A path must have at most one variable.");
            }
            return path == null ? inner : inner.withPath(path);
        }
        var nodes = new ArrayList<NodePattern>();
        var relationships = new ArrayList<RelationshipPattern>();
        var predicates = new ArrayList<Expression>();
        for (ParserRuleContext child : context.getRuleContexts(ParserRuleContext.class)) {
            boolean afterNode = nodes.size() > relationships.size();
            switch (child) {
                case NodePatternContext node when !afterNode -> nodes.add(node(node));
                case RelationshipPatternContext relationship ->
                        relationships.add(relationship(relationship));
                case QuantifierContext quantifier when relationships.getLast().length() == null ->
                        relationships.add(
                                quantified(relationships.removeLast(), length(quantifier)));
                case ParenthesizedPathContext group when group.quantifier() != null -> {
                    if (!afterNode) {
                        nodes.add(anyNode(group));
                    }
                    relationships.add(repeated(group, mode));
                }
                case ParenthesizedPathContext part
                        when !afterNode && part.pattern().variable() == null -> {
                    Pattern inner = parenthesized(part, mode);
                    nodes.addAll(inner.nodes());
                    relationships.addAll(inner.relationships());
                    Stream.ofNullable(inner.where()).forEach(predicates::add);
                }
                default -> throw SourcePositions.unsupported(context);
            }
        }
        if (nodes.size() == relationships.size()) {
            nodes.add(anyNode(context));
        }
        var chain =
                new Pattern(
                        path,
                        nodes,
                        relationships,
                        Selector.ALL,
                        mode,
                        null,
                        SourcePositions.of(context));
        for (Expression predicate : predicates) {
            chain = chain.and(predicate);
        }
        return chain;
    }

    private Pattern parenthesized(ParenthesizedPathContext context, Mode mode) {
        PatternContext inner = context.pattern();
        PatternElementContext element = inner.anonymousPattern().patternElement();
        if (inner.pathPatternPrefix() != null || element == null) {
            throw SourcePositions.unsupported(
                    inner,
                    "Write selectors and path modes before the parentheses, as in MATCH SHORTEST 1 ((a)-->+(b)).");
        }
        Pattern chain =
                chain(
                        inner.variable() == null ? null : ExpressionBuilder.name(inner.variable()),
                        element,
                        mode);
        return context.expression() == null
                ? chain
                : chain.and(clauses.expressions().expression(context.expression()));
    }

    private RelationshipPattern repeated(ParenthesizedPathContext context, Mode mode) {
        Pattern group = parenthesized(context, mode);
        if (group.path() != null
                || group.relationships().isEmpty()
                || group.relationships().stream().anyMatch(each -> each.length() != null)) {
            throw SourcePositions.unsupported(
                    context,
                    "A quantified pattern must have at least one relationship, a fixed length and no path variable.");
        }
        Length length = length(context.quantifier());
        return new RelationshipPattern(
                variable(null, " group"),
                null,
                null,
                null,
                Direction.BOTH,
                new Length(length.min(), length.max(), group),
                SourcePositions.of(context));
    }

    private NodePattern anyNode(ParserRuleContext context) {
        return new NodePattern(
                variable(null, " node"), null, null, null, SourcePositions.of(context));
    }

    private static Direction direction(boolean left, boolean right) {
        return left == right ? Direction.BOTH : left ? Direction.INCOMING : Direction.OUTGOING;
    }

    private NodePattern node(NodePatternContext context) {
        budget.batch(1);
        var node = new Variable(variable(context.variable(), " node"), SourcePositions.of(context));
        LabelBuilder.Condition labels =
                LabelBuilder.of(context.labelExpression(), node, clauses.expressions());
        return new NodePattern(
                node.name(),
                labels.constant(),
                properties(context.properties()),
                labels.and(clauses.expressions().optional(context.expression()), node.position()),
                node.position());
    }

    private RelationshipPattern relationship(RelationshipPatternContext context) {
        var relationship =
                new Variable(
                        variable(context.variable(), " relationship"), SourcePositions.of(context));
        LabelBuilder.Condition types =
                LabelBuilder.of(context.labelExpression(), relationship, clauses.expressions());
        return new RelationshipPattern(
                relationship.name(),
                types.constant(),
                properties(context.properties()),
                types.and(
                        clauses.expressions().optional(context.expression()),
                        relationship.position()),
                direction(context.leftArrow() != null, context.rightArrow() != null),
                context.pathLength() == null ? null : length(context.pathLength()),
                relationship.position());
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
        Length length = bounds(context);
        if (length.max() < Math.max(1, length.min())) {
            throw CypherError.NUMBER_OUT_OF_RANGE.at(
                    SourcePositions.of(context),
                    "The upper bound of a quantifier must be at least 1, and at least its lower bound.");
        }
        return length;
    }

    private static Length bounds(QuantifierContext context) {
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
                    "'%s' is too large for a path length or count.".formatted(token.getText()));
        }
    }

    private @Nullable Expression properties(@Nullable PropertiesContext context) {
        if (context == null) {
            return null;
        }
        if (context.parameter() != null) {
            return ExpressionBuilder.parameter(context.parameter());
        }
        return clauses.expressions().properties(context.map());
    }
}
