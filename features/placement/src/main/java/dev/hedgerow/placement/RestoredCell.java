package dev.hedgerow.placement;

import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Topology;
import dev.hedgerow.core.Core;
import dev.hedgerow.database.host.GraphDeletion;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Custody;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * Before a cell serves from a backup, it gives up the graphs that other cells have received since.
 * The higher epoch wins.
 */
final class RestoredCell {
    private static final System.Logger LOG = System.getLogger(RestoredCell.class.getName());
    private static final CellLink.Method<Integer, Claims> CLAIMS =
            new CellLink.Method<>("move.claims", Integer.class, Claims.class);
    private static final int PAGE = 1_000;

    /** The epoch of a graph that has never moved as a root. */
    static final long UNMOVED = 0;

    private final Core core;
    private final Moves moves;
    private final GraphDeletion deletion;
    private final CellLink link;
    private final DeletedGraphs catalog;

    record Claim(List<String> graphs, long epoch) {}

    /**
     * @param owned by the cell that answers, and known to the one that asks
     * @param retained copies of what has moved to the one that asks
     */
    record Claims(List<Claim> owned, List<Claim> retained) {}

    RestoredCell(Core core, Moves moves, GraphDeletion deletion) {
        this.core = core;
        this.moves = moves;
        this.deletion = deletion;
        catalog = new DeletedGraphs(core.store(), core.graphs());
        link = core.cells().link();
        link.serve(CLAIMS, this::answer);
    }

    private Claims answer(int cell) {
        var claims = new Claims(new ArrayList<>(), new ArrayList<>());
        try (var now = core.store().snapshot()) {
            for (Custody row : Moves.custodies(now)) {
                var claim = new Claim(row.graphs(), row.epoch());
                if (row.state().isOwner() && Moves.copies(now, row.root()).contains(cell)) {
                    claims.owned().add(claim);
                } else if (row.state() == Custody.State.RETAINED && row.peer() == cell) {
                    claims.retained().add(claim);
                }
            }
            // subgraphs that have stayed behind when their parent moved on
            Moves.unclaimed(now, cell).stream()
                    .filter(graph -> new GraphCargo(core).exists(now, graph))
                    .forEach(graph -> claims.owned().add(new Claim(List.of(graph), UNMOVED)));
        }
        return claims;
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
        List<Placement> rows =
                core
                        .store()
                        .transact(tx ->
                                catalog.stored(tx.snapshot(), "")
                                        .map(each -> each.entry().id())
                                        .toList())
                        .stream()
                        .gather(Gatherers.windowFixed(PAGE))
                        .flatMap(page -> core.cells().directory().read(page).stream())
                        .toList();
        rows.stream()
                .filter(row ->
                        silent.contains(row.cell())
                                || (row.cell() != link.self()
                                        && row.state() == Placement.State.MOVING))
                .findFirst()
                .ifPresent(row -> {
                    throw HedgerowException.of(
                            Failure.UNAVAILABLE,
                            ("The graph '%s' has moved out of this cell since the backup, and cell %d has not"
                                            + " confirmed that it holds the graph. Restart this server when that cell is reachable")
                                    .formatted(row.name(), row.cell()));
                });

        follow(rows.stream().filter(this::isNewer).toList());
    }

    /**
     * The registry can be from an even older backup. A spare name is left by an interrupted start.
     */
    private boolean isNewer(Placement row) {
        return row.changed() > catalog.changed(row.graph()).toEpochMilli()
                || core.graphs().lastEntry(row.graph()).name().equals(spareName(row.graph()));
    }

    /** Empty unless the graph can be undeleted here. */
    private Optional<CatalogEntry> deleted(Reader reader, GraphId graph) {
        return catalog.isOwned(reader, graph)
                ? catalog.find(reader, core.graphs().lastEntry(graph))
                        .map(DeletedGraphs.DeletedGraph::entry)
                : Optional.empty();
    }

    private void undelete(Transaction tx, GraphId graph) {
        deleted(tx, graph).ifPresent(entry -> deletion.undelete(tx, entry, spareName(graph)));
    }

    private List<Claim> claims(Topology.Peer peer, Set<Integer> silent) {
        try {
            Claims claims = link.call(peer.number(), CLAIMS, link.self());
            claims.retained().stream()
                    .filter(claim -> !RetainedCopies.hasReceived(core.store(), claim))
                    .forEach(claim -> salvage(peer, claim));
            return claims.owned();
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
                        .filter(graph ->
                                core.graphs().find(new GraphId(graph)).isPresent()
                                        || core.store()
                                                .transact(tx -> deleted(tx, new GraphId(graph)))
                                                .isPresent())
                        .toList();
        if (here.contains(claim.graphs().getFirst())) {
            core.store()
                    .transact(tx -> {
                        moves.disown(
                                tx,
                                here,
                                claim.epoch(),
                                owner,
                                graph -> {
                                    undelete(tx, new GraphId(graph));
                                    new GraphCargo(core).cancelWork(tx, graph);
                                });
                        return here;
                    });
        }
    }

    private void salvage(Topology.Peer peer, Claim claim) {
        LOG.log(
                System.Logger.Level.WARNING,
                "The backup lacks the graphs {0}. The cell {1} writes its copy to its archive location",
                claim.graphs(),
                peer.name());
        try {
            var _ = link.call(peer.number(), RetainedCopies.SALVAGE, claim.graphs().getFirst());
        } catch (HedgerowException _) {
            // that cell does it before it drops the copy
        }
    }

    /**
     * Repeats the deletions and renames since the backup, because other cells can have taken the
     * names.
     */
    private void follow(List<Placement> rows) {
        for (Placement row : rows) {
            if (row.state() == Placement.State.FREED) {
                core.graphs().find(row.graph()).ifPresent(_ -> keep(row));
                continue;
            }
            core.store()
                    .transact(tx -> {
                        if (row.state().isLive()) {
                            undelete(tx, row.graph());
                        } else {
                            deletion.repeat(
                                    tx,
                                    core.graphs().lastEntry(row.graph()),
                                    row.state() == Placement.State.PURGED);
                        }
                        return row;
                    });
        }
        List<Placement> renamed =
                rows.stream()
                        .filter(row ->
                                row.state().isLive()
                                        && !core.graphs()
                                                .entry(row.graph())
                                                .name()
                                                .equals(row.name()))
                        .toList();
        // two graphs can have swapped their names
        renamed.forEach(row -> giveSpareName(row.graph()));
        renamed.forEach(row -> core.graphs().rename(row.graph(), row.name()));
    }

    /** This can be the last copy. Its name is free in the registry, so it must not answer to it. */
    private void keep(Placement freed) {
        giveSpareName(freed.graph());
        LOG.log(
                System.Logger.Level.WARNING,
                "The backup has the missing graph {0} of the tenant {1}, now named {2}. Run ''hedgerow fleet reconcile'', then rename it",
                freed.name(),
                freed.tenant(),
                spareName(freed.graph()));
    }

    private static String spareName(GraphId graph) {
        return "restored/" + graph;
    }

    private void giveSpareName(GraphId graph) {
        if (!core.graphs().entry(graph).name().equals(spareName(graph))) {
            core.graphs().rename(graph, spareName(graph));
        }
    }
}
