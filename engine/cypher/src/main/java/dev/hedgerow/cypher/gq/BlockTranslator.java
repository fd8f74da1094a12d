package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredType;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.gq.TypeInference.Link;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates a block: the clauses of {@code match}, or of a nested {@code not}, {@code exists} or
 * aggregate.
 *
 * <p>Each triple is a {@code MATCH} of its own, so two triples can use the same relationship; the
 * optimizer joins them in any order. A block matches a set of assignments of its variables.
 * Parallel relationships would repeat one, so a block that can meet them ends with {@code WITH
 * DISTINCT}.
 */
final class BlockTranslator {
    private final Context context;
    private final Syntax.Block block;
    private final Scope scope;
    private final List<Link> links;
    private final ValueTranslator values;

    BlockTranslator(Context context, @Nullable Scope outer, Syntax.Block block) {
        this.context = context;
        this.block = block;
        this.scope = new Scope(outer);
        this.links = new TypeInference(context, scope).infer(block);
        this.values = new ValueTranslator(context, scope);
    }

    Scope scope() {
        return scope;
    }

    /** Whether it matches all nodes of one type, and nothing else. */
    boolean isWholeType() {
        return block.elements().size() == 1
                && block.elements().getFirst() instanceof Syntax.Node node
                && node.properties().isEmpty();
    }

    /** The variables that it introduces, in the order of the text. */
    List<Entity> variables() {
        var variables = new LinkedHashSet<Token>();
        for (Syntax.Element element : block.elements()) {
            if (element instanceof Syntax.Node node) {
                variables.add(node.variable());
            } else if (element instanceof Syntax.Triple triple) {
                variables.addAll(List.of(triple.from(), triple.to()));
                Stream.ofNullable(triple.edge()).forEach(variables::add);
            }
        }
        return variables.stream()
                .filter(scope::isOwn)
                .map(each -> scope.get(each, context))
                .toList();
    }

    /**
     * The clauses that match and filter, with repetitions.
     *
     * @param isFirst whether nothing is bound before, so that a text search can produce the first
     *     variable
     */
    List<Clause> clauses(boolean isFirst) {
        var clauses = new ArrayList<Clause>();
        var conditions = new ArrayList<Expression>();
        var last = new ArrayList<Expression>();
        for (Syntax.Element element : block.elements()) {
            switch (element) {
                case Syntax.Node node ->
                        node.properties()
                                .forEach(each ->
                                        conditions.add(values.hasProperty(node.variable(), each)));
                case Syntax.Filter(Syntax.Call call)
                        when isFirst
                                && clauses.isEmpty()
                                && SearchTranslator.FILTERS.contains(call.at().text()) ->
                        clauses.add(new SearchTranslator(context, values).source(call));
                case Syntax.Filter filter ->
                        conditions.addAll(values.conjuncts(filter.condition()));
                case Syntax.Exists exists -> last.add(exists(exists));
                case Syntax.Aggregate aggregate -> last.add(aggregate(aggregate));
                case Syntax.Triple _ -> {}
            }
        }
        clauses.addAll(matches(conditions, last));
        return clauses;
    }

    /**
     * Puts each condition into the first {@code MATCH} that has its variables.
     *
     * @param last conditions with subqueries
     */
    private List<Clause> matches(List<Expression> conditions, List<Expression> last) {
        var steps = new ArrayList<Step>();
        var linked = new HashSet<String>();
        for (Link link : links) {
            steps.add(step(link));
            linked.addAll(List.of(link.from().name(), link.to().name()));
        }
        Position position = block.start().position();
        scope.own().stream()
                .filter(each -> each.isNode() && !linked.contains(each.name()))
                .forEach(node ->
                        steps.add(
                                new Step(
                                        Ast.pattern(Ast.node(node, position)), new ArrayList<>())));
        if (steps.isEmpty()) {
            var row = Ast.item(Ast.literal(true), context.variable("row", position));
            return List.of(
                    new Clause.With(
                            Ast.projection(false, List.of(row)),
                            Ast.all(
                                    Stream.concat(conditions.stream(), last.stream()).toList(),
                                    position)));
        }
        var firstStep = new HashMap<String, Integer>();
        for (int i = 0; i < steps.size(); i++) {
            for (String name : steps.get(i).pattern().variables().toList()) {
                firstStep.putIfAbsent(name, i);
            }
        }
        for (Expression condition : conditions) {
            int ready =
                    ExpressionTree.outerVariables(condition).stream()
                            .mapToInt(name -> firstStep.getOrDefault(name, 0))
                            .max()
                            .orElse(0);
            steps.get(ready).conditions().add(condition);
        }
        steps.getLast().conditions().addAll(last);
        return steps.stream().map(step -> Ast.match(step.pattern(), step.conditions())).toList();
    }

