package dev.hedgerow.torture.workload;

import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/** Numbers that a cluster stores. */
public interface Registers {
    /** What became of a write. */
    enum Outcome {
        WRITTEN,
        /** Certainly not written. */
        REFUSED,
        UNKNOWN
    }

    void create(Endpoint server);

    /**
     * @param expected the write is refused if the register has another value; {@link
     *     dev.hedgerow.simulation.RegisterOperation#ANY} without a condition
     */
    Outcome write(Endpoint server, int register, long value, long expected);

    /** 0 if nothing was written yet; empty if the server refused the read. */
    OptionalLong read(Endpoint server, int register, RandomGenerator random);
}
