package dev.hedgerow.database;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of a statement. The result stays valid after its transaction has ended.
 *
 * @param columns the column names, in order
 * @param rows the rows; empty if they were streamed
 * @param counters what the statement has created, deleted and set
 * @param commit the commit id of a statement that has changed the graph outside of an explicit
 *     transaction
 * @param warnings about unknown names, hints, and what the schema makes impossible
 * @param plan the plan of {@code EXPLAIN} and {@code PROFILE}, with the columns {@code step},
 *     {@code details} and {@code estimated}. A profile adds {@code rows} and {@code milliseconds}.
 */
public record Result(
        List<String> columns,
        List<Row> rows,
        Counters counters,
        Optional<String> commit,
        List<Notification> warnings,
        List<Row> plan)
        implements Iterable<Row> {

    /**
     * The updates of a statement, counted as Neo4j does.
     *
     * @param nodesCreated the number of created nodes
     * @param nodesDeleted the number of deleted nodes
     * @param relationshipsCreated the number of created relationships
     * @param relationshipsDeleted the number of deleted relationships
     * @param propertiesSet the number of assignments, including those that keep the value
     * @param labelsAdded the number of labels added to nodes
     * @param labelsRemoved the number of labels removed from nodes
     */
    public record Counters(
            long nodesCreated,
            long nodesDeleted,
            long relationshipsCreated,
            long relationshipsDeleted,
            long propertiesSet,
            long labelsAdded,
            long labelsRemoved) {}

    /**
     * A probable mistake in a statement.
     *
     * @param message the problem, for people
     * @param line the line in the statement, starting at 1
     * @param column the column in that line, starting at 1
     */
    public record Notification(String message, int line, int column) {}

    Result with(List<Row> all) {
        return new Result(columns, List.copyOf(all), counters, commit, warnings, plan);
    }

    /**
     * Returns the only row.
     *
     * @throws DatabaseException INVALID_REQUEST if there are none or several
     */
    public Row single() {
        if (rows.size() != 1) {
            throw new DatabaseException(
                    ErrorCode.INVALID_REQUEST,
                    "Expected exactly one row, got %,d: use rows()".formatted(rows.size()));
        }
        return rows.getFirst();
    }

    @Override
    public Iterator<Row> iterator() {
        return rows.iterator();
    }
}
