package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.DynamicLabels;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.NodePattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.operator.Project;
import dev.hedgerow.cypher.operator.SlotAssignment;
import dev.hedgerow.cypher.update.Create;
import dev.hedgerow.cypher.update.Creation;
import dev.hedgerow.cypher.update.Delete;
import dev.hedgerow.cypher.update.Merge;
import dev.hedgerow.cypher.update.PropertyChange;
import dev.hedgerow.cypher.update.SetProperties;
import dev.hedgerow.cypher.update.WrittenLabels;
import dev.hedgerow.cypher.update.WrittenProperties;
import dev.hedgerow.cypher.value.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plans the clauses that change the graph. */
final class UpdatePlanner {
    private final PlanContext context;
    private final ExpressionCompiler expressions;
    private final List<Step> steps;

    /**
     * @param steps gets the steps of the clauses
     */
    UpdatePlanner(PlanContext context, ExpressionCompiler expressions, List<Step> steps) {
        this.context = context;
        this.expressions = expressions;
        this.steps = steps;
    }

    Scope create(List<Pattern> patterns, Scope outer) {
        var reads = new EarlyReads(context, expressions, outer);
        List<Pattern> rewritten = patterns.stream().map(reads::hoist).toList();
        reads.step().ifPresent(steps::add);
        Scope scope = outer;
        for (Pattern pattern : rewritten) {
            Scope created = declare(pattern, scope);
            steps.add(new Create(creation(pattern, scope, reads.added(created))));
            scope = path(pattern, created);
        }
        return scope;
    }

    /** Adds slots for the new variables of a pattern. */
    private Scope declare(Pattern pattern, Scope outer) {
        Scope scope = outer;
        for (NodePattern node : pattern.nodes()) {
            if (!scope.contains(node.variable())) {
                scope = scope.with(node.variable(), context.slot(Slot.Kind.NODE));
            }
        }
        for (RelationshipPattern each : pattern.relationships()) {
            scope = scope.with(each.variable(), context.slot(Slot.Kind.RELATIONSHIP));
        }
        return scope;
    }

    private Creation creation(Pattern pattern, Scope outer, Scope scope) {
        var nodes = new ArrayList<Creation.Node>();
        var existing = new ArrayList<Slot>();
        var seen = new LinkedHashSet<String>();
        for (NodePattern node : pattern.nodes()) {
            Slot slot = scope.slot(node.variable());
            if (outer.contains(node.variable())) {
                existing.add(entity(slot));
            } else if (seen.add(node.variable())) {
                nodes.add(
                        new Creation.Node(
                                slot,
                                labels(node.labels(), node.where(), scope),
                                properties(node.properties(), scope)));
            }
        }
        var relationships = new ArrayList<Creation.Relationship>();
        for (int i = 0; i < pattern.relationships().size(); i++) {
            RelationshipPattern each = pattern.relationships().get(i);
            boolean incoming = each.direction() == Direction.INCOMING;
            Slot left = node(pattern, i, scope, existing, outer);
            Slot right = node(pattern, i + 1, scope, existing, outer);
            relationships.add(
                    new Creation.Relationship(
                            scope.slot(each.variable()),
                            labels(each.types(), each.where(), scope),
                            incoming ? right : left,
                            incoming ? left : right,
                            properties(each.properties(), scope)));
        }
        return new Creation(nodes, relationships, existing);
    }

    private Slot node(Pattern pattern, int index, Scope scope, List<Slot> existing, Scope outer) {
        String name = pattern.nodes().get(index).variable();
        Slot slot = scope.slot(name);
        if (slot.isEntity() || !outer.contains(name)) {
            return slot;
        }
        int place = 0;
        for (int i = 0; i < index; i++) {
            place += outer.contains(pattern.nodes().get(i).variable()) ? 1 : 0;
        }
        return existing.get(place);
    }

    /** The slot of an entity; a value becomes one first. */
    private Slot entity(Slot slot) {
        if (slot.isEntity()) {
            return slot;
        }
        Slot entity = context.slot(Slot.Kind.NODE);
        steps.add(new dev.hedgerow.cypher.operator.ValueToEntity(slot, entity));
        return entity;
    }

    private WrittenProperties properties(@Nullable Expression map, Scope scope) {
        return switch (map) {
            case null -> new WrittenProperties.Listed(List.of(), List.of());
            case MapLiteral(Map<String, Expression> entries) ->
                    new WrittenProperties.Listed(
                            List.copyOf(entries.keySet()),
                            compiled(entries.values().stream(), scope));
            default -> new WrittenProperties.Mapped(expressions.compile(map, scope));
        };
    }

    private WrittenProperties assigned(
            List<Expression> names, List<CompiledExpression> values, Scope scope) {
        var constant = new LinkedHashSet<String>();
        for (Expression each : names) {
            if (each instanceof Literal(String name)) {
                constant.add(Names.one(name));
            }
        }
        return constant.size() == names.size()
                ? new WrittenProperties.Listed(List.copyOf(constant), values)
                : new WrittenProperties.Named(compiled(names.stream(), scope), values);
    }

    private List<CompiledExpression> compiled(Stream<Expression> all, Scope scope) {
        return all.map(each -> expressions.compile(each, scope)).toList();
    }

    private WrittenLabels labels(
            @Nullable LabelExpression constant, @Nullable Expression predicate, Scope scope) {
        Stream<Expression> names =
                constant == null
                        ? Stream.empty()
                        : constant.names().map(each -> new Literal(each.name()));
        return labels(
                Stream.concat(
                                names,
                                Objects.requireNonNull(DynamicLabels.required(predicate)).stream())
                        .toList(),
                scope);
    }

