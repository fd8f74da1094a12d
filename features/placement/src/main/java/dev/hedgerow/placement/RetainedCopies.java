package dev.hedgerow.placement;

import dev.hedgerow.archives.CellBackup;
import dev.hedgerow.archives.GraphBackup;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.core.Core;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.moves.Custody;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.store.Store;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Decides when the source of a move drops its copy. If the destination has lost the graph, the copy
 * is the last one, and becomes a backup first. So does the staged copy of a lost source.
 */
final class RetainedCopies {
    static final CellLink.Method<String, Boolean> SALVAGE =
            new CellLink.Method<>("move.salvage", String.class, Boolean.class);
    private static final CellLink.Method<RestoredCell.Claim, Boolean> RECEIVED =
            new CellLink.Method<>("move.received", RestoredCell.Claim.class, Boolean.class);
    private static final System.Logger LOG = System.getLogger(RetainedCopies.class.getName());

    private final Core core;
    private final GraphBackup backup;
    private final CellLink link;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private final ReentrantLock writing = new ReentrantLock();

    RetainedCopies(Core core, GraphBackup backup) {
        this.core = core;
        this.backup = backup;
        link = core.cells().link();
        link.serve(RECEIVED, claim -> hasReceived(core.store(), claim));
        link.serve(
                SALVAGE,
                root ->
                        core.store()
                                .transact(tx -> Moves.custody(tx, root))
                                .filter(row -> row.state() == Custody.State.RETAINED)
                                .filter(this::salvage)
                                .isPresent());
    }

    static boolean hasReceived(Store store, RestoredCell.Claim claim) {
        String root = claim.graphs().getFirst();
        return store.transact(tx ->
                Moves.custody(tx, root)
                        .map(row ->
                                row.epoch() > claim.epoch()
                                        || (row.epoch() == claim.epoch() && row.state().isOwner()))
                        .orElse(claim.epoch() == RestoredCell.UNMOVED));
    }

    public boolean mayDrop(Custody row) {
        boolean isRemoved = link.topology().peer(row.peer()).isEmpty();
        if (!isRemoved
                && link.call(
                        row.peer(), RECEIVED, new RestoredCell.Claim(row.graphs(), row.epoch()))) {
            return CellBackup.covers(link, row.peer(), row.since());
        }
        return salvage(row);
    }

    /** Returns whether the copy is no longer the last one, or the graph was purged. */
    private boolean salvage(Custody row) {
        if (core.cells().directory().read(List.of(new GraphId(row.root()))).stream()
                .anyMatch(now ->
                        now.state() == Placement.State.PURGED
                                || (now.epoch() > row.epoch() && now.cell() != row.peer()))) {
            return true;
        }
        if (reported.add(row.root())) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cell {0} has lost the graphs {1}. This cell keeps their state before the move until it is in archive-location, for ''hedgerow backup restore --graph''",
                    row.peer(),
                    row.graphs());
        }
        if (core.egress().archive().address().isEmpty() || !writing.tryLock()) {
            return false;
        }
        try {
            row.graphs()
                    .forEach(graph ->
                            backup.write(
                                    core.graphs().lastEntry(new GraphId(graph)),
                                    row.since(),
                                    true,
                                    _ -> {}));
            return true;
        } finally {
            writing.unlock();
        }
    }
}
