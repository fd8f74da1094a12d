package dev.hedgerow.fleet;

import dev.hedgerow.fleet.decide.FleetFailpoints;
import dev.hedgerow.fleet.decide.InstanceLifecycle;
import dev.hedgerow.fleet.decide.VolumeLifecycle;
import dev.hedgerow.fleet.registry.InstanceRows;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The instances and volumes of a cell. Each method is one transaction unless its comment says
 * otherwise. A registry that cannot be read is an error, never "not found".
 */
public final class Fleet implements AutoCloseable {
    /** The interval between two {@linkplain #heartbeat heartbeats} of an instance. */
    public static final Duration BEAT = Duration.ofSeconds(15);

    /** An instance is lost after three missed heartbeats. */
    public static final Duration SILENCE = BEAT.multipliedBy(3);

    private final Store store;
    private final Environment environment;

    private final InstanceLifecycle instanceLifecycle;
    private final VolumeLifecycle volumeLifecycle;

    /** Creates a fleet with one provider of volumes. */
    public Fleet(Store store, Environment environment, VolumeProvider provider) {
        this(store, environment, provider, FleetFailpoints.none());
    }

    Fleet(
            Store store,
            Environment machine,
            VolumeProvider provider,
            FleetFailpoints fleetFailpoints) {
        this.store = store;
        this.environment = machine.withTime(store::time);

        this.instanceLifecycle = new InstanceLifecycle(store, environment.clock());
        this.volumeLifecycle = new VolumeLifecycle(store, provider, fleetFailpoints.attach());
    }

    /**
     * Registers an instance, or registers it again. A new incarnation raises its epoch; the same
     * one changes nothing. The state is kept.
     *
     * @param incarnation chosen by each process at its start, at most 255 characters
     * @throws dev.hedgerow.kernel.HedgerowException WRONG_STATE if it is retired
     */
    public Instance registerInstance(InstanceId id, InstanceSpec spec, String incarnation) {
        return instanceLifecycle.register(id, spec, incarnation);
    }

    /**
     * Marks the instance as serving: joining or lost becomes ready, other states stay.
     *
     * @throws dev.hedgerow.kernel.HedgerowException STALE_EPOCH if a newer incarnation has joined
     */
    public Instance ready(Instance node) {
        return instanceLifecycle.ready(node);
    }

    /**
     * Renews the heartbeat. A lost instance becomes ready again.
     *
     * @throws dev.hedgerow.kernel.HedgerowException STALE_EPOCH if a newer incarnation has joined
     */
    public Instance heartbeat(Instance node) {
        return instanceLifecycle.heartbeat(node);
    }

    /**
     * Renews the heartbeat of a node until it is closed.
     *
     * @param deposed runs once, on the heartbeat thread, when a newer incarnation has joined
     */
    public Heartbeat startHeartbeat(Instance node, Runnable deposed) {
        return startHeartbeat(node, () -> List.of(node.id()), deposed);
    }

    /**
     * The same in a cluster, whose leader renews all heartbeats in one transaction.
     *
     * @param heard the members that answer this node, with itself; empty unless it leads
     */
    public Heartbeat startHeartbeat(
            Instance node, Supplier<List<InstanceId>> heard, Runnable deposed) {

        return new Heartbeat(this, environment, node, heard, deposed);
    }

    void renew(Instance node, List<InstanceId> heard) {
        var _ = instanceLifecycle.heartbeat(node, heard, SILENCE.dividedBy(2));
    }

    /** Marks every instance without a heartbeat in this time as lost. */
    public List<InstanceId> markUnresponsive(Duration silence) {
        return instanceLifecycle.markUnresponsive(silence);
    }

    /**
     * Retires a removed member permanently, with its volumes. The other members have its data.
     * Idempotent.
     */
    public void retire(InstanceId id) {
        instanceLifecycle.retire(id);
    }

    public Instance instance(InstanceId id) {
        return store.transact(tx -> InstanceRows.require(tx, id));
    }

    /** All instances, ordered by id. */
    public Page<Instance> instances(Page.Request page) {
        return store.transact(tx -> InstanceRows.page(tx, page));
    }

