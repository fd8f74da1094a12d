package dev.hedgerow.server.runtime;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellNetwork;
import dev.hedgerow.cells.Cells;
import dev.hedgerow.cells.Intent;
import dev.hedgerow.cells.Membership;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Placements;
import dev.hedgerow.cluster.ClusterSetup;
import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.database.host.Identity;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.server.runtime.CellOptions.Role;
import dev.hedgerow.store.Store;
import java.util.Optional;
import java.util.stream.Gatherers;

/**
 * Decides which cell of which fleet a store is, before anything runs on it. A backup has the key of
 * its cell, so only the operator knows whether a restored store should take that place.
 */
record CellStart(
        ServerConfiguration configuration,
        Store store,
        CellNetwork network,
        Environment environment) {
    private static final int SUBGRAPHS_MAX = 100;
    private static final int BATCH = 500;

    /** Closes the store if it must not run. */
    Cells open(Identity identity, boolean isRestored) {
        try {
            CellOptions options = configuration.cell();
            options.token()
                    .ifPresent(
                            token -> Membership.join(store, network, token, identity.instance()));
            if (options.isOnVolume()) {
                VolumeStart.requireCell(store, identity.volume());
            }
            if (options.role().equals(Optional.of(Role.CELL)) && Membership.hasLeft(store)) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "%s has already run as a copy and cannot rejoin its fleet: restore the backup again"
                                .formatted(configuration.data()));
            }
            Cells found = open();
            boolean isInFleet = found.link().refresh().isDistributed();
            if (isInFleet && !isRestored && found.link().isControl()) {
                found.membership().askCells();
            }
            if (options.role().equals(Optional.of(Role.COPY)) && (isInFleet || isRestored)) {
                return asCopy(found, isRestored);
            }
            if (isInFleet && isRestored) {
                return asCell(found, identity);
            }
            if (isRestored
                    && options.role().isEmpty()
                    && configuration.egress().archive().address().isPresent()) {
                throw HedgerowException.of(
                        Failure.INVALID_CONFIGURATION,
                        "%s was restored from a backup, and would delete files in the archive location that the original server can need. Add '--restore-as copy' to only read them, or '--restore-as cell' if it replaces that server"
                                .formatted(configuration.data()));
            }
            found.link()
                    .removal()
                    .ifPresent(removal -> {
                        throw HedgerowException.of(
                                Failure.WRONG_STATE,
                                removal.getMessage()
                                        + ". To read its graphs: "
                                        + ShellWords.of(
                                                "hedgerow up --restore-as copy --data",
                                                configuration.data()));
                    });
            return found;
        } catch (HedgerowException e) {
            store.close();
            throw e;
        }
    }

    private Cells open() {
        Quotas quotas = configuration.quotas();
        return Cells.open(
                store,
                network,
                new Placements.Limits(
                        quotas.tenant().graphs(), quotas.token().graphs(), SUBGRAPHS_MAX),
                environment);
    }

    private Cells asCell(Cells found, Identity identity) {
        if (configuration.cell().role().isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "%s was restored from a cell of a fleet. Add '--restore-as copy' to run it standalone, or '--restore-as cell' to replace that cell and lose its later commits"
                            .formatted(configuration.data()));
        }
        found.membership().succeed(identity.instance());
        return open();
    }

    private Cells asCopy(Cells found, boolean isRestored) {
        if (!isRestored && found.link().removal().isEmpty()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s belongs to an active cell and was not restored from a backup: start it without --restore-as"
                            .formatted(configuration.data()));
        }
        if (!isRestored && ClusterSetup.isMember(configuration.data())) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot run %s as a copy: it belongs to a cluster member. Create the copy with 'hedgerow cluster recover'"
                            .formatted(configuration.data()));
        }
        Membership.leave(store);
        Cells alone = open();
        var catalog = new DeletedGraphs(store, new Graphs(store, environment));
        store
                .transact(tx -> catalog.stored(tx.snapshot(), "").map(CellStart::copy).toList())
                .stream()
                .gather(Gatherers.windowFixed(BATCH))
                .forEach(batch ->
                        store.transact(tx ->
                                batch.stream()
                                        .map(copy ->
                                                alone.placements()
                                                        .adopt(tx, Optional.empty(), copy))
                                        .toList()));
        return alone;
    }

    private static Placements.Copy copy(DeletedGraphs.Stored graph) {
        var entry = graph.entry();
        var state = graph.isDeleted() ? Placement.State.DELETED : Placement.State.ACTIVE;
        return new Placements.Copy(
                new Intent(
                        entry.id(),
                        entry.tenant(),
                        entry.actor(),
                        entry.name(),
                        state,
                        Optional.empty()),
                Cell.CONTROL,
                1);
    }
}
