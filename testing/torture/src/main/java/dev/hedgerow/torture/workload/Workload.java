package dev.hedgerow.torture.workload;

import java.util.random.RandomGenerator;

/** Requests of one kind, and the check of what they returned. All methods are thread-safe. */
public interface Workload {
    /** Names the workload in results. */
    String name();

    /** Creates what the requests need. */
    void prepare(Endpoint server);

    /** Sends a write, and notes its outcome. */
    void write(Endpoint server, RandomGenerator random);

    /** Sends a read. Returns false if the server did not answer it. */
    boolean read(Endpoint server, RandomGenerator random);

    /** Reads everything. Returns false if the server refused it. */
    boolean readAll(Endpoint server);

    /**
     * Checks all operations, after their end.
     *
     * @throws dev.hedgerow.simulation.InvariantViolation if nothing explains what clients saw
     */
    Size check();

    /** The operations so far, for the examination of a failed run. */
    Iterable<?> operations();

    /**
     * The size of a history.
     *
     * @param unknown writes that can have taken effect or not
     */
    record Size(String name, long writes, long unknown, long reads) {
        @Override
        public String toString() {
            return "%s: %,d acknowledged writes, %,d with an unknown outcome, %,d reads"
                    .formatted(name, writes, unknown, reads);
        }
    }
}
