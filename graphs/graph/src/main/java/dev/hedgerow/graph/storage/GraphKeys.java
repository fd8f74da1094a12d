package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;
import java.util.Optional;

/** Builds the store keys of the catalog and of a graph. The package page lists them. */
public final class GraphKeys {
    public static final Subspace GRAPH = new Subspace(18, "graph");

    /** The number of elements of a branch's keys that identify the graph and the branch. */
    public static final int BRANCH_DEPTH = 2;

    private GraphKeys() {}

    public static Key name(String tenant, String name) {
        return GRAPH.key("name", tenant, name);
    }

    public static KeyRange names(String tenant) {
        return KeyRange.below(GRAPH, Tuple.of("name", tenant));
    }

    /** The graph that had the name when it moved away. */
    public static Key released(String tenant, String name) {
        return GRAPH.key("released", tenant, name);
    }

    public static KeyRange names() {
        return KeyRange.below(GRAPH, Tuple.of("name"));
    }

    public static Tuple graph(GraphId graph) {
        return Tuple.of("graph", graph.value());
    }

    /** Exists once a graph of the tenant has had hidden properties. */
    public static Key tenantHidingFlag(String tenant) {
        return GRAPH.key("hides", tenant);
    }

    /** What sources have computed from which properties; see {@link HiddenMarks}. */
    public static Key derivations(GraphId graph) {
        return GRAPH.key(graph.value(), "derived");
    }

    public static Key branch(GraphId graph, String name) {
        return Key.of(GRAPH, branchTuple(graph, name));
    }

    public static Tuple branchTuple(GraphId graph, String name) {
        return Tuple.of(graph.value(), "b", name);
    }

    public static KeyRange branches(GraphId graph) {
        return KeyRange.below(GRAPH, Tuple.of(graph.value(), "b"));
    }

    public static Tuple tagTuple(GraphId graph, String name) {
        return Tuple.of(graph.value(), "g", name);
    }

    public static Key tag(GraphId graph, String name) {
        return Key.of(GRAPH, tagTuple(graph, name));
    }

    public static KeyRange tags(GraphId graph) {
        return KeyRange.below(GRAPH, Tuple.of(graph.value(), "g"));
    }

    /** The number of the graph's tags. */
    public static Key tagCount(GraphId graph) {
        return GRAPH.key(graph.value(), "gc");
    }

    /** The number of the graph's tags that an actor has created. */
    public static Key tagCount(GraphId graph, String actor) {
        return GRAPH.key(graph.value(), "gc", actor);
    }

    /** The number of branches that the graph has ever had, which is the number of the next one. */
    public static Key branchCount(GraphId graph) {
        return GRAPH.key(graph.value(), "bc");
    }

    public static long branchCount(Reader reader, GraphId graph) {
        return reader.get(branchCount(graph)).map(entry -> entry.tuple().number(0)).orElse(1L);
    }

    /** The counter of the named branches, without main. */
    public static Key namedCount(GraphId graph) {
        return GRAPH.key(graph.value(), "bt");
    }

    /** The counter of the named branches that an actor has created. */
    public static Key namedCount(GraphId graph, String actor) {
        return GRAPH.key(graph.value(), "bt", actor);
    }

    /** The counter of an actor's detached branches and tags. */
    public static Key detachedCount(GraphId graph, String actor) {
        return GRAPH.key(graph.value(), "bu", actor);
    }

    /** The counter of the merge bases that are charged to an actor. */
    public static Key baseCount(GraphId graph, String actor) {
        return GRAPH.key(graph.value(), "bv", actor);
    }

    /** The name of a branch or tag that has not been dropped. */
    public static Key retainedBranch(GraphId graph, long branch) {
        return GRAPH.key(graph.value(), "bn", branch);
    }

    static KeyRange retainedBranches(GraphId graph) {
        return KeyRange.below(GRAPH, Tuple.of(graph.value(), "bn"));
    }

    /** The base of a branch that has been forked; see {@link Ancestry}. */
    public static Key forkedBranch(GraphId graph, long branch) {
        return GRAPH.key(graph.value(), "bf", branch);
    }

    /** The number of the branch of a commit that was not made on main. */
    public static Key commitBranch(GraphId graph, CommitTimestamp commit) {
        return GRAPH.key(graph.value(), "bl", commit);
    }

    /** A detached branch that has lost a successor, and may be dropped. */
    public static Key releasedBranch(GraphId graph, long branch) {
        return GRAPH.key(graph.value(), "bw", branch);
    }

    public static KeyRange releasedBranches(GraphId graph) {
        return KeyRange.below(GRAPH, Tuple.of(graph.value(), "bw"));
    }

    /** A branch of a deleted graph. */
    public static Key hiddenBranch(GraphId graph, String name) {
        return GRAPH.key(graph.value(), "bh", name);
    }

    public static KeyRange hiddenBranches(GraphId graph) {
        return KeyRange.below(GRAPH, Tuple.of(graph.value(), "bh"));
    }

    /** Marks a graph that has rows, and is not yet in the catalog. */
    public static Key unlisted(GraphId graph) {
        return GRAPH.key("unlisted", graph.value());
    }

    public static KeyRange unlisted() {
        return KeyRange.below(GRAPH, Tuple.of("unlisted"));
    }

    /** Marks a deleted graph that can be undeleted. */
    public static Key deleted(String tenant, GraphId graph) {
        return GRAPH.key("deleted", tenant, graph.value());
    }

