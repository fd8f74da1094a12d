package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the named and detached branches and the tags by their numbers. Their rows are stored by
 * name, so it reads all of them if it is asked for one that is not among the likely ones.
 */
public final class RetainedBranches {
    private final Reader reader;
    private final GraphId graph;
    private final List<BranchRecord> likely;
    private @Nullable Map<Long, BranchRecord> all;

    /**
     * @param likely these and their ancestors are found with one read
     */
    public RetainedBranches(Reader reader, GraphId graph, List<BranchRecord> likely) {
        this.reader = reader;
        this.graph = graph;
        this.likely = likely;
    }

    /** Empty for a branch that was dropped. */
    public Optional<BranchRecord> find(long number) {
        return likely.stream()
                .flatMap(each -> each.lineage(CommitTimestamp.MAX).stream())
                .filter(each -> each.branch() == number)
                .findFirst()
                .flatMap(each -> BranchRecord.find(reader, graph, each.name()))
                .filter(found -> found.number() == number)
                .or(() -> BranchRetention.detached(reader, graph, number))
                .or(() -> Optional.ofNullable(all().get(number)));
    }

    private Map<Long, BranchRecord> all() {
        if (all == null) {
            all = BranchRetention.retained(reader, graph);
        }
        return all;
    }

    /** Forgets a branch that the reader's transaction has dropped. */
    void dropped(long number) {
        if (all != null) {
            all.remove(number);
        }
    }
}
