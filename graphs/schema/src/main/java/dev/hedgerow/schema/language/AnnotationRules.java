package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.schema.Annotation;
import dev.hedgerow.schema.language.Syntax.Argument;
import dev.hedgerow.schema.language.Syntax.Mark;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The annotations of the schema language, where they are allowed, and their arguments. */
final class AnnotationRules {
    static final String RENAME_FROM = Annotation.RENAME_FROM;
    static final Set<String> REPEATABLE = Set.of("check", "index");

    private static final int TEXT_MAX = 10_000;
    private static final List<String> OF_PROPERTIES =
            List.of(
                    "key",
                    "unique",
                    "index",
                    "default",
                    "range",
                    "check",
                    "embed",
                    "merge",
                    Annotation.CONVERT,
                    RENAME_FROM,
                    "description",
                    "instruction");
    private static final Set<String> TEXTS =
            Set.of("description", "instruction", RENAME_FROM, Annotation.CONVERT);

    /** The position of an annotation. */
    enum AnnotationPosition {
        INTERFACE("an interface"),
        NODE("a node type"),
        EDGE("a relationship type"),
        PROPERTY("a property");

        private final String words;

        AnnotationPosition(String words) {
            this.words = words;
        }

        private List<String> allowed() {
            return switch (this) {
                case INTERFACE -> List.of("description", "instruction");
                case NODE -> List.of("description", "instruction", RENAME_FROM);
                case EDGE -> List.of("description", "instruction", RENAME_FROM, "multi", "card");
                case PROPERTY -> OF_PROPERTIES;
            };
        }
    }

    private final Problems problems;

    AnnotationRules(Problems problems) {
        this.problems = problems;
    }

    /** The annotations that are allowed here, without repetitions. Reports the others. */
    List<Mark> checked(List<Mark> marks, AnnotationPosition annotationPosition) {
        var good = new ArrayList<Mark>();
        var seen = new HashSet<String>();
        for (Mark mark : marks) {
            String name = mark.name().text();
            if (!annotationPosition.allowed().contains(name)) {
                misplaced(mark.name(), annotationPosition);
            } else if (!seen.add(name) && !REPEATABLE.contains(name)) {
                problems.report(mark.name(), "@%s occurs twice".formatted(name), "remove one");
            } else {
                good.add(mark);
            }
        }
        return good;
    }

    private void misplaced(Token name, AnnotationPosition annotationPosition) {
        for (AnnotationPosition other : AnnotationPosition.values()) {
            if (other.allowed().contains(name.text())) {
                problems.report(
                        name,
                        "@%s is not allowed on %s".formatted(name.text(), annotationPosition.words),
                        "it is allowed on " + other.words);
                return;
            }
        }
        problems.report(
                name,
                "unknown annotation @" + name.text(),
                SpellingSuggester.fix(name.text(), annotationPosition.allowed()));
    }

    /** The annotation in its stored form; empty if it is invalid. */
    Optional<Annotation> annotation(Mark mark) {
        Optional<Object> first = Optional.empty();
        Map<String, Object> options = new LinkedHashMap<>();
        for (Argument argument : mark.arguments()) {
            switch (argument) {
                case Argument.Named(Token at, Argument value) -> {
                    Object plain = plain(value);
                    if (plain == null || options.putIfAbsent(at.text(), plain) != null) {
                        problems.report(at, "%s is not an option here".formatted(at));
                        return Optional.empty();
                    }
                }
                case Argument.Word _, Argument.Literal _, Argument.Bounds _, Argument.End _ -> {
                    Object plain = plain(argument);
                    if (plain == null || first.isPresent() || !options.isEmpty()) {
                        problems.report(
                                argument.at(),
                                "@%s takes one string, number or identifier, followed by options"
                                        .formatted(mark.name().text()));
                        return Optional.empty();
                    }
                    first = Optional.of(plain);
                }
            }
        }
        return wellFormed(mark, first)
                ? Optional.of(new Annotation(mark.name().text(), first, options))
                : Optional.empty();
    }

    private boolean wellFormed(Mark mark, Optional<Object> first) {
        String name = mark.name().text();
        if (TEXTS.contains(name) && !(first.orElse(null) instanceof String)) {
            problems.report(
                    mark.name(),
                    "@%s needs a string".formatted(name),
                    "write @" + name + "(\"…\")");
            return false;
        }
        if (first.orElse(null) instanceof String text && text.length() > TEXT_MAX) {
            problems.report(
                    mark.name(), "a string must have at most %,d characters".formatted(TEXT_MAX));
            return false;
        }
        return true;
    }

    /** The value of a word or literal; null for anything else. */
    static @Nullable Object plain(Argument argument) {
        return switch (argument) {
            case Argument.Word(Token at) -> at.text();
            case Argument.Literal(_, Object value) -> value;
            case Argument.Bounds _, Argument.End _, Argument.Named _ -> null;
        };
    }
}
