package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A copy-on-write view of a branch: its own rows over those of its ancestors as of the fork points,
 * like the layers of a union file system. A tombstone, an entry with an empty value, hides the rows
 * below it.
 */
@SuppressWarnings("MutablePublicArray") // a value of the store, which is never modified
public final class BranchOverlay {
    /** The value of a tombstone. */
    public static final byte[] TOMBSTONE = {};

    /** The value of entries that have all information in their key. */
    public static final byte[] PRESENT = {1};

    private final List<Layer> layers;

    /** The layers, topmost first. */
    public BranchOverlay(List<Layer> layers) {
        this.layers = List.copyOf(layers);
    }

    /** The branch in the transaction. Only its own rows can cause conflicts. */
    public static BranchOverlay of(GraphId graph, BranchRecord branch, Transaction tx) {
        return of(graph, branch, tx, past(graph, tx));
    }

    /** The branch at the start of the transaction, read without conflicts. */
    public static BranchOverlay snapshot(GraphId graph, BranchRecord branch, Transaction tx) {
        return of(graph, branch, tx.asOf(GraphKeys.all(graph), tx.stamp()), past(graph, tx));
    }

    /**
     * The branch in a snapshot.
     *
     * @param past opens earlier snapshots
     */
    public static BranchOverlay of(
            GraphId graph,
            BranchRecord branch,
            Reader top,
            Function<CommitTimestamp, Reader> past) {
        var layers = new ArrayList<Layer>();
        layers.add(new Layer(new BranchKeys(graph, branch.number()), top));
        for (BranchRecord.Ancestor ancestor : branch.ancestors()) {
            layers.add(
                    new Layer(
                            new BranchKeys(graph, ancestor.branch()), past.apply(ancestor.upTo())));
        }
        return new BranchOverlay(layers);
    }

    /** Opens the graph at earlier timestamps in a transaction. */
    public static Function<CommitTimestamp, Reader> past(GraphId graph, Transaction tx) {
        return at -> tx.asOf(GraphKeys.all(graph), at);
    }

    public List<Layer> layers() {
        return layers;
    }

    /** The key space for writes to the branch. */
    public BranchKeys space() {
        return layers.getFirst().space();
    }

    /** Whether a deletion needs a tombstone, because a lower layer can have the entry. */
    public boolean hasAncestors() {
        return layers.size() > 1;
    }

    public Optional<Entry> get(Function<BranchKeys, Key> key) {
        for (Layer layer : layers) {
            Optional<Entry> entry = layer.reader().get(key.apply(layer.space()));
            if (entry.isPresent()) {
                return entry.filter(Layer::isRow);
            }
        }
        return Optional.empty();
    }

    /**
     * The visible entries, ordered by key. A key belongs to the branch that has the entry.
     *
     * @param page the number of entries that are read for each layer at a time, and added to the
     *     read set
     */
    public Iterable<Entry> scan(Function<BranchKeys, KeyRange> range, int page) {
        return () -> new OverlayScan(layers, range, page);
    }

    public Iterable<Entry> scan(Function<BranchKeys, KeyRange> range) {
        return scan(range, Reader.PAGE);
    }

    /** The number of stored rows of the type. Every layer counts its own inserts and deletes. */
    public long count(EntityType type) {
        return layers.stream()
                .flatMap(layer -> layer.reader().get(layer.space().count(type.number())).stream())
                .mapToLong(Transaction::counter)
                .sum();
    }

    /** The version of the schema in this state. */
    public int schemaVersion() {
        return newestCommit("").orElseThrow().schemaVersion();
    }

    /** The newest commit that this state contains. */
    public CommitTimestamp head() {
        return get(BranchKeys::head)
                .map(entry -> entry.tuple().stamp(0))
                .orElseThrow(() -> HedgerowException.of(Failure.CORRUPT, "A branch has no head"));
    }

    /**
     * The row of the branch in this state. A state can be older than its branch, when the name was
     * free or belonged to another branch; it then has the schema of its newest commit.
     *
     * @param later the row at a later time
     */
    public BranchRecord recordOf(GraphId graph, BranchRecord later) {
        return BranchRecord.find(layers.getFirst().reader(), graph, later.name())
                .filter(then -> then.number() == later.number())
                .or(() ->
                        newestCommit(later.name())
                                .map(commit -> later.withSchema(commit.schemaVersion())))
                .orElse(later);
    }

    private Optional<Commit> newestCommit(String branch) {
        return get(BranchKeys::head)
                .flatMap(head -> get(space -> space.commit(head.tuple().stamp(0))))
                .map(entry -> CommitCodec.decode(branch, entry));
    }
}
