package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Reader;
import java.util.function.Predicate;

/** Counts the commits that one branch contains and another one does not, also through merges. */
public final class MissingCommits {
    /** The maximum number of commits that are counted. */
    public static final int MAX = 1_000;

    private MissingCommits() {}

    /**
     * @param in the branch that can lack commits
     * @param of the branch that has them
     */
    public static int count(GraphContext graphContext, String in, String of) {
        return count(graphContext, in, of, _ -> true, MAX);
    }

    /** Whether the actor has made one of the commits. */
    public static boolean anyBy(GraphContext graphContext, String in, String of, String actor) {
        return count(graphContext, in, of, entry -> CommitCodec.authors(entry).contains(actor), 1)
                > 0;
    }

    private static int count(
            GraphContext graphContext,
            String in,
            String of,
            Predicate<Reader.Entry> counts,
            int max) {
        try (var one = BranchSnapshot.open(graphContext, new ViewAddress.Head(in));
                var other = BranchSnapshot.open(graphContext, new ViewAddress.Head(of))) {
            VersionVector known = VersionVector.of(one.layers());
            Layer top = other.layers().layers().getFirst();
            int count = 0;
            for (var branch : VersionVector.of(other.layers()).upTo().entrySet()) {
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
