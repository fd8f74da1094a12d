package dev.hedgerow.placement;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Core;
import dev.hedgerow.moves.CellCalls;

/** The messages of moves, over the link between cells. */
record LinkCalls(CellLink link) implements CellCalls {
    public static final String METHOD = "move.message";
    private static final CellLink.Method<Integer, Boolean> REMOVED =
            new CellLink.Method<>("move.removed", Integer.class, Boolean.class);

    public static LinkCalls open(Core core) {
        core.cells().link().serve(REMOVED, cell -> isRemoved(core, cell));
        return new LinkCalls(core.cells().link());
    }

    @Override
    public byte[] call(int cell, byte[] message) {
        return link.call(cell, METHOD, message);
    }

    /** An old topology lacks new cells too, so the registry confirms it. */
    @Override
    public boolean isRemoved(int cell) {
        return link.topology().peer(cell).isEmpty() && link.call(Cell.CONTROL, REMOVED, cell);
    }

    /** Only in the control cell. */
    static boolean isRemoved(Core core, int cell) {
        return core.store().transact(tx -> core.cells().registry().require(tx, cell)).state()
                == Cell.State.REMOVED;
    }
}
