package dev.hedgerow.fleet;

import dev.hedgerow.fleet.decide.Explanation;
import dev.hedgerow.fleet.decide.FleetFailpoints;
import dev.hedgerow.fleet.decide.InstanceLifecycle;
import dev.hedgerow.fleet.decide.PlacementAllocator;
import dev.hedgerow.fleet.decide.PlacementMover;
import dev.hedgerow.fleet.decide.PlacementRemover;
import dev.hedgerow.fleet.decide.PlacementResolver;
import dev.hedgerow.fleet.decide.VolumeLifecycle;
import dev.hedgerow.fleet.registry.InstanceRows;
import dev.hedgerow.fleet.registry.PlacementRows;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The registry of instances, volumes and placements. Each method is one transaction unless its
 * comment says otherwise. Methods with a {@link Transaction} take part in the caller's. A registry
 * that cannot be read is an error, never "not found".
 */
public final class Fleet implements AutoCloseable {
    /** The interval between two {@linkplain #heartbeat heartbeats} of an instance. */
    public static final Duration BEAT = Duration.ofSeconds(15);

    /** An instance is lost after three missed heartbeats. */
    public static final Duration SILENCE = BEAT.multipliedBy(3);

    /** After this time, the graphs of a lost instance move to others. */
    public static final Duration MOVED_AFTER = Duration.ofMinutes(5);

    private final Store store;
    private final Environment environment;
    private final List<Tier> tiers;
    private final InstanceLifecycle instanceLifecycle;
    private final VolumeLifecycle volumeLifecycle;
    private final PlacementAllocator placementAllocator;
    private final PlacementRemover placementRemover;
    private final PlacementMover placementMover;
    private final PlacementResolver placementResolver;

    /** Creates a fleet with one provider of volumes. Graphs can request the given tiers. */
    public Fleet(Store store, Environment environment, List<Tier> tiers, VolumeProvider provider) {
        this(store, environment, tiers, provider, FleetFailpoints.none());
    }

    Fleet(
            Store store,
            Environment machine,
            List<Tier> tiers,
            VolumeProvider provider,
            FleetFailpoints fleetFailpoints) {
        this.store = store;
        this.environment = machine.withTime(store::time);
        this.tiers = List.copyOf(tiers);
        this.placementResolver = new PlacementResolver();
        this.instanceLifecycle = new InstanceLifecycle(store, environment.clock());
        this.volumeLifecycle = new VolumeLifecycle(store, provider, fleetFailpoints.attach());
        this.placementAllocator = new PlacementAllocator(tiers, fleetFailpoints.allocate());
        this.placementMover = new PlacementMover(store, placementAllocator);
        this.placementRemover =
                new PlacementRemover(
                        store, environment.clock(), volumeLifecycle, fleetFailpoints.remove());
    }

    /**
     * Registers an instance, or registers it again. A new incarnation raises its epoch; the same
     * one changes nothing. The state is kept, so a cordoned instance stays cordoned.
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
        return startHeartbeat(node, () -> List.of(node.id()), _ -> {}, deposed);
    }

    /**
     * The same in a cluster, whose leader renews all heartbeats in one transaction.
     *
     * @param heard the members that answer this node, with itself; empty unless it leads
     * @param replace called at each beat for each instance that is lost for {@link #MOVED_AFTER}
     *     and has graphs
     */
    public Heartbeat startHeartbeat(
            Instance node,
            Supplier<List<InstanceId>> heard,
            Consumer<Instance> replace,
            Runnable deposed) {
        return new Heartbeat(this, environment, node, heard, replace, deposed);
    }

    void renew(Instance node, List<InstanceId> heard) {
        var _ = instanceLifecycle.heartbeat(node, heard, SILENCE.dividedBy(2));
    }

    /** Marks every instance without a heartbeat in this time as lost. */
    public List<InstanceId> markUnresponsive(Duration silence) {
        return instanceLifecycle.markUnresponsive(silence);
    }

