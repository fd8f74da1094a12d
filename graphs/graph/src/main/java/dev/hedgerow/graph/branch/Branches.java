package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.index.IndexBackfill;
import dev.hedgerow.graph.merge.MergeBase;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchName;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.ResolvedView;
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
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates, lists and deletes the branches of a graph. */
public final class Branches {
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
                        List.of(),
                        rules);
        tx.putVersionstamped(
                GraphKeys.GRAPH, GraphKeys.branchTuple(graph, Branch.MAIN), main.value(true));
        var space = new BranchKeys(graph, BranchRecord.MAIN);
        new RowMapper(schema).all().forEach(type -> IndexBackfill.begin(tx, space, type));
    }

    public Branch create(CreateBranch request, Branch.Quota quota) {
        BranchName.checked(request.name());
        var options = graphContext.options(request.idempotencyKey());
        Outcome<BranchRecord> outcome =
                graphContext
                        .store()
                        .transact(
                                options,
                                tx -> {
                                    check(tx, Actors.person(request.actor()), quota);
                                    return create(tx, request);
                                });
        return switch (outcome) {
            case Outcome.Committed<BranchRecord> done -> created(done.value(), done.stamp());
            case Outcome.Replayed<BranchRecord> before -> created(request.name(), before);
        };
    }

    /** Counts the branches only if those of the last count and all created since reach a quota. */
    private void check(Transaction tx, String actor, Branch.Quota quota) {
        long next = GraphKeys.branchCount(tx, graphContext.id());
        Key census = GraphKeys.branchCensus(graphContext.id());
        Tuple last = tx.get(census).map(Entry::tuple).orElse(Tuple.of(1, 0, 0));
        long since = next - last.number(0);
        if (last.number(1) + since < quota.graph() && last.number(2) + since < quota.actor()) {
            return;
        }
        int all = 0;
        var byActor = new HashMap<>(Map.of(actor, 0));
        for (Entry entry : tx.stream(GraphKeys.branches(graphContext.id()))) {
            BranchRecord branch = decode(entry);
            if (branch.number() != BranchRecord.MAIN) {
                all++;
                byActor.merge(Actors.person(branch.actor()), 1, Integer::sum);
            }
        }
        tx.put(census, Tuple.of(next, all, Collections.max(byActor.values())));
        int own = byActor.getOrDefault(actor, 0);
        if (all >= quota.graph()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The graph has %d branches, which is its limit: delete some first"
                            .formatted(all));
        }
        if (own >= quota.actor()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "%s has created %d branches of the graph, which is the limit (token-branches): delete some first"
                            .formatted(actor, own));
        }
    }

    private BranchRecord create(Transaction tx, CreateBranch request) {
        BranchRecord branch = fork(tx, request);
        if (request.from() instanceof ViewAddress.Head(String parent)) {
            // the backfill of the parent does not reach its fork
            BranchRecord record = BranchRecord.readable(tx, graphContext.id(), parent);
            IndexBackfill.request(
                    tx,
                    graphContext,
                    request.name(),
                    BranchOverlay.snapshot(graphContext.id(), record, tx),
                    graphContext.rows(record.schemaVersion()));
        }
        tx.putVersionstamped(
                GraphKeys.GRAPH,
                GraphKeys.branchTuple(graphContext.id(), request.name()),
                branch.value(true));
        tx.setIdempotentResult(Tuple.of(request.name()).encode());
        return branch;
    }

    /** Claims the name and the fork point of a new branch or tag. The caller writes its row. */
    BranchRecord fork(Transaction tx, CreateBranch request) {
        boolean isTag = tx.get(GraphKeys.tag(graphContext.id(), request.name())).isPresent();
        if (isTag || BranchRecord.find(tx, graphContext.id(), request.name()).isPresent()) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "The graph has a %s '%s' already: choose another name"
                            .formatted(isTag ? "tag" : "branch", request.name()));
        }
        ResolvedView resolvedView = ResolvedView.resolve(tx, graphContext, request.from());
        BranchRecord base = resolvedView.branch();
        List<BranchRecord.Ancestor> lineage = base.lineage(resolvedView.at());
        boolean isOfTag =
                tx.get(GraphKeys.tag(graphContext.id(), base.name()))
                        .filter(tag -> BranchRecord.ofTag(tag).number() == base.number())
                        .isPresent();
        if (isOfTag) {
            // a tag has no rows of its own, and can be deleted whatever was forked from it
            lineage = lineage.subList(1, lineage.size());
        }
        if (lineage.size() >= BranchRecord.DEPTH_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "Branches of branches go %d deep at most: merge '%s' first"
                            .formatted(BranchRecord.DEPTH_MAX, base.name()));
        }
        var branch =
                new BranchRecord(
                        request.name(),
                        nextNumber(tx),
                        base.schemaVersion(),
                        request.actor(),
                        CommitTimestamp.ZERO,
                        lineage,
                        request.rules());
        // the fork point can be older than the parent's schema
        branch =
                BranchOverlay.snapshot(graphContext.id(), branch, tx)
                        .recordOf(graphContext.id(), branch);
        BranchRetention.keepForks(tx, graphContext.id(), branch);
        if (isOfTag || !(request.from() instanceof ViewAddress.Head)) {
            MergeBase.inherit(tx, graphContext.id(), branch);
        }
        return branch;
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
        return BranchOverlay.of(
                        graphContext.id(), BranchRecord.read(tx, graphContext.id(), name), tx)
                .head();
    }

    public void excludeCommits(Transaction tx, String name) {
        long number = BranchRecord.read(tx, graphContext.id(), name).number();
        tx.addReadConflict(new BranchKeys(graphContext.id(), number).head());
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
        var rules =
                new Branch.Rules(protect, selfMerge, branch.rules().isPrivate(), approvals, false);
        tx.put(GraphKeys.branch(graphContext.id(), name), branch.withRules(rules).value(false));
    }

    /**
     * Deletes the branch in the caller's transaction. Its name is free at once. Its rows are
     * removed when no merge can need them, and open views stay readable.
     */
    public void delete(Transaction tx, String name) {
        if (name.equals(Branch.MAIN)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE, "The branch main cannot be deleted: delete the graph");
        }
        BranchRecord branch = BranchRecord.read(tx, graphContext.id(), name);
        for (BranchRecord other :
                BranchRetention.descendants(tx, graphContext.id(), branch.number())) {
            if (BranchRecord.find(tx, graphContext.id(), other.name())
                    .filter(named -> named.number() == other.number())
                    .isPresent()) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "The branch '%s' was forked from '%s': delete it first"
                                .formatted(other.name(), name));
            }
        }
        tx.delete(GraphKeys.branch(graphContext.id(), name));
        BranchRetention.release(tx, graphContext.id(), branch);
    }

    private static BranchRecord decode(Entry entry) {
        return BranchRecord.decode(entry.key().tuple().string(2), entry.tuple());
    }
}
