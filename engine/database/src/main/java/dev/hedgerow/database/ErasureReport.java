package dev.hedgerow.database;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of an erasure. The report names no key.
 *
 * @param erased what was erased
 * @param removed the numbers of removed versions by kind. They can omit an interrupted attempt.
 * @param members the nodes whose files were cleaned; empty for a node that runs alone
 * @param remaining where the data can still be
 */
public record ErasureReport(
        String graph,
        String erased,
        Map<String, Long> removed,
        List<String> members,
        List<Copy> remaining) {
    public ErasureReport {
        removed = new TreeMap<>(removed);
        members = List.copyOf(members);
        remaining = List.copyOf(remaining);
    }

    /**
     * A place that an erasure does not reach.
     *
     * @param kind such as {@code backup}
     */
    public record Copy(String kind, String detail) {}
}
