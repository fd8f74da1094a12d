package dev.hedgerow.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.fleet.registry.InstanceRows;
import dev.hedgerow.fleet.registry.Keys;
import dev.hedgerow.fleet.registry.PlacementRow;
import dev.hedgerow.fleet.registry.PlacementRows;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Invariants of the registry: indexes and counters are exactly what follows from the rows. */
final class Invariants {
    private static final Subspace FLEET = new Subspace(17, "fleet");

    private Invariants() {}

    static void check(Store store) {
        var rows = new TreeSet<Key>();
        var actual = new TreeSet<Key>();
        var expected = new TreeSet<Key>();
        var slots = new TreeMap<String, Integer>();
        var counters = new TreeMap<Key, Long>();
        store.transact(tx -> {
            for (Reader.Entry entry : tx.stream(KeyRange.all(FLEET))) {
                switch (entry.key().tuple().string(0)) {
                    case "instance", "beat", "volume", "space", "placement" ->
                            rows.add(entry.key());
                    case "instance-graphs", "volume-graphs", "volume-promised" ->
                            counters.put(entry.key(), Transaction.counter(entry));
                    default -> actual.add(entry.key());
                }
            }
            rows.forEach(key -> expect(tx, key, expected, slots));
            counters.forEach((key, value) -> checkCounter(tx, key, value, slots));
            return rows.size();
        });
        assertThat(actual).isEqualTo(expected);
        assertThat(slots.values()).allMatch(taken -> taken <= TestFleet.LARGE.slots());
    }

    private static void checkCounter(
            Reader reader, Key key, long value, Map<String, Integer> slots) {
        String id = Keys.last(key);
        long expected =
                switch (key.tuple().string(0)) {
                    case "volume-graphs" -> slots.getOrDefault(id, 0);
                    case "instance-graphs" ->
                            VolumeRows.of(reader, new InstanceId(id)).stream()
                                    .mapToInt(volume -> slots.getOrDefault(volume.id().value(), 0))
                                    .sum();
                    default ->
                            reader
                                    .scan(
                                            Keys.graphsOn(new VolumeId(id)),
                                            10_000,
                                            Reader.Direction.ASCENDING)
                                    .stream()
                                    .mapToLong(PlacementRows::promised)
                                    .sum();
                };
        assertThat(value).as("%s", key).isEqualTo(expected);
    }

    private static void expect(
            Reader reader, Key key, Set<Key> expected, Map<String, Integer> slots) {
        String id = Keys.last(key);
        switch (key.tuple().string(0)) {
            case "placement" -> expect(reader, new GraphId(id), expected, slots);
            case "volume" -> {
                Volume volume = VolumeRows.require(reader, new VolumeId(id));
                expected.add(Keys.tierVolume(volume.spec().tier(), volume.id()));
                volume.instance()
                        .ifPresent(by -> expected.add(Keys.instanceVolume(by, volume.id())));
                assertThat(volume.instance().isPresent()).isEqualTo(volume.state().live());
            }
            case "instance" -> {
                var instance = new InstanceId(id);
                expected.add(
                        Keys.tierInstance(
                                InstanceRows.require(reader, instance).spec().tier(), instance));
            }
            default -> {}
        }
    }

    private static void expect(
            Reader reader, GraphId graph, Set<Key> expected, Map<String, Integer> slots) {
        PlacementRow row = PlacementRows.require(reader, graph);
        if (row.state() != PlacementState.DELETED) {
            expected.add(Keys.volumeGraph(row.volume(), row.subgraph(), graph));
            if (!row.subgraph()) {
                slots.merge(row.volume().value(), 1, Integer::sum);
            }
        }
        if (!row.state().tombstone()) {
            expected.add(Keys.ownerGraph(row.request().owner(), graph));
            row.request().parent().ifPresent(up -> expected.add(Keys.parentGraph(up, graph)));
        }
    }
}
