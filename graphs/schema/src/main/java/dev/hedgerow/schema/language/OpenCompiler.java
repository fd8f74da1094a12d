package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.LabelRule.Kind;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.index.SearchDeclarations;
import dev.hedgerow.schema.language.Syntax.Argument;
import dev.hedgerow.schema.language.Syntax.Mark;
import dev.hedgerow.search.IndexOptions;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compiles a schema that begins with {@code open}. Its declarations are rules on labels and
 * relationship types. A property without {@code ?} must exist, and one whose type is not {@code
 * Any} must have that type.
 */
final class OpenCompiler {
    static final int PROPERTIES_MAX = 32;

    /** The options that name a further label, and a property for filters. Both can be repeated. */
    static final String ALSO = "also";

    static final String WITH = "with";
    private static final Map<String, Kind> INDEXES =
            Map.of("range", Kind.RANGE_INDEX, "text", Kind.TEXT_INDEX, "point", Kind.POINT_INDEX);

    private final TokenStream tokens;
    private final Problems problems;
    private final AnnotationParser marks;
    private final Map<String, LabelRule> rules = new LinkedHashMap<>();
    private final Map<List<Object>, LabelRule> bySubject = new ValueMap<>();

    private boolean isOfNodes;
    private String label = "";

    private OpenCompiler(List<Token> all, Problems problems) {
        this.problems = problems;
        tokens = new TokenStream(all, problems);
        marks = new AnnotationParser(tokens);
    }

    static Schema compile(List<Token> tokens, Problems problems) {
        var compiler = new OpenCompiler(tokens, problems);
        compiler.file();
        problems.throwIfAny();
        return SystemTypes.open(List.copyOf(compiler.rules.values()));
    }

    private void file() {
        tokens.next();
        while (!tokens.isEnd()) {
            try {
                declaration();
            } catch (TokenStream.SyntaxError _) {
                tokens.next();
                tokens.skipToDeclaration();
            }
        }
    }

    private void declaration() {
        if (!tokens.isDeclaration() || tokens.peek().text().equals("interface")) {
            throw tokens.fail(
                    "expected `node` or `edge`, found " + tokens.peek(),
                    "an open schema can contain only rules on labels and relationship types");
        }
        isOfNodes = tokens.next().text().equals("node");
        label = name(tokens.next());
        tokens.expect("{", "to begin the rules of `%s`".formatted(label));
        while (!tokens.accept("}")) {
            if (tokens.peek().is("@")) {
                rule(marks.mark(), List.of());
            } else if (tokens.isProperty()) {
                property(tokens.next());
            } else {
                throw tokens.fail("expected a property, a rule or `}`, found " + tokens.peek(), "");
            }
            tokens.accept(",");
        }
    }

    private String name(Token name) {
        OpenValues.problemOfName(name.text()).ifPresent(problem -> problems.report(name, problem));
        return name.text();
    }

    private void property(Token at) {
        List<String> own = List.of(name(at));
        tokens.next();
        String type = types();
        boolean isRequired = !tokens.accept("?");
        String typeName = "";
        String existenceName = "";
        for (Mark mark : marks.marks()) {
            String word = mark.name().text();
            if (word.equals("typed") && !type.isEmpty()) {
                typeName = options(mark, 0, "name").getOrDefault("name", "");
            } else if (word.equals("required") && isRequired) {
                existenceName = options(mark, 0, "name").getOrDefault("name", "");
            } else if (word.equals("merge")) {
                policy(mark, own);
            } else {
                rule(mark, own);
            }
        }
        if (!type.isEmpty()) {
            add(at, typeName, Kind.PROPERTY_TYPE, own, type);
        }
        if (isRequired) {
            add(at, existenceName, Kind.EXISTENCE, own, "");
        }
    }

    /** The alternatives of a type, sorted; empty for {@code Any}. */
    private String types() {
        if (tokens.peek().text().equals("Any")) {
            tokens.next();
            return "";
        }
        var types = new TreeSet<String>();
        do {
            boolean isList = tokens.accept("[");
            if (!OpenValues.TYPES.contains(tokens.peek().text())) {
                throw tokens.fail(
                        "open graphs do not support the type " + tokens.peek(),
                        "the types are Any, " + String.join(", ", OpenValues.TYPES));
            }
            String word = tokens.next().text();
            types.add(
                    isList
                            ? "["
                                    + word
                                    + tokens.expect("]", "after the type of the elements").text()
                            : word);
        } while (tokens.accept("|"));
        return String.join(" | ", types);
    }

