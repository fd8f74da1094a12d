package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A graph's rules for automatic merges, branch lifetimes and captions. They apply to all branches.
 */
public final class Rules {
    private Rules() {}

    /**
     * Which reviews are merged when they are opened: those with new nodes and the relationships
     * among them, and with what the rule allows besides. They must also pass all checks, have no
     * conflict, and change neither schema nor stored queries. An existing node never gains a label.
     *
     * @param rows the maximum number of changed rows in a review
     * @param deletions the maximum number of deleted rows in a review, with those that lose a
     *     label, a key or a unique value, or are deleted and created again. Default: 0.
     * @param rowsPerHour the hourly limit on the changed rows of all reviews that the rule merges.
     *     Default: 100 times {@code rows}.
     * @param deletionsPerHour the hourly limit on deleted rows; default: 100 times {@code
     *     deletions}
     * @param labels the labels that a changed node may have before and after, and the relationship
     *     types. Default: any.
     * @param updates by label or relationship type, the properties of existing rows that may
     *     change. Default: none.
     * @param attach the types of new relationships that may begin or end at an existing node.
     *     Default: none, but for the {@code ABOUT} of a new fact in a memory.
     */
    public record MergeRule(
            @Constraint(min = 1, max = 10_000) int rows,
            @Constraint(min = 0, max = 10_000) Optional<Integer> deletions,
            @Constraint(min = 1, max = 100_000_000) Optional<Integer> rowsPerHour,
            @Constraint(min = 0, max = 100_000_000) Optional<Integer> deletionsPerHour,
            @Constraint(min = 1, max = 100) Optional<List<String>> labels,
            Optional<Map<String, List<String>>> updates,
            @Constraint(max = 100) Optional<List<String>> attach) {

        /** What it allows of existing rows, as in {@code updates Person.name; attaches KNOWS}. */
        public String allowances() {
            List<String> properties =
                    updates.orElse(Map.of()).entrySet().stream()
                            .flatMap(of ->
                                    of.getValue().stream().map(name -> of.getKey() + "." + name))
                            .toList();
            return "updates %s; attaches %s"
                    .formatted(listed(properties), listed(attach.orElse(List.of())));
        }

        private static String listed(List<String> names) {
            return names.isEmpty() ? "nothing" : String.join(", ", names);
        }
    }

    /**
     * When a branch is deleted.
     *
     * @param ttlSeconds delete the branch this many seconds after its last commit, unless it is
     *     protected, or has an open review, a release or an operation
     * @param deleteOnMerge delete the branch when it is merged, unless it has newer commits
     */
    public record Lifetime(
            @Constraint(min = 1, max = 315_360_000) Optional<Integer> ttlSeconds,
            Optional<Boolean> deleteOnMerge) {}

    /**
     * The rules of a graph.
     *
     * @param merges the automatic merge rules, by the name of the protected branch
     * @param lifetimes the lifetimes, by a prefix of names, for branches that do not set it
     *     themselves. The longest one applies.
     * @param captions by label or relationship type, the property that gives its captions
     */
    public record GraphRules(
            Map<String, MergeRule> merges,
            Map<String, Lifetime> lifetimes,
            Map<String, String> captions) {}

    /**
     * Changes of the rules. An entry replaces the one of its name, null removes that, and others
     * stay.
     */
    public record ChangeRules(
            Optional<Map<String, @Nullable MergeRule>> merges,
            Optional<Map<String, @Nullable Lifetime>> lifetimes,
            Optional<Map<String, @Nullable String>> captions) {}
}
