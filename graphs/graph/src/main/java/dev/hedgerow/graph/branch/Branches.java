package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.merge.MergeBase;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchName;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;

/** Creates, lists and deletes the branches of a graph. */
public final class Branches {
    private final GraphContext graphContext;

    public Branches(GraphContext graphContext) {
        this.graphContext = graphContext;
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
                                    check(tx, request.actor(), quota);
                                    return create(tx, request);
                                });
        return switch (outcome) {
            case Outcome.Committed<BranchRecord> done -> created(done.value(), done.stamp());
            case Outcome.Replayed<BranchRecord> before -> created(request.name(), before);
        };
    }

    private void check(Transaction tx, String actor, Branch.Quota quota) {
        if (quota.equals(Branch.Quota.NONE)) {
            return;
        }
        int all = 0;
        int own = 0;
        for (Entry entry : tx.stream(GraphKeys.branches(graphContext.id()))) {
            Branch branch = decode(entry).branch();
            if (!branch.name().equals(Branch.MAIN)) {
                all++;
                own += branch.actor().equals(actor) ? 1 : 0;
            }
        }
        if (all >= quota.graph()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The graph has %d branches, which is its limit: delete some first"
                            .formatted(all));
        }
        if (own >= quota.actor()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "%s has created %d branches of the graph, which is the limit: delete some first"
                            .formatted(actor, own));
        }
    }

    private BranchRecord create(Transaction tx, CreateBranch request) {
        if (BranchRecord.find(tx, graphContext.id(), request.name()).isPresent()) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "The graph has a branch '%s' already: choose another name"
                            .formatted(request.name()));
        }
        ResolvedView resolvedView = ResolvedView.resolve(tx, graphContext, request.from());
        BranchRecord base = resolvedView.branch();
        if (base.ancestors().size() + 1 >= BranchRecord.DEPTH_MAX) {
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
                        base.lineage(resolvedView.at()),
                        false);
        tx.putVersionstamped(
                GraphKeys.GRAPH,
                GraphKeys.branchTuple(graphContext.id(), request.name()),
                branch.value(true));
        BranchRetention.keepForks(tx, graphContext.id(), branch);
        MergeBase.inherit(tx, graphContext.id(), branch);
        tx.setIdempotentResult(Tuple.of(request.name()).encode());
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
                branch.isProtected());
    }

    private long nextNumber(Transaction tx) {
        var key = GraphKeys.branchCount(graphContext.id());
        long number = tx.get(key).map(entry -> entry.tuple().number(0)).orElse(1L);
        tx.put(key, Tuple.of(number + 1));
        return number;
    }

    public Branch find(String name) {
        try (var now = graphContext.store().snapshot()) {
            return BranchRecord.read(now, graphContext.id(), name).branch();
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

    /** Sets whether only merges of reviews change the branch. */
    public void protect(Transaction tx, String name, boolean protect) {
        BranchRecord branch = BranchRecord.read(tx, graphContext.id(), name);
        tx.put(
                GraphKeys.branch(graphContext.id(), name),
                branch.withProtection(protect).value(false));
    }

    public boolean isProtected(String name) {
        try (var now = graphContext.store().snapshot()) {
            return BranchRecord.find(now, graphContext.id(), name)
                    .filter(BranchRecord::isProtected)
                    .isPresent();
        }
    }

    /**
     * Deletes the branch. Its name is free at once. Its rows are removed later, and open views stay
     * readable.
     */
    public void delete(String name) {
        long number = graphContext.store().transact(tx -> delete(tx, name));
        purge(number);
    }

    /** The same in the caller's transaction. Returns the number of the branch. */
    public long delete(Transaction tx, String name) {
        if (name.equals(Branch.MAIN)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE, "The branch main cannot be deleted: delete the graph");
        }
        BranchRecord branch = BranchRecord.read(tx, graphContext.id(), name);
        for (Entry entry : tx.stream(GraphKeys.branches(graphContext.id()))) {
            BranchRecord other = decode(entry);
            if (other.ancestors().stream().anyMatch(a -> a.branch() == branch.number())) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "The branch '%s' was forked from '%s': delete it first"
                                .formatted(other.name(), name));
            }
            var space = new BranchKeys(graphContext.id(), other.number());
            tx.delete(Key.of(GraphKeys.GRAPH, space.merged(branch.number())));
            BranchRetention.releaseMerged(tx, space, branch.number());
        }
        tx.unprotect(new BranchKeys(graphContext.id(), branch.number()).all());
        tx.delete(GraphKeys.branch(graphContext.id(), name));
        tx.put(GraphKeys.deletedBranch(graphContext.id(), branch.number()), Tuple.of(name));
        return branch.number();
    }

    /** Removes the remaining rows of deleted branches, also after a crash. */
    public void purgeDeletedBranches() {
        List<Entry> deletedBranch;
        try (var now = graphContext.store().snapshot()) {
            deletedBranch =
                    now.scan(
                            GraphKeys.deletedBranch(graphContext.id()),
                            Reader.PAGE,
                            Direction.ASCENDING);
        }
        for (Entry entry : deletedBranch) {
            purge(entry.key().tuple().number(2));
        }
    }

    private void purge(long number) {
        RangeCleaner.all(graphContext.store(), new BranchKeys(graphContext.id(), number).all());
        graphContext
                .store()
                .transact(tx -> {
                    tx.delete(GraphKeys.deletedBranch(graphContext.id(), number));
                    return number;
                });
    }

    private static BranchRecord decode(Entry entry) {
        return BranchRecord.decode(entry.key().tuple().string(2), entry.tuple());
    }
}
