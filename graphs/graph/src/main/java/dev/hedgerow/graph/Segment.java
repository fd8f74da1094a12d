package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commits of one branch up to a timestamp, on top of those of its ancestors: a node of an
 * immutable linked list that ends with main. The lineages of a tree share their tails.
 *
 * <p>Numbers and timestamps only fall towards main, so a search skips {@link #RUN} segments at a
 * time, as in a skip list with two levels (Pugh, CACM 1990).
 */
public final class Segment {
    /** The number of segments in a run. The depth of its first one is a multiple of this. */
    public static final int RUN = 16;

    private final long branch;
    private final String name;
    private final CommitTimestamp upTo;
    private final @Nullable Segment base;
    private final @Nullable Segment nextRun;
    private final int depth;

    /**
     * @param base what the branch was forked from, up to at most {@code upTo}; null for main
     */
    public Segment(long branch, String name, CommitTimestamp upTo, @Nullable Segment base) {
        this.branch = branch;
        this.name = name;
        this.upTo = upTo;
        this.base = base;
        depth = base == null ? 0 : base.depth + 1;
        nextRun = base == null || base.depth % RUN == 0 ? base : base.nextRun;
    }

    /** The number of the branch. Unlike its name, which can recur in a lineage, it is unique. */
    public long branch() {
        return branch;
    }

    public String name() {
        return name;
    }

    public CommitTimestamp upTo() {
        return upTo;
    }

    /** The segment below; null for main. */
    public @Nullable Segment base() {
        return base;
    }

    /** The next segment below that begins a run, or is main; null for main. */
    public @Nullable Segment nextRun() {
        return nextRun;
    }

    /** The number of segments below. */
    public int depth() {
        return depth;
    }

    /** This segment and those below it, read lazily. */
    public Stream<Segment> downwards() {
        return Stream.iterate(this, Objects::nonNull, Segment::base);
    }

    /** The segments that can have commits after the timestamp, oldest first. */
    public List<Segment> since(CommitTimestamp after) {
        return downwards().takeWhile(each -> each.upTo.isAfter(after)).toList().reversed();
    }

    /** The lineage as it was at a timestamp, without the branches that were forked since. */
    public Segment asOf(CommitTimestamp at) {
        Segment then = first(each -> each.base == null || at.isAfter(each.base.upTo));
        return then.upTo.isAfter(at) ? new Segment(then.branch, then.name, at, then.base) : then;
    }

    /** Up to which timestamp the lineage has the commits of a branch; ZERO if it has none. */
    public CommitTimestamp upTo(long number) {
        Segment found = notNewerThan(number);
        return found.branch == number ? found.upTo : CommitTimestamp.ZERO;
    }

    /** The segment of a branch, or else the first one of a branch that was created before it. */
    public Segment notNewerThan(long number) {
        return first(each -> each.branch <= number);
    }

    /** The newest timestamp up to which both lineages have the same commits. */
    public CommitTimestamp commonUntil(Segment other) {
        Segment one = this;
        Segment two = other;
        while (one.branch != two.branch) {
            long lower = Math.min(one.branch, two.branch);
            one = one.notNewerThan(lower);
            two = two.notNewerThan(lower);
        }
        return one.upTo.min(two.upTo);
    }

    /**
     * The first segment that meets a condition, or main.
     *
     * @param condition holds for all segments below one that meets it
     */
    private Segment first(Predicate<Segment> condition) {
        Segment at = this;
        while (at.nextRun != null && !condition.test(at.nextRun)) {
            at = at.nextRun;
        }
        while (at.base != null && !condition.test(at)) {
            at = at.base;
        }
        return at;
    }

    /** Branch and timestamp determine everything below. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Segment same && branch == same.branch && upTo.equals(same.upTo);
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(branch) + upTo.hashCode();
    }

    @Override
    public String toString() {
        return name + "@" + upTo;
    }
}
