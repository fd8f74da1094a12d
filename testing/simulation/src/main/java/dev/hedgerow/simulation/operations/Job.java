package dev.hedgerow.simulation.operations;

import dev.hedgerow.operations.Target;
import java.util.List;

/**
 * The request of an operation in the simulation of operations.
 *
 * @param name unique
 * @param targets {@code x} exclusively, {@code ~x} shared
 * @param steps the number of steps
 */
record Job(String name, List<String> targets, int steps, InjectedFault trouble) {
    /** A fault during the operation. */
    enum InjectedFault {
        NONE,
        /** The first attempt fails, and the next one succeeds. */
        ONCE,
        /** Every attempt fails. */
        ALWAYS,
        /** A step takes longer than a lease lasts. */
        SLOW
    }

    static Target target(String name) {
        return name.startsWith("~")
                ? Target.shared("thing", name.substring(1))
                : Target.exclusive("thing", name);
    }

    List<Target> all() {
        return targets.stream().map(Job::target).toList();
    }
}
