package dev.hedgerow.database.host;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CarriedMigrations;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.RevertTo;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Merges, cherry-picks and reverts. Into main or a protected branch, they commit exactly the result
 * that the checks of that branch have seen, and start again if it has moved.
 *
 * <p>A branch without checks can get other commits meanwhile, unless they add a check, or the merge
 * brings a migration.
 */
public final class CheckedMerges {
    /** How often a merge starts again after commits on its branches. */
    public static final int ATTEMPTS = 10;

    /** A condition that no branch satisfies. */
    private static final MergeRequest.Heads NEVER =
            MergeRequest.Heads.into(Optional.of(CommitTimestamp.ZERO));

    private final Engine engine;

    /** Checked merges into one branch would make each other start again. */
    private final KeyedLock<List<Object>> queues = new KeyedLock<>();

    private final List<BiConsumer<Graph, MergeRequest>> rules = new CopyOnWriteArrayList<>();

    CheckedMerges(Engine engine) {
        this.engine = engine;
    }

    /** Adds the rule of a feature, which throws to refuse a merge before it begins. */
    public void addRule(BiConsumer<Graph, MergeRequest> rule) {
        rules.add(rule);
    }

    /** Decides about a merge whose checks have failed. */
    @FunctionalInterface
    public interface Gate {
        /** Throws to refuse the merge, or returns what joins the transaction of its commit. */
        Consumer<Transaction> override(CheckResult failed);

        /** For a program, which has all rights. */
        static Gate ofProgram(MergeRequest request, String reason) {
            return failed -> {
                failed.require(reason, subject(request), "give a reason");
                return _ -> {};
            };
        }
    }

    /** Ends a transaction that would commit something that was not checked. */
    private static final class UncheckedCommit extends RuntimeException {
        private static final long serialVersionUID = 1;

        UncheckedCommit() {
            super("unchecked", null, false, false);
        }
    }

    /** What was checked, at the start of a sentence. */
    public static String subject(MergeRequest request) {
        return "The result of the " + request.source().verb();
    }

    /** The merge that an earlier request with the same idempotency key has made. */
    public static Optional<MergeOutcome> replayed(Graph graph, MergeRequest request) {
        // A replay is answered before the condition is tested.
        return request.idempotencyKey()
                .map(_ -> graph.merge(CommitPolicy.READ_ONLY, request.ifHeads(NEVER)))
                .filter(MergeOutcome.Merged.class::isInstance);
    }

