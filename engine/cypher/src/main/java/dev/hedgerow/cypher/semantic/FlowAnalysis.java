package dev.hedgerow.cypher.semantic;

import static dev.hedgerow.cypher.PropertyFlow.ANY;

import dev.hedgerow.cypher.Assignments;
import dev.hedgerow.cypher.PropertyFlow;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Clause.SetItem;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.procedure.CsvProcedure;
import dev.hedgerow.kernel.ValueMap;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link PropertyFlow} of a checked query: a taint analysis of explicit flows (Denning
 * and Denning, CACM 1977).
 *
 * <p>It errs towards a dependency. Two variables can be the same entity unless their patterns name
 * different labels, and a list or map depends on all that its elements depend on.
 */
public final class FlowAnalysis {
    /** These functions read no property of the entities that they get, and return none of them. */
    private static final Set<String> IDENTITY_FUNCTIONS =
            Set.of(
                    "id",
                    "elementid",
                    "labels",
                    "type",
                    "count",
                    "size",
                    "length",
                    "isempty",
                    "keys");

    /** These functions read no property, and can return the entities that they get. */
    private static final Set<String> PASS_THROUGH_FUNCTIONS =
            Set.of("collect", "coalesce", "head", "last", "tail", "reverse");

    private static final Set<String> NAVIGATION_FUNCTIONS =
            Set.of("startnode", "endnode", "nodes", "relationships");

    /** The functions and procedures that run Cypher in a string. */
    private static final List<String> NESTED_QUERY_PREFIXES =
            List.of("apoc.cypher.", "apoc.do.", "apoc.when", "apoc.case");

    /** The procedures that write their arguments to properties which the text need not name. */
    private static final List<String> ASSIGNMENT_PREFIXES =
            List.of("apoc.create.set", "apoc.merge.", "apoc.cypher.", "apoc.do.", "apoc.periodic.");

    /** A property of an entity with one of some labels or types; of any entity if there is none. */
    private record Read(Set<String> labels, String property) {
        boolean canBeOf(Taint entity) {
            return labels.isEmpty()
                    || entity.labels().isEmpty()
                    || !Collections.disjoint(labels, entity.labels());
        }
    }

    /**
     * What is known about a value.
     *
     * @param hasEntities whether it can be or contain a node or relationship
     * @param labels those entities have one of them; empty if that is unknown
     * @param hasMaps whether such an entity can be the entry of a map
     */
    private record Taint(
            Set<Read> reads, boolean hasEntities, Set<String> labels, boolean hasMaps) {
        static final Taint NONE = of(Set.of());
        static final Taint ENTITY = new Taint(Set.of(), true, Set.of(), false);
        static final Taint UNKNOWN = of(Set.of(new Read(Set.of(), ANY))).and(ENTITY).inMap();

        static Taint of(Set<Read> reads) {
            return new Taint(reads, false, Set.of(), false);
        }

        Taint and(Taint other) {
            boolean isUnlabelled =
                    (hasEntities && labels.isEmpty())
                            || (other.hasEntities && other.labels.isEmpty());
            return new Taint(
                    union(reads, other.reads),
                    hasEntities || other.hasEntities,
                    isUnlabelled ? Set.of() : union(labels, other.labels),
                    hasMaps || other.hasMaps);
        }

        /** A property of an entity, or an entry of a map. */
        Taint member(String name) {
            Taint property = hasEntities ? of(Set.of(new Read(labels, name))) : NONE;
            return property.and(hasMaps ? this : withoutEntities());
        }

        Taint inMap() {
            return new Taint(reads, hasEntities, labels, hasEntities);
        }

        Taint withoutEntities() {
            return of(reads);
        }
    }

    private final Taint parameters;
    private final Set<String> computed = new HashSet<>();
    private final Set<String> constant = new HashSet<>();
    private Map<String, Taint> variables = new HashMap<>();

    /** By property, the reads on which the values depend that the query has assigned to it. */
    private final Map<String, Set<Read>> assigned = new HashMap<>();

    /** After a deletion, a new entity can take the key of an old one. */
    private boolean hasDeleted;

    private FlowAnalysis(Taint parameters) {
        this.parameters = parameters;
    }

    /**
     * @param getsEntities whether parameters have entities, and so perhaps also their values
     */
    public static PropertyFlow of(Query query, boolean getsEntities) {
        var analysis = new FlowAnalysis(getsEntities ? Taint.UNKNOWN : Taint.NONE);
        Taint result = all(analysis.columns(query));
        return new PropertyFlow(
                new Assignments(
                        ValueMap.setOf(analysis.computed), ValueMap.setOf(analysis.constant)),
                result.reads().stream().map(Read::property).collect(Collectors.toSet()),
                result.hasEntities());
    }

