package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.kernel.SpellingSuggester;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Compares labels, relationship types and property names with the schema of the graph. */
final class NameCheck {
    private final GraphVocabulary vocabulary;
    private @Nullable Set<String> nodeProperties;
    private @Nullable Set<String> relationshipProperties;

    NameCheck(GraphVocabulary vocabulary) {
        this.vocabulary = vocabulary;
    }

    /** Checks the names of a condition on a value of the type. */
    void checkLabels(LabelExpression labels, StaticType type, Position position) {
        if (!vocabulary.isClosed()) {
            return;
        }
        if (type == StaticType.NODE) {
            check("label", labels, vocabulary.labels());
        } else if (type == StaticType.RELATIONSHIP || type == StaticType.RELATIONSHIPS) {
            check("relationship type", labels, vocabulary.relationshipTypes());
        } else {
            var all = new TreeSet<>(vocabulary.labels());
            all.addAll(vocabulary.relationshipTypes());
            check("label", labels, all);
        }
    }

    private static void check(String kind, LabelExpression labels, Set<String> known) {
        labels.names()
                .filter(each -> !known.contains(each.name()))
                .findFirst()
                .ifPresent(each -> {
                    throw unknown(
                            "The %s '%s' does not exist",
                            kind, each.name(), known, each.position());
                });
    }

    private static RuntimeException unknown(
            String sentence, String kind, String name, Set<String> known, Position position) {
        String fix = SpellingSuggester.fix(name, known);
        String message = sentence.formatted(kind, name) + (fix.isEmpty() ? "" : "; " + fix);
        boolean looksMisspelt = fix.endsWith("?");
        return CypherError.UNKNOWN_NAME.at(
                position,
                looksMisspelt ? message : message + ". To add it, use 'hedgerow schema apply'.");
    }

    /** Checks a property of a node or relationship. */
    void checkProperty(PropertyAccess property, StaticType type) {
        if (vocabulary.isClosed()) {
            checkProperty(property.property(), type, property.position());
        }
    }

    /** Checks that at least one type of the graph has the property. */
    void checkProperty(String name, StaticType type, Position position) {
        if (!vocabulary.isClosed()) {
            return;
        }
        Set<String> known =
                switch (type) {
                    case NODE -> nodeProperties();
                    case RELATIONSHIP, RELATIONSHIPS -> relationshipProperties();
                    default -> Set.of(name);
                };
        if (!known.contains(name)) {
            throw unknown(
                    "No %s has the property '%s'",
                    type == StaticType.NODE ? "node" : "relationship", name, known, position);
        }
    }

    private Set<String> nodeProperties() {
        if (nodeProperties == null) {
            nodeProperties = all(vocabulary.labels(), vocabulary::nodeProperties);
        }
        return nodeProperties;
    }

    private Set<String> relationshipProperties() {
        if (relationshipProperties == null) {
            relationshipProperties =
                    all(vocabulary.relationshipTypes(), vocabulary::relationshipProperties);
        }
        return relationshipProperties;
    }

    private static Set<String> all(Set<String> types, Function<String, Set<String>> properties) {
        var all = new TreeSet<String>();
        types.forEach(each -> all.addAll(properties.apply(each)));
        return all;
    }
}
