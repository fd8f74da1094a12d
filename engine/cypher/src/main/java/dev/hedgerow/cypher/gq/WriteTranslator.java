package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredProperty;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredType;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.ScalarFunction;
import dev.hedgerow.cypher.gq.Syntax.Statement;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Translates {@code insert}, {@code update} and {@code delete}. Each statement is a subquery
 * without a result, so it runs once and sees the statements before it.
 */
final class WriteTranslator {
    private static final List<String> ENDS = List.of("from", "to");

    private final Context context;
    private final Ids ids;
    private final ValueTranslator constants;

    WriteTranslator(Context context) {
        this.context = context;
        this.ids = new Ids(context);
        this.constants = new ValueTranslator(context, new Scope(null));
    }

    List<Clause> clauses(Syntax.Write write) {
        var first = new ArrayList<Clause>();
        // no statement can observe a new relationship, and its ends can be inserted after it
        var edges = new ArrayList<Clause>();
        for (Statement statement : write.statements()) {
            DeclaredType type = type(statement);
            boolean isInsert = statement.verb().is("insert");
            List<Clause> clauses =
                    !isInsert
                            ? change(statement, type)
                            : type.isNode()
                                    ? insertNode(statement, type)
                                    : insertEdge(statement, type);
            (isInsert && !type.isNode() ? edges : first)
                    .add(Ast.subquery(Ast.query(clauses), statement.verb().position()));
        }
        first.addAll(edges);
        return first;
    }

    private DeclaredType type(Statement statement) {
        Token name = statement.type();
        List<DeclaredType> types = context.types(name);
        if (types.size() > 1) {
            throw name.error(
                    CypherError.UNSUPPORTED,
                    "%s connects several pairs of node types, so an id cannot identify its source or target. Use Cypher.",
                    name);
        }
        if (statement.verb().is("update") && !types.getFirst().isNode()) {
            throw name.error(
                    CypherError.UNSUPPORTED,
                    "'update' cannot change relationships. Insert the relationship again, or use Cypher.");
        }
        return types.getFirst();
    }

    private Entity entity(DeclaredType type, Position position) {
        return new Entity(context.variable(type.name(), position).name(), List.of(type));
    }

    /** The assignments by name. */
    private static Map<String, Syntax.Assignment> byName(Statement statement) {
        var assignments = new LinkedHashMap<String, Syntax.Assignment>();
        for (Syntax.Assignment each : statement.assignments()) {
            if (assignments.put(each.name().text(), each) != null) {
                throw each.name()
                        .error(
                                CypherError.COLUMN_NAME_CONFLICT,
                                "%s is assigned twice.",
                                each.name());
            }
        }
        return assignments;
    }

    /** The values of properties, each with a check that knows its position. */
    private Map<String, Expression> values(
            DeclaredType type, Collection<Syntax.Assignment> assignments) {
        var values = new LinkedHashMap<String, Expression>();
        for (Syntax.Assignment each : assignments) {
            DeclaredProperty property = Context.property(type, each.name());
            Term value = constants.any(each.value());
            if (!Type.of(property).accepts(value.type())) {
                throw each.value()
                        .at()
                        .error(
                                CypherError.INVALID_ARGUMENT_TYPE,
                                "%s.%s must be of type %s, got %s.",
                                type.name(),
                                property.name(),
                                property.type(),
                                value.type());
            }
            Position position = each.value().at().position();
            values.put(
                    property.name(),
                    Ast.apply(
                            new Checked(property, position.line(), position.column()),
                            position,
                            List.of(value.expression())));
        }
        return values;
    }