    private static <T> Set<T> union(Set<T> one, Set<T> other) {
        if (one.isEmpty() || other.containsAll(one)) {
            return other;
        }
        if (one.containsAll(other)) {
            return one;
        }
        var both = new HashSet<>(one);
        both.addAll(other);
        return both;
    }

    private static Taint all(Map<String, Taint> columns) {
        return columns.values().stream().reduce(Taint.NONE, Taint::and);
    }

    /** The columns of a query that sees the present variables. */
    private Map<String, Taint> columns(Query query) {
        Map<String, Taint> outer = variables;
        var columns = new HashMap<String, Taint>();
        for (Query.Part part : query.parts()) {
            variables = new HashMap<>(outer);
            part.clauses().forEach(this::clause);
            if (part.clauses().getLast() instanceof Clause.Return(Projection last)) {
                variables.forEach((name, taint) -> {
                    if (last.isColumn(name)) {
                        columns.merge(name, taint, Taint::and);
                    }
                });
            } else if (part.clauses().getLast() instanceof Clause.CallProcedure call) {
                columns.merge("", result(call), Taint::and);
            }
        }
        variables = outer;
        return columns;
    }

    private void clause(Clause clause) {
        switch (clause) {
            case Clause.Match match -> match.patterns().forEach(this::bind);
            case Clause.Create(List<Pattern> patterns) -> patterns.forEach(this::create);
            case Clause.Merge(Pattern pattern, var onCreate, var onMatch) -> {
                create(pattern);
                // a new entity has no value to overwrite
                Set<String> before = ValueMap.setOf(constant);
                onCreate.forEach(this::set);
                constant.retainAll(before);
                onMatch.forEach(this::set);
            }
            case Clause.SetProperties(List<SetItem> items) -> items.forEach(this::set);
            case Clause.Unwind(Expression list, var variable) -> let(variable.name(), of(list));
            case Clause.Foreach(var variable, Expression list, List<Clause> clauses) -> {
                let(variable.name(), of(list));
                clauses.forEach(this::clause);
            }
            case Clause.With(Projection projection, _) -> project(projection);
            case Clause.Return(Projection projection) -> project(projection);
            case Clause.CallSubquery call -> columns(call.query()).forEach(this::let);
            case Clause.InTransactions batches -> clause(batches.call());
            case Clause.CallProcedure call -> {
                Taint result = result(call);
                if (call.yields() != null) {
                    call.yields().forEach(each -> let(each.variable().name(), result));
                }
            }
            case Clause.Delete _ -> hasDeleted = true;
        }
    }

    private void let(String name, Taint taint) {
        variables.put(name, taint);
    }

    /** Variables that leave the scope stay, because a subquery keeps those that it imports. */
    private void project(Projection projection) {
        var columns = new HashMap<String, Taint>();
        for (Projection.Item item : projection.items()) {
            columns.put(item.name(), of(item.expression()));
        }
        variables.putAll(columns);
    }

    private void bind(Pattern pattern) {
        pattern.nodes().forEach(node -> bind(node.variable(), node.labels()));
        for (Pattern.RelationshipPattern link : pattern.relationships()) {
            bind(link.variable(), link.types());
            Pattern group = link.group();
            if (group != null) {
                bind(group);
            }
        }
        if (pattern.path() != null) {
            bind(pattern.path(), null);
        }
    }

    /**
     * Binds a pattern's variable. It keeps any earlier taint, as scopes are not tracked exactly.
     */
    private void bind(String name, @Nullable LabelExpression labels) {
        Set<String> names =
                labels instanceof LabelExpression.Name only ? Set.of(only.name()) : Set.of();
        variables.merge(name, new Taint(Set.of(), true, names, false), Taint::and);
    }

    private void create(Pattern pattern) {
        bind(pattern);
        if (hasDeleted) {
            pattern.nodes().forEach(each -> assignAll(each.variable(), each.properties()));
            pattern.relationships().forEach(each -> assignAll(each.variable(), each.properties()));
        }
    }

    private void assignAll(String variable, @Nullable Expression properties) {
        Taint entity = variables.getOrDefault(variable, Taint.ENTITY);
        if (properties instanceof Expression.MapLiteral map) {
            map.entries().forEach((name, value) -> assign(entity, name, of(value)));
        } else {
            assign(entity, ANY, of(properties).member(ANY));
        }
    }

    private void set(SetItem item) {
        switch (item) {
            case SetItem.Assignments(var assignments) ->
                    assignments.forEach(
                            each -> assign(of(each.entity()), name(each.name()), of(each.value())));
            case SetItem.AllProperties(var target, Expression value, _) ->
                    assignAll(target.name(), value);
            case SetItem.Labels _ -> {}
        }
    }

    private static String name(Expression name) {
        return name instanceof Expression.Literal(String text) ? text : ANY;
    }

