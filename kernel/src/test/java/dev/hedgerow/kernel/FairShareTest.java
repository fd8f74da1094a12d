package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class FairShareTest {
    private final AtomicBoolean hasOneTenant = new AtomicBoolean();
    private final FairShare pool = new FairShare(128, () -> 64, hasOneTenant::get);

    /** Takes all that a tenant gets with as many tokens as it likes, and returns how much. */
    private long fill(String tenant) {
        long before = pool.used();
        for (int token = 0; token < 128; token++) {
            while (pool.take(FairShare.account(tenant, "t" + token), 1).isEmpty()) {
                // The next one may fit too.
            }
        }
        return pool.used() - before;
    }

    @Test
    void tenantGetsThreeQuartersWhateverItsTokensAndTwoLeaveRoomForAThird() {
        assertThat(fill("greedy")).isEqualTo(96);
        assertThat(pool.take("greedy/new", 1)).contains(new FairShare.Refusal("this tenant", 96));
        assertThat(fill("second")).isEqualTo(16);
        assertThat(fill("quiet")).isEqualTo(8);
    }

    @Test
    void onlyTenantGetsAllUntilAnotherOneIsCreated() {
        hasOneTenant.set(true);
        assertThat(fill("default")).isEqualTo(128);

        pool.give("default/t0", 16);
        hasOneTenant.set(false);
        assertThat(pool.take("default/t0", 1)).isPresent();
        assertThat(pool.take("acme/t0", 8)).isEmpty();
    }

    @Test
    void twoTokensLeaveRoomForAThirdOfTheirTenant() {
        assertThat(pool.take("acme/a", 64)).isEmpty();
        assertThat(pool.take("acme/a", 1)).contains(new FairShare.Refusal("this token", 64));
        assertThat(pool.take("acme/b", 21)).isPresent();
        assertThat(pool.take("acme/b", 20)).isEmpty();
        assertThat(pool.take("acme/c", 8)).isEmpty();
    }

    @Test
    void sharesOfTheHeapLeaveRoom() {
        assertThat(Arrays.stream(HeapBudget.values()).mapToInt(HeapBudget::percent).sum())
                .isLessThanOrEqualTo(85);
    }
}
