package dev.hedgerow.dynamodb.expression;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A document path.
 *
 * @param steps the first is a name
 */
public record Path(List<Step> steps) {
    /** One step of a path. */
    public sealed interface Step {
        /** A member of a map. */
        record Name(String name) implements Step {
            @Override
            public String toString() {
                return name;
            }
        }

        /** A member of a map whose name is the value of a placeholder. */
        record Placeholder(String placeholder) implements Step {}

        /** An element of a list. */
        record Index(int index) implements Step {
            @Override
            public String toString() {
                return "[" + index + "]";
            }
        }
    }

    /** The path of an attribute. */
    public static Path of(String name) {
        return new Path(List.of(new Step.Name(name)));
    }

    /** The first attribute of a bound path. */
    public String head() {
        return ((Step.Name) steps.getFirst()).name();
    }

    public boolean isNested() {
        return steps.size() > 1;
    }

    @Override
    public String toString() {
        return steps.stream().map(Step::toString).collect(Collectors.joining(", ", "[", "]"));
    }
}
