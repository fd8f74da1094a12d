package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.fleet.PlacementState;
import dev.hedgerow.fleet.VolumeState;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * All rows of the fleet at one timestamp. It reads them only by their documented format.
 *
 * @param index keys of all indexes, as text
 * @param counters by their keys, as text
 */
record RegistrySnapshot(
        Map<String, Instance> instances,
        Map<String, Volume> volumes,
        Map<String, Placement> placements,
        TreeSet<String> index,
        Map<String, Long> counters) {
    private static final Subspace FLEET = new Subspace(17, "fleet");

    record Instance(InstanceState state, long epoch, String tier, long graphs) {}

    record Volume(
            VolumeState state,
            boolean expanding,
            long epoch,
            Optional<String> instance,
            Optional<String> intended,
            String tier) {
        boolean isLive() {
            return List.of(VolumeState.ATTACHING, VolumeState.ATTACHED, VolumeState.DETACHING)
                    .contains(state);
        }
    }

    record Placement(
            PlacementState state,
            String tenant,
            String owner,
            Optional<String> parent,
            String volume,
            Optional<Long> removed,
            Optional<Long> cleared,
            CommitTimestamp written) {
        boolean isTombstone() {
            return state == PlacementState.DELETING || state == PlacementState.DELETED;
        }
    }

    static RegistrySnapshot read(Reader reader) {
        var registrySnapshot =
                new RegistrySnapshot(
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new TreeSet<>(),
                        new TreeMap<>());
        for (Reader.Entry entry : reader.stream(KeyRange.all(FLEET))) {
            registrySnapshot.add(entry);
        }
        return registrySnapshot;
    }

    private void add(Reader.Entry entry) {
        Tuple key = entry.key().tuple();
        String id = key.string(key.size() - 1);
        switch (key.string(0)) {
            case "instance" -> instances.put(id, instance(entry.tuple()));
            case "volume" -> volumes.put(id, volume(entry.tuple()));
            case "placement" -> placements.put(id, placement(entry.tuple(), entry.stamp()));
            case "beat", "space" -> {}
            case "volume-graphs", "volume-promised", "instance-graphs" ->
                    counters.put(key.toString(), Transaction.counter(entry));
            default -> index.add(key.toString());
        }
    }

    private static <S extends Enum<S>> S state(Class<S> states, Tuple row) {
        return Enum.valueOf(states, row.string(1).toUpperCase(Locale.ROOT));
    }

    private static Optional<String> text(Tuple row, int index) {
        return row.isNull(index) ? Optional.empty() : Optional.of(row.string(index));
    }

    private static Optional<Long> time(Tuple row, int index) {
        return row.isNull(index) ? Optional.empty() : Optional.of(row.number(index));
    }

    private static Instance instance(Tuple row) {
        return new Instance(
                state(InstanceState.class, row), row.number(2), row.string(6), row.number(7));
    }

    private static Volume volume(Tuple row) {
        return new Volume(
                state(VolumeState.class, row),
                row.bool(2),
                row.number(3),
                text(row, 4),
                text(row, 5),
                row.string(7));
    }

    private static Placement placement(Tuple row, CommitTimestamp written) {
        return new Placement(
                state(PlacementState.class, row),
                row.string(2),
                row.string(3),
                text(row, 5),
                row.string(6),
                time(row, 8),
                time(row, 9),
                written);
    }

    /** The index keys that follow from these rows. */
    TreeSet<String> wanted() {
        var requested = new TreeSet<String>();
        instances.forEach((id, row) -> requested.add(key("tier-instance", row.tier(), id)));
        volumes.forEach((id, row) -> {
            requested.add(key("tier-volume", row.tier(), id));
            row.instance().ifPresent(by -> requested.add(key("instance-volume", by, id)));
        });
        placements.forEach((id, row) -> {
            if (row.state() != PlacementState.DELETED) {
                requested.add(key("volume-graph", row.volume(), row.parent().isPresent(), id));
            }
            if (!row.isTombstone()) {
                requested.add(key("owner-graph", row.tenant(), row.owner(), id));
                row.parent().ifPresent(parent -> requested.add(key("parent-graph", parent, id)));
            }
        });
        return requested;
    }

    /** The counters that differ from the rows that they count, with both numbers. */
    List<String> wrongCounters() {
        var wrong = new ArrayList<String>();
        volumes.keySet().forEach(id -> check(wrong, key("volume-graphs", id), slotsOf(id)));
        instances
                .keySet()
                .forEach(id ->
                        check(
                                wrong,
                                key("instance-graphs", id),
                                volumesOf(id).stream().mapToLong(this::slotsOf).sum()));
        return wrong;
    }

    private void check(List<String> wrong, String key, long expected) {
        Long counter = counters.get(key);
        if (counter != null && counter != expected) {
            wrong.add("%s is %d instead of %d".formatted(key, counter, expected));
        }
    }

    private static String key(Object... parts) {
        return Tuple.of(parts).toString();
    }

    /** The live volumes of an instance. */
    List<String> volumesOf(String instance) {
        return volumes.entrySet().stream()
                .filter(each -> each.getValue().instance().equals(Optional.of(instance)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The graphs with a slot on a volume. */
    long slotsOf(String volume) {
        return placements.values().stream()
                .filter(row -> row.volume().equals(volume))
                .filter(row -> row.parent().isEmpty() && row.state() != PlacementState.DELETED)
                .count();
    }

    /** The graphs on a volume, those with a slot first. */
    List<String> graphsOn(String volume) {
        return placements.entrySet().stream()
                .filter(each -> each.getValue().volume().equals(volume))
                .filter(each -> each.getValue().state() != PlacementState.DELETED)
                .sorted(
                        java.util.Comparator.comparing(
                                each -> each.getValue().parent().isPresent() + each.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