    private void assign(Taint entity, String property, Taint value) {
        Set<Read> reads = value.reads();
        for (Read read : value.reads()) {
            reads = union(reads, assigned.getOrDefault(read.property(), Set.of()));
        }
        assigned.merge(property, reads, FlowAnalysis::union);
        boolean isConstant = true;
        for (Read read : reads) {
            if (read.canBeOf(entity)) {
                if (property.equals(ANY)) {
                    computed.add(read.property());
                } else if (read.property().equals(ANY) || read.property().equals(property)) {
                    computed.add(property);
                    isConstant = false;
                }
            }
        }
        if (isConstant) {
            constant.add(property);
        }
    }

    private Taint result(Clause.CallProcedure call) {
        Taint arguments = call.arguments() == null ? parameters : of(call.arguments());
        if (ASSIGNMENT_PREFIXES.stream().anyMatch(call.name()::startsWith)) {
            assign(Taint.ENTITY, ANY, arguments);
        }
        if (call.name().equals(CsvProcedure.NAME) || call.name().startsWith("apoc.load.")) {
            return arguments;
        }
        return arguments.and(
                NESTED_QUERY_PREFIXES.stream().anyMatch(call.name()::startsWith)
                        ? Taint.UNKNOWN
                        : Taint.ENTITY);
    }

    private Taint of(List<Expression> expressions) {
        return expressions.stream().map(this::of).reduce(Taint.NONE, Taint::and);
    }

    private Taint of(@Nullable Expression expression) {
        return switch (expression) {
            case null -> Taint.NONE;
            case Expression.Parameter _ -> parameters;
            case Expression.Variable(String name, _) -> variables.getOrDefault(name, Taint.NONE);
            case Expression.PropertyAccess(Expression target, String property, _) ->
                    of(target).member(property);
            case Expression.Subscript(Expression target, Expression.Literal(Long _), _) ->
                    of(target);
            case Expression.Subscript(Expression target, Expression index, _) -> {
                Taint whole = of(target);
                yield whole.member(name(index)).and(whole).and(of(index).withoutEntities());
            }
            case Expression.FunctionCall call -> result(call);
            case Expression.MapProjection(var target, var items) ->
                    items.stream()
                            .map(item ->
                                    item instanceof Expression.MapProjection.Entry entry
                                            ? of(entry.value())
                                            : of(target).member(ANY))
                            .reduce(Taint.NONE, Taint::and)
                            .inMap();
            case Expression.MapLiteral _ -> of(ExpressionTree.operands(expression)).inMap();
            case Expression.ListComprehension(var variable, var list, var where, var result) ->
                    local(variable, of(list), where, result == null ? variable : result);
            case Expression.Quantifier(_, var variable, var list, var where) ->
                    local(variable, of(list), where, variable).withoutEntities();
            case Expression.Reduce(var sum, var initial, var variable, var list, var step) -> {
                Map<String, Taint> outer = new HashMap<>(variables);
                let(sum.name(), of(initial));
                Taint result = local(variable, of(list), null, step).and(of(sum));
                variables = outer;
                yield result;
            }
            case Expression.PatternComprehension(Pattern pattern, _, Expression result) -> {
                bind(pattern);
                yield of(result);
            }
            case Expression.Subquery(var kind, Query query, _) ->
                    kind == Expression.SubqueryKind.COLLECT ? all(columns(query)) : Taint.NONE;
            case Expression.Comparison _,
                    Expression.LabelPredicate _,
                    Expression.UnaryOperation _ ->
                    of(ExpressionTree.operands(expression)).withoutEntities();
            default -> of(ExpressionTree.operands(expression));
        };
    }

    /**
     * The taint of an expression with a local variable, such as a list comprehension. The condition
     * counts too, because it selects the elements.
     */
    private Taint local(
            Expression.Variable variable,
            Taint element,
            @Nullable Expression where,
            Expression result) {
        Taint hidden = variables.getOrDefault(variable.name(), Taint.NONE);
        let(variable.name(), element);
        Taint taint = of(result).and(of(where).withoutEntities()).and(element.withoutEntities());
        let(variable.name(), hidden);
        return taint;
    }

    private Taint result(Expression.FunctionCall call) {
        Taint arguments = of(call.arguments());
        if (NESTED_QUERY_PREFIXES.stream().anyMatch(call.name()::startsWith)) {
            return Taint.UNKNOWN;
        }
        if (IDENTITY_FUNCTIONS.contains(call.name())) {
            return arguments.withoutEntities();
        }
        if (NAVIGATION_FUNCTIONS.contains(call.name())
                || call.name().startsWith("gds.util.asnode")) {
            return arguments.and(Taint.ENTITY);
        }
        return PASS_THROUGH_FUNCTIONS.contains(call.name())
                ? arguments
                : arguments.member(ANY).and(arguments).inMap();
    }
}
