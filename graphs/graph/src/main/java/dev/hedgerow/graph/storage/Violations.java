package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/** Collects the first problems of a request and counts all. */
public class Violations {
    private final int max;
    private final List<Violation> first = new ArrayList<>();
    private long total;
    private BiPredicate<Ref, Ref> duplicates = (_, _) -> false;

    public Violations(int max) {
        this.max = max;
    }

    /** An empty list with the same limit. */
    public Violations fresh() {
        return new Violations(max);
    }

    public void add(Violation violation) {
        total++;
        if (first.size() < max) {
            first.add(violation);
        }
    }

    public final void add(String place, String problem, String fix) {
        add(new Violation(place, problem, fix));
    }

    /**
     * Offers the pairs of entities with the same unique values to a merge. Those that it accepts
     * are no problems.
     */
    public final Violations diverting(BiPredicate<Ref, Ref> merge) {
        duplicates = merge;
        return this;
    }

    /** Adds the problem of two entities with the same unique values. */
    public final void addAlike(Violation violation, Ref one, Ref other) {
        if (!duplicates.test(one, other)) {
            add(violation);
        }
    }

    /** Adds the problems of another check, also those that it has only counted. */
    public final void addAll(WriteOutcome.Rejected other) {
        other.violations().forEach(this::add);
        total += other.total() - other.violations().size();
    }

    public boolean isEmpty() {
        return total == 0;
    }

    public long total() {
        return total;
    }

    public List<Violation> first() {
        return first;
    }

    public final WriteOutcome.Rejected rejected() {
        return new WriteOutcome.Rejected(first(), total());
    }
}