    private void policy(Mark mark, List<String> own) {
        List<String> words =
                Stream.of(Property.MergePolicy.values())
                        .map(each -> each.name().toLowerCase(Locale.ROOT))
                        .toList();
        if (mark.arguments().size() == 1 && mark.arguments().getFirst() instanceof Argument.Named) {
            String leader = options(mark, 0, WITH).getOrDefault(WITH, "");
            if (own.contains(leader) || OpenValues.problemOfName(leader).isPresent()) {
                problems.report(
                        mark.name(),
                        "@merge(with: …) needs another property",
                        "write its name in quotes");
            } else {
                add(mark.name(), LabelRule.mergeWith(isOfNodes, label, own.getFirst(), leader));
            }
        } else if (mark.arguments().size() != 1
                || !(mark.arguments().getFirst() instanceof Argument.Word(Token word))
                || !words.contains(word.text())) {
            problems.report(
                    mark.name(),
                    "@merge needs one policy",
                    "use " + String.join(", ", words) + ", or with: \"property\"");

        } else {
            add(mark.name(), "", Kind.MERGE_POLICY, own, word.text());
        }
    }

    /**
     * @param own the property that the rule follows, if it names none
     */
    private void rule(Mark mark, List<String> own) {
        if (mark.name().text().equals("card")) {
            cardinality(mark);
            return;
        }
        List<String> named =
                mark.arguments().stream()
                        .takeWhile(Argument.Word.class::isInstance)
                        .map(each -> name(each.at()))
                        .toList();
        List<String> properties = named.isEmpty() ? own : named;
        String word = mark.name().text();

        if (!List.of("index", "unique", "key").contains(word)) {
            problems.report(
                    mark.name(),
                    "@%s is not allowed here in an open schema".formatted(word),
                    "use @unique, @key, @index, @card or @merge; @required and @typed name the constraints of a property");
            return;
        }
        Kind search = word.equals("index") ? searchKind(mark) : null;
        if (search != null) {
            search(mark, named.size(), search, properties);
            return;
        }
        Map<String, String> options =
                word.equals("index")
                        ? options(mark, named.size(), "name", "kind")
                        : options(mark, named.size(), "name");
        Kind kind =
                word.equals("index")
                        ? INDEXES.get(options.getOrDefault("kind", "range"))
                        : word.equals("key") ? Kind.KEY : Kind.UNIQUENESS;
        if (kind == null) {
            problems.report(
                    mark.name(),
                    "unknown index kind",
                    "use range, text, point, fulltext or vector");
        } else if (fits(mark, kind, properties)) {
            add(mark.name(), options.getOrDefault("name", ""), kind, properties, "");
        }
    }

    private void cardinality(Mark mark) {
        List<Argument> arguments = mark.arguments();
        if (isOfNodes
                && arguments.size() >= 2
                && arguments.getFirst() instanceof Argument.Word(Token type)
                && arguments.get(1) instanceof Argument.Bounds(_, var min, var max)
                && min.filter(each -> each.signum() != 0).isEmpty()
                && max.equals(Optional.of(BigDecimal.ONE))) {
            add(
                    mark.name(),
                    LabelRule.toOne(label, name(type))
                            .named(options(mark, 2, "name").getOrDefault("name", "")));
        } else {
            problems.report(
                    mark.name(),
                    "in an open schema, @card must belong to a label, and limit a relationship type to 0..1",
                    "as in node Town { @card(IN_REGION, 0..1) }");
        }
    }

    private boolean fits(Mark mark, Kind kind, List<String> properties) {
        int max =
                kind == Kind.TEXT_INDEX || kind == Kind.POINT_INDEX || kind == Kind.VECTOR_INDEX
                        ? 1
                        : PROPERTIES_MAX;
        boolean fits =
                !properties.isEmpty()
                        && properties.size() <= max
                        && ValueMap.setOf(properties).size() == properties.size();
        if (!fits) {
            problems.report(
                    mark.name(), "the %s needs 1 to %d different properties".formatted(kind, max));
        }
        return fits;
    }