    /** The failure after all {@link #ATTEMPTS}. */
    public static HedgerowException attemptsExhausted(MergeRequest request) {
        return HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "'%s' or '%s' changed while the checks ran, in all %d attempts; nothing was merged, try again"
                        .formatted(request.from(), request.into(), ATTEMPTS));
    }

    /**
     * @param progress an exception from it ends a large merge, and nothing is written
     * @throws HedgerowException those of the gate; TRANSACTION_CONFLICT if the branches keep moving
     */
    public MergeOutcome merge(
            CommitPolicy policy,
            Origin origin,
            String account,
            Graph graph,
            MergeRequest request,
            Gate gate,
            MergeRequest.Progress progress) {
        rules.forEach(rule -> rule.accept(graph, request));
        BiFunction<Consumer<Transaction>, MergeRequest, MergeOutcome> commit =
                (condition, merge) ->
                        engine.mergeUnchecked(
                                policy.and(condition), origin, account, graph, merge, progress);
        String into = request.into();
        if (!isGuarded(graph, into)) {
            return commit.apply(_ -> {}, request);
        }
        if (!hasChecks(graph, into) && new CarriedMigrations(graph, request).isEmpty()) {
            try {
                return commit.apply(tx -> requireNoChecks(tx, graph, into), request);
            } catch (UncheckedCommit _) {
                // The branch has got its first check meanwhile, so the checked path below is taken.
            }
        }
        return queues.withLock(
                List.of(graph.id(), into),
                () -> {
                    Optional<MergeOutcome> outcome = replayed(graph, request);
                    for (int attempt = 0; outcome.isEmpty() && attempt < ATTEMPTS; attempt++) {
                        var checked = engine.checks().check(origin, account, graph, request);
                        outcome = attempt(graph, request, checked, gate, commit);
                    }
                    return outcome.orElseThrow(() -> attemptsExhausted(request));
                });
    }

    /**
     * Reverts all rows of a branch to an earlier state.
     *
     * @param commit makes the revert, with a further condition for its transaction
     * @throws HedgerowException as {@link #merge}
     */
    public WriteOutcome revertTo(
            Origin origin,
            String account,
            Graph graph,
            RevertTo revert,
            Gate gate,
            BiFunction<Consumer<Transaction>, RevertTo, WriteOutcome> commit) {
        String into = revert.branch();
        if (!isGuarded(graph, into)) {
            return commit.apply(_ -> {}, revert);
        }
        if (!hasChecks(graph, into)) {
            try {
                return commit.apply(tx -> requireNoChecks(tx, graph, into), revert);
            } catch (UncheckedCommit _) {
                // The branch has got its first check meanwhile, so the checked path below is taken.
            }
        }
        return queues.withLock(
                List.of(graph.id(), into),
                () ->
                        revert.idempotencyKey()
                                .map(_ -> commit.apply(_ -> {}, revert.ifHead(NEVER.into())))
                                .filter(WriteOutcome.Committed.class::isInstance)
                                .orElseGet(() ->
                                        checkedRevert(
                                                origin, account, graph, revert, gate, commit)));
    }

    private WriteOutcome checkedRevert(
            Origin origin,
            String account,
            Graph graph,
            RevertTo revert,
            Gate gate,
            BiFunction<Consumer<Transaction>, RevertTo, WriteOutcome> commit) {
        MergeRequest request = revert.asMerge();
        CommitTimestamp state = graph.sourceCommit(request);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            var checked = engine.checks().check(origin, account, graph, request);
            // An address such as main~1 names another state once the branch has moved.
            if (!revert.ifHead().orElse(checked.into()).equals(checked.into())
                    || !checked.from().equals(state)) {
                return new WriteOutcome.Conflict(checked.into(), List.of());
            }
            WriteOutcome outcome =
                    commit.apply(
                            override(checked, gate), revert.ifHead(Optional.of(checked.into())));
            if (!(outcome instanceof WriteOutcome.Conflict)) {
                return outcome;
            }
        }
        throw attemptsExhausted(request);
    }

    /** For the result of a dry run, if the merge itself would run checks. */
    public static Optional<String> dryRunWarning(Graph graph, String into) {
        return isGuarded(graph, into) && hasChecks(graph, into)
                ? Optional.of(
                        "The dry run has not run the checks of %s, which can still reject the result"
                                .formatted(into))
                : Optional.empty();
    }

    private static boolean isGuarded(Graph graph, String branch) {
        return branch.equals(Branch.MAIN)
                || graph.findBranch(branch).filter(each -> each.rules().isProtected()).isPresent();
    }

    /**
     * Asks the gate if a check has failed, and returns what joins the transaction of the commit.
     */
    private static Consumer<Transaction> override(CheckRunner.Checked checked, Gate gate) {
        if (checked.result().failed().isEmpty()) {
            return _ -> {};
        }
        if (checked.isFinal()) {
            // Refuse early. If the merge can have conflicts, only the commit asks the gate, so that
            // they are reported first.
            var _ = gate.override(checked.result());
        }
        return tx -> gate.override(checked.result()).accept(tx);
    }

    private static boolean hasChecks(Graph graph, String branch) {
        try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
            return GraphQueries.hasChecks(view);
        }
    }

    /**
     * Fails if the branch has checks. It reads a view that is newer than the transaction, and lacks
     * the checks that the merge itself adds.
     */
    private static void requireNoChecks(Transaction tx, Graph graph, String branch) {
        graph.excludeChangesOfQueries(tx, branch);
        if (hasChecks(graph, branch)) {
            throw new UncheckedCommit();
        }
    }

    /** Empty if a branch has moved since the checks ran. */
    private static Optional<MergeOutcome> attempt(
            Graph graph,
            MergeRequest request,
            CheckRunner.Checked checked,
            Gate gate,
            BiFunction<Consumer<Transaction>, MergeRequest, MergeOutcome> commit) {
        boolean isPick = request.source() != MergeRequest.Source.BRANCH;
        MergeRequest.Heads wanted = request.ifHeads();
        if (!wanted.into().orElse(checked.into()).equals(checked.into())) {
            return Optional.of(new MergeOutcome.HeadMoved(request.into(), checked.into()));
        }
        if (!isPick && !wanted.from().orElse(checked.from()).equals(checked.from())) {
            return Optional.of(new MergeOutcome.HeadMoved(request.from(), checked.from()));
        }
        Consumer<Transaction> override = override(checked, gate);
        Consumer<Transaction> condition =
                tx -> {
                    // An address such as fix~1 can name another commit by now.
                    if (isPick && !graph.sourceCommit(request).equals(checked.from())) {
                        throw new UncheckedCommit();
                    }
                    override.accept(tx);
                };
        var heads =
                new MergeRequest.Heads(
                        isPick ? wanted.from() : Optional.of(checked.from()),
                        Optional.of(checked.into()));
        try {
            return Optional.of(commit.apply(condition, request.ifHeads(heads)))
                    .filter(outcome ->
                            !(outcome instanceof MergeOutcome.HeadMoved moved)
                                    || (isPick && !moved.branch().equals(request.into())));
        } catch (UncheckedCommit _) {
            return Optional.empty();
        }
    }
}
