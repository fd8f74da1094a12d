package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
                .or(() -> detached(reader, graph, number))
                .or(() -> Optional.ofNullable(all().get(number)));
    }

    private Map<Long, BranchRecord> all() {
        if (all == null) {
            all = readAll(reader, graph);
        }
        return all;
    }

    /** Forgets a branch that the reader's transaction has dropped. */
    void dropped(long number) {
        if (all != null) {
            all.remove(number);
        }
    }

    /** The named and the detached branches and the tags, by number. */
    public static Map<Long, BranchRecord> readAll(Reader reader, GraphId graph) {
        var branches = new TreeMap<Long, BranchRecord>();
        BranchRecord.named(reader, graph).forEach(branch -> branches.put(branch.number(), branch));
        for (Entry entry : reader.stream(GraphKeys.detachedBranches(graph))) {
            var branch = decodeDetached(entry);
            branches.put(branch.number(), branch);
        }
        return branches;
    }

    static Optional<BranchRecord> detached(Reader reader, GraphId graph, long number) {
        return reader.get(GraphKeys.detachedBranch(graph, number))
                .map(RetainedBranches::decodeDetached);
    }

    private static BranchRecord decodeDetached(Entry entry) {
        return BranchRecord.decode(entry.tuple().string(0), entry.tuple().tuple(1));
    }
}