    /** As in a typed schema, a metric is enough to declare a vector index. */
    private static @Nullable Kind searchKind(Mark mark) {
        for (Argument argument : mark.arguments()) {
            if (argument instanceof Argument.Named(Token at, Argument value)) {
                String option = at.text() + ": " + AnnotationRules.plain(value);
                if (option.equals("kind: fulltext")) {
                    return Kind.FULLTEXT_INDEX;
                }
                if (option.equals("kind: vector") || at.text().equals(IndexOptions.METRIC)) {
                    return Kind.VECTOR_INDEX;
                }
            }
        }
        return null;
    }

    private void search(Mark mark, int first, Kind kind, List<String> properties) {
        boolean isVector = kind == Kind.VECTOR_INDEX;
        List<String> settings = isVector ? IndexOptions.OF_VECTORS : IndexOptions.OF_TEXTS;
        var labels = new LinkedHashSet<>(List.of(label));
        var filters = new LinkedHashSet<String>();
        var seen = new HashSet<String>();
        IndexOptions options = IndexOptions.NONE;
        String name = "";
        for (Argument argument : mark.arguments().subList(first, mark.arguments().size())) {
            String option = argument instanceof Argument.Named ? argument.at().text() : "";
            String value =
                    argument instanceof Argument.Named(_, Argument given)
                            ? String.valueOf(AnnotationRules.plain(given))
                            : "";
            if (option.equals(ALSO) || (option.equals(WITH) && isVector)) {
                OpenValues.problemOfName(value)
                        .ifPresent(problem -> problems.report(argument.at(), problem));
                (option.equals(ALSO) ? labels : filters).add(value);
            } else if (option.equals("name") && seen.add(option)) {
                name = value;
            } else if (settings.contains(option) && seen.add(option)) {
                Optional<String> problem = SearchDeclarations.problem(option, value);
                problem.ifPresent(text -> problems.report(argument.at(), text));
                options = problem.isEmpty() ? options.with(option, value) : options;
            } else if (!(option + value).equals(isVector ? "kindvector" : "kindfulltext")) {
                problems.report(
                        argument.at(),
                        "unknown argument for the %s".formatted(kind),
                        "it takes name, also and " + String.join(", ", settings));
            }
        }
        properties.stream()
                .map(options::problemOfEmbed)
                .flatMap(Optional::stream)
                .forEach(problem -> problems.report(mark.name(), problem));
        if (labels.size() + filters.size() > 2 * PROPERTIES_MAX) {
            problems.report(
                    mark.name(),
                    "an index must have at most %d labels and filters"
                            .formatted(2 * PROPERTIES_MAX));
        } else if (fits(mark, kind, properties)) {
            var all =
                    new IndexOptions(
                            options.settings(),
                            labels.stream().skip(1).toList(),
                            List.copyOf(filters));
            add(mark.name(), new LabelRule(name, kind, isOfNodes, label, properties, "", all));
        }
    }

    private Map<String, String> options(Mark mark, int first, String... allowed) {
        var options = new HashMap<String, String>();
        for (Argument argument : mark.arguments().subList(first, mark.arguments().size())) {
            if (!(argument instanceof Argument.Named(Token at, Argument value)
                    && List.of(allowed).contains(at.text())
                    && AnnotationRules.plain(value) instanceof String text
                    && options.put(at.text(), text) == null)) {
                problems.report(
                        argument.at(),
                        "unknown argument for @%s".formatted(mark.name().text()),
                        "it takes " + String.join(" and ", allowed));
            }
        }
        return options;
    }

    private void add(Token at, String name, Kind kind, List<String> properties, String argument) {
        add(at, new LabelRule(name, kind, isOfNodes, label, properties, argument));
    }

    private void add(Token at, LabelRule rule) {
        OpenValues.problemOfName(rule.name()).ifPresent(problem -> problems.report(at, problem));
        LabelRule other = rules.putIfAbsent(rule.name(), rule);
        LabelRule rival = bySubject.putIfAbsent(rule.subject(), rule);
        if (other != null) {
            problems.report(
                    at,
                    "the %s has the same name as the %s".formatted(rule, other),
                    "remove one, or choose another name");
        } else if (rival != null) {
            problems.report(
                    at, "the %s conflicts with the %s".formatted(rule, rival), "remove one");
        } else if (rules.size() == SystemTypes.RULES_MAX + 1) {
            problems.report(
                    at, "a schema must have at most %,d rules".formatted(SystemTypes.RULES_MAX));
            problems.throwIfAny();
        }
    }
}
