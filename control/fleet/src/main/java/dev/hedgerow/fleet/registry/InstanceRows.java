package dev.hedgerow.fleet.registry;

import dev.hedgerow.fleet.Capacity;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.InstanceSpec;
import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Optional;

/** Stores instances and their heartbeats as named fields. */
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
    public static Instance current(Reader reader, Instance server) {
        Instance row = require(reader, server.id());
        if (row.epoch() != server.epoch()) {
            throw HedgerowException.of(
                    Failure.STALE_EPOCH,
                    "instance %s was started again, so this process is stale (its start number is %d, the current one is %d); stop this process"
                            .formatted(server.id(), server.epoch(), row.epoch()));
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

        fields(instance).update(tx, Keys.instance(instance.id()));

        return instance;
    }

    public static void beat(Transaction tx, InstanceId id, Instant at) {
        tx.put(Keys.beat(id), NamedFields.NONE.with("at", at).tuple());
    }

    private static NamedFields fields(Instance instance) {
        InstanceSpec spec = instance.spec();
        var labels = new ArrayList<String>();
        spec.labels()
                .forEach((name, value) -> {
                    labels.add(name);
                    labels.add(value);
                });
        return NamedFields.NONE
                .with("state", RegistryRowCodec.name(instance.state()))
                .with("epoch", instance.epoch())
                .with("incarnation", instance.incarnation())
                .with("address", spec.address())
                .with("zone", spec.zone())
                .with("tier", spec.tier())
                .with("graphs", spec.capacity().graphs())
                .with("bytes", spec.capacity().bytes())
                .with("memoryBytes", spec.capacity().memoryBytes())
                .with("labels", labels);
    }

    private static Instance instance(Reader reader, Reader.Entry entry) {
        var id = new InstanceId(Keys.last(entry.key()));
        Instant beat =
                reader.get(Keys.beat(id))
                        .map(found -> found.record(fields -> fields.time("at")))
                        .orElse(Instant.EPOCH);
        return instance(entry, beat);
    }

    private static Instance instance(Reader.Entry entry, Instant beat) {
        var id = new InstanceId(Keys.last(entry.key()));
        return entry.record(fields ->
                new Instance(
                        id,
                        spec(fields),
                        RegistryRowCodec.state(InstanceState.class, fields.string("state")),
                        fields.number("epoch"),
                        fields.string("incarnation"),
                        beat));
    }

    private static InstanceSpec spec(NamedFields fields) {
        var capacity =
                new Capacity(
                        Math.toIntExact(fields.number("graphs")),
                        fields.number("bytes"),
                        fields.number("memoryBytes"));
        Tuple flat = fields.get("labels", Tuple.class);
        var labels = new LinkedHashMap<String, String>();
        for (int i = 0; i < flat.size(); i += 2) {
            labels.put(flat.string(i), flat.string(i + 1));
        }
        return new InstanceSpec(
                fields.string("address"),
                fields.string("zone"),
                fields.string("tier"),
                capacity,
                labels);
    }
}
