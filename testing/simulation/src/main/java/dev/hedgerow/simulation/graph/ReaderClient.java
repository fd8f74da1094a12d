package dev.hedgerow.simulation.graph;

import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulation.InvariantViolation;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** A client that reads branches at their heads and in the past, and records the results. */
final class ReaderClient {
    private final ClientHistory clientHistory;
    private final RandomGenerator random;

    ReaderClient(ClientHistory clientHistory, RandomGenerator random) {
        this.clientHistory = clientHistory;
        this.random = random;
    }

    /** Reads until its thread ends. */
    void work(WriterClient.Session session) {
        while (true) {
            session.environment().clock().sleep(Duration.ofNanos(random.nextLong(8_000_000)));
            try {
                if (random.nextInt(4) == 0) {
                    clientHistory.earlier(random).ifPresent(commit -> lookBack(session, commit));
                } else {
                    look(session);
                }
            } catch (HedgerowException e) {
                // a closed store or a deleted branch is expected, a damaged store is not
                InvariantViolation.unless(e.failure() != Failure.CORRUPT, "a view failed: %s", e);
            }
        }
    }

    private void look(WriterClient.Session session) {
        var branches = clientHistory.branches();
        String branch = branches.get(random.nextInt(branches.size()));
        CommitTimestamp before = clientHistory.observed().head(branch);
        try (var view = session.graph().view(new ViewAddress.Head(branch))) {
            session.environment().clock().sleep(Duration.ofNanos(random.nextLong(2_000_000)));
            var branchState = Snapshots.read(view);
            CommitTimestamp commit = view.commit();
            InvariantViolation.unless(
                    !before.isAfter(commit),
                    "%s shows %s after %s had been acknowledged",
                    branch,
                    commit,
                    before);
            clientHistory.recordView(
                    new ClientHistory.ObservedView(branch, commit, branchState.toString()),
                    branchState);
        }
    }

    private void lookBack(WriterClient.Session session, CommitTimestamp commit) {
        try (var view = session.graph().view(new ViewAddress.AtCommit(commit))) {
            InvariantViolation.unless(
                    view.commit().equals(commit), "the view of %s is of %s", commit, view.commit());
            var branchState = Snapshots.read(view);
            clientHistory.recordPastView(
                    new ClientHistory.ObservedView("", commit, branchState.toString()));
        }
    }
}
