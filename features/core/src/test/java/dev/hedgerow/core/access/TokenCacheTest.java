package dev.hedgerow.core.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellNetwork;
import dev.hedgerow.cells.Membership;
import dev.hedgerow.cells.Topology;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.testsupport.Mutant;
import dev.hedgerow.testsupport.TestStores;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenCacheTest implements CellNetwork {
    private static final Key TOKEN = new Subspace(20, "service").key("access", "hash");
    private static final Duration GRACE = Duration.ofMinutes(15);
    private final Environment system = Environment.system();
    private final Store registry = TestStores.open(new MemoryDisk(system.clock()), system);
    private final Store store = TestStores.open(new MemoryDisk(system.clock()), system);
    private Membership control = new Membership(registry, this, system);
    private final StoppedClock clock = new StoppedClock();
    private Consumer<String> beforeAnswer = _ -> {};
    private TokenCache cache;

    @BeforeEach
    void join() {
        control.beat(
                Optional.of(
                        new Cell.Report(
                                List.of(new Cell.Member("in", "url", "zone", List.of())),
                                "",
                                new Cell.Load(0, 0, 0, 0))));
        var _ = new TokenCache(registry, control.link(), GRACE, system);
        String invitation =
                registry.transact(tx -> {
                    tx.put(TOKEN, Tuple.of("row"));
                    return control.invite(tx, control.cells().create(tx, "east", "standard"));
                });
        Membership.join(store, this, invitation, new Ids(system).instance());
        cache =
                new TokenCache(
                        store,
                        new Membership(store, this, system).link(),
                        GRACE,
                        new Environment(clock, system.threads(), system.random()));
    }

    @AfterEach
    void close() {
        registry.close();
        store.close();
    }

    @Override
    public byte[] send(
            Topology.Peer peer,
            Cell.Member member,
            String method,
            byte[] request,
            Duration timeout) {
        if (method.equals("cell.ping")) {
            throw HedgerowException.of(Failure.UNAVAILABLE);
        }
        byte[] answer = control.link().receive(peer.ticket(), method, () -> request);
        beforeAnswer.accept(method);
        return answer;
    }

    private void revoke() {
        registry.transact(tx -> {
            TokenCache.revoke(tx, TOKEN);
            return TOKEN;
        });
    }

    @Test
    void cutOffServerRefusesARevokedTokenAfterTheGracePeriod() {
        assertThat(cache.get(TOKEN)).isPresent();
        beforeAnswer =
                _ -> {
                    throw HedgerowException.of(Failure.UNAVAILABLE);
                };
        revoke();

        clock.sleep(GRACE.minusSeconds(1));
        assertThat(cache.get(TOKEN)).isPresent();
        clock.sleep(Duration.ofSeconds(2));
        assertThatThrownBy(() -> cache.get(TOKEN)).hasMessageContaining("token-cache-grace");
        beforeAnswer = _ -> {};
        assertThat(cache.get(TOKEN)).isEmpty();
    }

    @Test
    void newGenerationOfTheControlCellEndsWhatItsFormerStoreGave() {
        assertThat(cache.get(TOKEN)).isPresent();
        Membership former = control;
        // a backup from before the token, so that no revocation names it
        registry.transact(tx -> {
            tx.delete(TOKEN);
            return TOKEN;
        });
        new Membership(registry, this, system).succeed(new Ids(system).instance());
        control = new Membership(registry, this, system);
        var _ = new TokenCache(registry, control.link(), GRACE, system);

        cache.follow();
        assertThat(cache.get(TOKEN)).isEmpty();

        control = former;
        assertThatThrownBy(cache::follow).hasMessageContaining("outdated copy of the control cell");
        assertThat(former.link().removal()).isPresent();
    }

    @Test
    void readThatARevocationOvertakesIsNotCached() {
        beforeAnswer =
                method -> {
                    if (method.equals("token.read")) {
                        revoke();
                        cache.follow();
                    }
                };

        assertThat(cache.get(TOKEN)).isPresent();
        assertThat(cache.get(TOKEN)).isEmpty();
    }

    @Test
    void readThatAHeartbeatWithoutRevocationsOvertakesIsCached() {
        beforeAnswer =
                method -> {
                    if (method.equals("token.read")) {
                        registry.transact(tx -> control.cells().create(tx, "west", "standard"));
                        cache.follow();
                    }
                };
        assertThat(cache.get(TOKEN)).isPresent();

        beforeAnswer =
                _ -> {
                    throw HedgerowException.of(Failure.UNAVAILABLE);
                };

        assertThat(cache.get(TOKEN)).isPresent();
    }

    @Test
    void testsFailWithoutTheirProtections(@TempDir Path folder) throws Exception {
        String type = "core.access.TokenCache";
        assertThat(
                        new Mutant(type, "trusted.passed(environment.clock()) ? null :", "")
                                .run(
                                        getClass(),
                                        "cutOffServerRefusesARevokedTokenAfterTheGracePeriod",
                                        folder))
                .containsInstanceOf(AssertionError.class);
        assertThat(
                        new Mutant(type, "!revoked.isAfter(row.at())", "true")
                                .run(getClass(), "readThatARevocationOvertakesIsNotCached", folder))
                .containsInstanceOf(AssertionError.class);
    }

    /** Advances only by {@link #sleep}. */
    private static final class StoppedClock implements Clock {
        private long nanos;

        @Override
        public Instant instant() {
            return Instant.EPOCH.plusNanos(nanos);
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void sleep(Duration duration) {
            nanos += duration.toNanos();
        }

        @Override
        public boolean await(Lock lock, Condition condition, Duration max) {
            sleep(max);
            return false;
        }
    }

    @Test
    void removedCellRefusesItsCachedTokensAtOnce() {
        assertThat(cache.get(TOKEN)).isPresent();
        registry.transact(tx -> control.cells().remove(tx, "east"));
        assertThat(control.link().refresh().peers()).hasSize(1);

        assertThatThrownBy(cache::follow).hasMessageContaining("removed");

        assertThatThrownBy(() -> cache.get(TOKEN)).hasMessageContaining("removed");
    }
}
