package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.storage.KeySummary.Probe;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A copy-on-write view of a branch: its own rows over those of its ancestors as of the fork points,
 * like the layers of a union file system. A tombstone, an entry with an empty value, hides the rows
 * below it.
 *
 * <p>A read of a shallow branch looks in each ancestor. In a deep one, {@link KeySummaries} say
 * which ancestors have the key, so depth adds no reads (docs/internals/graphs.md). Not thread-safe.
 */
@SuppressWarnings("MutablePublicArray") // a value of the store, which is never modified
public final class BranchOverlay {
    /** The value of a tombstone. */
    public static final byte[] TOMBSTONE = {};

    /** The value of entries that have all information in their key. */
    public static final byte[] PRESENT = {1};

    /** What a server knows of the ancestors of one graph's branches. */
    public interface Lineages {
        GraphId id();

        KeySummaries summaries();

        /**
         * The lineage of a stored branch at a timestamp. The branch itself is its first segment.
         */
        Segment lineage(BranchRecord branch, CommitTimestamp at);
    }

    private final Lineages context;
    private final Segment lineage;
    private final Layer top;
    private final Function<CommitTimestamp, Reader> past;
    private final Map<Segment, Layer> opened = new HashMap<>();

    /**
     * @param top reads the first segment of the lineage
     * @param past opens an ancestor when it is first read
     */
    public BranchOverlay(
            Lineages context, Segment lineage, Reader top, Function<CommitTimestamp, Reader> past) {
        this.context = context;
        this.lineage = lineage;
        this.top = new Layer(new BranchKeys(context.id(), lineage.branch()), top);
        this.past = past;
    }

    /** The branch in the transaction. Only its own rows can cause conflicts. */
    public static BranchOverlay of(Lineages context, BranchRecord branch, Transaction tx) {
        return of(context, branch, tx, past(context.id(), tx));
    }

    /** The branch at the start of the transaction, read without conflicts. */
    public static BranchOverlay snapshot(Lineages context, BranchRecord branch, Transaction tx) {
        return of(
                context,
                branch,
                tx.asOf(GraphKeys.all(context.id()), tx.stamp()),
                past(context.id(), tx));
    }

    /**
     * The branch in a snapshot.
     *
     * @param past opens earlier snapshots
     */
    public static BranchOverlay of(
            Lineages context,
            BranchRecord branch,
            Reader top,
            Function<CommitTimestamp, Reader> past) {
        return new BranchOverlay(context, context.lineage(branch, top.stamp()), top, past);
    }

    /** Opens the graph at earlier timestamps in a transaction. */
    public static Function<CommitTimestamp, Reader> past(GraphId graph, Transaction tx) {
        return at -> tx.asOf(GraphKeys.all(graph), at);
    }

    /** The branch up to the timestamp of this state, and its ancestors. */
    public Segment lineage() {
        return lineage;
    }

    /** The rows of the branch itself. */
    public Layer top() {
        return top;
    }

    /** The rows of a segment of the lineage. */
    public Layer layer(Segment segment) {
        return segment.branch() == lineage.branch()
                ? top
                : opened.computeIfAbsent(
                        segment, _ -> new Layer(space(segment), past.apply(segment.upTo())));
    }

    /** The state that ends with a segment of the lineage. */
    public BranchOverlay upTo(Segment segment) {
        return new BranchOverlay(context, segment, layer(segment).reader(), past);
    }

    /** The key space for writes to the branch. */
    public BranchKeys space() {
        return top.space();
    }

    /** The key space of a segment. */
    public BranchKeys space(Segment segment) {
        return new BranchKeys(context.id(), segment.branch());
    }

    /** Whether a deletion needs a tombstone, because a lower layer can have the entry. */
    public boolean hasAncestors() {
        return lineage.depth() > 0;
    }

    /** Deletes an entry of the branch in a transaction. */
    public void remove(Transaction tx, Key key) {
        if (hasAncestors()) {
            tx.put(key, TOMBSTONE);
        } else {
            tx.delete(key);
        }
    }

    public Optional<Entry> get(Function<BranchKeys, Key> key) {
        return topmost(key).filter(Layer::isRow);
    }

    /** The same with another way to read the key in a layer. */
    public Optional<Entry> get(
            Function<BranchKeys, Key> key, Function<Layer, Optional<Entry>> read) {
        return topmost(key, 0, read).filter(Layer::isRow);
    }

    /** Whether this state has a row. */
    public boolean has(Ref ref) {
        return get(space -> space.row(ref)).isPresent();
    }

    /** The entry of the topmost layer that has one. It can be a tombstone. */
    public Optional<Entry> topmost(Function<BranchKeys, Key> key) {
        return topmost(key, 0);
    }

    /** The row of the last merge that has brought commits of a branch. */
    public Optional<Entry> lastMerge(long branch) {
        // What an older branch was forked from is older still, and cannot have merged this one.
        return topmost(
                space -> Key.of(GraphKeys.GRAPH, space.merged(branch)),
                lineage.notNewerThan(branch).depth());
    }

    /**
     * @param depthMin of the last layer that is read
     */
    private Optional<Entry> topmost(Function<BranchKeys, Key> key, int depthMin) {
        return topmost(key, depthMin, layer -> layer.reader().get(key.apply(layer.space())));
    }

