package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.RegularExpression;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.Constraint.Columns;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import dev.hedgerow.schema.index.SearchDeclarations;
import dev.hedgerow.schema.language.Syntax.Argument;
import dev.hedgerow.schema.language.Syntax.Mark;
import dev.hedgerow.search.IndexOptions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compiles rules to constraints without numbers, and finds the key. */
final class RuleCompiler {

    private static final int UNNUMBERED = 0;

    private final Problems problems;
    private final ColumnsCompiler columns;
    private final Patterns patterns;
    private final List<Constraint> constraints = new ArrayList<>();
    private final Set<Object> distinct = ValueMap.newSet();
    private @Nullable Token keyAt;
    private List<Integer> key = List.of();

    RuleCompiler(Problems problems, ColumnsCompiler columns, Patterns patterns) {
        this.problems = problems;
        this.columns = columns;
        this.patterns = patterns;
    }

    List<Constraint> constraints() {
        return constraints;
    }

    List<Integer> key() {
        return key;
    }

    /** Compiles a rule that follows its property. */
    void own(Mark mark, Property property) {
        var one = new Columns(List.of(property.number()), false, false);
        switch (mark.name().text()) {
            case "range", "check" -> single(mark, property, mark.arguments());
            case "index" -> index(mark, one, mark.arguments());
            default -> {
                if (mark.arguments().isEmpty()) {
                    columns(mark, one);
                } else {
                    problems.report(
                            mark.name(),
                            "@%s accepts only property names as arguments"
                                    .formatted(mark.name().text()));
                }
            }
        }
    }

    /** Compiles a constraint that names its properties. */
    void rule(Mark mark) {
        List<Argument> arguments = mark.arguments();
        switch (mark.name().text()) {
            case "key", "unique" ->
                    columns.read(mark, arguments).ifPresent(read -> columns(mark, read));
            case "index" -> {
                int names = (int) arguments.stream().takeWhile(RuleCompiler::isName).count();
                columns.read(mark, arguments.subList(0, names))
                        .ifPresent(read ->
                                index(mark, read, arguments.subList(names, arguments.size())));
            }
            case "range", "check" ->
                    columns.first(mark)
                            .ifPresent(property ->
                                    single(mark, property, arguments.subList(1, arguments.size())));
            default ->
                    problems.report(
                            mark.name(),
                            "@%s must follow a property or precede `{`"
                                    .formatted(mark.name().text()));
        }
    }

    private static boolean isName(Argument argument) {
        return argument instanceof Argument.Word || argument instanceof Argument.End;
    }

    private void columns(Mark mark, Columns read) {
        if (mark.name().text().equals("key")) {
            key(mark, read);
        } else if (columns.isIndexable(mark, read)) {
            add(mark, new Constraint.Unique(UNNUMBERED, read));
        }
    }

    private void key(Mark mark, Columns read) {
        if (keyAt != null) {
            problems.report(
                    mark.name(),
                    "there is already a key in line " + keyAt.line(),
                    "name all properties of the key in one @key(a, b)");
            return;
        }
        keyAt = mark.name();
        if (columns.isKey(mark, read)) {
            key = read.properties();
        }
    }

    private void index(Mark mark, Columns read, List<Argument> rest) {
        boolean isFullText =
                rest.stream()
                        .anyMatch(each ->
                                each instanceof Argument.Named(Token at, _)
                                        && at.text().equals(Constraint.Index.KIND));
        List<String> known =
                isFullText
                        ? List.of(
                                Constraint.Index.KIND, IndexOptions.ANALYZER, Constraint.Index.NAME)
                        : columns.isVector(read)
                                ? List.of(
                                        IndexOptions.METRIC,
                                        IndexOptions.M,
                                        IndexOptions.EF_CONSTRUCTION,
                                        Constraint.Index.NAME)
                                : List.of();
        Map<String, Object> options = new LinkedHashMap<>();
        for (Argument argument : rest) {
            if (!(argument instanceof Argument.Named(Token at, Argument value))
                    || !known.contains(at.text())
                    || options.put(at.text(), String.valueOf(AnnotationRules.plain(value)))
                            != null) {
                problems.report(
                        argument.at(),
                        "unknown or repeated index option",
                        known.isEmpty() ? "" : "the options are " + String.join(", ", known));
                return;
            }
            SearchDeclarations.problem(at.text(), String.valueOf(options.get(at.text())))
                    .ifPresent(problem -> problems.report(at, problem));
        }
        Map<String, Object> sorted = new LinkedHashMap<>();
        known.stream()
                .filter(options::containsKey)
                .forEach(name -> sorted.put(name, options.get(name)));
        if (isFullText
                ? columns.isText(mark, read)
                : columns.isVector(read) || columns.isIndexable(mark, read)) {
            add(mark, new Constraint.Index(UNNUMBERED, read, sorted));
        }
    }

