package dev.hedgerow.bench.cluster;

import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.consensus.StateMachine;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.raft.LogListener;
import dev.hedgerow.raft.RaftGroupOptions;
import dev.hedgerow.raft.RatisGroups;
import dev.hedgerow.raft.RatisLog;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Subspace;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.rocksdb.RocksDBException;

/** Durable writes of 200 bytes. */
interface WriteTarget extends AutoCloseable {
    int VALUE_BYTES = 200;

    /** Whether this process decides on writes. */
    boolean leads();

    void write(long row);

    @Override
    void close();

    /** Hedgerow's store, on one server or as a member of a group. */
    record OfStore(Store store, BooleanSupplier leader) implements WriteTarget {
        private static final Subspace SPACE = new Subspace(100, "bench");

        static OfStore embedded(Path folder) {
            return new OfStore(Stores.open(folder, Environment.system()), () -> true);
        }

        static OfStore member(Path folder, RaftGroupOptions group) {
            var environment = Environment.system();
            var groups = new RatisGroups(group, environment, LogListener.NONE);
            return new OfStore(
                    Stores.open(folder, environment, StoreOptions.DEFAULT, groups),
                    () -> groups.system().membership().leader().equals(Optional.of(group.self())));
        }

        @Override
        public boolean leads() {
            try {
                store.snapshot().close();
                return leader.getAsBoolean();
            } catch (HedgerowException _) {
                return false;
            }
        }

        @Override
        public void write(long row) {
            store.transact(tx -> {
                tx.put(SPACE.key("write", row), new byte[VALUE_BYTES]);
                return row;
            });
        }

        /** A linearizable read. */
        void read(long row) {
            try (var now = store.snapshot()) {
                var _ = now.get(SPACE.key("write", row));
            }
        }

        @Override
        public void close() {
            store.close();
        }
    }

    /** Hedgerow's log, which is Ratis with our transport, with one entry for each write. */
    final class OfLog implements WriteTarget, StateMachine {
        private final BaselineRows rows;
        private final ReplicatedLog log;
        private volatile long term;

        OfLog(Path folder, RaftGroupOptions group) throws RocksDBException {
            rows = new BaselineRows(folder);
            log = new RatisLog(group, Environment.system(), LogListener.NONE);
            log.start(this);
        }

        @Override
        public boolean leads() {
            return term > 0;
        }

        @Override
        public void write(long row) {
            if (log.append(term, BaselineRows.entry(row)) != ReplicatedLog.Outcome.APPLIED) {
                throw new IllegalStateException("the leader has changed");
            }
        }

        /** Only what is applied before a restart counts, and there is none. */
        @Override
        public LogPosition applied() {
            return LogPosition.START;
        }

        @Override
        public void apply(LogPosition position, byte[] entry) {
            rows.apply(ByteBuffer.wrap(entry));
        }

        @Override
        public void elected(long elected) {}

        @Override
        public void startLeading(long term) {
            this.term = term;
        }

        @Override
        public void stopLeading() {
            term = 0;
        }

        @Override
        public void releaseLeadership(long term) {
            this.term = 0;
        }

        @Override
        public void close() {
            log.close();

            rows.close();
        }
    }
}
