package dev.hedgerow.cypher;

import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The properties that statements overwrite. {@link PropertyFlow#ANY} stands for all.
 *
 * @param computed those whose new value can depend on their old one
 * @param constant those that can get a value which does not
 */
public record Assignments(Set<String> computed, Set<String> constant) {
    public static final Assignments NONE = new Assignments(Set.of(), Set.of());

    public Assignments and(Assignments other) {
        return equals(NONE) || equals(other)
                ? other
                : other.equals(NONE)
                        ? this
                        : new Assignments(
                                union(computed, other.computed), union(constant, other.constant));
    }

    private static Set<String> union(Set<String> one, Set<String> other) {
        return Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
    }

    /**
     * Adds what only the execution shows: a constant that replaces a value which the client has
     * seen counts as computed.
     */
    public Assignments correctedBy(Assignments overwritten) {
        return new Assignments(
                union(computed, overwritten.computed),
                overwritten.constant.stream()
                        .filter(each ->
                                constant.contains(each) || constant.contains(PropertyFlow.ANY))
                        .collect(Collectors.toSet()));
    }

    /** Whether one property can be computed in some rows, and a constant in others. */
    public boolean isMixed() {
        return !computed.isEmpty()
                && !constant.isEmpty()
                && (computed.contains(PropertyFlow.ANY)
                        || constant.contains(PropertyFlow.ANY)
                        || !Collections.disjoint(computed, constant));
    }
}
