package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.semantic.Warnings.Use;
import dev.hedgerow.kernel.SchemaAdvice;
import dev.hedgerow.kernel.SpellingSuggester;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Compares labels, relationship types and property names with the schema of the graph. For an open
 * graph it only collects them.
 */
final class NameCheck {
    private final GraphVocabulary vocabulary;
    private final Map<List<Object>, Set<String>> known = new HashMap<>();
    private final Set<Use> uses = new LinkedHashSet<>();
    private final Set<String> written = new HashSet<>();
    private final UsedProperties properties = new UsedProperties();

    /** For written names, by name and whether it is a property: the command that adds it. */
    private final Map<List<Object>, Supplier<SchemaAdvice>> commands = new HashMap<>();

    NameCheck(GraphVocabulary vocabulary) {
        this.vocabulary = vocabulary;
    }

    /** Checks the names of a condition on a value of the type. */
    void checkLabels(LabelExpression labels, StaticType type) {
        labels.names()
                .forEach(each -> check(new Use(each.name(), false, owner(type), each.position())));
    }

    /** Checks that at least one type of the graph has the property, if it is one of an entity. */
    void checkProperty(String name, StaticType type, Position position) {
        if (owner(type) != StaticType.ANY) {
            check(new Use(name, true, owner(type), position));
        }
    }

    /** Records a name that the query can add to an open graph. */
    void addWritten(String name) {
        written.add(name);
    }

    /** Announces a write before its name is checked, so that the error can say how to add it. */
    void expectProperty(String name, Supplier<String> type, Supplier<Shape> value) {
        commands.put(
                List.of(name, true),
                () ->
                        SchemaAdvice.addProperty(
                                type.get(), name, value.get().schemaType(SchemaAdvice.ANY_VALUE)));
    }

    void expectRelationship(String name, String from, String to) {
        commands.put(List.of(name, false), () -> SchemaAdvice.addRelationship(name, from, to));
    }

    UsedProperties properties() {
        return properties;
    }

    Warnings warnings(SchemaCheck schema) {
        return new Warnings(
                uses.stream().filter(each -> !written.contains(each.name())).toList(),
                schema.found(),
                schema.pending());
    }

    private static StaticType owner(StaticType type) {
        return switch (type) {
            case NODE -> type;
            case RELATIONSHIP, RELATIONSHIPS -> StaticType.RELATIONSHIP;
            default -> StaticType.ANY;
        };
    }

    private void check(Use use) {
        if (!vocabulary.isClosed()) {
            uses.add(use);
            return;
        }
        Set<String> names =
                known.computeIfAbsent(
                        List.of(use.isProperty(), use.owner()),
                        _ -> Warnings.known(use, vocabulary));
        if (!names.contains(use.name())) {
            String fix = SpellingSuggester.fix(use.name(), names);
            String message = Warnings.absence(use) + (fix.isEmpty() ? "" : "; " + fix);
            boolean looksMisspelt = SpellingSuggester.word(use.name(), names).isPresent();
            Supplier<SchemaAdvice> command =
                    commands.get(List.<Object>of(use.name(), use.isProperty()));
            String sentence = looksMisspelt ? message : message + ".";
            if (command != null) {
                throw command.get()
                        .addedTo(CypherError.UNKNOWN_NAME.withHint(use.position(), sentence, ""));
            }
            throw looksMisspelt
                    ? CypherError.UNKNOWN_NAME.at(use.position(), sentence)
                    : CypherError.UNKNOWN_NAME.withHint(
                            use.position(), sentence, "To add it, use 'hedgerow schema apply'.");
        }
    }
}
