package dev.hedgerow.schema;

import dev.hedgerow.schema.language.Printer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A property of a type.
 *
 * @param number never changes, also if the property is renamed, and is never used again within the
 *     type
 * @param nullable whether {@code ?} follows the type
 * @param defaultValue the value for a row without the property; typed
 * @param filler the value in rows that are older than the property; typed
 */
public record Property(
        int number,
        String name,
        ValueType type,
        boolean nullable,
        Optional<Object> defaultValue,
        Optional<Object> filler,
        List<Annotation> annotations) {
    public Property {
        annotations = List.copyOf(annotations);
    }

    /** How a merge resolves a property that both sides changed: {@code @merge(policy)}. */
    public enum MergePolicy {
        /** The value of the target branch. */
        OURS,
        /** The value of the merged branch. */
        THEIRS,
        /** The elements of both lists. */
        UNION,
        /** The greater value. */
        MAX,
        /** The lesser value. */
        MIN,
        /** The old value plus the differences of both sides. */
        SUM,
        /** A person resolves the conflict. This is the default. */
        MANUAL
    }

    /** Whether a row without the property is refused. */
    public boolean isRequired() {
        return !nullable && defaultValue.isEmpty();
    }

    public Optional<String> description() {
        return Annotation.text(annotations, Annotation.DESCRIPTION);
    }

    /** The earlier name, from {@code @rename_from}. */
    public Optional<String> renamedFrom() {
        return Annotation.text(annotations, Annotation.RENAME_FROM);
    }

    /** The Cypher expression of {@code @convert}. */
    public Optional<String> convertedBy() {
        return Annotation.text(annotations, Annotation.CONVERT);
    }

    /** How a merge resolves the property if both sides changed it. */
    public MergePolicy merge() {
        return Annotation.text(annotations, "merge")
                .map(policy -> MergePolicy.valueOf(policy.toUpperCase(Locale.ROOT)))
                .orElse(MergePolicy.MANUAL);
    }

    /**
     * What {@code @embed} declares.
     *
     * @param source the name of the string property whose vector this is
     * @param model empty for the default model of the node
     */
    public record Embed(String source, Optional<String> model) {}

    public Optional<Embed> embedding() {
        return annotations.stream()
                .filter(each -> each.name().equals(Annotation.EMBED))
                .findFirst()
                .map(each ->
                        new Embed(
                                each.argument().orElseThrow().toString(),
                                Optional.ofNullable(each.options().get("model"))
                                        .map(Object::toString)));
    }

    /** The text in the schema language: {@code age: I32?}. */
    @Override
    public String toString() {
        return Printer.name(name) + ": " + type + (nullable ? "?" : "");
    }
}
