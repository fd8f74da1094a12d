package dev.hedgerow.cells;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A cell with its last heartbeat.
 *
 * @param graphs its taken slots, with those of deleted and arriving graphs
 * @param heard empty before its first heartbeat
 * @param isSilent whether heartbeats are missing, which does not prove that it has stopped
 */
public record CellStatus(
        Cell cell,
        Tier tier,
        Cell.Report report,
        long graphs,
        Optional<Instant> heard,
        boolean isSilent) {
    /** What must stay free on the disk of a cell that takes a graph. */
    static final long RESERVE_BYTES = 128L << 20;

    public List<String> zones() {
        return report.members().stream().map(Cell.Member::zone).distinct().sorted().toList();
    }

    /**
     * Its fair share of graphs, relative to the other cells of its tier: the free GiB of its disk.
     */
    double weight() {
        return Math.max(1, report.load().free()) / (double) (1 << 30);
    }

    /** Why it cannot take a graph of this size, and what would help; empty if it can. */
    public Optional<String> refusal(long bytes) {
        if (cell.state() != Cell.State.READY) {
            return Optional.of(
                    "it is "
                            + Rows.word(cell.state())
                            + (cell.state() == Cell.State.CORDONED ? ": uncordon it" : ""));
        }
        if (isSilent) {
            return Optional.of("it sends no heartbeat: start its servers");
        }
        if (graphs >= tier.slots()) {
            return Optional.of(
                    "all its %,d slots are taken: purge graphs, or raise the slots of its tier"
                            .formatted(tier.slots()));
        }
        long free = report.load().free();
        return free < RESERVE_BYTES + bytes
                ? Optional.of(
                        "%,d MiB of its disk are free, and it needs %,d: free or grow the disk"
                                .formatted(free >> 20, (RESERVE_BYTES + bytes) >> 20))
                : report.writeFailure().map("it cannot commit (%s)"::formatted);
    }
}
