package dev.hedgerow.graph.merge.value;

import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Property.MergePolicy;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules for merging the labels and properties of an open graph's entity. */
public final class OpenMerge {
    private OpenMerge() {}

    /**
     * Each label is a flag that the side which changed it decides. So a removed label stays
     * removed, and there is no conflict.
     */
    public static List<String> labels(List<String> base, List<String> ours, List<String> theirs) {
        return Stream.concat(ours.stream(), theirs.stream())
                .distinct()
                .filter(label ->
                        !base.contains(label) || (ours.contains(label) && theirs.contains(label)))
                .toList();
    }

    /** The properties of a row; none for a missing one. */
    public static OpenValues.ByName properties(@Nullable Map<Integer, Object> row) {
        return row != null && row.get(OpenRow.PROPERTIES) instanceof OpenValues.ByName all
                ? all
                : OpenValues.ByName.EMPTY;
    }

    /** A row with one of its properties, and nothing else; null if it lacks that one. */
    public static @Nullable Map<Integer, Object> only(
            @Nullable Map<Integer, Object> row, String name) {
        Object value = properties(row).get(name);
        return value == null
                ? null
                : Map.of(OpenRow.PROPERTIES, OpenValues.ByName.of(Map.of(name, value)));
    }

    /**
     * Whether Cypher takes two values as equal, like 1 and 1.0. Two branches that {@code MERGE}
     * them have no conflict.
     */
    public static boolean areEqual(@Nullable Object one, @Nullable Object other) {
        return one != null
                && other != null
                && OpenValues.canonical(one).equals(OpenValues.canonical(other));
    }

    /**
     * The policy for two values of a property. It is manual if those of two labels disagree, or if
     * it does not fit the values.
     */
    public static MergePolicy policy(
            EntityType type,
            Collection<String> labels,
            String name,
            @Nullable Object ours,
            @Nullable Object theirs) {
        List<MergePolicy> declared =
                policies(type, labels)
                        .filter(rule -> rule.leader().isEmpty() && rule.properties().contains(name))
                        .map(rule -> MergePolicy.valueOf(rule.argument().toUpperCase(Locale.ROOT)))
                        .distinct()
                        .toList();
        MergePolicy policy = declared.size() == 1 ? declared.getFirst() : MergePolicy.MANUAL;
        List<Object> values =
                Stream.concat(Stream.ofNullable(ours), Stream.ofNullable(theirs)).toList();
        boolean fits =
                switch (policy) {
                    case OURS, THEIRS, SUM, MANUAL -> true;
                    case UNION ->
                            values.stream().allMatch(List.class::isInstance)
                                    && values.stream()
                                                    .flatMap(each -> ((List<?>) each).stream())
                                                    .map(Object::getClass)
                                                    .distinct()
                                                    .count()
                                            <= 1;
                    case MAX, MIN ->
                            values.stream().allMatch(Number.class::isInstance)
                                    || (values.getFirst() instanceof Comparable
                                            && values.getFirst().getClass()
                                                    == values.getLast().getClass());
                };
        return fits ? policy : MergePolicy.MANUAL;
    }

    private static Stream<LabelRule> policies(EntityType type, Collection<String> labels) {
        return type.constraints().stream()
                .flatMap(each -> each.labelRule().stream())
                .filter(rule ->
                        rule.kind() == LabelRule.Kind.MERGE_POLICY
                                && labels.contains(rule.label()));
    }

    /**
     * By property, the one whose side it takes, at the end of a chain of {@link LabelRule#leader}.
     * The properties of a cycle have none.
     */
    public static Map<String, String> leaders(EntityType type, Collection<String> labels) {
        var direct = new TreeMap<String, String>();
        policies(type, labels)
                .forEach(rule ->
                        rule.leader()
                                .ifPresent(leader ->
                                        direct.put(rule.properties().getFirst(), leader)));
        var last = new TreeMap<>(direct);
        for (int step = 0; step < direct.size(); step++) {
            last.replaceAll((_, leader) -> direct.getOrDefault(leader, leader));
        }
        last.values().removeIf(direct::containsKey);
        return last;
    }
}
