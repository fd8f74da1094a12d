package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.Notification;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionText;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.semantic.Mismatch.Side;
import dev.hedgerow.cypher.semantic.Shape.Entity;
import dev.hedgerow.cypher.value.Budget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the comparisons, properties and patterns that the schema of a typed graph makes impossible.
 * They are valid Cypher, and would give an empty result without an explanation.
 *
 * <p>This is abstract interpretation (Cousot and Cousot, POPL 1977): each variable has a {@link
 * Shape}, which labels and relationship types narrow. An impossible part narrows nothing, so that
 * one mistake has one warning. In an open graph all shapes are unknown, and only a comparison with
 * null has a warning.
 */
final class SchemaCheck {
    private static final int NAMES_MAX = 8;
    private static final int TEXT_MAX = 80;
    private static final int PENDING_MAX = 100;

    private final TypeGraph schema;
    private final Shapes shapes;
    private final Coercions coercions;

    /** By message, because some expressions are checked twice. */
    private final Map<String, Notification> found = new LinkedHashMap<>();

    private final List<Mismatch> pending = new ArrayList<>();

    SchemaCheck(GraphVocabulary vocabulary, Budget budget) {
        this.schema = new TypeGraph(vocabulary, budget);
        this.shapes = new Shapes(schema, budget);
        this.coercions = new Coercions(vocabulary, schema, shapes);
    }

    Coercions coercions() {
        return coercions;
    }

    Shapes shapes() {
        return shapes;
    }

    List<Notification> found() {
        return List.copyOf(found.values());
    }

    /** The comparisons with parameters. */
    List<Mismatch> pending() {
        return pending;
    }

    /** Clients recognize these warnings by their first word. */
    static Notification warning(String part, String problem, Position at) {
        return new Notification(
                Notification.Kind.IMPOSSIBLE,
                "Impossible %s: %s".formatted(part, problem),
                at.line(),
                at.column());
    }

    private void add(Notification warning) {
        if (found.size() < Warnings.WARNINGS_MAX) {
            found.putIfAbsent(warning.message(), warning);
        }
    }

    void compare(
            Expression left, String operator, Expression right, Position at, Variables variables) {
        if ((operator.equals("=") || operator.equals("<>")) && isNull(left) != isNull(right)) {
            String problem =
                    "%s with null is never true. Test for %s IS %sNULL."
                            .formatted(
                                    operator,
                                    text(isNull(left) ? right : left),
                                    operator.equals("=") ? "" : "NOT ");
            add(warning("comparison", problem, at));
        }
        if (schema.isEmpty()) {
            return;
        }
        Side own = side(left, variables);
        if (!operator.equals("IN")) {
            compare(own, operator, side(right, variables), at);
        } else if (right instanceof Expression.ListLiteral(var items)) {
            items.stream()
                    .limit(Shape.VALUES_MAX)
                    .forEach(item -> compare(own, operator, side(item, variables), at));
        } else {
            Side list = side(right, variables);
            compare(own, operator, new Side(list.text(), list.shape().element(), true), at);
        }
    }

    private void compare(Side left, String operator, Side right, Position at) {
        if (left.shape().isWritten() && right.shape().isWritten()) {
            return;
        }
        var mismatch =
                left.shape().isWritten() || (isStored(right) && !isStored(left))
                        ? new Mismatch(right, operator, left, at)
                        : new Mismatch(left, operator, right, at);
        if (!mismatch.needsParameters()) {
            mismatch.warning(Map.of()).ifPresent(this::add);
        } else if (pending.size() < PENDING_MAX
                && !(mismatch.left().shape() instanceof Shape.Unknown)) {
            pending.add(mismatch);
        }
    }

    private static boolean isNull(Expression expression) {
        return expression instanceof Expression.Literal(var value) && value == null;
    }

    private static boolean isStored(Side side) {
        return side.shape().types(Map.of()).stream().anyMatch(each -> !each.declared().isEmpty());
    }

    private Side side(Expression expression, Variables variables) {
        return new Side(text(expression), shapes.of(expression, variables), false);
    }

    private static String text(Expression expression) {
        String text = ExpressionText.of(expression);
        if (text.length() > TEXT_MAX) {
            return "…";
        }
        return expression instanceof BinaryOperation ? "(" + text + ")" : text;
    }

