package dev.hedgerow.query;

import static dev.hedgerow.query.QueryFixture.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.store.Store;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MaterializationLocksTest {
    private static final Duration LEASE = MaterializationLocks.LEASE;
    private final QueryFixture fixture = new QueryFixture();
    private final MaterializationLocks locks = fixture.queries.locks();
    private final GraphId graph = fixture.graph.id();

    @BeforeEach
    void write() {
        fixture.mark("main", 1);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private Release promote(LockClaim claim) {
        return fixture.promote("main", Optional.empty(), claim);
    }

    @Test
    void P4_holderIsNotBlockedByItselfAndOthersAre() {
        LockClaim claim = fixture.lock("anna");

        HedgerowException thrown = refused(Failure.LOCKED, () -> fixture.lock("bert"));
        assertThat(thrown)
                .hasMessageContaining("graph %s is held by anna", fixture.graph.entry().name());
        assertThat(promote(claim).actor()).isEqualTo("ann");
        assertThat(claim.toString()).doesNotContain(claim.token());
    }

    @Test
    void P4_lockThatExpiredCannotPromote() {
        LockClaim old = fixture.lock("anna");
        fixture.clock.advance(LEASE.plusMillis(1));

        refused(Failure.STALE_EPOCH, () -> promote(old));
        refused(Failure.STALE_EPOCH, () -> locks.renew(old, LEASE));
        LockClaim taken = fixture.lock("bert");
        assertThat(taken.fence()).isGreaterThan(old.fence());
        refused(Failure.STALE_EPOCH, () -> promote(old));
        refused(Failure.STALE_EPOCH, () -> fixture.rollback(old));
        refused(Failure.STALE_EPOCH, () -> fixture.follow(old));
        locks.release(old);
        assertThat(locks.inspect(graph)).isPresent();
    }

    @Test
    void P4_holderThatResumesTakesItsOwnLockOver() {
        OperationId operation = new Ids(Environment.system()).operation();
        LockClaim before = locks.acquire(graph, operation, LEASE);

        refused(Failure.LOCKED, () -> fixture.lock(operation.value()));
        LockClaim after = locks.acquire(graph, operation, LEASE);

        assertThat(after.fence()).isEqualTo(before.fence() + 1);
        refused(Failure.STALE_EPOCH, () -> promote(before));
        assertThat(promote(after).branch()).isEqualTo("main");
    }

    @Test
    void P4_longWorkKeepsItsLockAndACrashedHolderLosesIt() {
        LockClaim claim = fixture.lock("op_1");
        try (HeldLock held = locks.hold(claim, LEASE)) {
            for (int i = 0; i < 12; i++) {
                fixture.clock.advance(LEASE.dividedBy(3));
                eventually(() -> until().equals(fixture.clock.instant().plus(LEASE)));
                held.check();
            }
            refused(Failure.LOCKED, () -> fixture.lock("op_2"));
        }
        assertThat(locks.inspect(graph)).isEmpty();

        LockClaim crashed = fixture.lock("op_3");
        fixture.clock.advance(LEASE.plusMillis(1));
        assertThat(locks.inspect(graph)).isEmpty();
        assertThat(fixture.lock("op_4").fence()).isEqualTo(crashed.fence() + 1);
    }

    /** Ends with the timeout of the test, which interrupts. */
    private static void eventually(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            Thread.onSpinWait();
        }
    }

    private Instant until() {
        return locks.inspect(graph).orElseThrow().until();
    }

    @Test
    void P4_lockThatWasTakenOverIsSeenByItsFormerHolder() {
        LockClaim claim = fixture.lock("op_1");
        try (HeldLock held = locks.hold(claim, LEASE)) {
            held.check();
            locks.breakLock(graph);
            LockClaim newer = fixture.lock("op_2");
            fixture.clock.advance(LEASE.dividedBy(3));
            eventually(() -> lost(held));
            assertThat(newer.fence()).isEqualTo(claim.fence() + 1);
        }
        assertThat(locks.inspect(graph)).isPresent();
    }

    private static boolean lost(HeldLock held) {
        try {
            held.check();
            return false;
        } catch (HedgerowException e) {
            return e.failure() == Failure.STALE_EPOCH;
        }
    }

    @Test
    void P4_storeThatIsDownIsNotAnAnswer() {
        LockClaim claim = fixture.lock("anna");
        Store down =
                (Store)
                        Proxy.newProxyInstance(
                                Store.class.getClassLoader(),
                                new Class<?>[] {Store.class},
                                (_, _, _) -> {
                                    throw HedgerowException.of(Failure.UNAVAILABLE);
                                });
        var unreachable = new MaterializationLocks(down, fixture.graphs, fixture.environment);

        refused(Failure.UNAVAILABLE, () -> unreachable.acquire(graph, "bert", LEASE));
        refused(Failure.UNAVAILABLE, () -> unreachable.inspect(graph));
        refused(Failure.UNAVAILABLE, () -> unreachable.renew(claim, LEASE));
    }

    @Test
    void leasesAndHoldersAreBounded() {
        refused(Failure.INVALID_REQUEST, () -> locks.acquire(graph, "anna", Duration.ZERO));
        refused(Failure.INVALID_REQUEST, () -> locks.acquire(graph, "anna", Duration.ofDays(1)));
        refused(Failure.INVALID_REQUEST, () -> locks.acquire(graph, " ", LEASE));
    }
}
