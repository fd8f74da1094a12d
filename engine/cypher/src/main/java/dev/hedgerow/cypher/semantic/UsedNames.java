package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.Notification;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.kernel.SpellingSuggester;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The labels, relationship types and properties that a query reads and does not write. A plan
 * outlives new names of an open graph, so they are compared with the version on which it runs.
 * Thread-safe.
 */
public final class UsedNames {
    public static final UsedNames NONE = new UsedNames(List.of(), List.of());

    private static final int WARNINGS_MAX = 10;

    /** More names are not searched for the nearest one, which would take longer than a query. */
    private static final int CANDIDATES_MAX = 1_000;

    private final List<Use> uses;
    private final List<Notification> always;

    /** Names that a graph has had once are not misspelt, so later runs skip the comparison. */
    private volatile boolean wereKnown;

    /**
     * @param owner the type of the entity that has the name; ANY for a label or type
     */
    record Use(String name, boolean isProperty, StaticType owner, Position position) {}

    UsedNames(List<Use> uses, List<Notification> always) {
        this.uses = List.copyOf(uses);
        this.always = always;
    }

    /** The same with a warning about a planner hint. */
    public UsedNames withHint(Position at) {
        return new UsedNames(
                uses,
                List.of(
                        new Notification(
                                Notification.Kind.HINT,
                                "Hints are not followed: the plan is chosen by cost. EXPLAIN shows it.",
                                at.line(),
                                at.column())));
    }

    /** A warning for each of the first names that a graph lacks. */
    public List<Notification> unknownTo(GraphVocabulary vocabulary) {
        if (wereKnown || uses.isEmpty()) {
            return always;
        }
        var known = new HashMap<List<Object>, Set<String>>();
        var warnings = new ArrayList<Notification>();
        for (Use use : uses) {
            Set<String> names =
                    known.computeIfAbsent(
                            List.of(use.isProperty(), use.owner()), _ -> known(use, vocabulary));
            if (!names.contains(use.name()) && warnings.size() < WARNINGS_MAX) {
                warnings.add(warning(use, names));
            }
        }
        wereKnown = warnings.isEmpty();
        warnings.addAll(always);
        return warnings;
    }

    /** The names of the kind that a use needs. */
    static Set<String> known(Use use, GraphVocabulary vocabulary) {
        return switch (use.owner()) {
            case NODE -> use.isProperty() ? vocabulary.nodeProperties() : vocabulary.labels();
            case RELATIONSHIP ->
                    use.isProperty()
                            ? vocabulary.relationshipProperties()
                            : vocabulary.relationshipTypes();
            default -> {
                var all = new TreeSet<>(vocabulary.labels());
                all.addAll(vocabulary.relationshipTypes());
                yield all;
            }
        };
    }

    /** The sentence about an unknown name, without its full stop. */
    static String absence(Use use) {
        return use.isProperty()
                ? "No %s has the property '%s'".formatted(use.owner(), use.name())
                : "The %s '%s' does not exist"
                        .formatted(
                                use.owner() == StaticType.RELATIONSHIP
                                        ? "relationship type"
                                        : "label",
                                use.name());
    }

    private static Notification warning(Use use, Set<String> known) {
        Optional<String> nearest =
                known.size() > CANDIDATES_MAX
                        ? Optional.empty()
                        : SpellingSuggester.word(use.name(), known);
        Notification.Kind kind =
                use.isProperty()
                        ? Notification.Kind.PROPERTY
                        : use.owner() == StaticType.RELATIONSHIP
                                ? Notification.Kind.RELATIONSHIP_TYPE
                                : Notification.Kind.LABEL;
        return new Notification(
                kind,
                absence(use) + nearest.map(each -> "; did you mean `" + each + "`?").orElse("."),
                use.position().line(),
                use.position().column());
    }
}
