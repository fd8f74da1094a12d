package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredProperty;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredType;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What the translators of one query share: the schema, the parameters and generated names. */
final class Context {
    private final GraphVocabulary vocabulary;
    private final Map<String, Type> parameters = new LinkedHashMap<>();
    private final Budget budget;
    private final Map<String, Optional<DeclaredType>> nodes = new HashMap<>();
    private final Map<String, List<DeclaredType>> edges = new HashMap<>();
    private final List<Clause> prelude = new ArrayList<>();
    private int names;

    Context(GraphVocabulary vocabulary, List<Syntax.Parameter> declared, Budget budget) {
        this.vocabulary = vocabulary;
        this.budget = budget;
        declared.forEach(each -> parameters.put(each.variable().text(), Type.parse(each.type())));
    }

    Map<String, Type> parameters() {
        return parameters;
    }

    Budget budget() {
        return budget;
    }

    List<SchemaRule> rules() {
        return vocabulary.rules();
    }

    /** The clauses that run once, before all others. */
    List<Clause> prelude() {
        return prelude;
    }

    /** A new variable. */
    Expression.Variable variable(String purpose, Position position) {
        return new Expression.Variable("#" + purpose + ++names, position);
    }

    /** A new name for a relationship that the query does not name. */
    String hiddenName() {
        return " relationship" + ++names;
    }

    Optional<DeclaredType> findNode(String name) {
        return nodes.computeIfAbsent(name, vocabulary::nodeType);
    }

    /** The type at the source (0) or the target (1) of a relationship type. */
    DeclaredType end(DeclaredType edge, int end) {
        return findNode(edge.ends().get(end)).orElseThrow();
    }

    DeclaredType node(Token name) {
        return findNode(name.text()).orElseThrow(() -> notANode(name));
    }

    private HedgerowException notANode(Token name) {
        if (vocabulary.labels().contains(name.text())) {
            return name.error(
                    CypherError.UNSUPPORTED, "Expected a node type, but %s is an interface.", name);
        }
        if (vocabulary.relationshipTypes().contains(name.text())) {
            return name.error(
                    CypherError.UNSUPPORTED,
                    "%s is a relationship type, not a node type. Bind a relationship in a triple, as in: $a $e:knows $b",
                    name);
        }
        return unknown(name, "The schema has no node type " + name, vocabulary.labels());
    }

    /** The node type with a name, or else the pairs of ends of the relationship type. */
    List<DeclaredType> types(Token name) {
        List<DeclaredType> found =
                findNode(name.text()).map(List::of).orElseGet(() -> pairs(name.text()));
        if (found.isEmpty()) {
            var known = new ArrayList<>(vocabulary.labels());
            known.addAll(vocabulary.relationshipTypes());
            known.remove(name.text());
            throw unknown(name, "The schema has no node or relationship type " + name, known);
        }
        return found;
    }

    /** The pairs of ends of the relationship type with exactly this name. */
    List<DeclaredType> pairs(String name) {
        return edges.computeIfAbsent(name, vocabulary::edgeTypes);
    }

    /**
     * The pairs of ends of the relationship type in a triple. Its name ignores case, unless one
     * type has exactly that name.
     */
    List<DeclaredType> edge(Token name) {
        List<DeclaredType> exact = pairs(name.text());
        if (!exact.isEmpty()) {
            return exact;
        }
        List<String> similar =
                vocabulary.relationshipTypes().stream()
                        .filter(name.text()::equalsIgnoreCase)
                        .toList();
        if (similar.isEmpty()) {
            throw unknown(
                    name,
                    "The schema has no relationship type " + name,
                    vocabulary.relationshipTypes().stream()
                            .map(each ->
                                    each.substring(0, 1).toLowerCase(Locale.ROOT)
                                            + each.substring(1))
                            .toList());
        }
        if (similar.size() > 1) {
            throw name.error(
                    CypherError.UNKNOWN_NAME,
                    "%s is ambiguous: it can mean %s. Write the exact name in double quotes.",
                    name,
                    String.join(" or ", similar));
        }
        return pairs(similar.getFirst());
    }

    /** The pairs of ends of each relationship type. */
    List<List<DeclaredType>> allEdges() {
        return vocabulary.relationshipTypes().stream().map(this::pairs).toList();
    }

    static DeclaredProperty property(DeclaredType type, Token name) {
        return type.property(name.text())
                .orElseThrow(() ->
                        unknown(
                                name,
                                "%s has no property %s".formatted(type.name(), name),
                                type.properties().stream().map(DeclaredProperty::name).toList()));
    }

    static HedgerowException unknown(Token name, String problem, Collection<String> known) {
        String fix = SpellingSuggester.fix(name.text(), known);
        return name.error(
                CypherError.UNKNOWN_NAME, "%s%s", problem, fix.isEmpty() ? "." : "; " + fix);
    }
}