    void property(PropertyAccess access, Variables variables) {
        if (shapes.of(access.target(), variables) instanceof Entity entity) {
            property(entity, access.property(), access.position());
        }
    }

    private void property(Entity entity, String name, Position at) {
        boolean isNode = entity.isNode();
        if (entity.types().stream().anyMatch(it -> schema.properties(isNode, it).contains(name))) {
            return;
        }
        Entity owners =
                schema.where(
                        schema.all(isNode), it -> schema.properties(isNode, it).contains(name));
        List<String> own =
                entity.types().stream()
                        .flatMap(type -> schema.properties(isNode, type).stream())
                        .distinct()
                        .toList();
        String problem =
                "%s has no property '%s', so it is always null.".formatted(names(entity), name)
                        + (owners.types().isEmpty()
                                ? ""
                                : " Read it from %s.".formatted(names(owners)))
                        + (own.isEmpty()
                                ? ""
                                : " %s has %s.".formatted(names(entity), listed(own, ", ")));
        add(warning("property", problem, at));
    }

    /** Checks the inline properties of a node or relationship that is matched. */
    void properties(
            String variable, @Nullable Expression properties, Position at, Variables known) {
        Shape shape = known.shape(variable);
        if ((shape instanceof Shape.ListOf ? shape.element() : shape) instanceof Entity entity
                && properties instanceof Expression.MapLiteral map) {
            coercions.notePattern(entity, map, false, known);
            map.entries()
                    .forEach((name, value) -> {
                        property(entity, name, at);
                        String owner = variable.startsWith(" ") ? names(entity) : variable;
                        var stored =
                                new Side(owner + "." + name, schema.property(entity, name), false);
                        compare(stored, "=", side(value, known), at);
                    });
        }
    }

    /** Notes the properties that a {@code MERGE} searches for. */
    void noteMerge(String variable, @Nullable Expression properties, Variables known) {
        if (known.shape(variable) instanceof Entity entity
                && properties instanceof Expression.MapLiteral map) {
            coercions.notePattern(entity, map, true, known);
        }
    }

    void labels(LabelPredicate predicate, Variables variables) {
        if (shapes.of(predicate.target(), variables) instanceof Entity entity) {
            var _ = labelled(entity, predicate.labels(), predicate.position());
        }
    }

    private Entity labelled(Entity entity, @Nullable LabelExpression labels, Position at) {
        Entity narrowed = schema.labelled(entity, labels);
        if (labels == null || !narrowed.types().isEmpty()) {
            return narrowed;
        }
        Entity wanted = schema.labelled(schema.all(entity.isNode()), labels);
        String kind = entity.isNode() ? "node" : "relationship";
        String problem =
                wanted.types().isEmpty()
                        ? "no %s type satisfies this condition on %s. For one of several types, write :A|B."
                                .formatted(
                                        kind,
                                        listed(labels.names().map(it -> it.name()).toList(), ", "))
                        : "this %s has the type %s, and never %s. Use another variable, or remove the test."
                                .formatted(kind, names(entity), names(wanted));
        add(warning("pattern", problem, at));
        return entity;
    }

    /** Narrows the variables whose labels a condition requires. */
    void assume(@Nullable Expression condition, Variables variables) {
        if (condition instanceof BinaryOperation both && both.operator() == BinaryOperator.AND) {
            assume(both.left(), variables);
            assume(both.right(), variables);
        } else if (condition instanceof LabelPredicate(Variable(String name, _), var labels, _)
                && variables.shape(name) instanceof Entity entity) {
            Entity narrowed = schema.labelled(entity, labels);
            variables.narrow(name, narrowed.types().isEmpty() ? entity : narrowed);
        }
    }

    /** Gives the variables of patterns the types that their labels allow. */
    void declare(List<Pattern> patterns, Variables variables) {
        for (Pattern pattern : schema.isEmpty() ? List.<Pattern>of() : patterns) {
            for (Pattern.NodePattern node : pattern.nodes()) {
                Entity known = entity(node.variable(), true, variables);
                variables.narrow(node.variable(), labelled(known, node.labels(), node.position()));
            }
            for (RelationshipPattern link : pattern.relationships()) {
                Entity known = entity(link.variable(), false, variables);
                if (link.length() == null) {
                    variables.narrow(
                            link.variable(), labelled(known, link.types(), link.position()));
                } else if (link.group() == null) {
                    Entity each = labelled(schema.all(false), link.types(), link.position());
                    variables.narrow(link.variable(), new Shape.ListOf(each));
                }
            }
        }
    }

