package dev.hedgerow.fleet;

import dev.hedgerow.fleet.decide.InstanceLifecycle;
import dev.hedgerow.fleet.registry.InstanceRows;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The instances and volumes of a cell. A registry that cannot be read is an error, never "not
 * found".
 */
public final class Fleet {
    /** The interval between two {@linkplain #heartbeat heartbeats} of an instance. */
    public static final Duration BEAT = Duration.ofSeconds(15);

    /** An instance is lost after three missed heartbeats. */
    public static final Duration SILENCE = BEAT.multipliedBy(3);

    private final Store store;
    private final Environment environment;
    private final InstanceLifecycle instanceLifecycle;

    public Fleet(Store store, Environment machine) {
        this.store = store;
        this.environment = machine.withTime(store::time);
        this.instanceLifecycle = new InstanceLifecycle(store, environment.clock());
    }

    /**
     * Writes the rows of an instance and its volume. A new incarnation raises both epochs; the same
     * one changes nothing. The instance keeps its state.
     *
     * @param incarnation chosen by each process at its start, at most 255 characters
     * @throws dev.hedgerow.kernel.HedgerowException WRONG_STATE if the instance is retired; LOCKED
     *     if another instance holds the volume; STALE_EPOCH if the store is older than the claim
     */
    public Instance join(InstanceId id, InstanceSpec spec, String incarnation, VolumeClaim volume) {
        return instanceLifecycle.join(id, spec, incarnation, volume);
    }

    /**
     * Marks the instance as serving: joining or lost becomes ready, other states stay.
     *
     * @throws dev.hedgerow.kernel.HedgerowException STALE_EPOCH if a newer incarnation has joined
     */
    public Instance ready(Instance server) {
        return instanceLifecycle.ready(server);
    }

    /**
     * Renews the heartbeat. A lost instance becomes ready again.
     *
     * @throws dev.hedgerow.kernel.HedgerowException STALE_EPOCH if a newer incarnation has joined
     */
    public Instance heartbeat(Instance server) {
        return instanceLifecycle.heartbeat(server);
    }

    /**
     * Renews the heartbeat of a server until it is closed. The leader of a cluster renews all
     * heartbeats in one transaction.
     *
     * @param heard the members that answer this server, with itself; empty unless it leads
     * @param space measures the server's disk
     * @param deposed runs once, on the heartbeat thread, when a newer incarnation has joined
     */
    public Heartbeat startHeartbeat(
            Instance server,
            Supplier<List<InstanceId>> heard,
            Supplier<VolumeSpace> space,
            Runnable deposed) {
        return new Heartbeat(this, environment, server, heard, space, deposed);
    }

    void renew(Instance server, List<InstanceId> heard) {
        var _ = instanceLifecycle.heartbeat(server, heard, SILENCE.dividedBy(2));
    }

    /** Marks every instance without a heartbeat in this time as lost. */
    public List<InstanceId> markUnresponsive(Duration silence) {
        return instanceLifecycle.markUnresponsive(silence);
    }

    /**
     * Retires a removed member permanently, with its volumes. The other members have its data. The
     * call is idempotent.
     */
    public void retire(InstanceId id) {
        instanceLifecycle.retire(id);
    }

    public Instance instance(InstanceId id) {
        return store.transact(tx -> InstanceRows.require(tx, id));
    }

    /** Returns all instances, ordered by id. */
    public Page<Instance> instances(Page.Request page) {
        return store.transact(tx -> InstanceRows.page(tx, page));
    }

    /** Returns all instances, at the reader's timestamp. */
    public Page<Instance> instances(Reader reader, Page.Request page) {
        return InstanceRows.page(reader, page);
    }

    /** Returns an instance, at the reader's timestamp. */
    public Optional<Instance> instance(Reader reader, InstanceId id) {
        return InstanceRows.find(reader, id);
    }

    void reportSpace(Instance server, VolumeSpace space) {
        instanceLifecycle.reportSpace(server, space);
    }

    /** Returns the disk usage of a volume, from its instance's start or last heartbeat. */
    public Optional<VolumeSpace> space(VolumeId id) {
        try (var now = store.snapshot()) {
            return VolumeRows.space(now, id);
        }
    }

    public Volume volume(VolumeId id) {
        return store.transact(tx -> VolumeRows.require(tx, id));
    }

    /** Returns all volumes, ordered by id. */
    public Page<Volume> volumes(Page.Request page) {
        return store.transact(tx -> VolumeRows.page(tx, page));
    }

    /** Returns all volumes, at the reader's timestamp. */
    public Page<Volume> volumes(Reader reader, Page.Request page) {
        return VolumeRows.page(reader, page);
    }

    /** Returns a volume, at the reader's timestamp. */
    public Optional<Volume> volume(Reader reader, VolumeId id) {
        return VolumeRows.find(reader, id);
    }

    /** Returns the live volumes of an instance, by index. */
    public List<Volume> volumesOf(InstanceId id) {
        return store.transact(tx -> VolumeRows.of(tx, id));
    }

    /** Finds the instances that have several volumes. */
    public List<String> discrepancies() {
        var found = new ArrayList<String>();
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
}
