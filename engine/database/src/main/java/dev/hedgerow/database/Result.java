package dev.hedgerow.database;

import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.Notification;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a statement. The result stays valid after its transaction has ended.
 *
 * @param rows empty if they were streamed
 * @param counters what the statement has created, deleted and set
 * @param commit the commit of a statement that has changed the graph outside of an explicit
 *     transaction
 * @param warnings about unknown names, hints, and what the schema makes impossible
 * @param plan the plan of {@code EXPLAIN} and {@code PROFILE}: step, details, estimate, and the
 *     measured rows and milliseconds
 */
public record Result(
        List<String> columns,
        List<Row> rows,
        Counters counters,
        Optional<CommitTimestamp> commit,
        List<Notification> warnings,
        List<List<@Nullable Object>> plan)
        implements Iterable<Row> {

    Result with(List<Row> all) {
        return new Result(columns, List.copyOf(all), counters, commit, warnings, plan);
    }

    /**
     * Returns the only row.
     *
     * @throws HedgerowException INVALID_REQUEST if there are none or several
     */
    public Row single() {
        if (rows.size() != 1) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Expected exactly one row, got %,d: use rows()".formatted(rows.size()));
        }
        return rows.getFirst();
    }

    @Override
    public Iterator<Row> iterator() {
        return rows.iterator();
    }
}
