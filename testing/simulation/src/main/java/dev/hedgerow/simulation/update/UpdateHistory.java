package dev.hedgerow.simulation.update;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.WorkloadStatistics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The acknowledged statements. It is outside of the simulated server. */
final class UpdateHistory {
    private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();
    private final Map<Long, Acknowledged> acknowledged = new LinkedHashMap<>();
    private long statements;

    /**
     * A statement with the response of the server.
     *
     * @param changed whether it has its own commit; otherwise the commit is the one that it read
     * @param result unknown when only a repeated request was answered
     */
    record Acknowledged(
            Statement statement,
            CommitTimestamp commit,
            boolean changed,
            Optional<List<Long>> result) {}

    WorkloadStatistics.Counts counts() {
        return counts;
    }

    long nextNumber() {
        return statements++;
    }

    /** Records a response. Repeated requests must get the commit of the first one. */
    void acknowledge(Acknowledged response) {
        Acknowledged earlier = acknowledged.putIfAbsent(response.statement().number(), response);
        if (earlier == null) {
            counts.acknowledge();
            return;
        }
        counts.replay();
        InvariantViolation.unless(
                earlier.commit().equals(response.commit()),
                "%s had the commit %s, and its repetition has %s",
                earlier.statement(),
                earlier.commit(),
                response.commit());
    }

    /** The newest acknowledged commit. */
    CommitTimestamp newest() {
        return acknowledged.values().stream()
                .map(Acknowledged::commit)
                .max(Comparator.naturalOrder())
                .orElse(CommitTimestamp.ZERO);
    }

    /**
     * All statements in the order of their commits; those without a commit follow what they read.
     */
    List<Acknowledged> inOrder() {
        var all = new ArrayList<>(acknowledged.values());
        all.sort(
                Comparator.comparing(Acknowledged::commit)
                        .thenComparingInt(each -> each.changed() ? 0 : 1));
        return all;
    }
}
