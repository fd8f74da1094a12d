package dev.hedgerow.schema;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An annotation of a type or property that is stored as written: {@code @embed("summary", model:
 * "small")}. Values are String (also for identifiers), Boolean or BigDecimal.
 *
 * @param argument the first argument without a name, if there is one
 * @param options named arguments in order
 */
public record Annotation(String name, Optional<Object> argument, Map<String, Object> options) {
    public static final String DESCRIPTION = "description";
    public static final String RENAME_FROM = "rename_from";
    public static final String INSTRUCTION = "instruction";
    public static final String EMBED = "embed";
    public static final String CONVERT = "convert";

    public Annotation {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /** The text of the first annotation with this name. */
    static Optional<String> text(List<Annotation> annotations, String name) {
        return annotations.stream()
                .filter(annotation -> annotation.name().equals(name))
                .findFirst()
                .flatMap(Annotation::argument)
                .map(Object::toString);
    }
}
