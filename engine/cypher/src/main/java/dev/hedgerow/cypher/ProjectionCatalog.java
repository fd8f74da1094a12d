package dev.hedgerow.cypher;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The named copies of a graph's topology that one caller keeps between statements, for one branch
 * or other view. They are in memory only, and the host decides when they end. Its methods can
 * block, and throw {@link dev.hedgerow.kernel.HedgerowException} to refuse. Thread-safe.
 */
public interface ProjectionCatalog {
    /** An immutable projection, into which the host does not look. */
    interface Content {
        long bytes();
    }

    /**
     * A projection in the catalog.
     *
     * @param version that it was copied from
     */
    record Entry(String name, GraphHistory.Version version, Instant created, Content content) {}

    /**
     * An algorithm that runs on a projection.
     *
     * @param id chosen by the caller
     */
    record Job(String id, String procedure, Instant started) {}

    /** The address of the graph and view. */
    String database();

    /**
     * Returns false if the name is taken.
     *
     * @throws dev.hedgerow.kernel.HedgerowException LIMIT_EXCEEDED
     */
    boolean add(Entry entry);

    Optional<Entry> find(String name);

    /** Ordered by name. */
    List<Entry> list();

    Optional<Entry> drop(String name);

    /**
     * Runs a job, during which the projection counts even if it is dropped. Empty without one of
     * the name.
     */
    <T> Optional<T> run(String name, Job job, Function<Entry, T> work);

    /** The running jobs, the oldest first. */
    List<Job> jobs();
}
