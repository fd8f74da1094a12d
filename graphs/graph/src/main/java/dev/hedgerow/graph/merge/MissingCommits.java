package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Reader;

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
        try (var one = BranchSnapshot.open(graphContext, new ViewAddress.Head(in));
                var other = BranchSnapshot.open(graphContext, new ViewAddress.Head(of))) {
            VersionVector known = VersionVector.of(one.layers());
            Layer top = other.layers().layers().getFirst();
            int count = 0;
            for (var branch : VersionVector.of(other.layers()).upTo().entrySet()) {
                CommitTimestamp last = known.of(branch.getKey());
                if (count < MAX && branch.getValue().isAfter(last)) {
                    var space = new BranchKeys(graphContext.id(), branch.getKey());
                    var log =
                            space.log()
                                    .after(space.commit(last))
                                    .before(space.commit(branch.getValue().next()));
                    count += top.reader().scan(log, MAX - count, Reader.Direction.ASCENDING).size();
                }
            }
            return count;
        }
    }
}
