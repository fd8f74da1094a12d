package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Finds the named and detached branches and the tags by their numbers, and their successors. */
public final class RetainedBranches {
    private RetainedBranches() {}

    /** Empty for a branch that was dropped. */
    public static Optional<BranchRecord> find(Reader reader, GraphId graph, long number) {
        Optional<String> name =
                number == BranchRecord.MAIN
                        ? Optional.of(Branch.MAIN)
                        : reader.get(GraphKeys.retainedBranch(graph, number))
                                .map(entry -> entry.tuple().string(0));
        return name.flatMap(each ->
                BranchRecord.findReadable(reader, graph, each)
                        .filter(found -> found.number() == number)
                        .or(() -> detached(reader, graph, number)));
    }

    /** The branch, if it was deleted and is not dropped. */
    public static Optional<BranchRecord> detached(Reader reader, GraphId graph, long number) {
        return reader.get(GraphKeys.detachedBranch(graph, number))
                .map(entry -> BranchRecord.decode(entry.tuple().string(0), entry.tuple().tuple(1)));
    }

    /**
     * The numbers of the forks of a branch, and of those that have merged it. Main has no record of
     * its successors, so all branches stand for them.
     */
    public static Stream<Long> successors(Reader reader, GraphId graph, long number) {
        return numbers(
                reader,
                number == BranchRecord.MAIN
                        ? GraphKeys.retainedBranches(graph)
                        : new BranchKeys(graph, number).successors());
    }

    /** The smallest number of a retained branch or tag from {@code from} on, before {@code end}. */
    public static Optional<Long> first(Reader reader, GraphId graph, long from, long end) {
        var range =
                new KeyRange(
                        GraphKeys.retainedBranch(graph, from),
                        GraphKeys.retainedBranch(graph, end));
        return from >= end
                ? Optional.empty()
                : reader.scan(range, 1, Reader.Direction.ASCENDING).stream()
                        .findFirst()
                        .map(entry -> entry.key().tuple().number(2));
    }

    /** The numbers with which the keys of a range end, read on demand. */
    public static Stream<Long> numbers(Reader reader, KeyRange range) {
        return StreamSupport.stream(reader.stream(range).spliterator(), false)
                .map(entry -> entry.key().tuple())
                .map(key -> key.number(key.size() - 1));
    }

    /**
     * Records that a branch has rows which name another one, and which the drop of that removes.
     */
    public static void addReferrer(Transaction tx, GraphId graph, long of, long referrer) {
        if (of != BranchRecord.MAIN && referrer != BranchRecord.MAIN) {
            tx.put(new BranchKeys(graph, of).referrer(referrer), Tuple.of());
        }
    }

    /** Whether the branch of a segment still has its name. */
    public static boolean isNamed(Reader reader, GraphId graph, Segment segment) {
        return BranchRecord.find(reader, graph, segment.name())
                .filter(named -> named.number() == segment.branch())
                .isPresent();
    }

    /** Whether a commit of a retained branch is in the lineage of a named branch or a tag. */
    static boolean isInherited(Reader now, GraphId graph, long number, CommitTimestamp commit) {
        var open = new ArrayDeque<>(List.of(number));
        while (!open.isEmpty()) {
            long next = open.poll();
            if (detached(now, graph, next).isEmpty()) {
                return true;
            }
            successors(now, graph, next)
                    .flatMap(each -> find(now, graph, each).stream())
                    .filter(each -> each.isForkOf(next))
                    .filter(each -> !commit.isAfter(each.fork().orElseThrow().base().upTo()))
                    .forEach(each -> open.add(each.number()));
        }
        return false;
    }
}