    private record Step(Pattern pattern, List<Expression> conditions) {}

    private Step step(Link link) {
        Syntax.Triple triple = link.triple();
        Position position = triple.from().position();
        Syntax.Hops hops = triple.hops();
        Token edge = triple.edge();
        var relationship =
                new Pattern.RelationshipPattern(
                        edge == null ? context.hiddenName() : scope.get(edge, context).name(),
                        Ast.labels(link.pairs(), position),
                        null,
                        null,
                        link.direction(),
                        hops.max() == 1 ? null : new Pattern.Length(hops.min(), hops.max()),
                        position);
        Pattern pattern =
                Ast.pattern(
                        Ast.node(link.from(), position),
                        relationship,
                        Ast.node(link.to(), position));
        return new Step(pattern, new ArrayList<>());
    }

    /**
     * The clause that removes repeated assignments, if there can be any.
     *
     * @param kept further variables that later clauses need
     */
    List<Clause> withoutRepetitions(List<Expression.Variable> kept) {
        if (links.stream().noneMatch(BlockTranslator::canRepeat)) {
            return List.of();
        }
        Position position = block.start().position();
        var items = new ArrayList<Projection.Item>();
        Stream.concat(scope.own().stream().map(each -> each.at(position)), kept.stream())
                .forEach(each -> items.add(Ast.item(each, each)));
        if (items.isEmpty()) {
            items.add(Ast.item(Ast.literal(true), context.variable("row", position)));
        }
        return List.of(new Clause.With(Ast.projection(true, items), null));
    }

    private static boolean canRepeat(Link link) {
        DeclaredType type = link.pairs().getFirst();
        return link.triple().edge() == null
                && link.triple().hops().max() == 1
                && (link.direction() == Direction.BOTH
                        || link.pairs().size() > 1
                        || type.isMulti()
                        || !type.key().isEmpty());
    }

    private Expression exists(Syntax.Exists exists) {
        Position position = exists.block().start().position();
        Query query = Ast.query(new BlockTranslator(context, scope, exists.block()).clauses(false));
        Expression test = new Expression.Subquery(Expression.SubqueryKind.EXISTS, query, position);
        return exists.negated() ? Ast.unary(UnaryOperator.NOT, test, position) : test;
    }

    private Expression aggregate(Syntax.Aggregate aggregate) {
        Position position = aggregate.function().position();
        var inner = new BlockTranslator(context, scope, aggregate.block());
        var clauses = new ArrayList<>(inner.clauses(false));
        clauses.addAll(inner.withoutRepetitions(List.of()));
        Syntax.Value argument = aggregate.argument();
        Term value =
                new Term(
                        new Expression.Subquery(
                                Expression.SubqueryKind.COUNT, Ast.query(clauses), position),
                        Type.INTEGER);
        if (argument != null) {
            Term total =
                    inner.values.aggregate(
                            new Syntax.Call(aggregate.function(), false, List.of(argument)));
            Query query =
                    Ast.returning(clauses, total.expression(), context.variable("total", position));
            value =
                    new Term(
                            Ast.call(
                                    "head",
                                    position,
                                    new Expression.Subquery(
                                            Expression.SubqueryKind.COLLECT, query, position)),
                            total.type());
        }
        return values.compare(value, aggregate.operator(), values.term(aggregate.bound()))
                .expression();
    }
}
