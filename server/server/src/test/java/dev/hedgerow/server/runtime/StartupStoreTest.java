package dev.hedgerow.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartupStoreTest {
    /** A store whose cluster has no leader for some calls. */
    private static final class LeaderlessStore extends ForwardingStore {
        private int refusals;

        LeaderlessStore(Store store) {
            super(store);
        }

        private void refuse() {
            if (refusals > 0) {
                refusals--;
                throw HedgerowException.of(Failure.NOT_READY, "The cluster has no leader now");
            }
        }

        @Override
        public <T extends @Nullable Object> Outcome<T> transact(
                TransactionOptions options, Function<Transaction, T> function) {
            refuse();
            return super.transact(options, function);
        }

        @Override
        public Snapshot snapshot() {
            refuse();
            return super.snapshot();
        }
    }

    private static int transact(Store store) {
        return store.transact(_ -> 7);
    }

    @Test
    void serverThatStartsWaitsForALeader(@TempDir Path folder) {
        try (var leaderless = new LeaderlessStore(Stores.open(folder, Environment.system()))) {
            var store = new StartupStore(leaderless);
            leaderless.refusals = 2;
            assertThat(transact(store)).isEqualTo(7);
            leaderless.refusals = 2;
            store.snapshot().close();
            store.endStartup();
            leaderless.refusals = 1;
            assertThatThrownBy(() -> transact(store)).hasMessageContaining("no leader");
            assertThat(transact(store)).isEqualTo(7);
        }
    }
}
