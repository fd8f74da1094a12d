package dev.hedgerow.simulation.lease;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulation.RegisterOperation;
import dev.hedgerow.simulation.WorkloadStatistics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operations of all clients, in the order in which they returned. */
final class RegisterHistory {
    private final List<RegisterOperation> operations = new ArrayList<>();

    /** The writes that have not returned, by value. Reads can see them already. */
    private final Map<Long, RegisterOperation> open = new LinkedHashMap<>();

    private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();
    private Optional<InstanceId> writer = Optional.empty();
    private long events;
    private long values;

    /** The number of a call or a return. */
    long event() {
        return ++events;
    }

    /** A value that no other write has. */
    long value() {
        return ++values;
    }

    /** Adds a write whose outcome is unknown until {@link #add} is called. */
    void begin(RegisterOperation write) {
        open.put(write.value(), write);
    }

    void add(RegisterOperation operation) {
        operations.add(operation);
        if (operation.isWrite()) {
            open.remove(operation.value());
        }
        if (operation.end() == RegisterOperation.NEVER) {
            counts.lose();
        } else if (operation.isWrite()) {
            counts.acknowledge();
        } else {
            counts.recover(1);
        }
    }

    /** The server that acknowledged the newest write. */
    Optional<InstanceId> writer() {
        return writer;
    }

    void writer(InstanceId server) {
        writer = Optional.of(server);
    }

    List<RegisterOperation> operations() {
        var all = new ArrayList<>(operations);
        all.addAll(open.values());
        return all;
    }

    /**
     * Acknowledged writes, unknown writes, refused reads, and as recovered the successful reads.
     */
    WorkloadStatistics.Counts counts() {
        return counts;
    }
}