    /** The lost instances that have graphs, and have had no heartbeat for this time. */
    List<Instance> lostWithGraphs(Duration silence) {
        var lost = new ArrayList<Instance>();
        Instant since = environment.clock().instant().minus(silence);
        Optional<String> after = Optional.empty();
        do {
            Page<Instance> page = instances(new Page.Request(Page.Request.LIMIT_MAX, after));
            for (Instance instance : page.items()) {
                if (instance.state() == InstanceState.LOST
                        && instance.beat().isBefore(since)
                        && placementMover.hasGraphs(instance.id())) {
                    lost.add(instance);
                }
            }
            after = page.next();
        } while (after.isPresent());
        return lost;
    }

    /**
     * Moves the graphs of a lost or retired instance to others, each with its subgraphs in one
     * transaction. Can be repeated. An instance that returns keeps the remaining graphs.
     *
     * @param failed called for each graph that cannot move, with the reason
     */
    public void moveGraphs(
            InstanceId from,
            Consumer<GraphId> moved,
            BiConsumer<GraphId, HedgerowException> failed) {
        placementMover.moveFrom(from, moved, failed);
    }

    /** Retires an instance permanently. Its graphs stay until {@link #moveGraphs}. Idempotent. */
    public void retire(Transaction tx, InstanceId id) {
        placementMover.retire(tx, id);
    }

    /** Retires the empty volumes of an instance, if it is retired. Idempotent. */
    public void retireVolumes(Transaction tx, InstanceId id) {
        placementMover.retireVolumes(tx, id);
    }

    /** Excludes the instance from new placements. Idempotent. */
    public Instance cordon(InstanceId id) {
        return instanceLifecycle.become(id, InstanceState.CORDONED);
    }