    /** All instances, at the reader's timestamp. */
    public Page<Instance> instances(Reader reader, Page.Request page) {
        return InstanceRows.page(reader, page);
    }

    /** An instance, at the reader's timestamp. */
    public Optional<Instance> instance(Reader reader, InstanceId id) {
        return InstanceRows.find(reader, id);
    }

    /**
     * Creates the volume with the provider, and then its row. Idempotent.
     *
     * @throws dev.hedgerow.kernel.HedgerowException ALREADY_EXISTS if it is registered with another
     *     specification
     */
    public Volume registerVolume(VolumeId id, VolumeSpec spec) {
        return volumeLifecycle.register(id, spec);
    }

    /**
     * Attaches a volume to this process: raises its epoch, calls the provider, and records the
     * result. Can be repeated after a crash at any point, and after each restart.
     *
     * @throws dev.hedgerow.kernel.HedgerowException STALE_EPOCH if a newer incarnation of the
     *     instance has joined, or the volume was attached again meanwhile; LOCKED if another
     *     instance or process has attached it; VOLUME_NOT_FOUND if the disk does not exist, because
     *     this method never creates one
     */
    public Volume attach(VolumeId id, Instance node) {
        return volumeLifecycle.attach(id, node);
    }

    /** Measures a volume that this process has attached, and records its space. */
    public VolumeSpace reportSpace(VolumeId id) {
        return volumeLifecycle.reportSpace(id);
    }

    /** Calls {@link #reportSpace} for every volume that this process has attached. */
    void reportSpaces() {
        volumeLifecycle.here().forEach(volumeLifecycle::reportSpace);
    }

    /** The disk usage of the volume, from its attach or the last heartbeat. */
    public Optional<VolumeSpace> space(VolumeId id) {
        try (var now = store.snapshot()) {
            return VolumeRows.space(now, id);
        }
    }

    public Volume volume(VolumeId id) {
        return store.transact(tx -> VolumeRows.require(tx, id));
    }

    /** All volumes, ordered by id. */
    public Page<Volume> volumes(Page.Request page) {
        return store.transact(tx -> VolumeRows.page(tx, page));
    }

    /** All volumes, at the reader's timestamp. */
    public Page<Volume> volumes(Reader reader, Page.Request page) {
        return VolumeRows.page(reader, page);
    }

    /** A volume, at the reader's timestamp. */
    public Optional<Volume> volume(Reader reader, VolumeId id) {
        return VolumeRows.find(reader, id);
    }

    /** The live volumes of an instance, by index. */
    public List<Volume> volumesOf(InstanceId id) {
        return store.transact(tx -> VolumeRows.of(tx, id));
    }

    /**
     * The folder of a volume.
     *
     * @throws dev.hedgerow.kernel.HedgerowException STALE_EPOCH unless this process has attached it
     *     under the epoch of this row
     */
    public Path folder(Volume volume) {
        return volumeLifecycle.folder(volume);
    }

    /** Releases the volumes of this process. In the registry they stay attached to the instance. */
    @Override
    public void close() {
        volumeLifecycle.close();
    }

    /**
     * Compares the rows with the manifests of the volumes that this process has attached, and finds
     * instances with several.
     */
    public List<String> discrepancies() {
        var found = new ArrayList<>(volumeLifecycle.discrepancies());
        for (Instance instance : instances(Page.Request.first(Page.Request.LIMIT_MAX)).items()) {
            List<Volume> own = volumesOf(instance.id());
            if (own.size() > 1) {
                found.add(
                        "The instance %s has several volumes: %s"
                                .formatted(instance.id(), own.stream().map(Volume::id).toList()));
            }
        }
        return found;
    }

    /**
     * Retires the previous holder of a volume, and frees it for {@link #attach}. Only for a store
     * that is on that volume: no other instance can then have it open. Idempotent.
     */
    public void takeOver(VolumeId volume, InstanceId successor) {
        instanceLifecycle.takeOver(volume, successor);
    }
}
