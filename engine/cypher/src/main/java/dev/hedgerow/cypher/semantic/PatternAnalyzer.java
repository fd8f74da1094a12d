package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.ast.DynamicLabels;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.NodePattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Position;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks patterns and adds their variables. */
final class PatternAnalyzer {
    private final ExpressionAnalyzer expressions;
    private final NameCheck names;
    private final SchemaCheck schema;

    PatternAnalyzer(ExpressionAnalyzer expressions, NameCheck names, SchemaCheck schema) {
        this.expressions = expressions;
        this.names = names;
        this.schema = schema;
    }

    /** Patterns that can introduce variables. */
    void match(List<Pattern> patterns, Variables variables) {
        check(patterns, variables, false);
    }

    /** A pattern as a condition: all of its names exist already. */
    void predicate(List<Pattern> patterns, Variables variables) {
        check(patterns, variables, true);
    }

    private void check(List<Pattern> patterns, Variables variables, boolean predicate) {
        var relationships = new HashSet<String>();
        for (Pattern pattern : patterns) {
            names.properties().add(pattern);
            for (NodePattern node : pattern.nodes()) {
                use(node.variable(), StaticType.NODE, variables, predicate, node.position());
            }
            for (RelationshipPattern each : pattern.relationships()) {
                boolean repeatable = pattern.mode() == Pattern.Mode.WALK && each.length() == null;
                if (!relationships.add(each.variable()) && !repeatable) {
                    throw CypherError.RELATIONSHIP_UNIQUENESS_VIOLATION.at(
                            each.position(),
                            "A pattern cannot use the relationship '%s' twice."
                                    .formatted(each.variable()));
                }
                StaticType type =
                        each.length() == null ? StaticType.RELATIONSHIP : StaticType.RELATIONSHIPS;
                use(each.variable(), type, variables, predicate, each.position());
            }
            if (pattern.path() != null) {
                variables.declare(pattern.path(), StaticType.PATH, pattern.position());
            }
        }
        schema.declare(patterns, variables);
        schema.connect(patterns, variables);
        groups(patterns, variables);
        for (Pattern pattern : patterns) {
            pattern.nodes().forEach(each -> contents(each, variables));
            pattern.relationships().forEach(each -> contents(each, variables));
            expressions.checkCondition(pattern.where(), variables);
        }
    }

    /** A variable of a quantified path pattern is one element inside it, and a list outside. */
    private void groups(List<Pattern> patterns, Variables variables) {
        List<Pattern> groups =
                patterns.stream()
                        .flatMap(each -> each.relationships().stream())
                        .flatMap(each -> Stream.ofNullable(each.group()))
                        .toList();
        Variables outside = variables.copy();
        for (Pattern group : groups) {
            group.variables()
                    .distinct()
                    .forEach(name -> variables.declare(name, StaticType.LIST, group.position()));
            match(List.of(group), outside.copy());
        }
    }

    private void contents(NodePattern node, Variables variables) {
        labels(node.labels(), StaticType.NODE);
        properties(node.properties(), StaticType.NODE, variables, node.position());
        schema.properties(node.variable(), node.properties(), node.position(), variables);
        refuseParameter(node.properties(), node.position());
        expressions.checkCondition(node.where(), variables);
    }

    private void contents(RelationshipPattern relationship, Variables variables) {
        Position position = relationship.position();
        labels(relationship.types(), StaticType.RELATIONSHIP);
        properties(relationship.properties(), StaticType.RELATIONSHIP, variables, position);
        refuseParameter(relationship.properties(), position);
        schema.properties(relationship.variable(), relationship.properties(), position, variables);
        Variables inner = variables;
        if (relationship.length() != null) {
            inner = variables.copy();
            inner.put(relationship.variable(), StaticType.RELATIONSHIP);
            inner.narrow(
                    relationship.variable(), variables.shape(relationship.variable()).element());
        }
        expressions.checkCondition(relationship.where(), inner);
    }

    private void labels(@Nullable LabelExpression labels, StaticType type) {
        if (labels != null) {
            names.checkLabels(labels, type);
        }
    }

    private void properties(
            @Nullable Expression properties,
            StaticType type,
            Variables variables,
            Position position) {
        expressions.check(properties, variables);
        if (properties instanceof MapLiteral map) {
            map.entries().keySet().forEach(name -> names.checkProperty(name, type, position));
        }
    }

    private static void refuseParameter(@Nullable Expression properties, Position position) {
        if (properties instanceof Parameter) {
            throw CypherError.INVALID_PARAMETER_USE.at(
                    position,
                    "A parameter cannot replace the property map of this pattern. Write a map with a parameter for each value.");
        }
    }

    private static void use(
            String name,
            StaticType type,
            Variables variables,
            boolean mustExist,
            Position position) {
        if (!variables.contains(name)) {
            if (mustExist && !name.startsWith(" ")) {
                throw CypherError.UNDEFINED_VARIABLE.at(
                        position,
                        "The variable '%s' is not defined. A condition cannot introduce it. Bind it in MATCH, or use EXISTS { … }."
                                .formatted(name));
            }
            variables.put(name, type);
            return;
        }
        StaticType known = variables.type(new Expression.Variable(name, position));
        boolean fits =
                known == type
                        || known == StaticType.ANY
                        || (known == StaticType.LIST && type == StaticType.RELATIONSHIPS);
        if (!fits) {
            throw CypherError.VARIABLE_TYPE_CONFLICT.at(
                    position, "'%s' is a %s, not a %s.".formatted(name, known, type));
        }
    }

