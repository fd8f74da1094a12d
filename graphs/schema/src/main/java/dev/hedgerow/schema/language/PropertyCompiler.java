package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.schema.Annotation;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Property.MergePolicy;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import dev.hedgerow.schema.Values;
import dev.hedgerow.schema.language.Syntax.Mark;
import dev.hedgerow.schema.language.Syntax.PropertySyntax;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Compiles properties. Other compilers handle the rules among their annotations. */
final class PropertyCompiler {
    private final Problems problems;
    private final AnnotationRules annotationRules;

    PropertyCompiler(Problems problems) {
        this.problems = problems;
        this.annotationRules = new AnnotationRules(problems);
    }

    /** Whether an annotation of a property is a rule or defines the key. */
    static boolean isRule(Mark mark) {
        return switch (mark.name().text()) {
            case "key", "unique", "index", "range", "check" -> true;
            default -> false;
        };
    }

    /**
     * Compiles the property with its plain annotations.
     *
     * @param siblings the properties of the same type by name
     */
    Property compile(
            PropertySyntax syntax, ValueType type, int number, List<PropertySyntax> siblings) {
        Optional<Object> defaultValue = Optional.empty();
        var annotations = new ArrayList<Annotation>();
        for (Mark mark :
                annotationRules.checked(
                        syntax.marks(), AnnotationRules.AnnotationPosition.PROPERTY)) {
            if (isRule(mark)) {
                continue;
            }
            Optional<Annotation> annotation = annotationRules.annotation(mark);
            if (annotation.isPresent()) {
                if (mark.name().text().equals("default")) {
                    defaultValue = defaultValue(syntax, type, mark, annotation.get());
                } else {
                    check(syntax, type, mark, annotation.get(), siblings);
                    annotations.add(annotation.get());
                }
            }
        }
        return new Property(
                number,
                syntax.name().text(),
                type,
                syntax.nullable(),
                defaultValue,
                Optional.empty(),
                annotations);
    }

    private Optional<Object> defaultValue(
            PropertySyntax syntax, ValueType type, Mark mark, Annotation annotation) {
        var plain =
                new Property(
                        1,
                        syntax.name().text(),
                        type,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        List.of());
        Object raw = annotation.argument().orElse(null);
        return switch (Values.typed(plain, raw, "")) {
            case Values.Typed(Object value) when value != null -> Optional.of(value);
            case Values.Typed _ -> Optional.empty();
            case Values.Refused(var violation) -> {
                problems.report(
                        mark.name(), "the default of " + violation.problem(), violation.fix());
                yield Optional.empty();
            }
        };
    }

    private void check(
            PropertySyntax syntax,
            ValueType type,
            Mark mark,
            Annotation annotation,
            List<PropertySyntax> siblings) {
        String argument = annotation.argument().map(Object::toString).orElse("");
        switch (annotation.name()) {
            case Annotation.EMBED -> {
                embed(type, mark, argument, siblings);
                if (!annotation.options().entrySet().stream()
                        .allMatch(each ->
                                each.getKey().equals("model")
                                        && each.getValue() instanceof String)) {
                    problems.report(
                            mark.name(),
                            "@embed accepts only a model name as an option",
                            "write @embed(\"text\", model: \"name\")");
                }
            }
            case "merge" -> merge(type, mark, argument);
            case Annotation.CONVERT -> {
                if (!annotation.options().isEmpty()) {
                    problems.report(mark.name(), "@convert takes no options", "remove them");
                }
            }
            case AnnotationRules.RENAME_FROM -> {
                if (argument.equals(syntax.name().text())) {
                    problems.report(
                            mark.name(), "the property already has this name", "give the old name");
                }
            }
            default -> {}
        }
    }

    private void embed(ValueType type, Mark mark, String source, List<PropertySyntax> siblings) {
        if (!(type instanceof ValueType.VectorOf)) {
            problems.report(mark.name(), "@embed requires a Vector, not " + type);
        }
        Optional<PropertySyntax> found =
                siblings.stream().filter(p -> p.name().text().equals(source)).findFirst();
        if (found.isEmpty()) {
            List<String> names = siblings.stream().map(p -> p.name().text()).toList();
            problems.report(
                    mark.name(),
                    "unknown source property `" + source + "` in @embed",
                    SpellingSuggester.fix(source, names));
        } else if (found.get().type() != null && found.get().type() != Scalar.STRING) {
            problems.report(mark.name(), "the @embed source `" + source + "` must be a String");
        }
    }

    private void merge(ValueType type, Mark mark, String word) {
        List<String> words =
                Arrays.stream(MergePolicy.values())
                        .map(policy -> policy.name().toLowerCase(Locale.ROOT))
                        .toList();
        if (!words.contains(word)) {
            problems.report(
                    mark.name(),
                    "unknown merge policy `" + word + "`",
                    "available: " + String.join(", ", words));
        } else if (word.equals("union") && !(type instanceof ValueType.ListOf)) {
            problems.report(mark.name(), "@merge(union) requires a list, not " + type);
        } else if (word.equals("sum") && !type.isNumber()) {
            problems.report(mark.name(), "@merge(sum) requires a number, not " + type);
        } else if ((word.equals("max") || word.equals("min")) && !isOrdered(type)) {
            problems.report(
                    mark.name(),
                    "%s has no %s value for @merge(%s)"
                            .formatted(type, word.equals("max") ? "greatest" : "least", word));
        }
    }

    private static boolean isOrdered(ValueType type) {
        return type.isNumber() || type == Scalar.DATE || type == Scalar.DATE_TIME;
    }
}
