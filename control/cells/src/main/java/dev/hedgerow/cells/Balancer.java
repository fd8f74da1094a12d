package dev.hedgerow.cells;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Plans moves by the measure of the allocator: graphs in proportion to free disk space. A plan has
 * numbers, not graphs, so its size depends only on the cells.
 */
public final class Balancer {
    /**
     * Loads within this ratio count as equal, so a balanced fleet stays at rest while its disks
     * fill.
     */
    private static final double TOLERANCE = 1.1;

    private Balancer() {}

    /** So many graphs go from one cell to another. */
    public record Transfer(Cell from, Cell to, long graphs) {}

    private static final class Bin {
        final CellStatus status;
        long graphs;

        Bin(CellStatus status) {
            this.status = status;
            this.graphs = status.graphs();
        }

        double load(int more) {
            return (graphs + more) / status.weight();
        }
    }

    private static PriorityQueue<Bin> receivers(List<Bin> bins) {
        var queue = new PriorityQueue<Bin>(Comparator.comparingDouble(bin -> bin.load(1)));
        bins.stream().filter(bin -> bin.status.refusal(0).isEmpty()).forEach(queue::add);
        return queue;
    }

    private static void give(Cell from, PriorityQueue<Bin> receivers, Map<List<Cell>, Long> plan) {
        Bin to = receivers.remove();
        if (++to.graphs < to.status.tier().slots()) {
            receivers.add(to);
        }
        plan.merge(List.of(from, to.status.cell()), 1L, Long::sum);
    }

    private static List<Transfer> transfers(Map<List<Cell>, Long> plan) {
        return plan.entrySet().stream()
                .map(each ->
                        new Transfer(
                                each.getKey().getFirst(), each.getKey().getLast(), each.getValue()))
                .toList();
    }

    /**
     * Spreads graphs of a cell over the others of its tier.
     *
     * @throws HedgerowException NO_CAPACITY unless all of them fit
     */
    public static List<Transfer> drain(List<CellStatus> cells, Cell from, long graphs) {
        List<Bin> others =
                cells.stream()
                        .filter(each ->
                                each.cell().number() != from.number()
                                        && each.cell().tier().equals(from.tier()))
                        .map(Bin::new)
                        .toList();
        PriorityQueue<Bin> receivers = receivers(others);
        var plan = new LinkedHashMap<List<Cell>, Long>();
        for (long placed = 0; placed < graphs; placed++) {
            if (receivers.isEmpty()) {
                String refusals =
                        others.stream()
                                .flatMap(bin ->
                                        bin
                                                .status
                                                .refusal(0)
                                                .map(why ->
                                                        " Not %s, because %s."
                                                                .formatted(
                                                                        bin.status.cell().name(),
                                                                        why))
                                                .stream())
                                .limit(Placements.NAMED_MAX)
                                .collect(Collectors.joining());
                throw HedgerowException.of(
                        Failure.NO_CAPACITY,
                        "The cell '%s' cannot be drained: other cells of the tier '%s' can take %,d of its %,d graphs.%s Add one with 'hedgerow fleet cell create'"
                                .formatted(from.name(), from.tier(), placed, graphs, refusals));
            }
            give(from, receivers, plan);
        }
        return transfers(plan);
    }

    /** Evens out the ready cells of each tier. No cell both gives and takes. */
    public static List<Transfer> rebalance(List<CellStatus> cells) {
        var plan = new LinkedHashMap<List<Cell>, Long>();
        cells.stream()
                .filter(each ->
                        each.cell().state() == Cell.State.READY
                                && !each.isSilent()
                                && each.report().writeFailure().isEmpty())
                .map(Bin::new)
                .collect(
                        Collectors.groupingBy(
                                bin -> bin.status.cell().tier(), TreeMap::new, Collectors.toList()))
                .values()
                .forEach(tier -> rebalance(tier, plan));
        return transfers(plan);
    }

    private static void rebalance(List<Bin> bins, Map<List<Cell>, Long> plan) {
        double mean =
                bins.stream().mapToLong(bin -> bin.graphs).sum()
                        / bins.stream().mapToDouble(bin -> bin.status.weight()).sum();
        PriorityQueue<Bin> receivers =
                receivers(bins.stream().filter(bin -> bin.load(0) <= mean).toList());
        var givers = new PriorityQueue<Bin>(Comparator.comparingDouble(bin -> -bin.load(0)));
        bins.stream().filter(bin -> bin.load(0) > mean).forEach(givers::add);
        while (!givers.isEmpty()
                && !receivers.isEmpty()
                && givers.element().load(0) > TOLERANCE * receivers.element().load(1)) {
            Bin from = givers.remove();
            from.graphs--;
            givers.add(from);
            give(from.status.cell(), receivers, plan);
        }
    }
}
