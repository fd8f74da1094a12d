package dev.hedgerow.store.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HorizonTest {
    private static final int READERS = 200_000;

    private final Horizon horizon = new Horizon();

    @Test
    void timestampStaysPinnedUntilItsLastReaderEnds() {
        var moment = new CommitTimestamp(7);
        horizon.pin(moment);
        horizon.pin(moment);

        horizon.unpin(moment);

        assertThat(horizon.pinned()).extracting(RangeAt::at).containsExactly(moment);
        horizon.unpin(moment);
        assertThat(horizon.pinned()).isEmpty();
    }

    @Test
    void horizonNeverMovesBack() {
        horizon.moveTo(new CommitTimestamp(7));
        horizon.moveTo(new CommitTimestamp(6));

        assertThat(horizon.oldest()).isEqualTo(new CommitTimestamp(7));
        assertThat(horizon.holds(new CommitTimestamp(7))).isTrue();
        assertThat(horizon.holds(new CommitTimestamp(6))).isFalse();
    }

    @Test
    @Timeout(300)
    void readersThatComeAndGoDoNotDisturbWhoAsksForThem()
            throws ExecutionException, InterruptedException {
        var stays = new CommitTimestamp(READERS);
        horizon.pin(stays);
        var readers =
                CompletableFuture.runAsync(() -> {
                    for (int i = 0; i < READERS; i++) {
                        horizon.pin(new CommitTimestamp(i));
                        horizon.unpin(new CommitTimestamp(i));
                    }
                });

        while (!readers.isDone()) {
            assertThat(horizon.pinned()).extracting(RangeAt::at).contains(stays);
        }

        readers.get();
        assertThat(horizon.pinned()).extracting(RangeAt::at).containsExactly(stays);
    }
}
