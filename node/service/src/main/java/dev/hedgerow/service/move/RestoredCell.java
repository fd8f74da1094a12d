package dev.hedgerow.service.move;

import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Topology;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * Before a cell serves from a backup, it gives up the graphs that other cells have received since.
 * The higher epoch wins.
 */
public final class RestoredCell {
    private static final System.Logger LOG = System.getLogger(RestoredCell.class.getName());
    private static final CellLink.Method<Integer, Claims> CLAIMS =
            new CellLink.Method<>("move.claims", Integer.class, Claims.class);
    private static final int PAGE = 1_000;

    private final ServiceDependencies parts;
    private final Moves moves;
    private final CellLink link;

    record Claim(List<String> graphs, long epoch) {}

    /** The graphs that a cell owns, and that the asking cell has had. */
    record Claims(List<Claim> all) {}

    public RestoredCell(ServiceDependencies parts, Moves moves) {
        this.parts = parts;
        this.moves = moves;
        link = parts.cells().link();
        link.serve(
                CLAIMS,
                cell -> {
                    try (var now = parts.store().snapshot()) {
                        return new Claims(
                                Moves.custodies(now).stream()
                                        .filter(row ->
                                                row.state().isOwner()
                                                        && Moves.copies(now, row.root())
                                                                .contains(cell))
                                        .map(row -> new Claim(row.graphs(), row.epoch()))
                                        .toList());
                    }
                });
    }

    /**
     * The control cell has no newer registry to ask, and must be able to start first, so it only
     * warns about silent cells.
     *
     * @throws HedgerowException UNAVAILABLE without the control cell, or without a cell that the
     *     registry names for one of the graphs
     */
    public void reconcile() {
        var silent = new HashSet<Integer>();
        for (Topology.Peer peer : link.refresh().peers()) {
            if (peer.number() != link.self()) {
                claims(peer, silent).forEach(claim -> giveUp(claim, peer.number()));
            }
        }
        if (link.isControl()) {
            return;
        }
        parts.store().transact(tx -> parts.graphs().all(tx.snapshot()).toList()).stream()
                .gather(Gatherers.windowFixed(PAGE))
                .flatMap(page -> parts.cells().directory().read(page).stream())
                .filter(row ->
                        silent.contains(row.cell())
                                || (row.cell() != link.self()
                                        && row.state() == Placement.State.MOVING))
                .findFirst()
                .ifPresent(row -> {
                    throw HedgerowException.of(
                            Failure.UNAVAILABLE,
                            "The graph '%s' has left this cell since the backup, and cell %d does not confirm that it has it. Start this node again when that cell answers"
                                    .formatted(row.name(), row.cell()));
                });
    }

    private List<Claim> claims(Topology.Peer peer, Set<Integer> silent) {
        try {
            return link.call(peer.number(), CLAIMS, link.self()).all();
        } catch (HedgerowException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The cell {0} may have graphs of this backup; run ''hedgerow fleet reconcile''. {1}",
                    peer.name(),
                    e.getMessage());
            silent.add(peer.number());
            return List.of();
        }
    }

    private void giveUp(Claim claim, int owner) {
        List<String> here =
                claim.graphs().stream()
                        .filter(graph -> parts.graphs().find(new GraphId(graph)).isPresent())
                        .toList();
        if (here.contains(claim.graphs().getFirst())) {
            parts.store()
                    .transact(tx -> {
                        moves.disown(
                                tx,
                                here,
                                claim.epoch(),
                                owner,
                                graph -> new GraphCargo(parts).cancelWork(tx, graph));
                        return here;
                    });
        }
    }
}
