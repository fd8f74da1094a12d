package dev.hedgerow.database;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of an erasure. The report names no key.
 *
 * @param graph the name of the graph
 * @param erased what was erased
 * @param removed the numbers of removed versions by kind. They can omit an interrupted attempt.
 * @param members the cluster members whose files were cleaned; empty without a cluster
 * @param remaining where the data can still be
 */
public record ErasureReport(
        String graph,
        String erased,
        Map<String, Long> removed,
        List<String> members,
        List<Copy> remaining) {
    /** The kind of {@link #removed} for erased nodes that imports and pushes may create again. */
    public static final String BANS = "bans of returning nodes";

    /** Copies the collections. */
    public ErasureReport {
        removed = Collections.unmodifiableMap(new TreeMap<>(removed));
        members = List.copyOf(members);
        remaining = List.copyOf(remaining);
    }

    /**
     * A place that an erasure does not reach.
     *
     * @param kind such as {@code backup}
     * @param detail which copy it is, for people
     */
    public record Copy(String kind, String detail) {}
}
