package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The commits that one branch contains and another one does not. */
public final class MissingCommits {
    /** The maximum number of commits that are counted. */
    public static final int MAX = 100;

    private MissingCommits() {}

    /**
     * Counts those in the log of the branch, where a merge is one commit.
     *
     * @param in the branch that can lack commits
     * @param of the branch that has them
     */
    public static int count(GraphContext graphContext, String in, String of) {
        return count(graphContext, in, of, false, _ -> true, MAX);
    }

    /** Whether the actor has made one of the commits, also of those that came through merges. */
    public static boolean anyBy(
            GraphContext graphContext, String in, String of, Predicate<String> actor) {
        return count(
                        graphContext,
                        in,
                        of,
                        true,
                        entry -> CommitCodec.authors(entry).stream().anyMatch(actor),
                        1)
                > 0;
    }

    /** Whether some of the commits were made on a third branch. */
    public static boolean anyOfOthers(GraphContext graphContext, String in, String of) {
        long own;
        try (var now = graphContext.store().snapshot()) {
            own = BranchRecord.readable(now, graphContext.id(), of).number();
        }
        KeyRange log = new BranchKeys(graphContext.id(), own).log();
        return count(graphContext, in, of, true, entry -> !log.contains(entry.key()), 1) > 0;
    }

    private static int count(
            GraphContext graphContext,
            String in,
            String of,
            boolean withMerged,
            Predicate<Reader.Entry> counts,
            int max) {
        try (var one = BranchSnapshot.open(graphContext, new ViewAddress.Head(in));
                var other = BranchSnapshot.open(graphContext, new ViewAddress.Head(of))) {
            VersionVector known = VersionVector.of(one.layers());
            Layer top = other.layers().layers().getFirst();
            int count = 0;
            Map<Long, CommitTimestamp> tips =
                    withMerged
                            ? VersionVector.of(other.layers()).beyond(known)
                            : other.layers().layers().stream()
                                    .collect(
                                            Collectors.toMap(
                                                    each -> each.space().branch(),
                                                    each -> each.reader().stamp()));
            for (var branch : tips.entrySet()) {
                CommitTimestamp last = known.of(branch.getKey());
                if (count < max && branch.getValue().isAfter(last)) {
                    var space = new BranchKeys(graphContext.id(), branch.getKey());
                    var log =
                            space.log()
                                    .after(space.commit(last))
                                    .before(space.commit(branch.getValue().next()));
                    for (var entries = top.reader().stream(log).iterator();
                            count < max && entries.hasNext(); ) {
                        count += counts.test(entries.next()) ? 1 : 0;
                    }
                }
            }
            return count;
        }
    }
}
