package dev.hedgerow.simulation.consistency;

import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import java.util.List;
import java.util.stream.IntStream;

/** Requests of clients, their history, and its checker. A crash can end a call at any point. */
interface ConsistencyWorkload {
    Subspace ROWS = new Subspace(1002, "consistency");

    void write(Store store);

    /** Reads all rows. Returns false if the store refuses. */
    boolean read(Store store);

    /** Throws an {@link InvariantViolation} if no strictly serializable store has this history. */
    void check();

    /** The number in a row; 0 if there is none. */
    static long number(Reader reader, long row) {
        return reader.get(ROWS.key(row)).map(entry -> entry.tuple().number(0)).orElse(0L);
    }

    /** The numbers in the first rows. */
    static List<Long> numbers(Reader reader, int rows) {
        return IntStream.range(0, rows).mapToObj(row -> number(reader, row)).toList();
    }
}
