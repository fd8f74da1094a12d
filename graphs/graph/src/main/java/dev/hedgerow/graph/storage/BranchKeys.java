package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.stream.Stream;

/** Builds the store keys of one branch. The package page lists them. */
public final class BranchKeys {
    private final Tuple root;
    private final Key prefix;
    private final long branch;

    public BranchKeys(GraphId graph, long branch) {
        this.branch = branch;
        this.root = Tuple.of(graph.value(), branch);
        this.prefix = key(root);
    }

    public long branch() {
        return branch;
    }

    public Key node(NodeRef node) {
        return prefix.with(Tuple.of("n", node.type()).with(node.key()));
    }

    public Key row(Ref ref) {
        return switch (ref) {
            case NodeRef node -> node(node);
            case EdgeRef edge -> edge(edge);
        };
    }

    /** The prefix of the keys of all rows of the type. */
    public Key rowPrefix(EntityType type) {
        return switch (type) {
            case NodeType _ -> key(root.with("n", type.number()));
            case EdgeType _ -> key(root.with("e", type.number()));
        };
    }

    /** The prefix of all entries for the targets of relationships. Type and target follow. */
    public Key incomingPrefix() {
        return prefix.with(Tuple.of("i"));
    }

    /** All nodes or relationships of the type. */
    public KeyRange rows(EntityType type) {
        return switch (type) {
            case NodeType _ -> nodes(type.number());
            case EdgeType _ -> edges(type.number());
        };
    }

    public KeyRange nodes(int type) {
        return range("n", type);
    }

    public Key edge(EdgeRef edge) {
        return prefix.with(Tuple.of("e", edge.type(), edge.from(), edge.to()).with(edge.key()));
    }

    public KeyRange edges(int type) {
        return range("e", type);
    }

    /** The relationships between two nodes whose own keys begin with a value. */
    public KeyRange between(int type, Tuple from, Tuple to, Object first) {
        return range("e", type, from, to, first);
    }

    public KeyRange outgoing(int type, Tuple from) {
        return range("e", type, from);
    }

    /** The entry that finds a relationship by its target. */
    public Key incoming(EdgeRef edge) {
        return prefix.with(Tuple.of("i", edge.type(), edge.to(), edge.from()).with(edge.key()));
    }

    public KeyRange incoming(int type, Tuple to) {
        return range("i", type, to);
    }

    /** The entry of a unique constraint. The tuple starts with the number of the constraint. */
    public Key unique(int type, Tuple values) {
        return prefix.with(Tuple.of("u", type).with(values));
    }

    /** The prefix of the entries of all unique constraints. Type and values follow. */
    public Key uniquePrefix() {
        return prefix.with(Tuple.of("u"));
    }

    /** An index entry. It begins with the number of the index and ends with the row's key. */
    public Key index(int type, Tuple place) {
        return prefix.with(Tuple.of("x", type).with(place));
    }

    /** The index entries with these values. They begin with the number of the index. */
    public KeyRange indexed(int type, Tuple values) {
        return KeyRange.below(GraphKeys.GRAPH, root.with("x", type).with(values));
    }

    /** The entries of a unique constraint. */
    public KeyRange uniques(int type, int constraint) {
        return range("u", type, constraint);
    }

    /** The backfill progress of an index of the type. */
    public Key filled(int type, int index) {
        return prefix.with(Tuple.of("y", type, index));
    }

    /** The progress of the backfill for a pending schema. */
    public Key migration() {
        return prefix.with(Tuple.of("p", 0));
    }

    /** The time until which that backfill waits for a long transaction. */
    public Key migrationPause() {
        return prefix.with(Tuple.of("q"));
    }

    /**
     * The counter of the type: nodes or relationships that the branch has in addition to its
     * ancestors.
     */
    public Key count(int type) {
        return prefix.with(Tuple.of("c", type));
    }

    /** The prefix of the corrections of the type's counter; see {@link ErasedRows}. */
    Tuple corrections(int type) {
        return root.with("z", type);
    }

    /** All keys of one kind, such as {@code x} for index entries, that belong to a type. */
    public KeyRange ofType(String kind, int type) {
        return KeyRange.prefix(GraphKeys.GRAPH, root.with(kind, type));
    }

    public Key head() {
        return key(headTuple());
    }

    Tuple headTuple() {
        return root.with("h");
    }