    /** Ends a {@link #cordon}. */
    public Instance uncordon(InstanceId id) {
        return instanceLifecycle.become(id, InstanceState.READY);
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

    /** Reserves an available volume for an instance. No other instance can attach it. */
    public Volume claim(VolumeId id, InstanceId intended) {
        return volumeLifecycle.claim(id, intended);
    }

    /**
     * Attaches a volume to this process: raises its epoch, calls the provider, and records the
     * result. Can be repeated after a crash at any point, and after each restart.
     *
     * @throws dev.hedgerow.kernel.HedgerowException STALE_EPOCH if a newer incarnation of the
     *     instance has joined, or the volume was attached again meanwhile; LOCKED if another
     *     instance or process has attached or claimed it; VOLUME_NOT_FOUND if the disk does not
     *     exist, because this method never creates one
     */
    public Volume attach(VolumeId id, Instance node) {
        return volumeLifecycle.attach(id, node);
    }

    /** Detaches a volume, in three steps like {@link #attach}. Idempotent. */
    public Volume detach(VolumeId id, Instance node) {
        return volumeLifecycle.detach(id, node);
    }

    /** Marks whether a volume is being expanded. */
    public Volume expanding(VolumeId id, boolean expanding) {
        return volumeLifecycle.expanding(id, expanding);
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

    /** The tier with this name, if graphs can request it. */
    public Optional<Tier> tier(String name) {
        return tiers.stream().filter(tier -> tier.name().equals(name)).findFirst();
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
    public InstanceVolumes volumesOf(InstanceId id) {
        return store.transact(tx -> InstanceVolumes.of(id, VolumeRows.of(tx, id)));
    }

    /** The graphs on a volume: first those with a slot, then the subgraphs. */
    public Page<Placement> graphsOn(VolumeId id, Page.Request page) {
        return store.transact(tx -> placementResolver.on(tx, id, page));
    }

    /** All placements including tombstones, ordered by graph, at the reader's timestamp. */
    public Page<Placement> placements(Reader reader, Page.Request page) {
        return placementResolver.all(reader, page);
    }

    /** The placement of a graph at the reader's timestamp, which can be a tombstone. */
    public Optional<Placement> placement(Reader reader, GraphId graph) {
        return PlacementRows.find(reader, graph)
                .map(row -> placementResolver.placement(reader, row));
    }

    /** The same as {@link #allocate(Transaction, AllocateRequest)}, in a separate transaction. */
    public Placement allocate(AllocateRequest request) {
        Placement placement = store.transact(tx -> allocate(tx, request));
        placementAllocator.committed();
        return placement;
    }

    /**
     * Places a graph. A repeated request returns the same placement.
     *
     * @throws dev.hedgerow.kernel.HedgerowException NO_CAPACITY, with the possible remedies;
     *     ALREADY_EXISTS if the graph has a placement for another owner or with other properties;
     *     WRONG_STATE if the graph was deleted; LIMIT_EXCEEDED if the parent has the maximum number
     *     of subgraphs
     */
    public Placement allocate(Transaction tx, AllocateRequest request) {
        return placementResolver.placement(tx.snapshot(), placementAllocator.allocate(tx, request));
    }

    /** Explains what {@link #allocate} would decide now. Changes nothing. */
    public Explanation explain(AllocateRequest request) {
        return store.transact(tx -> placementAllocator.explain(tx, request));
    }

    /**
     * Moves a placement to its next state. It does nothing if the placement has this state.
     *
     * @throws dev.hedgerow.kernel.HedgerowException WRONG_STATE when its state does not allow it
     */
    public Placement advance(Transaction tx, GraphId graph, PlacementState to) {
        return placementResolver.placement(
                tx.snapshot(), placementAllocator.advance(tx, graph, to));
    }

    /**
     * The volume of a graph, and the address of its instance.
     *
     * @throws dev.hedgerow.kernel.HedgerowException PLACEMENT_NOT_FOUND if it has no placement, or
     *     only a tombstone
     */
    public Placement locate(GraphId graph) {
        return store.transact(tx -> locate(tx, graph));
    }

    /** {@link #locate(GraphId)} at the reader's timestamp. */
    public Placement locate(Reader reader, GraphId graph) {
        return placementResolver.locate(reader, graph);
    }

    /** The same as {@link #deallocate(Transaction, GraphId)}, in a separate transaction. */
    public DeletionRecord deallocate(GraphId graph) {
        return store.transact(tx -> deallocate(tx, graph));
    }

    /**
     * Writes the graph's tombstone. Its slot becomes free when {@link #clear} has removed its
     * files. A repeated call returns the same record.
     *
     * @throws dev.hedgerow.kernel.HedgerowException PLACEMENT_NOT_FOUND if it never had a
     *     placement; WRONG_STATE if it has subgraphs, which the message names
     */
    public DeletionRecord deallocate(Transaction tx, GraphId graph) {
        return placementRemover.deallocate(tx, graph);
    }

    /**
     * Removes the files of a deleted graph from a volume that this process has attached, and then
     * frees its slot. Can be repeated after a crash at any point.
     *
     * @throws dev.hedgerow.kernel.HedgerowException WRONG_STATE if the graph is not deleted, or
     *     this process has not attached its volume
     */
    public DeletionRecord clear(GraphId graph) {
        return placementRemover.clear(graph);
    }

    /**
     * Whether {@link #clear} can remove the files of a graph here: there are none, or this process
     * has attached their volume.
     */
    public boolean canClear(GraphId graph) {
        try (var now = store.snapshot()) {
            return placement(now, graph)
                    .filter(each -> each.state() != PlacementState.DELETED)
                    .filter(each -> !volumeLifecycle.here().contains(each.volume()))
                    .isEmpty();
        }
    }

    /**
     * The folder of a graph on its volume.
     *
     * @throws dev.hedgerow.kernel.HedgerowException STALE_EPOCH if this process has not attached
     *     the volume, or the volume was attached again since the placement was read
     */
    public Path folder(Placement placement) {
        return volumeLifecycle.folder(placement.route(), placement.graph());
    }

    /** Releases the volumes of this process. In the registry they stay attached to the instance. */
    @Override
    public void close() {
        volumeLifecycle.close();
    }
}
