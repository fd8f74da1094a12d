package dev.hedgerow.bench.trees;

import java.util.List;

/** A database with branches, whose main has the empty types of the shop. */
interface Contender extends AutoCloseable {
    /**
     * An integer property that a step adds.
     *
     * @param hasDefault whether it is 0 by default, instead of optional
     */
    record Property(String type, String name, boolean hasDefault) {}

    void fork(String branch, String parent);

    void add(String branch, Property property);

    /** Returns the rows as {@code List.toString} prints them. */
    String run(String branch, Statement statement, String added, List<Integer> arguments);

    /** Ends a step, for a database that does not commit each statement. */
    default void commit(String branch) {}

    void mergeIntoMain(String branch);

    void delete(String branch);

    /** Drops all caches. Its own CPU time does not count. */
    void restart();

    /** The CPU time so far, without that of a JIT compiler. */
    long cpuNanos();

    @Override
    void close();
}
