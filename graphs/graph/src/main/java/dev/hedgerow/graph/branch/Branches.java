package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.index.IndexBackfill;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchName;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchRecord.Ancestor;
import dev.hedgerow.graph.storage.BranchRecord.Fork;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.RetainedBranches;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SchemaVersions;
import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Creates, lists and deletes the branches of a graph. */
public final class Branches {
    /** Of one owner. Each deleted branch that is retained has a protection, and needs memory. */
    private static final int DETACHED_MAX = 10_000;

    /** A higher quota of branches raises that limit. */
    private static final int DETACHED_FACTOR = 4;

    private final GraphContext graphContext;

    public Branches(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    /**
     * Writes the scope, the first schema and the branch main of a new graph. The caller writes its
     * first commit.
     */
    public static void createMain(
            Transaction tx, GraphContext context, Schema schema, String actor, Branch.Rules rules) {
        GraphId graph = context.id();
        Store.Scope.create(tx, GraphKeys.all(graph));
        // A fork gets a key of its own, because its administrator can dump it.
        HashKey key = HashKey.random(context.environment().random());
        tx.put(GraphKeys.hashKey(graph), Tuple.of(key.low(), key.high()));
        SchemaVersions.write(tx, graph, schema);
        var main =
                new BranchRecord(
                        Branch.MAIN,
                        BranchRecord.MAIN,
                        schema.version(),
                        actor,
                        CommitTimestamp.ZERO,
                        Optional.empty(),
                        rules);
        tx.putVersionstamped(
                GraphKeys.GRAPH, GraphKeys.branchTuple(graph, Branch.MAIN), main.value(true));
        var space = new BranchKeys(graph, BranchRecord.MAIN);
        new RowMapper(schema).all().forEach(type -> IndexBackfill.begin(tx, space, type));
    }

    public Branch create(CreateBranch request, Branch.Quota quota, Consumer<Transaction> joined) {
        BranchName.checked(request.name());
        var options = graphContext.options(request.idempotencyKey());
        Outcome<BranchRecord> outcome =
                graphContext
                        .store()
                        .transact(
                                options,
                                tx -> {
                                    admit(tx, request, quota);
                                    joined.accept(tx);
                                    return create(tx, request);
                                });
        return switch (outcome) {
            case Outcome.Committed<BranchRecord> done -> created(done.value(), done.stamp());
            case Outcome.Replayed<BranchRecord> before -> created(request.name(), before);
        };
    }

    /**
     * Counts a new branch against its quotas. New branches are serialized by their numbers, and
     * deletions only lower the counters, so these reads need no conflict.
     */
    private void admit(Transaction tx, CreateBranch request, Branch.Quota quota) {
        String actor = Actors.person(request.actor());
        long all = counter(tx, GraphKeys.namedCount(graphContext.id()));
        long own = counter(tx, GraphKeys.namedCount(graphContext.id(), actor));
        if (all >= quota.graph()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The graph has %d branches, which is its limit: delete some first"
                            .formatted(all));
        }
        if (own >= quota.actor()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "%s has created %d branches of the graph, which is the limit (max-branches-per-token): delete some first"
                            .formatted(actor, own));
        }
        long detached = counter(tx, GraphKeys.detachedCount(graphContext.id(), actor));
        // The forks of others can retain them, and must not lock their owner out.
        if (!request.from().equals(ViewAddress.MAIN)
                && detached >= Math.max(DETACHED_MAX, (long) DETACHED_FACTOR * quota.actor())) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "%s has %,d deleted branches that forks or merges still need, so it can branch only from main: merge the tip of a long branch chain and delete it, ask others to delete their forks, or raise max-branches-per-token"
                            .formatted(actor, detached));
        }
        count(tx, actor, 1);
    }

    private static long counter(Transaction tx, Key key) {
        return tx.snapshot().get(key).map(Transaction::counter).orElse(0L);
    }

    private void count(Transaction tx, String actor, int delta) {
        tx.add(GraphKeys.namedCount(graphContext.id()), delta);
        tx.add(GraphKeys.namedCount(graphContext.id(), actor), delta);
    }

    private BranchRecord create(Transaction tx, CreateBranch request) {
        Forked forked = fork(tx, request);
        BranchRecord branch = forked.branch();
        if (request.from() instanceof ViewAddress.Head) {
            // the backfill of the parent does not reach its fork
            IndexBackfill.request(
                    tx,
                    graphContext,
                    request.name(),
                    forked.state(),
                    graphContext.rows(branch.schemaVersion()));
        }
        tx.putVersionstamped(
                GraphKeys.GRAPH,
                GraphKeys.branchTuple(graphContext.id(), request.name()),
                branch.value(true));
        addChild(tx, branch);
        tx.setIdempotentResult(Tuple.of(request.name()).encode());
        return branch;
    }

    /** A new branch or tag, and the state with which it begins. */
    record Forked(BranchRecord branch, BranchOverlay state) {}

    /** Claims the name and the fork point of a new branch or tag. The caller writes its row. */
    Forked fork(Transaction tx, CreateBranch request) {
        boolean isTag = tx.get(GraphKeys.tag(graphContext.id(), request.name())).isPresent();
        if (isTag || BranchRecord.find(tx, graphContext.id(), request.name()).isPresent()) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "The graph already has a %s '%s': choose another name"
                            .formatted(isTag ? "tag" : "branch", request.name()));
        }
        ResolvedView resolvedView = ResolvedView.resolve(tx, graphContext, request.from());
        BranchRecord base = resolvedView.branch();
        Segment lineage = graphContext.lineage(base, resolvedView.at());
        boolean isOfTag =
                tx.get(GraphKeys.tag(graphContext.id(), base.name()))
                        .filter(tag -> BranchRecord.ofTag(tag).number() == base.number())
                        .isPresent();
        // a tag has no rows of its own, and can be deleted whatever was forked from it
        Segment from = isOfTag ? Objects.requireNonNull(lineage.base()) : lineage;
        Segment below = from.asOf(from.upTo());
        var past = BranchOverlay.past(graphContext.id(), tx);
        var state = new BranchOverlay(graphContext, below, past.apply(below.upTo()), past);
        var branch =
                new BranchRecord(
                        request.name(),
                        nextNumber(tx),
                        // the fork point can be older than the parent's schema
                        state.schemaVersion(),
                        request.actor(),
                        CommitTimestamp.ZERO,
                        Optional.of(new Fork(Ancestor.of(below), nearestNamed(tx, from))),
                        request.rules());
        BranchRetention.keep(tx, graphContext.id(), branch, below);
        if (isOfTag || !(request.from() instanceof ViewAddress.Head)) {
            new HeldBases(tx, graphContext.id()).inherit(branch, state);
        }
        return new Forked(branch, state);
    }

    private Ancestor nearestNamed(Transaction tx, Segment lineage) {
        Segment named =
                lineage.downwards()
                        .filter(each ->
                                RetainedBranches.isNamed(tx.snapshot(), graphContext.id(), each))
                        .findFirst()
                        .orElseThrow();
        tx.addReadConflict(GraphKeys.branch(graphContext.id(), named.name()));
        return Ancestor.of(named);
    }

    /** Main is never deleted, so it needs no list of its children. */
    private void addChild(Transaction tx, BranchRecord child) {
        childKey(child).ifPresent(key -> tx.put(key, Tuple.of(child.name())));
    }

    private Optional<Key> childKey(BranchRecord child) {
        return child.fork()
                .map(fork -> fork.parent().branch())
                .filter(parent -> parent != BranchRecord.MAIN)
                .map(parent -> new BranchKeys(graphContext.id(), parent).child(child.number()));
    }

    /** See {@code Graph.forks}. */
    public List<BranchRecord> children(Reader reader, BranchRecord parent) {
        if (parent.number() == BranchRecord.MAIN) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The branch main cannot be deleted: delete the graph instead, with 'hedgerow graph delete'");
        }
        var children = new ArrayList<BranchRecord>();
        for (Entry entry :
                reader.stream(new BranchKeys(graphContext.id(), parent.number()).children())) {
            children.add(BranchRecord.read(reader, graphContext.id(), entry.tuple().string(0)));
        }
        return children;
    }

    private Branch created(String name, Outcome.Replayed<BranchRecord> before) {
        if (!Tuple.decode(before.receipt()).string(0).equals(name)) {
            throw HedgerowException.of(Failure.TOKEN_REUSED);
        }
        return find(name);
    }

    private static Branch created(BranchRecord record, CommitTimestamp commitTimestamp) {
        Branch branch = record.branch();
        return new Branch(
                branch.name(),
                branch.parent(),
                branch.isReparented(),
                branch.fork(),
                commitTimestamp,
                branch.actor(),
                branch.schemaVersion(),
                branch.rules());
    }

    private long nextNumber(Transaction tx) {
        var key = GraphKeys.branchCount(graphContext.id());
        long number = GraphKeys.branchCount(tx, graphContext.id());
        tx.put(key, Tuple.of(number + 1));
        return number;
    }

    public Branch find(String name) {
        try (var now = graphContext.store().snapshot()) {
            return BranchRecord.read(now, graphContext.id(), name).branch();
        }
    }

    public CommitTimestamp head(Transaction tx, String name) {
        return BranchOverlay.of(graphContext, BranchRecord.read(tx, graphContext.id(), name), tx)
                .head();
    }

    public void excludeCommits(Transaction tx, String name) {
        long number = BranchRecord.read(tx, graphContext.id(), name).number();
        tx.addReadConflict(new BranchKeys(graphContext.id(), number).head());
    }

    public void excludeChangesOfQueries(Transaction tx, String name) {
        long number = BranchRecord.read(tx, graphContext.id(), name).number();
        tx.addReadConflict(new BranchKeys(graphContext.id(), number).rows(Schema.QUERY));
    }

    public Store.Watch watch(String name) {
        try (var now = graphContext.store().snapshot()) {
            long number = BranchRecord.readable(now, graphContext.id(), name).number();
            return graphContext
                    .store()
                    .watch(KeyRange.single(new BranchKeys(graphContext.id(), number).head()));
        }
    }

    /** The schema version of a branch or tag. */
    public int schemaVersion(String name) {
        try (var now = graphContext.store().snapshot()) {
            return BranchRecord.readable(now, graphContext.id(), name).schemaVersion();
        }
    }

    public List<Branch> list(Optional<String> after, int limit) {
        KeyRange all = GraphKeys.branches(graphContext.id());
        KeyRange rest =
                after.map(name -> all.after(GraphKeys.branch(graphContext.id(), name))).orElse(all);
        try (var now = graphContext.store().snapshot()) {
            return now.scan(rest, limit, Direction.ASCENDING).stream()
                    .map(entry -> decode(entry).branch())
                    .toList();
        }
    }

    public boolean anyProtected(Reader reader) {
        for (Entry entry : reader.stream(GraphKeys.branches(graphContext.id()))) {
            if (decode(entry).rules().isProtected()) {
                return true;
            }
        }
        return false;
    }

    /** See {@code Graph.protect}. */
    public void protect(
            Transaction tx, String name, boolean protect, boolean selfMerge, int approvals) {
        BranchRecord branch = BranchRecord.read(tx, graphContext.id(), name);
        branch.branch().requireSupportedProtection();
        var rules =
                new Branch.Rules(protect, selfMerge, branch.rules().isPrivate(), approvals, false);
        tx.put(GraphKeys.branch(graphContext.id(), name), branch.withRules(rules).value(false));
    }

    /**
     * Deletes the branch in the caller's transaction. Its name is free at once, and its children
     * get its parent. Its rows are removed when no fork or merge can need them, and open views stay
     * readable.
     */
    public void delete(Transaction tx, String name) {
        BranchRecord branch = BranchRecord.read(tx, graphContext.id(), name);
        boolean isRead = false;
        for (BranchRecord child : children(tx, branch)) {
            Fork fork = branch.fork().orElseThrow();
            CommitTimestamp upTo = child.fork().orElseThrow().parent().upTo();
            isRead |= upTo.isAfter(fork.base().upTo());
            childKey(child).ifPresent(tx::delete);
            BranchRecord adopted = child.withParent(fork.parent().asOf(upTo));
            tx.put(GraphKeys.branch(graphContext.id(), child.name()), adopted.value(false));
            addChild(tx, adopted);
        }
        childKey(branch).ifPresent(tx::delete);
        tx.delete(GraphKeys.branch(graphContext.id(), name));
        count(tx, Actors.person(branch.actor()), -1);
        BranchRetention.detach(tx, graphContext.id(), branch);
        if (!isRead) {
            BranchRetention.release(tx, graphContext.id(), branch.number());
        }
    }

    private static BranchRecord decode(Entry entry) {
        return BranchRecord.decode(entry.key().tuple().string(2), entry.tuple());
    }
}
