package dev.hedgerow.simulation.query;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.LockClaim;
import dev.hedgerow.query.MaterializationLocks;
import dev.hedgerow.query.Release;
import dev.hedgerow.query.Releases;
import dev.hedgerow.simulation.InvariantViolation;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A client that promotes commits, rolls back, and lets readers follow again. */
final class ReleaseClient {
    private static final Duration LEASE = Duration.ofMillis(20);
    private static final Duration PREPARATION = Duration.ofSeconds(5);

    private final String name;
    private final History history;
    private final RandomGenerator random;

    ReleaseClient(String name, History history, RandomGenerator random) {
        this.name = name;
        this.history = history;
        this.random = random;
    }

    /** Changes releases until its thread ends. */
    void work(Session session) {
        while (true) {
            session.environment().clock().sleep(Duration.ofNanos(random.nextLong(30_000_000)));
            try {
                LockClaim claim =
                        session.queries().locks().acquire(session.graph().id(), name, LEASE);
                change(session, claim);
                session.queries().locks().release(claim);
            } catch (HedgerowException e) {
                history.counts().refuse();
            }
        }
    }

    /** Only the holder of the lock changes the release, so that each change is the last one. */
    private void change(Session session, LockClaim claim) {
        Releases releases = session.queries().releases();
        history.beginChange();
        int choice = random.nextInt(4);
        Optional<Release.Version> version =
                choice < 2
                        ? Optional.empty()
                        : Optional.of(
                                releases.prepare(
                                        session.graph(),
                                        Branch.MAIN,
                                        Optional.empty(),
                                        session.environment().clock().deadline(PREPARATION)));
        Optional<Release> expected =
                session.store()
                        .transact(tx -> {
                            Graph graph = session.graph();
                            if (version.isPresent()) {
                                return Optional.of(
                                        releases.promote(
                                                tx,
                                                graph,
                                                Branch.MAIN,
                                                version.get(),
                                                claim,
                                                name));
                            }
                            if (choice == 1) {
                                return Optional.of(
                                        releases.rollback(tx, graph, Branch.MAIN, claim, name));
                            }
                            releases.follow(tx, graph.id(), Branch.MAIN, claim);
                            return Optional.empty();
                        });
        confirm(session, claim, expected);
    }

    private void confirm(Session session, LockClaim claim, Optional<Release> expected) {
        session.environment().clock().sleep(Duration.ofNanos(random.nextLong(5_000_000)));
        Optional<Release> found = session.queries().releases().find(session.graph(), Branch.MAIN);
        MaterializationLocks locks = session.queries().locks();
        boolean held =
                locks.inspect(session.graph().id())
                        .filter(view -> view.fence() == claim.fence())
                        .isPresent();
        if (held) {
            InvariantViolation.unless(
                    found.equals(expected),
                    "%s made the release %s, and now it is %s",
                    claim,
                    expected,
                    found);
            history.released(expected.map(Release::commit));
            history.counts().replay();
        }
    }
}
