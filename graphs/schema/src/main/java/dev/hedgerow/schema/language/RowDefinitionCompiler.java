package dev.hedgerow.schema.language;

import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.Constraint.Columns;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.language.Syntax.Mark;
import dev.hedgerow.schema.language.Syntax.PropertySyntax;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Compiles the body of a type. It numbers properties and rules from 1. */
final class RowDefinitionCompiler {
    static final int PROPERTIES_MAX = 500;
    static final int RULES_MAX = 200;

    private final Problems problems;
    private final PropertyCompiler compiler;
    private final RuleCompiler.Patterns patterns;

    RowDefinitionCompiler(Problems problems) {
        this.problems = problems;
        this.compiler = new PropertyCompiler(problems);
        this.patterns = new RuleCompiler.Patterns(problems);
    }

    /**
     * Compiles the definition of a node or relationship type.
     *
     * @param properties its own, then those of its interfaces
     */
    RowDefinition compile(
            Token owner, boolean edge, List<PropertySyntax> properties, List<Mark> rules) {
        List<PropertySyntax> distinct = distinct(owner, properties);
        List<Property> compiled = properties(distinct);
        Set<String> unreadable = new HashSet<>();
        for (PropertySyntax syntax : distinct) {
            if (syntax.type() == null) {
                unreadable.add(syntax.name().text());
            }
        }
        var columns = new ColumnsCompiler(problems, edge, compiled, unreadable);
        var rule = new RuleCompiler(problems, columns, patterns);
        var byName = new HashMap<String, Property>();
        compiled.forEach(property -> byName.put(property.name(), property));
        for (PropertySyntax syntax : distinct) {
            Property property = byName.get(syntax.name().text());
            if (property != null) {
                ownRules(syntax).forEach(mark -> rule.own(mark, property));
            }
        }
        rules.forEach(rule::rule);
        if (rule.constraints().size() > RULES_MAX) {
            problems.report(owner, "a type must have at most %d rules".formatted(RULES_MAX));
        }
        List<Constraint> constraints = numbered(rule.constraints(), compiled);
        return new RowDefinition(
                compiled,
                rule.key(),
                constraints,
                new RowDefinition.NextNumbers(compiled.size() + 1, constraints.size() + 1));
    }

    /** The rules that follow a property. Repetitions are reported elsewhere. */
    private static List<Mark> ownRules(PropertySyntax syntax) {
        var seen = new HashSet<String>();
        return syntax.marks().stream()
                .filter(PropertyCompiler::isRule)
                .filter(mark ->
                        seen.add(mark.name().text())
                                || AnnotationRules.REPEATABLE.contains(mark.name().text()))
                .toList();
    }

    /** The declarations with valid and unique names. Reports the others. */
    private List<PropertySyntax> distinct(Token owner, List<PropertySyntax> properties) {
        var names = new Names(problems);
        if (properties.size() > PROPERTIES_MAX) {
            problems.report(
                    owner, "a type must have at most %d properties".formatted(PROPERTIES_MAX));
        }
        return properties.stream()
                .filter(property -> names.property(property.name()))
                .limit(PROPERTIES_MAX)
                .toList();
    }

    /** The valid properties, numbered from 1. */
    List<Property> properties(List<PropertySyntax> distinct) {
        var compiled = new ArrayList<Property>();
        for (PropertySyntax syntax : distinct) {
            ValueType type = syntax.type();
            if (type != null) {
                compiled.add(compiler.compile(syntax, type, compiled.size() + 1, distinct));
            }
        }
        return compiled;
    }

    /**
     * The constraints, numbered in the order of the text, so that a printed schema has the same
     * numbers.
     */
    private static List<Constraint> numbered(
            List<Constraint> constraints, List<Property> properties) {
        var numbered = new ArrayList<Constraint>();
        for (Constraint constraint : inTextOrder(constraints, properties)) {
            numbered.add(constraint.numbered(numbered.size() + 1));
        }
        return numbered;
    }

    /** The constraints in the order of the printer: first those that follow properties. */
    static List<Constraint> inTextOrder(List<Constraint> constraints, List<Property> properties) {
        List<Integer> numbers = properties.stream().map(Property::number).toList();
        return constraints.stream()
                .sorted(Comparator.comparingInt(constraint -> rank(constraint, numbers)))
                .toList();
    }

    private static int rank(Constraint constraint, List<Integer> properties) {
        return switch (constraint) {
            case Constraint.Unique(_, Columns columns) when isOwn(columns) ->
                    2 * properties.indexOf(columns.properties().getFirst());
            case Constraint.Index(_, Columns columns, _) when isOwn(columns) ->
                    2 * properties.indexOf(columns.properties().getFirst()) + 1;
            case Constraint.Unique _, Constraint.Index _ -> Integer.MAX_VALUE;
            case Constraint.Range _, Constraint.Check _, Constraint.OnLabel _ -> Integer.MAX_VALUE;
        };
    }

    /** Whether the rule follows its property in the text. */
    static boolean isOwn(Columns columns) {
        return columns.properties().size() == 1 && !columns.source() && !columns.target();
    }
}