    /**
     * All values of a row. Those that the statement omits get their defaults, also in a row that it
     * replaces.
     */
    private Map<String, Expression> row(
            Statement statement, DeclaredType type, Collection<Syntax.Assignment> assignments) {
        Map<String, Expression> values = values(type, assignments);
        for (DeclaredProperty property : type.properties()) {
            property.defaultValue()
                    .ifPresent(value -> values.putIfAbsent(property.name(), Ast.literal(value)));
            if (!property.nullable() && !values.containsKey(property.name())) {
                throw statement
                        .type()
                        .error(
                                CypherError.INVALID_ARGUMENT_VALUE,
                                "Cannot insert %s: the required property '%s' (%s) is missing.",
                                type.name(),
                                property.name(),
                                property.type());
            }
        }
        return values;
    }

    private static Expression key(DeclaredType type, Map<String, Expression> row) {
        var key = new LinkedHashMap<>(row);
        key.keySet().retainAll(type.key().stream().map(DeclaredProperty::name).toList());
        return new Expression.MapLiteral(key);
    }

    /** Creates an entity with a generated id, or else creates or replaces the one with the key. */
    private static List<Clause> insert(
            Entity entity,
            Map<String, Expression> row,
            Function<Expression, Pattern> pattern,
            Position position) {
        DeclaredType type = entity.type();
        var all = new Expression.MapLiteral(row);
        if (type.key().isEmpty() && (type.isNode() || type.isMulti())) {
            return List.of(new Clause.Create(List.of(pattern.apply(all))));
        }
        return List.of(
                new Clause.Merge(pattern.apply(key(type, row)), List.of(), List.of()),
                new Clause.SetProperties(
                        List.of(new Clause.SetItem.AllProperties(entity.at(position), all, true))));
    }

    private List<Clause> insertNode(Statement statement, DeclaredType type) {
        Position position = statement.type().position();
        Entity node = entity(type, position);
        return insert(
                node,
                row(statement, type, byName(statement).values()),
                values ->
                        Ast.pattern(
                                new Pattern.NodePattern(
                                        node.name(),
                                        Ast.labels(node.types(), position),
                                        values,
                                        null,
                                        position)),
                position);
    }

    private List<Clause> insertEdge(Statement statement, DeclaredType type) {
        Position position = statement.type().position();
        Map<String, Syntax.Assignment> assignments = byName(statement);
        var clauses = new ArrayList<Clause>();
        var present = new ArrayList<Expression>();
        var ends = new ArrayList<Pattern.NodePattern>();
        for (String end : ENDS) {
            Syntax.Assignment given = assignments.remove(end);
            if (given == null) {
                throw statement
                        .type()
                        .error(
                                CypherError.INVALID_ARGUMENT_VALUE,
                                "A relationship needs '%s', the id of a %s.",
                                end,
                                type.ends().get(ENDS.indexOf(end)));
            }
            Position at = given.value().at().position();
            Entity node = entity(context.end(type, ENDS.indexOf(end)), at);
            Expression id = id(given.value());
            clauses.add(
                    new Clause.Match(
                            true,
                            List.of(Ast.pattern(Ast.node(node, at))),
                            ids.has(node, id, at),
                            at));
            present.add(
                    Ast.apply(
                            new Present(node.typeName(), at.line(), at.column()),
                            at,
                            List.of(node.at(at), id)));
            ends.add(new Pattern.NodePattern(node.name(), null, null, null, at));
        }
        clauses.add(
                new Clause.With(
                        new Projection(false, true, List.of(), List.of(), null, null, position),
                        Ast.all(present, position)));
        Entity edge = entity(type, position);
        clauses.addAll(
                insert(
                        edge,
                        row(statement, type, assignments.values()),
                        values ->
                                Ast.pattern(
                                        ends.getFirst(),
                                        relationship(edge, values, position),
                                        ends.getLast()),
                        position));
        return clauses;
    }

    private Expression id(Syntax.Value value) {
        Term id = constants.term(value);
        if (id.type().isInteger()) {
            return Ast.call("tostring", value.at().position(), id.expression());
        }
        if (!id.type().isCompatible(Type.STRING)) {
            throw value.at()
                    .error(
                            CypherError.INVALID_ARGUMENT_TYPE,
                            "A node id must be a string, got %s.",
                            id.type());
        }
        return id.expression();
    }

