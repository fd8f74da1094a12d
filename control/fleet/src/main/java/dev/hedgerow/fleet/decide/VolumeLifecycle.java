package dev.hedgerow.fleet.decide;

import dev.hedgerow.fleet.Attachment;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.Volume;
import dev.hedgerow.fleet.VolumeDescription;
import dev.hedgerow.fleet.VolumeProvider;
import dev.hedgerow.fleet.VolumeSpace;
import dev.hedgerow.fleet.VolumeSpec;
import dev.hedgerow.fleet.VolumeState;
import dev.hedgerow.fleet.registry.InstanceRows;
import dev.hedgerow.fleet.registry.RegistryRowCodec;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Attaches volumes. The registry and the provider cannot change in one transaction: the registry
 * raises the epoch, then the provider acts, then the registry records the result. After a failure
 * in between, the same instance begins again with the next epoch.
 */
public final class VolumeLifecycle {
    /** The disk usage is recorded again when it has changed by this part. */
    private static final int SPACE_PARTS = 200;

    private final Store store;
    private final VolumeProvider provider;
    private final Failpoints<FleetFailpoints.Attach> steps;

    /** The volumes that this process has attached. */
    private final Map<VolumeId, Attachment> here = new ConcurrentHashMap<>();

    public VolumeLifecycle(
            Store store, VolumeProvider provider, Failpoints<FleetFailpoints.Attach> steps) {
        this.store = store;
        this.provider = provider;
        this.steps = steps;
    }

    public Volume register(VolumeId id, VolumeSpec spec) {
        if (!spec.provider().equals(provider.name())) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "volume %s is of provider '%s'; this fleet has '%s'"
                            .formatted(id, spec.provider(), provider.name()));
        }
        // a disk without a row is harmless, but a row without its disk would look like lost
        // data
        if (store.transact(tx -> VolumeRows.find(tx, id)).isEmpty()) {
            provider.create(id);
        }
        return store.transact(tx ->
                VolumeRows.find(tx, id)
                        .map(row -> same(row, spec))
                        .orElseGet(() -> VolumeRows.put(tx, fresh(id, spec))));
    }

    private static Volume same(Volume row, VolumeSpec spec) {
        if (!row.spec().equals(spec)) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "volume %s is registered as %s, not as %s"
                            .formatted(row.id(), row.spec(), spec));
        }
        return row;
    }

    private static Volume fresh(VolumeId id, VolumeSpec spec) {
        return new Volume(id, spec, VolumeState.AVAILABLE, Optional.empty(), 0);
    }

    public Volume attach(VolumeId id, Instance node) {
        Volume raised = store.transact(tx -> raise(tx, id, node));
        steps.reached(FleetFailpoints.Attach.EPOCH_RAISED);
        Attachment attachment = provider.attach(id, node.id(), raised.epoch());
        VolumeSpace space = provider.space(id);
        steps.reached(FleetFailpoints.Attach.PROVIDER_ATTACHED);
        Volume attached =
                store.transact(tx -> {
                    Volume row = requireOwn(VolumeRows.require(tx, id), raised);
                    VolumeRows.space(tx, id, space);
                    return row.state() == VolumeState.ATTACHED
                            ? row
                            : VolumeRows.put(tx, row.attached());
                });
        steps.reached(FleetFailpoints.Attach.RECORDED);
        here.put(id, attachment);
        return attached;
    }

    private static Volume raise(Transaction tx, VolumeId id, Instance node) {
        InstanceRows.current(tx, node);
        Volume row = VolumeRows.require(tx, id);
        refuseOthers(row, node.id());
        return VolumeRows.put(tx, row.attaching(node.id()));
    }

    private static void refuseOthers(Volume row, InstanceId by) {
        row.instance()
                .filter(holder -> !holder.equals(by))
                .ifPresent(holder -> {
                    throw HedgerowException.of(
                            Failure.LOCKED,
                            "volume %s is %s, by instance %s; replace that instance first"
                                    .formatted(
                                            row.id(), RegistryRowCodec.name(row.state()), holder));
                });
    }

    private static Volume requireOwn(Volume row, Volume raised) {
        if (row.epoch() != raised.epoch()) {
            throw HedgerowException.of(
                    Failure.STALE_EPOCH,
                    ("volume %s was attached under epoch %d, but its "
                                    + "epoch is %d now; attach it again")
                            .formatted(row.id(), raised.epoch(), row.epoch()));
        }
        return row;
    }

    public VolumeSpace reportSpace(VolumeId id) {
        VolumeSpace space = provider.space(id);
        return store.transact(tx -> {
            VolumeRows.require(tx, id);
            if (VolumeRows.space(tx, id).filter(before -> isSimilar(before, space)).isEmpty()) {
                VolumeRows.space(tx, id, space);
            }
            return space;
        });
    }

    /** A small difference is not worth a write on each heartbeat. */
    private static boolean isSimilar(VolumeSpace before, VolumeSpace now) {
        return before.bytes() == now.bytes()
                && Math.abs(before.freeBytes() - now.freeBytes()) < now.bytes() / SPACE_PARTS;
    }

    /** The volume, if this process has attached it. */
    Optional<Attachment> here(VolumeId id) {
        return Optional.ofNullable(here.get(id));
    }

    public List<String> discrepancies() {
        var found = new ArrayList<String>();
        for (VolumeId id : here()) {
            Volume row = store.transact(tx -> VolumeRows.require(tx, id));
            try {
                VolumeDescription disk = provider.describe(id);
                if (disk.epoch() != row.epoch() || !disk.instance().equals(row.instance())) {
                    found.add(
                            "The manifest of %s has the epoch %d, and its row %d: restart its node"
                                    .formatted(id, disk.epoch(), row.epoch()));
                }
            } catch (HedgerowException e) {
                found.add(String.valueOf(e.getMessage()));
            }
        }
        return found;
    }

    public List<VolumeId> here() {
        return here.keySet().stream().sorted().toList();
    }

    public Path folder(Volume volume) {
        return here(volume.id())
                .filter(attachment -> attachment.epoch() == volume.epoch())
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.STALE_EPOCH,
                                "volume %s is not attached here under epoch %d; attach it again"
                                        .formatted(volume.id(), volume.epoch())))
                .root();
    }

    public void close() {
        here.clear();
        provider.close();
    }
}