    /** The deleted graphs of a tenant, or of all. */
    public static KeyRange deleted(Optional<String> tenant) {
        return KeyRange.below(
                GRAPH, tenant.map(name -> Tuple.of("deleted", name)).orElse(Tuple.of("deleted")));
    }

    /** A deleted branch that is retained, because it can still be a merge base. */
    public static Key detachedBranch(GraphId graph, long branch) {
        return GRAPH.key(graph.value(), "bk", branch);
    }

    /** A deleted branch whose rows are yet to be removed. */
    public static Key deletedBranch(GraphId graph, long branch) {
        return GRAPH.key(graph.value(), "bd", branch);
    }

    public static KeyRange deletedBranch(GraphId graph) {
        return KeyRange.below(GRAPH, Tuple.of(graph.value(), "bd"));
    }

    /** Records that a dropped branch is read only through the history of another one. */
    public static Key heldBranch(GraphId graph, long holder, long branch) {
        return GRAPH.key(graph.value(), "bm", holder, branch);
    }

    public static KeyRange heldBranches(GraphId graph, long holder) {
        return KeyRange.below(GRAPH, Tuple.of(graph.value(), "bm", holder));
    }

    /** The location of the idempotency keys of the graph's writes. */
    static Key tokens(GraphId graph) {
        return GRAPH.key(graph.value(), "t");
    }

    /** All keys of the graph except its catalog entry. */
    public static KeyRange all(GraphId graph) {
        return KeyRange.prefix(GRAPH, Tuple.of(graph.value()));
    }

    /** The row of the graph's secret {@link HashKey}. */
    public static Key hashKey(GraphId graph) {
        return GRAPH.key(graph.value(), "hk");
    }

    /** Reads that row, which never changes. */
    public static HashKey hashKey(Reader reader, GraphId graph) {
        Optional<Reader.Entry> row = reader.get(hashKey(graph));
        if (row.isEmpty()) {
            var _ = scope(reader, graph);
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The graph %s has no key for id(), so it cannot compute numeric ids: fork the graph and use the fork, or restore a backup"
                            .formatted(graph));
        }
        return new HashKey(row.get().tuple().number(0), row.get().tuple().number(1));
    }

    /** The retention and horizon of the graph's keys. */
    public static Store.Scope scope(Reader reader, GraphId graph) {
        return Store.Scope.find(reader, all(graph))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.GRAPH_NOT_FOUND,
                                "The graph %s does not exist, or was deleted".formatted(graph)));
    }

    /** The graph whose keys begin with this one. */
    public static Optional<GraphId> startingAt(Key first) {
        return first.subspace() == GRAPH.number()
                        && first.tuple().size() == 1
                        && first.tuple().get(0) instanceof String id
                        && GraphId.matches(id)
                ? Optional.of(new GraphId(id))
                : Optional.empty();
    }

    static Key schema(GraphId graph, int version) {
        return GRAPH.key(graph.value(), "v", version);
    }

    /** All versions of the schema. */
    static KeyRange schemas(GraphId graph) {
        return KeyRange.below(GRAPH, Tuple.of(graph.value(), "v"));
    }

    /** A parent of a schema version. */
    static Key schemaParent(GraphId graph, int version) {
        return GRAPH.key(graph.value(), "vp", version);
    }

    /** The numbers that the versions of a type have taken and dropped. */
    static Key schemaNumbers(GraphId graph, int type) {
        return GRAPH.key(graph.value(), "vn", type);
    }

    /** A number that was given to a type, or to a property of a type, with this origin. */
    static Key schemaOrigin(GraphId graph, int owner, byte[] digest, int number) {
        return GRAPH.key(graph.value(), "vo", owner, digest, number);
    }

    static KeyRange schemaOrigins(GraphId graph, int owner, byte[] digest) {
        return KeyRange.below(GRAPH, Tuple.of(graph.value(), "vo", owner, digest));
    }

    /** The fields after the number of the branch. */
    public static Tuple inBranch(Key key) {
        return key.tuple(BRANCH_DEPTH);
    }

    /** The node of a key from {@link BranchKeys#node}. */
    public static NodeRef node(Key key) {
        Tuple rest = ofType(key);
        return new NodeRef(Math.toIntExact(rest.number(0)), rest.from(1));
    }

    /** The relationship of a key from {@link BranchKeys#edge}. */
    public static EdgeRef edge(Key key) {
        Tuple rest = ofType(key);
        return new EdgeRef(
                Math.toIntExact(rest.number(0)), rest.tuple(1), rest.tuple(2), rest.from(3));
    }

    /** The number of the type and the following fields. */
    private static Tuple ofType(Key key) {
        return key.tuple(BRANCH_DEPTH + 1);
    }

    /** The node or relationship of a key from {@link BranchKeys#row}. */
    public static Ref ref(EntityType type, Key key) {
        return switch (type) {
            case NodeType _ -> node(key);
            case EdgeType _ -> edge(key);
        };
    }

    /** The row of an index entry of the type. */
    public static Ref indexed(EntityType type, Key key) {
        Tuple rest = inBranch(key);
        return Ref.of(type, rest.tuple(rest.size() - 1));
    }

    /** The relationship of a key from {@link BranchKeys#incoming(EdgeRef)}. */
    public static EdgeRef incoming(Key key) {
        Tuple rest = inBranch(key);
        return new EdgeRef(
                Math.toIntExact(rest.number(1)), rest.tuple(3), rest.tuple(2), rest.from(4));
    }

    /**
     * Written by the import whose commit is an initial baseline, and the name of its protection.
     */
    public static Key firstImport(GraphId graph) {
        return GRAPH.key(graph.value(), "fi");
    }
}