    /** Narrows the variables by the ends of their relationships, once forwards and once back. */
    void connect(List<Pattern> patterns, Variables variables) {
        var hops = new ArrayList<Runnable>();
        for (Pattern pattern : schema.isEmpty() ? List.<Pattern>of() : patterns) {
            for (int i = 0; i < pattern.relationships().size(); i++) {
                RelationshipPattern link = pattern.relationships().get(i);
                String from = pattern.nodes().get(i).variable();
                String to = pattern.nodes().get(i + 1).variable();
                if (link.group() == null && hop(from, link, to, variables)) {
                    hops.add(() -> hop(from, link, to, variables));
                }
            }
        }
        hops.reversed().forEach(Runnable::run);
    }

    /** Returns whether the relationship is possible. */
    private boolean hop(String from, RelationshipPattern link, String to, Variables variables) {
        Entity left = entity(from, true, variables);
        Entity right = entity(to, true, variables);
        Entity over = entity(link.variable(), false, variables);
        Direction direction = link.direction();
        Set<String> ends = schema.reached(left.types(), over.types(), direction, link.length());
        if (Collections.disjoint(ends, right.types())) {
            add(warning("pattern", unconnected(left, link, over, right), link.position()));
            return false;
        }
        Set<String> starts =
                schema.reached(right.types(), over.types(), direction.reversed(), link.length());
        variables.narrow(from, schema.where(left, starts::contains));
        variables.narrow(to, schema.where(right, ends::contains));
        if (link.length() == null) {
            variables.narrow(link.variable(), between(left, over, direction, right));
        }
        return true;
    }

    private Entity between(Entity left, Entity over, Direction direction, Entity right) {
        return schema.where(
                over,
                type ->
                        !Collections.disjoint(
                                schema.reached(left.types(), Set.of(type), direction, null),
                                right.types()));
    }

    private String unconnected(Entity left, RelationshipPattern link, Entity over, Entity right) {
        Direction direction = link.direction();
        boolean isIncoming = direction == Direction.INCOMING;
        String problem =
                "no %s%s goes from %s to %s."
                        .formatted(
                                link.length() == null ? "relationship" : "such path",
                                link.types() == null ? "" : " of " + names(over),
                                end(isIncoming ? right : left),
                                end(isIncoming ? left : right));
        if (!Collections.disjoint(
                schema.reached(left.types(), over.types(), direction.reversed(), link.length()),
                right.types())) {
            return problem + " Reverse the arrow.";
        }
        Entity direct = between(left, schema.all(false), Direction.BOTH, right);
        List<String> declared =
                Stream.concat(
                                link.types() != null || direct.types().isEmpty()
                                        ? over.types().stream()
                                        : Stream.empty(),
                                direct.types().stream())
                        .distinct()
                        .flatMap(type -> schema.declared(false, type).stream())
                        .map(it ->
                                "(:%s)-[:%s]->(:%s)"
                                        .formatted(
                                                it.ends().getFirst(),
                                                it.name(),
                                                it.ends().getLast()))
                        .toList();
        return declared.isEmpty()
                ? problem + " The schema has no relationship types."
                : problem + " Write %s.".formatted(listed(declared, " or "));
    }

    private Entity entity(String variable, boolean isNode, Variables variables) {
        Shape shape = variables.shape(variable);
        return (shape instanceof Shape.ListOf ? shape.element() : shape) instanceof Entity entity
                        && entity.isNode() == isNode
                ? entity
                : schema.all(isNode);
    }

    private String end(Entity nodes) {
        return nodes.equals(schema.all(true)) ? "any node" : names(nodes);
    }

    private static String names(Entity entity) {
        return listed(entity.types().stream().sorted().toList(), "|");
    }

    private static String listed(Collection<String> names, String separator) {
        return names.stream().limit(NAMES_MAX).collect(Collectors.joining(separator))
                + (names.size() > NAMES_MAX ? separator + "…" : "");
    }
}