    private static Pattern.RelationshipPattern relationship(
            Entity edge, @Nullable Expression values, Position position) {
        return new Pattern.RelationshipPattern(
                edge.name(),
                Ast.labels(edge.types(), position),
                values,
                null,
                Direction.OUTGOING,
                null,
                position);
    }

    /** An update or a deletion. Bare names in the condition belong to the changed entity. */
    private List<Clause> change(Statement statement, DeclaredType type) {
        Position position = statement.type().position();
        Entity entity = entity(type, position);
        List<Entity> ends =
                type.isNode()
                        ? List.of()
                        : List.of(
                                entity(context.end(type, 0), position),
                                entity(context.end(type, 1), position));
        Pattern pattern =
                type.isNode()
                        ? Ast.pattern(Ast.node(entity, position))
                        : Ast.pattern(
                                Ast.node(ends.getFirst(), position),
                                relationship(entity, null, position),
                                Ast.node(ends.getLast(), position));
        var conditions =
                new ValueTranslator(
                        context,
                        new Scope(null),
                        value ->
                                value instanceof Syntax.Name(Token name)
                                        ? field(entity, ends, name)
                                        : null);
        Clause match =
                Ast.match(pattern, conditions.conjuncts(Objects.requireNonNull(statement.where())));
        if (statement.verb().is("delete")) {
            return List.of(match, new Clause.Delete(true, List.of(entity.at(position)), position));
        }
        Map<String, Syntax.Assignment> assignments = byName(statement);
        for (DeclaredProperty each : type.key()) {
            Syntax.Assignment assignment = assignments.get(each.name());
            if (assignment != null) {
                throw assignment
                        .name()
                        .error(
                                CypherError.UNSUPPORTED,
                                "%s is part of the key of %s and cannot change. Insert a new node.",
                                assignment.name(),
                                type.name());
            }
        }
        var values = new Expression.MapLiteral(values(type, assignments.values()));
        return List.of(
                match,
                new Clause.SetProperties(
                        List.of(
                                new Clause.SetItem.AllProperties(
                                        entity.at(position), values, false))));
    }

    private Term field(Entity entity, List<Entity> ends, Token name) {
        boolean isSource = name.is("from") || name.is("@src");
        return !ends.isEmpty() && (isSource || name.is("to") || name.is("@dst"))
                ? ids.of(isSource ? ends.getFirst() : ends.getLast(), name.position())
                : constants.property(entity, name.position(), name);
    }

    private static HedgerowException refused(int line, int column, String problem, String fix) {
        var violation = new Violation(new Position(line, column).toString(), problem, fix);
        return HedgerowException.refused(
                Failure.ROWS_INVALID,
                "Nothing was written: " + violation,
                Map.of("line", line, "column", column),
                List.of(violation));
    }

    /** Its argument, if the property can have that value. */
    private record Checked(DeclaredProperty property, int line, int column)
            implements ScalarFunction.Body {
        @Override
        public @Nullable Object call(CallContext context, @Nullable Object[] arguments) {
            Optional<Violation> problem = property.check().problem(arguments[0]);
            if (problem.isPresent()) {
                throw refused(line, column, problem.get().problem(), problem.get().fix());
            }
            return arguments[0];
        }

        @Override
        public String toString() {
            return "check " + property.name();
        }
    }

    /** True if the node with an id was found. Cypher would silently create no relationship. */
    private record Present(String type, int line, int column) implements ScalarFunction.Body {
        @Override
        public Object call(CallContext context, @Nullable Object[] arguments) {
            if (arguments[0] == null) {
                throw refused(
                        line,
                        column,
                        "there is no %s with the id '%.100s'".formatted(type, arguments[1]),
                        "insert it first");
            }
            return true;
        }
    }
}