    /**
     * Patterns of {@code CREATE} and {@code MERGE}.
     *
     * @param merge whether the pattern is searched first, so that it can have no direction
     */
    void create(List<Pattern> patterns, Variables variables, boolean merge) {
        for (Pattern pattern : patterns) {
            names.properties().add(pattern);
            for (NodePattern node : pattern.nodes()) {
                expectProperties(node.labels(), node.properties(), variables);
                createdNode(pattern, node, variables, merge);
                addWritten(node.labels(), node.properties());
            }
            for (int i = 0; i < pattern.relationships().size(); i++) {
                RelationshipPattern relationship = pattern.relationships().get(i);
                if (relationship.types() instanceof LabelExpression.Name type) {
                    int back = relationship.direction() == Direction.INCOMING ? 1 : 0;
                    names.expectRelationship(
                            type.name(),
                            typeOf(pattern.nodes().get(i + back), variables, "FROM"),
                            typeOf(pattern.nodes().get(i + 1 - back), variables, "TO"));
                }
                expectProperties(relationship.types(), relationship.properties(), variables);
                createdRelationship(relationship, variables, merge);
                addWritten(relationship.types(), relationship.properties());
            }
            for (NodePattern node : pattern.nodes()) {
                Shape known = variables.shape(node.variable());
                variables.put(node.variable(), StaticType.NODE);
                variables.narrow(node.variable(), known);
            }
            for (RelationshipPattern each : pattern.relationships()) {
                variables.declare(each.variable(), StaticType.RELATIONSHIP, each.position());
            }
            schema.declare(List.of(pattern), variables);
            if (merge) {
                pattern.nodes()
                        .forEach(each ->
                                schema.noteMerge(each.variable(), each.properties(), variables));
                pattern.relationships()
                        .forEach(each ->
                                schema.noteMerge(each.variable(), each.properties(), variables));
            }
            if (pattern.path() != null) {
                variables.declare(pattern.path(), StaticType.PATH, pattern.position());
            }
        }
    }

    private static String typeOf(NodePattern node, Variables variables, String unknown) {
        return node.labels() instanceof LabelExpression.Name label
                ? label.name()
                : variables.shape(node.variable()).schemaType(unknown);
    }

    private void expectProperties(
            @Nullable LabelExpression labels,
            @Nullable Expression properties,
            Variables variables) {
        if (properties instanceof MapLiteral(var entries)) {
            String type = labels instanceof LabelExpression.Name label ? label.name() : "TYPE";
            entries.forEach((name, value) ->
                    names.expectProperty(
                            name, () -> type, () -> schema.shapes().of(value, variables)));
        }
    }

    private void addWritten(@Nullable LabelExpression labels, @Nullable Expression properties) {
        if (labels != null) {
            labels.names().forEach(each -> names.addWritten(each.name()));
        }
        if (properties instanceof MapLiteral map) {
            map.entries().keySet().forEach(names::addWritten);
        }
    }

    private void createdNode(
            Pattern pattern, NodePattern node, Variables variables, boolean merge) {
        if (merge) {
            refuseParameter(node.properties(), node.position());
        }
        List<Expression> dynamic = DynamicLabels.required(node.where());
        if (dynamic == null || (node.labels() != null && !isConjunction(node.labels()))) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    node.position(), "The labels of a new node cannot use |, !, % or $any.");
        }
        dynamic.forEach(each -> expressions.check(each, variables));
        labels(node.labels(), StaticType.NODE);
        properties(node.properties(), StaticType.NODE, variables, node.position());
        if (variables.contains(node.variable())) {
            boolean changed =
                    node.labels() != null || node.where() != null || node.properties() != null;
            if (changed || pattern.relationships().isEmpty()) {
                throw CypherError.VARIABLE_ALREADY_BOUND.at(
                        node.position(),
                        "Cannot create the node '%s': the variable is already bound."
                                .formatted(node.variable()));
            }
            use(node.variable(), StaticType.NODE, variables, true, node.position());
        }
    }

    private static boolean isConjunction(LabelExpression labels) {
        return labels instanceof LabelExpression.Name
                || (labels instanceof LabelExpression.And(var operands)
                        && operands.stream().allMatch(PatternAnalyzer::isConjunction));
    }

    private void createdRelationship(
            RelationshipPattern relationship, Variables variables, boolean merge) {
        Position position = relationship.position();
        if (relationship.length() != null) {
            throw CypherError.CREATING_VAR_LENGTH.at(
                    position, "A path of variable length cannot be created.");
        }
        List<Expression> dynamic = DynamicLabels.required(relationship.where());
        if (dynamic == null
                || (relationship.types() == null
                        ? dynamic.size() != 1
                        : !dynamic.isEmpty()
                                || !(relationship.types() instanceof LabelExpression.Name))) {
            throw CypherError.NO_SINGLE_RELATIONSHIP_TYPE.at(
                    position, "A new relationship needs exactly one type.");
        }
        dynamic.forEach(each -> expressions.check(each, variables));
        if (!merge && relationship.direction() == Direction.BOTH) {
            throw CypherError.REQUIRES_DIRECTED_RELATIONSHIP.at(
                    position, "A new relationship needs a direction.");
        }
        if (merge) {
            refuseParameter(relationship.properties(), position);
        }
        labels(relationship.types(), StaticType.RELATIONSHIP);
        properties(relationship.properties(), StaticType.RELATIONSHIP, variables, position);
    }
}