    private void single(Mark mark, Property property, List<Argument> rest) {
        boolean range = mark.name().text().equals("range");
        if (rest.size() != 1) {
            problems.report(
                    mark.name(),
                    "@%s needs one %s".formatted(mark.name().text(), range ? "range" : "pattern"),
                    range ? "as in @range(age, 0..150)" : "as in @check(code, \"^[A-Z]+$\")");
            return;
        }
        ValueType type =
                property.type() instanceof ValueType.ListOf list ? list.element() : property.type();
        if (range) {
            range(mark, property, type, rest.getFirst());
        } else {
            check(mark, property, type, rest.getFirst());
        }
    }

    private void range(Mark mark, Property property, ValueType type, Argument argument) {
        if (!type.isNumber()) {
            problems.report(
                    mark.name(),
                    "@range requires numbers; %s is %s".formatted(property.name(), type));
        } else if (!(argument instanceof Argument.Bounds bounds)) {
            problems.report(argument.at(), "expected a range", "as in 0..150, 0.. or ..150");
        } else if (compare(bounds.min(), bounds.max()) > 0) {
            problems.report(argument.at(), "the range is empty", "write the smaller bound first");
        } else {
            add(
                    mark,
                    new Constraint.Range(
                            UNNUMBERED, property.number(), bounds.min(), bounds.max()));
        }
    }

    private static int compare(Optional<BigDecimal> min, Optional<BigDecimal> max) {
        return min.isPresent() && max.isPresent() ? min.get().compareTo(max.get()) : 0;
    }

    private void check(Mark mark, Property property, ValueType type, Argument argument) {
        if (type != Scalar.STRING) {
            problems.report(
                    mark.name(),
                    "@check requires strings; %s is %s".formatted(property.name(), type));
        } else if (!(argument instanceof Argument.Literal literal)
                || !(literal.value() instanceof String text)) {
            problems.report(argument.at(), "expected a pattern", "as in \"^[A-Z]+$\"");
        } else {
            patterns.compile(argument.at(), text)
                    .map(pattern -> new Constraint.Check(UNNUMBERED, property.number(), pattern))
                    .ifPresent(check -> add(mark, check));
        }
    }

    private void add(Mark mark, Constraint constraint) {
        if (distinct.add(constraint)) {
            constraints.add(constraint);
        } else {
            problems.report(mark.name(), "the rule is repeated", "remove it");
        }
    }

    /**
     * Compiles the patterns of one schema, each distinct one once. A short pattern can have a large
     * program, and servers cache many schemas, so the patterns share one limit of size and one of
     * work.
     */
    static final class Patterns {
        private static final int LENGTH_MAX = 1_000;
        private static final long INSTRUCTIONS_MAX = 20_000;

        /** Steps of translation; {@code [A-Z]} takes about 1,400. */
        private static final long WORK_MAX = 4_000_000;

        private final Problems problems;
        private final Map<String, RegularExpression> compiled = new HashMap<>();
        private long instructions;
        private long work;

        Patterns(Problems problems) {
            this.problems = problems;
        }

        /** The compiled pattern; empty if a problem has been reported. */
        Optional<RegularExpression> compile(Token at, String text) {
            if (text.length() > LENGTH_MAX) {
                problems.report(
                        at, "a pattern must have at most %,d characters".formatted(LENGTH_MAX));
            } else if (!isExhausted()) {
                try {
                    return Optional.of(compiled.computeIfAbsent(text, this::counted));
                } catch (IllegalArgumentException e) {
                    if (isExhausted()) {
                        problems.report(
                                at,
                                "the patterns of the schema are too large together: "
                                        + e.getMessage(),
                                "use fewer distinct patterns, smaller counts or fewer Unicode classes");
                    } else {
                        problems.report(at, "the pattern is invalid: " + e.getMessage(), "");
                    }
                }
            }
            return Optional.empty();
        }

        private RegularExpression counted(String text) {
            return RegularExpression.of(text, steps -> charge(0, steps), size -> charge(size, 0));
        }

        private void charge(long size, long steps) {
            instructions += size;
            work += steps;
            if (isExhausted()) {
                throw new IllegalArgumentException(
                        work > WORK_MAX
                                ? "they have too many character classes"
                                : "they have more than %,d instructions"
                                        .formatted(INSTRUCTIONS_MAX));
            }
        }

        private boolean isExhausted() {
            return instructions > INSTRUCTIONS_MAX || work > WORK_MAX;
        }
    }
}
