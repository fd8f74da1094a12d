package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.VersionId;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.ReadCache;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Pinned releases. Without a release, readers of a branch see its newest commit.
 *
 * <p>A promotion {@linkplain #prepare reads} the commit into memory and checks it first. Then a
 * transaction with the fencing token of the materialization lock pins the commit. Running queries
 * finish on their version. The store keeps the commits of a release and of its predecessor
 * readable.
 */
public final class Releases {
    private final Store store;
    private final GraphVersions versions;
    private final MaterializationLocks locks;
    private final Clock clock;
    private final ReadCache<BranchOfGraph, VersionId> served;

    private record BranchOfGraph(GraphId graph, String branch) {}

    Releases(Store store, GraphVersions versions, MaterializationLocks locks, Clock clock) {
        this.store = store;
        this.versions = versions;
        this.locks = locks;
        this.clock = clock;
        this.served = new ReadCache<>(store);
    }

    /** Describes the rows and protections of releases, which a dump of their graph includes. */
    public static List<Graphs.Attachment> attachments() {
        return List.of(
                new Graphs.Attachment(
                        "release",
                        QueryKeys::releasePrefix,
                        row -> {
                            var _ =
                                    row.record(fields ->
                                            new Stored(fields, row.key().tuple().string(2)));
                        }),
                new Graphs.Attachment(
                        "kept",
                        QueryKeys::keptPrefix,
                        _ -> {
                            throw new IllegalArgumentException(
                                    "a dump must not contain rows of the kind 'kept', which cannot be loaded: use another dump");
                        }));
    }

    /** The release of a branch; empty when readers see the newest commit. */
    public Optional<Release> find(Graph graph, String branch) {
        try (var now = store.snapshot()) {
            return find(now, graph, branch);
        }
    }

    /** Resolves the head of a branch to its release, if it has one. */
    private ViewAddress resolve(Graph graph, ViewAddress at) {
        return at instanceof ViewAddress.Head(String branch)
                ? find(graph, branch).map(release -> release.version().view()).orElse(at)
                : at;
    }

    /**
     * Reads the state that readers of an address see. The read is retried if the release was
     * replaced meanwhile, because the store may have collected the old state.
     */
    public <T> T read(Graph graph, ViewAddress at, Function<ViewAddress, T> reader) {
        ViewAddress address = resolve(graph, at);
        while (true) {
            try {
                return reader.apply(address);
            } catch (HedgerowException e) {
                ViewAddress next =
                        e.failure() == Failure.HISTORY_GONE ? resolve(graph, at) : address;
                if (next.equals(address)) {
                    throw e;
                }
                address = next;
            }
        }
    }

    /**
     * The version that readers of a branch see, if it is in memory. Unlike {@link #read}, this
     * opens no view while the branch, its head and its release stay.
     */
    Optional<GraphVersion> inMemory(Graph graph, ViewAddress.Head head) {
        return versions.find(
                graph.id(),
                served.get(
                        new BranchOfGraph(graph.id(), head.branch()),
                        now -> served(now, graph, head)));
    }

    private static VersionId served(Store.Snapshot now, Graph graph, ViewAddress.Head head) {
        Optional<Release> release = find(now, graph, head.branch());
        if (release.isPresent()) {
            return new VersionId(release.get().commit(), Graphs.epoch(now, graph.id()), false);
        }
        try (GraphView view = graph.view(now, head)) {
            return new VersionId(view.commit(), view.lineage().epoch(), view.ownsCommit());
        }
    }

    /** Opens the view that readers of an address see. */
    public GraphView view(Graph graph, ViewAddress at) {
        return read(graph, at, graph::view);
    }

    /** Finds the release of a branch, and ignores that of a deleted branch with the same name. */
    public static Optional<Release> find(Reader reader, Graph graph, String branch) {
        return reader.get(QueryKeys.release(graph.id(), branch))
                .map(entry -> entry.record(fields -> new Stored(fields, branch)))
                .filter(stored ->
                        graph.findBranch(reader, branch)
                                .filter(each -> each.created().equals(stored.created))
                                .isPresent())
                .map(stored -> stored.release);
    }

    /**
     * The row of a release: the creation of its branch, the actor, the time, and one or two
     * versions.
     */
    private static final class Stored {
        private final CommitTimestamp created;
        private final Release release;

        Stored(NamedFields row, String branch) {
            created = row.stamp("branchCreated");
            Optional<Release.Version> previous =
                    row.find("previousCommit", CommitTimestamp.class)
                            .map(commit ->
                                    new Release.Version(commit, row.string("previousReason")));
            release =
                    new Release(
                            branch,
                            new Release.Version(row.stamp("commit"), row.string("reason")),
                            row.string("actor"),
                            row.time("since"),
                            previous);
        }

        static NamedFields row(Branch branch, Release release) {
            return NamedFields.NONE
                    .with("branchCreated", branch.created())
                    .with("actor", release.actor())
                    .with("since", release.since())
                    .with("commit", release.version().commit())
                    .with("reason", release.version().reason())
                    .with("previousCommit", release.previous().map(Release.Version::commit))
                    .with("previousReason", release.previous().map(Release.Version::reason));
        }
    }

    /**
     * Reads a commit into memory and checks it, for {@link #promote}.
     *
     * @param commit the head of the branch if empty
     * @throws HedgerowException COMMIT_NOT_FOUND when the branch does not have the commit; CORRUPT
     *     when the number of entities in memory differs from that in the store
     */
    public Release.Version prepare(
            Graph graph, String branch, Optional<CommitTimestamp> commit, Deadline deadline) {
        commit.ifPresent(wanted -> requireOnBranch(graph, branch, wanted));
        var view = new ViewAddress.AtCommit(commit.orElseGet(() -> graph.head(branch)));
        return new Release.Version(verified(graph, view, deadline).commit(), "");
    }

    /**
     * Pins a version for readers of a branch.
     *
     * @throws HedgerowException STALE_EPOCH when the lock was lost meanwhile
     */
    public Release promote(
            Transaction tx,
            Graph graph,
            String branch,
            Release.Version version,
            LockClaim claim,
            String actor) {
        locks.check(tx, claim);
        Optional<Release> last = find(tx, graph, branch);
        Optional<Release.Version> before =
                last.filter(each -> each.commit().equals(version.commit())).isPresent()
                        ? last.flatMap(Release::previous)
                        : last.map(Release::version);
        return pin(
                tx,
                graph,
                new Release(branch, version, actor, Instant.ofEpochMilli(clock.millis()), before));
    }

    /** Fails unless the branch has the commit, which it can have inherited. */
    private static void requireOnBranch(Graph graph, String branch, CommitTimestamp commit) {
        if (!graph.hasInLog(branch, commit)) {
            throw HedgerowException.of(
                    Failure.COMMIT_NOT_FOUND,
                    "The branch '%s' does not have the commit %s.".formatted(branch, commit));
        }
    }

    /**
     * Reads a view into memory and compares its counts with those of the store.
     *
     * @throws HedgerowException CORRUPT when they differ; those of {@link GraphVersions#get}
     */
    GraphVersion verified(Graph graph, ViewAddress at, Deadline deadline) {
        GraphVersion version = versions.get(graph, at, deadline);
        try (GraphView view = graph.view(new ViewAddress.AtCommit(version.commit()))) {
            long stored = 0;
            for (NodeType type : view.schema().nodes()) {
                boolean isRetiredIds =
                        view.schema().isOpen() && type.name().equals(OpenRow.RETIRED);
                stored += isRetiredIds ? 0 : view.count(type);
            }
            for (EdgeType type : view.schema().edges()) {
                stored += view.count(type);
            }
            if (stored != version.count()) {
                versions.drop(graph.id());
                throw HedgerowException.of(
                        Failure.CORRUPT,
                        "Cannot release the commit %s: it has %,d nodes and relationships in memory, but %,d in the store. The copy in memory was discarded; try again."
                                .formatted(version.commit(), version.count(), stored));
            }
        }
        return version;
    }

    private static Release pin(Transaction tx, Graph open, Release release) {
        GraphId graph = open.id();
        String name = release.branch();
        Stored.row(open.branch(name), release).update(tx, QueryKeys.release(graph, name));
        // A timestamp beyond the retention must get its new protection before it loses the old one.
        // A rollback swaps two protections, so it needs a third name meanwhile.
        Key moving = QueryKeys.kept(graph, name, "moving");
        CommitTimestamp released = open.timestampToProtect(tx.snapshot(), release.commit());
        Optional<CommitTimestamp> previous =
                release.previous()
                        .map(version -> open.timestampToProtect(tx.snapshot(), version.commit()));
        tx.protect(moving, open.keys(), released);
        previous.ifPresentOrElse(
                at -> tx.protect(QueryKeys.kept(graph, name, "previous"), open.keys(), at),
                () -> tx.unprotect(QueryKeys.kept(graph, name, "previous")));
        tx.protect(QueryKeys.kept(graph, name, "release"), open.keys(), released);
        tx.unprotect(moving);
        return release;
    }

    /**
     * Swaps the current release with its predecessor.
     *
     * @throws HedgerowException WRONG_STATE when there is no predecessor; STALE_EPOCH when the lock
     *     was lost
     */
    public Release rollback(
            Transaction tx, Graph graph, String branch, LockClaim claim, String actor) {
        locks.check(tx, claim);
        Release present =
                find(tx, graph, branch)
                        .filter(each -> each.previous().isPresent())
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        "The branch '%s' has no earlier release to roll back to. To serve its newest commit, follow the branch instead."
                                                .formatted(branch)));
        return pin(
                tx,
                graph,
                new Release(
                        branch,
                        present.previous().orElseThrow(),
                        actor,
                        Instant.ofEpochMilli(clock.millis()),
                        Optional.of(present.version())));
    }

    /** Removes the release of a branch, if it has one, so that readers see the head again. */
    public void follow(Transaction tx, GraphId graph, String branch, LockClaim claim) {
        locks.check(tx, claim);
        remove(tx, graph, branch);
    }

    /** Deletes the release of a deleted branch. */
    void drop(GraphId graph, String branch) {
        store.transact(tx -> {
            // Most branches have no release, and a transaction that writes nothing needs no commit.
            if (tx.get(QueryKeys.release(graph, branch)).isPresent()) {
                remove(tx, graph, branch);
            }
            return branch;
        });
    }

    private static void remove(Transaction tx, GraphId graph, String branch) {
        tx.delete(QueryKeys.release(graph, branch));
        tx.unprotect(QueryKeys.kept(graph, branch, "release"));
        tx.unprotect(QueryKeys.kept(graph, branch, "previous"));
    }

    /** Deletes all releases of a graph. */
    void drop(GraphId graph) {
        store.transact(tx -> {
            tx.deleteRange(QueryKeys.releases(graph));
            tx.unprotect(QueryKeys.kept(graph));
            tx.delete(QueryKeys.lock(graph));
            return graph;
        });
    }

    /** The keys of all releases, for callers that cache their absence. */
    public static KeyRange keys() {
        return QueryKeys.releases();
    }

    /**
     * Returns the rows of a graph that hold free text, with the names of those fields: the reasons
     * of releases, and the holder of the lock.
     */
    public static Map<KeyRange, List<String>> texts(GraphId graph) {
        var texts = new LinkedHashMap<KeyRange, List<String>>();
        texts.put(QueryKeys.releases(graph), List.of("reason", "previousReason"));
        texts.put(KeyRange.single(QueryKeys.lock(graph)), List.of("holder"));
        return texts;
    }

    /** The keys of a graph's releases, of the names of their protections, and of its lock. */
    public static List<KeyRange> keys(GraphId graph) {
        return List.of(
                QueryKeys.releases(graph),
                QueryKeys.kept(graph),
                KeyRange.single(QueryKeys.lock(graph)));
    }
}