    Tuple commitTuple() {
        return root.with("l", Tuple.COMMIT_STAMP);
    }

    public Key commit(CommitTimestamp commit) {
        return prefix.with(Tuple.of("l", commit));
    }

    public KeyRange log() {
        return range("l");
    }

    /** Changed keys of a commit that are too large for its log entry. */
    Tuple chunkTuple(int number) {
        return root.with("k", Tuple.COMMIT_STAMP, number);
    }

    /** Changed keys in the bulk load that began at the timestamp. */
    public Key chunk(CommitTimestamp load, int number) {
        return prefix.with(Tuple.of("k", load, number));
    }

    public KeyRange chunks() {
        return range("k");
    }

    KeyRange chunks(CommitTimestamp commit) {
        return range("k", commit);
    }

    /** The name of the protected timestamp of its fork point. */
    public Key keptFork() {
        return prefix.with(Tuple.of("f"));
    }

    /** The name of the protection of a state that is a merge base, and the row of its payer. */
    public Key mergeBase(CommitTimestamp seen) {
        return prefix.with(Tuple.of("w", seen));
    }

    public KeyRange mergeBases() {
        return range("w");
    }

    /** The prefix of the holders of that state. */
    public Key holders(CommitTimestamp seen) {
        return prefix.with(Tuple.of("j", seen));
    }

    /** The state of another branch that this one holds as a merge base. */
    public Key hold(long of) {
        return prefix.with(Tuple.of("v", of));
    }

    public KeyRange holds() {
        return range("v");
    }

    /** The name of a branch whose parent this one is. */
    public Key child(long child) {
        return prefix.with(Tuple.of("f", child));
    }

    public KeyRange children() {
        return range("f");
    }

    /** The number of bytes with which all keys of the branch begin. */
    int prefixBytes() {
        return prefix.bytes().length;
    }

    /** The key of the commit's entry among all commits of the graph. */
    Tuple commitBranchTuple() {
        return Tuple.of(root.string(0), "bl", Tuple.COMMIT_STAMP);
    }

    /** The last merge from the other branch. */
    public Tuple merged(long from) {
        return root.with("m", from);
    }

    /** Records that the other branch got commits of this one, by a merge or as its fork. */
    public Key successor(long other) {
        return prefix.with(Tuple.of("s", other));
    }

    public KeyRange successors() {
        return range("s");
    }

    /** Records that the other branch has this one as its successor, or protects a state of it. */
    public Key referrer(long other) {
        return prefix.with(Tuple.of("r", other));
    }

    public KeyRange referrers() {
        return range("r");
    }

    /** The last merges from all other branches. */
    public KeyRange merges() {
        return range("m");
    }

    /**
     * The key ranges that a bulk load writes: rows, their derived entries, and its changed keys.
     * With the progress of a schema change among them, that waits for the load.
     */
    public List<KeyRange> loaded() {
        return List.of(
                range("n"), range("e"), range("i"), range("u"), range("x"), range("k"), range("p"));
    }

    /**
     * The key ranges that contain rows: nodes, relationships in both directions, and unique
     * entries.
     */
    public List<KeyRange> rows() {
        return List.of(range("n"), range("e"), range("i"), range("u"));
    }

    /**
     * The prefixes of the keys that grow with the rows, and that nothing reads without the branch.
     */
    public List<Key> bulkPrefixes() {
        return Stream.of("e", "i", "k", "n", "u", "x")
                .map(kind -> prefix.with(Tuple.of(kind)))
                .toList();
    }

    public KeyRange all() {
        return KeyRange.prefix(GraphKeys.GRAPH, root);
    }

    /** All keys of the branch except its log entries and their chunks. */
    List<KeyRange> withoutLog() {
        return List.of(all().before(chunks().from()), all().startingAt(log().to()));
    }

    /** The same key on this branch, for a key of another branch. */
    public Key rebased(Key other) {
        return prefix.with(other, GraphKeys.BRANCH_DEPTH);
    }

    private KeyRange range(Object... elements) {
        return KeyRange.below(GraphKeys.GRAPH, root.with(elements));
    }

    private static Key key(Tuple tuple) {
        return Key.of(GraphKeys.GRAPH, tuple);
    }

    /** See {@code Ownership}. */
    public Key ownership() {
        return prefix.with(Tuple.of("o"));
    }
}