    private WrittenLabels labels(List<Expression> labels, Scope scope) {
        var constant = new LinkedHashSet<String>();
        var dynamic = new ArrayList<CompiledExpression>();
        for (Expression each : labels) {
            if (each instanceof Literal(String name)) {
                constant.add(Names.one(name));
            } else {
                dynamic.add(expressions.compile(each, scope));
            }
        }
        return new WrittenLabels(constant, dynamic);
    }

    /** Builds the path of a created pattern. */
    private Scope path(Pattern pattern, Scope scope) {
        if (pattern.path() == null) {
            return scope;
        }
        Slot first = entity(scope.slot(pattern.nodes().getFirst().variable()));
        List<Slot> relationships =
                pattern.relationships().stream().map(each -> scope.slot(each.variable())).toList();
        Slot path = context.slot(Slot.Kind.VALUE);
        var reads = SlotBits.union(SlotBits.of(first), SlotBits.of(relationships));
        var evaluator = new PathEvaluator(first, relationships);
        steps.add(
                new Project(
                        List.of(
                                new SlotAssignment(
                                        path, new CompiledExpression(evaluator, reads, "path")))));
        return scope.with(pattern.path(), path);
    }

    Scope merge(Clause.Merge merge, Scope outer) {
        Pattern pattern = merge.pattern();
        Pattern plain = pattern.withPath(null);
        double rows = context.rows();
        // each search must see the changes of the one before, so they share no hash table
        context.setRows(1);
        MatchPlanner.Plan search =
                MatchPlanner.plan(
                        context,
                        expressions,
                        List.of(withValues(plain, UpdatePlanner::asStored)),
                        outer);
        context.setRows(rows);
        var results = new ArrayList<Slot>();
        Scope scope = outer;
        for (String variable : plain.variables().distinct().toList()) {
            if (!outer.contains(variable)) {
                Slot slot = search.scope().slot(variable);
                results.add(slot);
                scope = scope.with(variable, slot);
            }
        }
        var plan =
                new QueryPlan(
                        List.of(context.pipeline(search.steps(), results, 1)), false, List.of());
        steps.add(
                new Merge(
                        plan,
                        creation(withValues(plain, UpdatePlanner::asWritten), outer, scope),
                        changes(merge.onCreate(), scope),
                        changes(merge.onMatch(), scope),
                        results));
        return path(pattern, scope);
    }

    private static Pattern withValues(Pattern pattern, UnaryOperator<Expression> change) {
        return new Pattern(
                null,
                pattern.nodes().stream()
                        .map(each ->
                                new NodePattern(
                                        each.variable(),
                                        each.labels(),
                                        withValues(each.properties(), change),
                                        each.where(),
                                        each.position()))
                        .toList(),
                pattern.relationships().stream()
                        .map(each ->
                                new RelationshipPattern(
                                        each.variable(),
                                        each.types(),
                                        withValues(each.properties(), change),
                                        each.where(),
                                        each.direction(),
                                        null,
                                        each.position()))
                        .toList(),
                pattern.selector(),
                pattern.mode(),
                null,
                pattern.position());
    }

    private static @Nullable Expression withValues(
            @Nullable Expression properties, UnaryOperator<Expression> change) {
        if (!(properties instanceof MapLiteral map)) {
            return properties;
        }
        var entries = new LinkedHashMap<>(map.entries());
        entries.replaceAll((_, value) -> change.apply(value));
        return new MapLiteral(entries);
    }

    /** A value as it would be stored, so that a second MERGE finds the first. */
    private static Expression asStored(Expression value) {
        return value instanceof Literal
                ? value
                : new FunctionCall(
                        FunctionLibrary.AS_STORED, false, List.of(value), Position.START);
    }

    /** A value without its conversion for the search: Json stores more digits than queries read. */
    private static Expression asWritten(Expression value) {
        return value instanceof FunctionCall call && call.name().equals(FunctionLibrary.AS_STORED)
                ? call.arguments().getFirst()
                : value;
    }

    void set(List<Clause.SetItem> items, Scope scope) {
        steps.add(new SetProperties(changes(items, scope)));
    }

    private List<PropertyChange> changes(List<Clause.SetItem> items, Scope scope) {
        return items.stream()
                .<PropertyChange>map(item ->
                        switch (item) {
                            case Clause.SetItem.Assignments(var all) ->
                                    new PropertyChange.Assignments(
                                            expressions.compile(all.getFirst().entity(), scope),
                                            assigned(
                                                    all.stream().map(each -> each.name()).toList(),
                                                    compiled(
                                                            all.stream().map(each -> each.value()),
                                                            scope),
                                                    scope));
                            case Clause.SetItem.AllProperties(var target, var value, var replace) ->
                                    new PropertyChange.AllProperties(
                                            expressions.compile(target, scope),
                                            expressions.compile(value, scope),
                                            replace);
                            case Clause.SetItem.Labels(var target, var labels, boolean add) ->
                                    new PropertyChange.Labels(
                                            expressions.compile(target, scope),
                                            labels(labels, scope),
                                            add);
                        })
                .toList();
    }

    void delete(Clause.Delete delete, Scope scope) {
        steps.add(
                new Delete(
                        delete.detach(),
                        delete.entities().stream()
                                .map(each -> expressions.compile(each, scope))
                                .toList()));
    }
}
