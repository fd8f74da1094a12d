package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.schema.Constraint.Columns;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.language.Syntax.Argument;
import dev.hedgerow.schema.language.Syntax.Mark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Resolves the properties that a rule names, and checks that the rule allows them. */
final class ColumnsCompiler {
    /**
     * The maximum number of columns. With values of the maximum length they fit into one key of the
     * store.
     */
    static final int MAX = 4;

    private final Problems problems;
    private final boolean edge;
    private final Map<String, Property> properties = new LinkedHashMap<>();
    private final Set<String> unreadable;

    /**
     * @param unreadable names of properties with reported errors
     */
    ColumnsCompiler(
            Problems problems, boolean edge, List<Property> properties, Set<String> unreadable) {
        this.problems = problems;
        this.edge = edge;
        this.unreadable = unreadable;
        properties.forEach(property -> this.properties.put(property.name(), property));
    }

    /** The properties in the arguments; empty after an error. */
    Optional<Columns> read(Mark mark, List<Argument> arguments) {
        var numbers = new ArrayList<Integer>();
        boolean source = false;
        boolean target = false;
        boolean good = true;
        for (Argument argument : arguments) {
            Optional<Boolean> end = end(argument);
            if (end.isPresent()) {
                good &= isFirst(argument, end.get() ? source : target);
                source |= end.get();
                target |= !end.get();
            } else {
                Optional<Property> property = property(mark, argument);
                good &= property.isPresent();
                if (property.isPresent()) {
                    good &= isFirst(argument, numbers.contains(property.get().number()));
                    numbers.add(property.get().number());
                }
            }
        }
        if (arguments.isEmpty()) {
            problems.report(
                    mark.name(),
                    "@%s needs the names of properties here".formatted(mark.name().text()),
                    "or write it after a property");
            return Optional.empty();
        }
        return good ? Optional.of(new Columns(numbers, source, target)) : Optional.empty();
    }

    private boolean isFirst(Argument argument, boolean seen) {
        if (seen) {
            problems.report(argument.at(), argument.at() + " occurs twice", "remove it");
        }
        return !seen;
    }

    /**
     * Whether the argument is the source (true) or the target of a relationship. Older files omit
     * the @.
     */
    private Optional<Boolean> end(Argument argument) {
        return switch (argument) {
            case Argument.End(Token at, boolean source) -> {
                if (!edge) {
                    problems.report(
                            at,
                            "@src and @dst are allowed only in relationship types",
                            "use properties");
                }
                yield Optional.of(source);
            }
            case Argument.Word(Token at) when edge && !properties.containsKey(at.text()) ->
                    switch (at.text()) {
                        case "src" -> Optional.of(true);
                        case "dst" -> Optional.of(false);
                        default -> Optional.empty();
                    };
            case Argument.Word _, Argument.Literal _, Argument.Bounds _, Argument.Named _ ->
                    Optional.empty();
        };
    }

    private Optional<Property> property(Mark mark, Argument argument) {
        if (!(argument instanceof Argument.Word)) {
            problems.report(
                    argument.at(),
                    "the arguments of @%s must be property names".formatted(mark.name().text()));
            return Optional.empty();
        }
        String name = argument.at().text();
        Property property = properties.get(name);
        if (property == null && !unreadable.contains(name)) {
            problems.report(
                    argument.at(),
                    "unknown property " + argument.at(),
                    SpellingSuggester.fix(name, properties.keySet()));
        }
        return Optional.ofNullable(property);
    }

    /** The property that is the first argument of a rule about one property. */
    Optional<Property> first(Mark mark) {
        if (mark.arguments().isEmpty()) {
            problems.report(
                    mark.name(),
                    "@%s needs the name of a property here".formatted(mark.name().text()),
                    "or write it after the property");
            return Optional.empty();
        }
        return property(mark, mark.arguments().getFirst());
    }

    boolean isVector(Columns columns) {
        return columns.properties().size() == 1
                && !columns.source()
                && !columns.target()
                && find(columns.properties().getFirst()).type() instanceof ValueType.VectorOf;
    }

    /** Whether a full-text index can have the columns. */
    boolean isText(Mark mark, Columns columns) {
        boolean good =
                !columns.source()
                        && !columns.target()
                        && columns.properties().size() <= OpenCompiler.PROPERTIES_MAX;
        if (!good) {
            problems.report(
                    mark.name(),
                    "a full-text index must have at most %d properties, and no @src or @dst"
                            .formatted(OpenCompiler.PROPERTIES_MAX));
        }
        for (int number : columns.properties()) {
            Property property = find(number);
            ValueType type =
                    property.type() instanceof ValueType.ListOf list
                            ? list.element()
                            : property.type();
            if (type != ValueType.Scalar.STRING) {
                problems.report(
                        mark.name(),
                        "a full-text index requires strings; %s is %s"
                                .formatted(property.name(), property.type()));
                good = false;
            }
        }
        return good;
    }

    boolean isIndexable(Mark mark, Columns columns) {
        boolean good = isFew(mark, columns);
        for (int number : columns.properties()) {
            Property property = find(number);
            if (!property.type().isIndexable()) {
                problems.report(
                        mark.name(),
                        "%s is %s, which @%s does not support"
                                .formatted(property.name(), property.type(), mark.name().text()));
                good = false;
            }
        }
        return good;
    }

    boolean isKey(Mark mark, Columns columns) {
        boolean good = isFew(mark, columns);
        if (edge && columns.source() != columns.target()) {
            problems.report(
                    mark.name(),
                    "a relationship key cannot include only one of @src and @dst",
                    "name both or none; for one relationship per node use @card or @unique");
            good = false;
        }
        for (int number : columns.properties()) {
            Property property = find(number);
            if (!property.type().isKeyable()) {
                problems.report(
                        mark.name(),
                        "%s is %s, which cannot be in a key"
                                .formatted(property.name(), property.type()));
                good = false;
            }
            if (property.nullable() || property.defaultValue().isPresent()) {
                problems.report(
                        mark.name(),
                        "%s is in the key, so it cannot be null or have a default"
                                .formatted(property.name()),
                        "write `%s: %s`".formatted(property.name(), property.type()));
                good = false;
            }
        }
        return good;
    }

    private boolean isFew(Mark mark, Columns columns) {
        int size =
                columns.properties().size()
                        + (columns.source() ? 1 : 0)
                        + (columns.target() ? 1 : 0);
        boolean isKeyOfEdge = edge && mark.name().text().equals("key");
        if (size > MAX + (isKeyOfEdge ? 2 : 0)) {
            problems.report(
                    mark.name(),
                    "@%s must have at most %d columns".formatted(mark.name().text(), MAX));
            return false;
        }
        return true;
    }

    private Property find(int number) {
        return properties.values().stream()
                .filter(property -> property.number() == number)
                .findFirst()
                .orElseThrow();
    }
}
