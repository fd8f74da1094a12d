package dev.hedgerow.cells;

import java.util.List;
import java.util.Optional;

/**
 * One store of a fleet: a server on a volume, or a Raft cluster.
 *
 * @param number never used again
 */
public record Cell(int number, String name, String tier, State state) {
    /** The number of the cell with the registry. */
    public static final int CONTROL = 0;

    /** The lifecycle of a cell. */
    public enum State {
        /** No server has used its join token. */
        JOINING,
        READY,
        /** Serves its graphs, and gets no new ones. */
        CORDONED,
        /** Other cells refuse it. */
        REMOVED
    }

    Cell in(State next) {
        return new Cell(number, name, tier, next);
    }

    /**
     * A server of a cell.
     *
     * @param url of its REST port, for other cells
     * @param volumes the ids of those that it has attached
     */
    public record Member(String instance, String url, String zone, List<String> volumes) {}

    /**
     * The resources of the member that reports, in bytes. The others store the same.
     *
     * @param queryMemory of the graphs that are loaded for queries
     */
    public record Load(long stored, long free, long disk, long queryMemory) {}

    /**
     * The heartbeat of a cell.
     *
     * @param members that are not lost, the leader first
     * @param authority certificates in PEM that its ports chain to; empty for public ones, or
     *     without TLS
     * @param started when the process of the reporting member started, in epoch milliseconds
     * @param writeFailure why that member cannot commit now
     */
    public record Report(
            List<Member> members,
            String authority,
            Load load,
            Optional<Long> started,
            Optional<String> writeFailure) {
        static final Report NONE = new Report(List.of(), "", new Load(0, 0, 0, 0));

        /** Of a cell that can commit. */
        public Report(List<Member> members, String authority, Load load) {
            this(members, authority, load, Optional.empty(), Optional.empty());
        }
    }
}
