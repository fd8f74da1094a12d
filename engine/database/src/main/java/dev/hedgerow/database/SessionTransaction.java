package dev.hedgerow.database;

import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.Program;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.QueryStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of several statements, which see its changes and become one commit. Closing the
 * transaction without {@link #commit} rolls it back, and so does a failed statement. Not
 * thread-safe.
 *
 * <p>A transaction changes either rows, or indexes and constraints.
 */
public final class SessionTransaction implements AutoCloseable {
    private final Program program;
    private final CheckedTransaction transaction;
    private boolean hasEnded;
    private boolean isRunning;

    SessionTransaction(Program program, CheckedTransaction transaction) {
        this.program = program;
        this.transaction = transaction;
    }

    /** Runs a statement without parameters; see {@link #run(String, Map)}. */
    public Result run(String cypher) {
        return run(cypher, Map.of());
    }

    /**
     * Runs a statement, and returns all its rows.
     *
     * @throws HedgerowException as {@link Session#run(String, Map)}; TRANSACTION_CONFLICT, also for
     *     a deadlock; LOCKED after a minute's wait for a lock; WRONG_STATE if the transaction has
     *     ended
     */
    public Result run(String cypher, Map<String, ? extends @Nullable Object> parameters) {
        var rows = new ArrayList<Row>();
        var bytes = new AtomicLong();
        long max = program.engine().queries().load().share();
        return stream(
                        cypher,
                        parameters,
                        row -> {
                            if (bytes.addAndGet(ValueSizes.of(row.values())) > max
                                    && transaction.committed().isEmpty()) {
                                throw HedgerowException.of(
                                        Failure.LIMIT_EXCEEDED,
                                        "The result exceeds the working memory of %,d MiB. Read it with stream(), or add a LIMIT."
                                                .formatted(max >> 20));
                            }
                            rows.add(row);
                        })
                .with(rows);
    }

    /** Streams rows like {@link Session#stream}. The consumer cannot use this transaction. */
    public Result stream(
            String cypher, Map<String, ? extends @Nullable Object> parameters, Consumer<Row> rows) {
        Objects.requireNonNull(cypher, "cypher");
        Objects.requireNonNull(rows, "rows");
        return step(() -> {
            var statement =
                    transaction.run(cypher, JavaValues.parameters(parameters), program.timeout());
            QueryStream stream = statement.stream();
            List<String> columns = stream.columns();
            QueryStream.Summary summary =
                    transaction.read(statement, page -> send(columns, page, rows));
            return new Result(
                    columns,
                    List.of(),
                    summary.counters(),
                    transaction.committed(),
                    stream.warnings(),
                    summary.plan());
        });
    }

    /** Wraps the consumer's exception, which the engine could otherwise mistake for its own. */
    private static final class ConsumerFailure extends RuntimeException {
        private final RuntimeException own;

        ConsumerFailure(RuntimeException own) {
            super(null, own, false, false);
            this.own = own;
        }
    }

    private static void send(
            List<String> columns, List<List<@Nullable Object>> page, Consumer<Row> rows) {
        for (List<@Nullable Object> values : page) {
            try {
                rows.accept(new Row(columns, values));
            } catch (RuntimeException e) {
                throw new ConsumerFailure(e);
            }
        }
    }

    /**
     * Makes the changes durable and visible, and ends the transaction.
     *
     * @return the commit; empty if the graph has not changed
     * @throws HedgerowException TRANSACTION_CONFLICT; ROWS_INVALID; WRONG_STATE if the transaction
     *     has ended
     */
    public Optional<CommitTimestamp> commit() {
        return step(() -> {
            transaction.commit(program.timeout());
            end();
            return transaction.committed();
        });
    }

    private <T> T step(Supplier<T> work) {
        requireIdle();
        if (hasEnded) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The transaction has already committed, failed or been closed. Begin a new one.");
        }
        isRunning = true;
        try {
            return program.call(work);
        } catch (ConsumerFailure e) {
            end();
            throw e.own;
        } catch (RuntimeException | Error e) {
            end();
            throw e;
        } finally {
            isRunning = false;
        }
    }

    private void requireIdle() {
        if (isRunning) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The transaction is still streaming the rows of a statement. Wait until that statement finishes.");
        }
    }

    private void end() {
        hasEnded = true;
        transaction.close();
    }

    /** Rolls the transaction back unless it has committed, and releases all locks. */
    @Override
    public void close() {
        requireIdle();
        end();
    }
}
