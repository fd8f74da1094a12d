package dev.hedgerow.fleet.registry;

import dev.hedgerow.fleet.Capacity;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.InstanceSpec;
import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Encodes the rows of instances: {@code (state, epoch, incarnation, address, zone, tier, graphs,
 * bytes, memory, (label, value, ...))}. A heartbeat is stored as milliseconds since 1970.
 */
public final class InstanceRows {
    private InstanceRows() {}

    public static Optional<Instance> find(Reader reader, InstanceId id) {
        return reader.get(Keys.instance(id)).map(entry -> instance(reader, entry));
    }

    public static Instance require(Reader reader, InstanceId id) {
        return find(reader, id)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.INSTANCE_NOT_FOUND,
                                "unknown instance %s; it must register first".formatted(id)));
    }

    /** The row of the calling server, which must be the newest incarnation. */
    public static Instance current(Reader reader, Instance node) {
        Instance row = require(reader, node.id());
        if (row.epoch() != node.epoch()) {
            throw HedgerowException.of(
                    Failure.STALE_EPOCH,
                    "instance %s uses the stale epoch %d, and has since rejoined with epoch %d; stop this process"
                            .formatted(node.id(), node.epoch(), row.epoch()));
        }
        return row;
    }

    public static Page<Instance> page(Reader reader, Page.Request page) {
        return RegistryRowCodec.page(
                reader,
                Keys.INSTANCES,
                page,
                after -> Keys.instance(new InstanceId(after)),
                Keys::last,
                entry -> instance(reader, entry));
    }

    public static Instance put(Transaction tx, Instance instance) {

        tx.put(Keys.instance(instance.id()), Tuple.record(fields(instance)));

        return instance;
    }

    public static void beat(Transaction tx, InstanceId id, Instant at) {
        tx.put(Keys.beat(id), Tuple.record(List.of(at.toEpochMilli())));
    }

    private static List<Object> fields(Instance instance) {
        InstanceSpec spec = instance.spec();
        var labels = new ArrayList<String>();
        spec.labels()
                .forEach((name, value) -> {
                    labels.add(name);
                    labels.add(value);
                });
        return List.of(
                RegistryRowCodec.name(instance.state()),
                instance.epoch(),
                instance.incarnation(),
                spec.address(),
                spec.zone(),
                spec.tier(),
                spec.capacity().graphs(),
                spec.capacity().bytes(),
                spec.capacity().memoryBytes(),
                Tuple.ofAll(labels));
    }

    private static Instance instance(Reader reader, Reader.Entry entry) {
        var id = new InstanceId(Keys.last(entry.key()));
        Instant beat =
                reader.get(Keys.beat(id))
                        .map(found -> found.record(fields -> fields.number(0)))
                        .map(Instant::ofEpochMilli)
                        .orElse(Instant.EPOCH);
        return instance(entry, beat);
    }

    private static Instance instance(Reader.Entry entry, Instant beat) {
        var id = new InstanceId(Keys.last(entry.key()));
        return entry.record(fields ->
                new Instance(
                        id,
                        spec(fields),
                        RegistryRowCodec.state(InstanceState.class, fields.string(0)),
                        fields.number(1),
                        fields.string(2),
                        beat));
    }

    private static InstanceSpec spec(Tuple fields) {
        var capacity =
                new Capacity(Math.toIntExact(fields.number(6)), fields.number(7), fields.number(8));
        Tuple flat = fields.tuple(9);
        var labels = new LinkedHashMap<String, String>();
        for (int i = 0; i < flat.size(); i += 2) {
            labels.put(flat.string(i), flat.string(i + 1));
        }
        return new InstanceSpec(
                fields.string(3), fields.string(4), fields.string(5), capacity, labels);
    }
}
