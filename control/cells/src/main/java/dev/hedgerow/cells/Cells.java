package dev.hedgerow.cells;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Store;

/**
 * The components with which a server takes part in its fleet. {@link #registry} and {@link
 * #placements} have rows only in the control cell.
 */
public record Cells(
        Membership membership, Placements placements, Directory directory, CatalogChanges catalog) {
    public static Cells open(
            Store store, CellNetwork network, Placements.Limits limits, Environment environment) {
        var membership = new Membership(store, network, environment);
        var placements = new Placements(limits, environment.withTime(store::time).clock());
        return new Cells(
                membership,
                placements,
                new Directory(store, membership.link(), placements),
                new CatalogChanges(store, membership.link(), placements, environment));
    }

    public CellLink link() {
        return membership.link();
    }

    public CellRegistry registry() {
        return membership.cells();
    }
}
