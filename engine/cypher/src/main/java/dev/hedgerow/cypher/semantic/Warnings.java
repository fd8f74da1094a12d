package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.Notification;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.SpellingSuggester;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The warnings of a prepared query. A plan outlives new names of an open graph and serves all
 * values of its parameters, so each execution checks the names that it reads and the comparisons
 * with parameters. Thread-safe.
 */
public final class Warnings {
    public static final Warnings NONE = new Warnings(List.of(), List.of(), List.of());

    static final int WARNINGS_MAX = 10;

    /** More names are not searched for the nearest one, which would take longer than a query. */
    private static final int CANDIDATES_MAX = 1_000;

    private final List<Use> uses;
    private final List<Notification> always;
    private final List<Mismatch> pending;

    /** Names that a graph has had once are not misspelt, so later runs skip the comparison. */
    private volatile boolean wereKnown;

    /** The last comparison that has found unknown names. It keeps no version in memory. */
    private volatile @Nullable Comparison last;

    private record Comparison(WeakReference<GraphVocabulary> with, List<Notification> warnings) {}

    /**
     * @param owner the type of the entity that has the name; ANY for a label or type
     */
    record Use(String name, boolean isProperty, StaticType owner, Position position) {}

    Warnings(List<Use> uses, List<Notification> always, List<Mismatch> pending) {
        this.uses = List.copyOf(uses);
        this.always = always;
        this.pending = List.copyOf(pending);
    }

    /** The same with a warning about a planner hint. */
    public Warnings withHint(Position at) {
        var all = new ArrayList<>(always);
        all.add(
                new Notification(
                        Notification.Kind.HINT,
                        "Hints are ignored: the plan is chosen by cost. EXPLAIN shows it.",
                        at.line(),
                        at.column()));
        return new Warnings(uses, List.copyOf(all), pending);
    }

    /** A copy that has not yet compared its names with a graph. */
    public Warnings unchecked() {
        return new Warnings(uses, always, pending);
    }

    /** The warnings of one execution. */
    public List<Notification> of(
            GraphVocabulary vocabulary, Map<String, ? extends @Nullable Object> parameters) {
        List<Notification> unknown = unknownTo(vocabulary);
        if (unknown.isEmpty() && pending.isEmpty()) {
            return always;
        }
        var all = new ArrayList<>(unknown);
        all.addAll(always);
        pending.forEach(each -> each.warning(parameters).ifPresent(all::add));
        return all.isEmpty() ? List.of() : all.stream().distinct().limit(WARNINGS_MAX).toList();
    }

    /** A warning for each of the first names that a graph lacks. */
    private List<Notification> unknownTo(GraphVocabulary vocabulary) {
        if (wereKnown || uses.isEmpty()) {
            return List.of();
        }
        Comparison known = last;
        if (known == null || !known.with().refersTo(vocabulary)) {
            known = new Comparison(new WeakReference<>(vocabulary), comparedWith(vocabulary));
            last = known;
        }
        return known.warnings();
    }

    private List<Notification> comparedWith(GraphVocabulary vocabulary) {
        var known = new HashMap<List<Object>, Set<String>>();
        var warnings = new ArrayList<Notification>();
        for (Use use : uses) {
            Set<String> names =
                    known.computeIfAbsent(
                            List.of(use.isProperty(), use.owner()),
                            _ -> knownOrDeclared(use, vocabulary));
            if (!names.contains(use.name()) && warnings.size() < WARNINGS_MAX) {
                warnings.add(warning(use, names));
            }
        }
        wereKnown = warnings.isEmpty();
        return List.copyOf(warnings);
    }

    /** Applications create their constraints and indexes before the first node has these names. */
    private static Set<String> knownOrDeclared(Use use, GraphVocabulary vocabulary) {
        var names = new TreeSet<>(known(use, vocabulary));
        for (SchemaRule rule : vocabulary.rules()) {
            if (use.owner() != (rule.isOfNodes() ? StaticType.RELATIONSHIP : StaticType.NODE)) {
                names.addAll(use.isProperty() ? rule.properties() : rule.labels());
            }
        }
        return names;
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
        // Leave the event loop, because the search for the nearest name has no checkpoints.
        InlineThread.offload();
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
