package dev.hedgerow.fleet.decide;

import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.InstanceSpec;
import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.fleet.Volume;
import dev.hedgerow.fleet.VolumeClaim;
import dev.hedgerow.fleet.VolumeSpace;
import dev.hedgerow.fleet.VolumeSpec;
import dev.hedgerow.fleet.VolumeState;
import dev.hedgerow.fleet.registry.FieldLimits;
import dev.hedgerow.fleet.registry.InstanceRows;
import dev.hedgerow.fleet.registry.RegistryRowCodec;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Registers instances with their volumes, records their heartbeats, and marks them as lost. */
public final class InstanceLifecycle {
    /** The disk usage is recorded again when it has changed by this part. */
    private static final int SPACE_PARTS = 200;

    private final Store store;
    private final Clock clock;

    public InstanceLifecycle(Store store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    public Instance join(InstanceId id, InstanceSpec spec, String incarnation, VolumeClaim claim) {
        FieldLimits.text("an incarnation", incarnation);
        return store.transact(tx -> {
            Instant now = RegistryRowCodec.now(clock);
            Optional<Instance> before = InstanceRows.find(tx, id);
            if (before.isPresent() && before.get().incarnation().equals(incarnation)) {
                return before.get();
            }
            Instance joined =
                    before.map(row -> again(row, spec, incarnation, now))
                            .orElseGet(() ->
                                    new Instance(
                                            id, spec, InstanceState.JOINING, 1, incarnation, now));
            attach(tx, joined, claim);
            InstanceRows.beat(tx, id, now);
            return InstanceRows.put(tx, joined);
        });
    }

    private static void attach(Transaction tx, Instance server, VolumeClaim claim) {
        var spec = new VolumeSpec(server.spec().zone(), server.spec().tier(), "local");
        Volume row =
                VolumeRows.find(tx, claim.id())
                        .orElse(
                                new Volume(
                                        claim.id(),
                                        spec,
                                        VolumeState.AVAILABLE,
                                        Optional.empty(),
                                        0));
        if (row.epoch() < claim.epoch()) {
            throw HedgerowException.of(
                    Failure.STALE_EPOCH,
                    "The store is older than its data directory, as if its files were replaced by an old copy: it records attachment number %d of the volume %s, but the directory records number %d. Put the newer store back, or use 'hedgerow backup restore' with a new directory"
                            .formatted(row.epoch(), row.id(), claim.epoch()));
        }
        InstanceId holder = row.instance().orElse(server.id());
        if (!holder.equals(server.id())) {
            if (!claim.takesOver()) {
                throw HedgerowException.of(
                        Failure.LOCKED,
                        "volume %s is attached to instance %s; replace that instance first"
                                .formatted(row.id(), holder));
            }
            InstanceRows.put(tx, InstanceRows.require(tx, holder).in(InstanceState.RETIRED));
        }
        VolumeRows.put(tx, row.attachedTo(server.id()));
        VolumeRows.space(tx, row.id(), claim.space());
    }

    private static Instance again(
            Instance before, InstanceSpec spec, String incarnation, Instant now) {
        if (before.state() == InstanceState.RETIRED) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "instance %s is retired and cannot rejoin; start the server with a new data directory to join under a new id"
                            .formatted(before.id()));
        }
        return new Instance(
                before.id(), spec, before.state(), before.epoch() + 1, incarnation, now);
    }

    public Instance ready(Instance server) {
        return store.transact(tx -> alive(tx, InstanceRows.current(tx, server)));
    }

    public Instance heartbeat(Instance server) {
        return store.transact(tx -> renew(tx, InstanceRows.current(tx, server)));
    }

    /**
     * Renews the heartbeats of the instances that this server has heard. It renews its own only if
     * no other server does.
     *
     * @param overdue the age of a heartbeat that no other server renews
     */
    public Instance heartbeat(Instance server, List<InstanceId> heard, Duration overdue) {
        return store.transact(tx -> {
            Instance row = InstanceRows.current(tx, server);
            Instant now = RegistryRowCodec.now(clock);
            heard.forEach(id -> InstanceRows.beat(tx, id, now));
            return row.state() == InstanceState.LOST || row.beat().plus(overdue).isBefore(now)
                    ? renew(tx, row)
                    : row;
        });
    }

    private Instance renew(Transaction tx, Instance row) {
        Instant now = RegistryRowCodec.now(clock);
        InstanceRows.beat(tx, row.id(), now);
        var renewed =
                new Instance(
                        row.id(), row.spec(), row.state(), row.epoch(), row.incarnation(), now);
        return row.state() == InstanceState.LOST ? alive(tx, renewed) : renewed;
    }

    private static Instance alive(Transaction tx, Instance row) {
        return switch (row.state()) {
            case READY -> row;
            case JOINING, LOST, RETIRED -> InstanceRows.put(tx, row.in(InstanceState.READY));
        };
    }

    public void retire(InstanceId id) {
        store.transact(tx -> {
            InstanceRows.find(tx, id)
                    .filter(row -> row.state() != InstanceState.RETIRED)
                    .ifPresent(row -> InstanceRows.put(tx, row.in(InstanceState.RETIRED)));
            VolumeRows.of(tx, id).forEach(volume -> VolumeRows.put(tx, volume.retired()));
            return id;
        });
    }

    public List<InstanceId> markUnresponsive(Duration silence) {
        var lost = new ArrayList<InstanceId>();
        Optional<String> after = Optional.empty();
        do {
            var request = new Page.Request(Page.Request.LIMIT_MAX, after);
            Page<Instance> page = store.transact(tx -> InstanceRows.page(tx, request));
            for (Instance instance : page.items()) {
                if (store.transact(tx -> lose(tx, instance.id(), silence))) {
                    lost.add(instance.id());
                }
            }
            after = page.next();
        } while (after.isPresent());
        return lost;
    }

    private boolean lose(Transaction tx, InstanceId id, Duration silence) {
        Instance row = InstanceRows.require(tx, id);
        boolean silent = row.beat().plus(silence).isBefore(clock.instant());
        if (!silent || !InstanceState.TRANSITIONS.allows(row.state(), InstanceState.LOST)) {
            return false;
        }
        InstanceRows.put(tx, row.in(InstanceState.LOST));
        return true;
    }

    public void reportSpace(Instance server, VolumeSpace space) {
        store.transact(tx -> {
            for (Volume volume : VolumeRows.of(tx, server.id())) {
                if (VolumeRows.space(tx, volume.id())
                        .filter(before -> isSimilar(before, space))
                        .isEmpty()) {
                    VolumeRows.space(tx, volume.id(), space);
                }
            }
            return space;
        });
    }

    /** A small difference is not worth a write on each heartbeat. */
    private static boolean isSimilar(VolumeSpace before, VolumeSpace now) {
        return before.bytes() == now.bytes()
                && Math.abs(before.freeBytes() - now.freeBytes()) < now.bytes() / SPACE_PARTS;
    }
}