    private Optional<Entry> topmost(
            Function<BranchKeys, Key> key, int depthMin, Function<Layer, Optional<Entry>> read) {
        Optional<Entry> entry = read.apply(top);
        if (entry.isPresent() || lineage.depth() <= depthMin) {
            return entry;
        }
        var below = ancestorsWith(key, depthMin);
        for (Layer layer = below.next(); layer != null; layer = below.next()) {
            entry = read.apply(layer);
            if (entry.isPresent()) {
                break;
            }
        }
        return entry;
    }

    private Candidates ancestorsWith(Function<BranchKeys, Key> key, int depthMin) {
        return new Candidates(space -> Probe.of(space, key.apply(space)), depthMin);
    }

    /** The ancestors that can have a key or prefix, topmost first. */
    private final class Candidates {
        private final int depthMin;
        private final Optional<Probe> probe;
        private @Nullable Segment at = lineage.base();

        /** One bit for each of the next segments of a run, set if it has to be read. */
        private int run;

        Candidates(Function<BranchKeys, Optional<Probe>> sought, int depthMin) {
            this.depthMin = depthMin;
            probe = lineage.depth() > Segment.RUN ? sought.apply(space()) : Optional.empty();
        }

        @Nullable Layer next() {
            while (at != null && at.depth() >= depthMin) {
                Segment segment = at;
                // The base has no summary, since each of its forks sees it at another timestamp.
                boolean isSummarized = segment.depth() > 0 && segment.depth() < lineage.depth() - 1;
                boolean isInRun = run != 0 || (isSummarized && segment.depth() % Segment.RUN == 0);
                int layers =
                        run != 0
                                ? run
                                : isSummarized ? summarized(segment, isInRun ? Segment.RUN : 1) : 1;
                run = isInRun ? layers >> 1 : 0;
                at = isInRun && run == 0 ? segment.nextRun() : segment.base();
                if ((layers & 1) != 0) {
                    return layer(segment);
                }
            }
            return null;
        }

        private int summarized(Segment first, int layers) {
            return probe.flatMap(each ->
                            context.summaries()
                                    .of(context.id(), first, layers, BranchOverlay.this::layer)
                                    .map(summary -> summary.layers(each)))
                    .orElse(KeySummary.ALL);
        }

        /** The branch itself, and all of them. */
        List<Layer> withTop() {
            var layers = new ArrayList<>(List.of(top));
            for (Layer layer = next(); layer != null; layer = next()) {
                layers.add(layer);
            }
            return layers;
        }
    }

    /**
     * The visible entries, ordered by key. A key belongs to the branch that has the entry.
     *
     * @param page the number of entries that are read for each layer at a time, and added to the
     *     read set
     */
    public Iterable<Entry> scan(Function<BranchKeys, KeyRange> range, int page) {
        return () ->
                new OverlayScan(
                        new Candidates(space -> Probe.of(space, range.apply(space)), 0).withTop(),
                        range,
                        page);
    }

    public Iterable<Entry> scan(Function<BranchKeys, KeyRange> range) {
        return scan(range, Reader.PAGE);
    }

    /** The number of stored rows of the type. Every layer counts its own inserts and deletes. */
    public long count(EntityType type) {
        return ancestorsWith(space -> space.count(type.number()), 0).withTop().stream()
                .flatMap(layer -> layer.reader().get(layer.space().count(type.number())).stream())
                .mapToLong(Transaction::counter)
                .sum();
    }

    /** Whether no row of a type is stored. A row that lacks its ends is not counted. */
    public boolean isEmpty(EntityType type) {
        return count(type) == 0 && !scan(space -> space.rows(type), 1).iterator().hasNext();
    }

    /** The version of the schema in this state. */
    public int schemaVersion() {
        return newestCommit("").orElseThrow().schemaVersion();
    }

    /** The newest commit that this state contains. */
    public CommitTimestamp head() {
        return get(BranchKeys::head)
                .map(entry -> entry.tuple().stamp(0))
                .orElseThrow(() ->
                        HedgerowException.corrupt(
                                "Stored data is corrupt: a branch has no head commit"));
    }

    /**
     * The row of the branch in this state. A state can be older than its branch, when the name was
     * free or belonged to another branch; it then has the schema of its newest commit.
     *
     * @param later the row at a later time
     */
    public BranchRecord recordOf(GraphId graph, BranchRecord later) {
        return BranchRecord.find(top.reader(), graph, later.name())
                .filter(then -> then.number() == later.number())
                .or(() ->
                        newestCommit(later.name())
                                .map(commit -> later.withSchema(commit.schemaVersion())))
                .orElse(later);
    }

    private Optional<Commit> newestCommit(String branch) {
        return get(BranchKeys::head)
                .flatMap(head -> logEntry(head.tuple().stamp(0)))
                .map(entry -> CommitCodec.decode(branch, entry));
    }

    /** The log entry of a commit, if it is in the lineage. */
    public Optional<Entry> logEntry(CommitTimestamp commit) {
        return top.reader().get(space(lineage.asOf(commit)).commit(commit));
    }
}
