package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.List;

/** Collects the first problems of a request and counts all. */
public class Violations {
    private final int max;
    private final List<Violation> first = new ArrayList<>();
    private long total;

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
