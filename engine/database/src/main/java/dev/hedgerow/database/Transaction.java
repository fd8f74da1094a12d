package dev.hedgerow.database;

import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.Program;
import dev.hedgerow.query.QueryStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
public final class Transaction implements AutoCloseable {
    private static final List<String> PLAN_COLUMNS =
            List.of("step", "details", "estimated", "rows", "milliseconds");

    private final Program program;
    private final CheckedTransaction transaction;
    private final long bytesMax;
    private boolean hasEnded;
    private boolean isRunning;

    Transaction(Program program, CheckedTransaction transaction) {
        this.program = program;
        this.transaction = transaction;
        this.bytesMax = program.engine().queries().load().share();
    }

    /** Runs a statement without parameters; see {@link #run(String, Map)}. */
    public Result run(String cypher) {
        return run(cypher, Map.of());
    }

    /**
     * Runs a statement, and returns all its rows.
     *
     * @throws DatabaseException as {@link Session#run(String, Map)}; TRANSACTION_CONFLICT, also for
     *     a deadlock; LOCKED after a minute's wait for a lock; WRONG_STATE if the transaction has
     *     ended
     */
    public Result run(String cypher, Map<String, ? extends @Nullable Object> parameters) {
        var rows = new ArrayList<Row>();
        ResultValues values = limited("The result", "Read it with stream(), or add a LIMIT.");
        return execute(cypher, parameters, () -> values, rows::add).with(rows);
    }

    /** Streams rows like {@link Session#stream}. The consumer cannot use this transaction. */
    public Result stream(
            String cypher, Map<String, ? extends @Nullable Object> parameters, Consumer<Row> rows) {
        Objects.requireNonNull(rows, "rows");
        return execute(
                cypher,
                parameters,
                () -> limited("A row", "Return its elements as separate rows."),
                rows);
    }

    /** Limits copies to the working memory, unless the statement has already committed. */
    private ResultValues limited(String subject, String hint) {
        return new ResultValues(bytes -> {
            if (bytes > bytesMax && transaction.committed().isEmpty()) {
                throw new DatabaseException(
                        ErrorCode.LIMIT_EXCEEDED,
                        "%s exceeds the working memory of %,d MiB. %s Or raise workingBytes to %,d MiB or more."
                                .formatted(
                                        subject,
                                        bytesMax >> 20,
                                        hint,
                                        Math.ceilDiv(bytes, 1 << 20)));
            }
        });
    }

    private Result execute(
            String cypher,
            Map<String, ? extends @Nullable Object> parameters,
            Supplier<ResultValues> values,
            Consumer<Row> rows) {
        Objects.requireNonNull(cypher, "cypher");
        return step(() -> {
            var statement =
                    transaction.run(cypher, JavaValues.parameters(parameters), program.timeout());
            QueryStream stream = statement.stream();
            List<String> columns = List.copyOf(stream.columns());
            QueryStream.Summary summary =
                    transaction.read(
                            statement,
                            page -> {
                                for (List<@Nullable Object> row : page) {
                                    send(() -> values.get().row(columns, row), rows);
                                }
                            });
            return result(columns, stream, summary);
        });
    }

    private static void send(Supplier<Row> row, Consumer<Row> consumer) {
        try {
            consumer.accept(ApiErrors.translate(row));
        } catch (RuntimeException e) {
            throw new ApiErrors.ConsumerFailure(e);
        }
    }

    private Result result(List<String> columns, QueryStream stream, QueryStream.Summary summary) {
        var counters = summary.counters();
        var values = new ResultValues();
        return new Result(
                columns,
                List.of(),
                new Result.Counters(
                        counters.nodesCreated(),
                        counters.nodesDeleted(),
                        counters.relationshipsCreated(),
                        counters.relationshipsDeleted(),
                        counters.propertiesSet(),
                        counters.labelsAdded(),
                        counters.labelsRemoved()),
                transaction.committed().map(Object::toString),
                stream.warnings().stream()
                        .map(each ->
                                new Result.Notification(each.message(), each.line(), each.column()))
                        .toList(),
                summary.plan().stream()
                        .map(step -> values.row(PLAN_COLUMNS.subList(0, step.size()), step))
                        .toList());
    }

    /**
     * Makes the changes durable and visible, and ends the transaction.
     *
     * @return the commit id; empty if the graph has not changed
     * @throws DatabaseException TRANSACTION_CONFLICT; ROWS_INVALID; WRONG_STATE if the transaction
     *     has ended
     */
    public Optional<String> commit() {
        return step(() -> {
            transaction.commit(program.timeout());
            end();
            return transaction.committed().map(Object::toString);
        });
    }

    private <T> T step(Supplier<T> work) {
        requireIdle();
        if (hasEnded) {
            throw new DatabaseException(
                    ErrorCode.WRONG_STATE,
                    "The transaction has already committed, failed or been closed. Begin a new one.");
        }
        isRunning = true;
        try {
            return ApiErrors.call(program, work);
        } catch (RuntimeException | Error e) {
            end();
            throw e;
        } finally {
            isRunning = false;
        }
    }

    private void requireIdle() {
        if (isRunning) {
            throw new DatabaseException(
                    ErrorCode.WRONG_STATE,
                    "The transaction is still streaming the rows of a statement. Wait until that statement finishes.");
        }
    }

    private void end() {
        hasEnded = true;
        ApiErrors.run(transaction::close);
    }

    /** Rolls the transaction back unless it has committed, and releases all locks. */
    @Override
    public void close() {
        requireIdle();
        end();
    }
}
