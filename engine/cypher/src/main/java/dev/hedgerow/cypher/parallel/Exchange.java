package dev.hedgerow.cypher.parallel;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.execution.Operator;
import dev.hedgerow.cypher.execution.QueryPlan;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import dev.hedgerow.cypher.execution.SlotSet;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.execution.SubqueryRun;
import dev.hedgerow.cypher.parallel.MorselQueue.Morsel;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the rows of a scan into morsels, runs some steps for each of them, and returns the results
 * in the order of the morsels (an order-preserving exchange: Graefe, SIGMOD 1990). The query's
 * thread works on morsels too, so it is complete without any helper. It is opened once, in a read.
 *
 * @param lane begins with the {@link MorselScan}, and returns its columns
 * @param rows the entities of a morsel
 */
public record Exchange(MorselScan scan, QueryPlan lane, int rows) implements Step {
    private static final int HELPERS_MAX = 7;

    /** Morsels that are cut ahead for each thread. */
    private static final int WINDOW = 4;

    @Override
    public BitSet reads() {
        return SlotBits.of(scan.entity());
    }

    @Override
    public BitSet writes() {
        return SlotBits.of(results());
    }

    private List<Slot> results() {
        return lane.columns().stream().map(QueryPlan.Column::slot).toList();
    }

    @Override
    public List<QueryPlan> subplans() {
        return List.of(lane);
    }

    @Override
    public String description() {
        return "Parallel in morsels of " + rows;
    }

    @Override
    public Operator operator(Operator input, SlotSet carried, Execution execution) {
        return new Gather(input, execution);
    }

    /** The operators of one thread. */
    private final class Lane {
        private final Execution execution;
        private final MorselQueue queue;
        private final SubqueryRun run;
        private final Batch argument;
        private final SlotSet results = new SlotSet(results());
        private @Nullable Morsel current;

        Lane(Execution execution, MorselQueue queue) {
            this.execution = execution;
            this.queue = queue;
            this.run = new SubqueryRun(lane, execution);
            this.argument = execution.batch(1);
        }

        /** The morsel that it works on, or else the next free one, or null. */
        @Nullable Morsel morsel() {
            if (current == null) {
                current = queue.claim();
                if (current != null) {
                    argument.values(scan.morsel().index())[0] = current.entities;
                    run.open(argument, 0);
                }
            }
            return current;
        }

        /** The next batch of its morsel; null when that is complete. */
        @Nullable Batch next(Morsel morsel) {
            Batch batch = run.next();
            if (batch == null) {
                current = null;
                queue.complete(morsel, null);
            }
            return batch;
        }

        /** Computes one batch ahead of the consumer; false if that has failed. */
        boolean buffer(Morsel morsel) {
            try {
                Batch batch = next(morsel);
                if (batch != null) {
                    Batch copy = execution.storage(batch.size());
                    results.copyAll(batch, copy);
                    queue.put(morsel, copy, results.bytes(copy));
                }
                return true;
            } catch (RuntimeException e) {
                queue.complete(morsel, e);
                return false;
            }
        }

        void await(long version) {
            var _ = execution.budget().account().offCpu(() -> queue.await(version));
            execution.budget().check();
        }
    }

    private final class Gather extends Operator {
        private final Operator input;
        private final Execution execution;
        private final MorselQueue queue;
        private final Lane own;
        private final Cancellation stop = new Cancellation();
        private final AtomicInteger helpers = new AtomicInteger();
        private final AtomicInteger waiting = new AtomicInteger();
        private int lanes = 1;
        private boolean hasFailed;
        private @Nullable Batch in;
        private int used;
        private boolean isScanned;

        Gather(Operator input, Execution execution) {
            this.input = input;
            this.execution = execution;
            this.queue = new MorselQueue(execution.context().clock());
            this.own = new Lane(execution, queue);
            execution.onEnd(this::stop);
        }

        private void stop() {
            stop.request();
            queue.wake();
        }

        @Override
        public void open() {
            input.open();
        }

        @Override
        public @Nullable Batch next() {
            while (true) {
                long version = queue.version();
                Batch ready = queue.poll();
                cut();
                if (ready != null) {
                    return ready;
                }
                if (queue.size() == 0) {
                    stop();
                    return null;
                }
                Morsel morsel = hasFailed ? null : own.morsel();
                if (morsel == null || queue.isFull(morsel)) {
                    own.await(version);
                } else if (!queue.isFirst(morsel)) {
                    hasFailed = !own.buffer(morsel);
                } else {
                    Batch batch = own.next(morsel);
                    if (batch != null) {
                        return batch;
                    }
                }
            }
        }

        /** Keeps the window of morsels full, and offers them to an idle CPU. */
        private void cut() {
            boolean added = false;
            while (!isScanned && queue.size() < WINDOW * lanes) {
                long[] entities = read();
                if (entities.length > 0) {
                    queue.add(entities);
                    added = true;
                }
            }
            boolean wanted =
                    added
                            && waiting.get() == 0
                            && helpers.get() < HELPERS_MAX
                            && !execution.isProfiled();
            if (wanted
                    && execution.budget().account().fork(this::help)
                    && helpers.incrementAndGet() >= lanes) {
                execution
                        .budget()
                        .reserve(MorselQueue.BUFFERED_BYTES * WINDOW * (lanes == 1 ? 2 : 1));
                lanes++;
            }
        }

        private long[] read() {
            var entities = new long[rows];
            int size = 0;
            while (size < rows) {
                if (in == null || used == in.size()) {
                    in = input.next();
                    used = 0;
                }
                if (in == null) {
                    isScanned = true;
                    return Arrays.copyOf(entities, size);
                }
                int count = Math.min(rows - size, in.size() - used);
                System.arraycopy(in.entities(scan.entity().index()), used, entities, size, count);
                used += count;
                size += count;
            }
            return entities;
        }

        /** Works on morsels until the query ends, or until other work waits for the CPU. */
        private void help(ResourceAccount account) {
            Lane helper = null;
            RuntimeException failure = null;
            try {
                helper = new Lane(execution.forHelper(account, stop), queue);
                boolean works = true;
                while (works
                        && !stop.isRequested()
                        && (helper.current != null || !account.isCpuWanted())) {
                    long version = queue.version();
                    Morsel morsel = helper.morsel();
                    if (morsel != null && !queue.isFull(morsel)) {
                        works = helper.buffer(morsel);
                    } else {
                        waiting.incrementAndGet();
                        helper.await(version);
                        waiting.decrementAndGet();
                    }
                }
            } catch (RuntimeException e) {
                failure = e;
            } catch (AssertionError e) {
                // the query would otherwise wait for this morsel until its deadline
                failure = new IllegalStateException("an assertion failed in a helper", e);
            } catch (StackOverflowError _) {
                failure =
                        CypherError.UNSUPPORTED.of(
                                "The query or one of its values is nested too deeply.");
            } finally {
                helpers.decrementAndGet();
            }
            // without a morsel, the query goes on as if this helper had not begun
            if (failure != null && helper != null && helper.current != null) {
                queue.complete(helper.current, failure);
            }
        }
    }
}
