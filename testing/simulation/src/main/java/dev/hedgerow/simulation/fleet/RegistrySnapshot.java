package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.fleet.VolumeState;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
        Map<Long, Cell> cells,
        Map<String, Placement> placements,
        TreeSet<String> index,
        Map<String, Long> counters) {
    private static final Subspace FLEET = new Subspace(17, "fleet");
    private static final Subspace CELLS = new Subspace(30, "cells");

    record Cell(String state, String tier) {}

    record Instance(InstanceState state, long epoch) {}

    record Volume(VolumeState state, long epoch, Optional<String> instance) {

        boolean isLive() {
            return state == VolumeState.ATTACHED;
        }
    }

    /**
     * @param claim nonce, state and name
     */
    record Placement(
            String state,
            String tenant,
            String owner,
            String name,
            Optional<String> parent,
            long cell,
            long epoch,
            Optional<Long> destination,
            Optional<Tuple> claim,
            long changed,
            CommitTimestamp written) {
        boolean isLive() {
            return !state.equals("DELETED") && isStored();
        }

        boolean isStored() {
            return !state.equals("FREED") && !state.equals("PURGED");
        }

        Set<String> names() {
            var names = new TreeSet<String>(isLive() ? Set.of(name) : Set.of());
            claim.filter(open -> open.string(1).equals("ACTIVE"))
                    .ifPresent(open -> names.add(open.string(2)));
            return names;
        }

        List<Long> cells() {
            return !isStored()
                    ? List.of()
                    : destination.map(to -> List.of(cell, to)).orElse(List.of(cell));
        }
    }

    static RegistrySnapshot read(Reader reader) {
        var registrySnapshot =
                new RegistrySnapshot(
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new TreeSet<>(),
                        new TreeMap<>());
        for (Reader.Entry entry : reader.stream(KeyRange.all(FLEET))) {
            registrySnapshot.add(entry);
        }
        reader.stream(KeyRange.all(CELLS)).forEach(registrySnapshot::add);
        return registrySnapshot;
    }

    private void add(Reader.Entry entry) {
        Tuple key = entry.key().tuple();
        String id = String.valueOf(key.get(key.size() - 1));
        switch (key.string(0)) {
            case "instance" -> instances.put(id, instance(entry.fields()));
            case "volume" -> volumes.put(id, volume(entry.fields()));
            case "placement" -> placements.put(id, placement(entry.fields(), entry.stamp()));
            case "cell" ->
                    cells.put(
                            key.number(1),
                            new Cell(
                                    entry.fields().string("state"), entry.fields().string("tier")));
            case "beat", "space", "report", "tier", "topology", "deleted-graphs" -> {}
            case "slots", "graphs" -> counters.put(key.toString(), Transaction.counter(entry));
            default -> index.add(key.toString());
        }
    }

    private static <S extends Enum<S>> S state(Class<S> states, NamedFields row) {
        return Enum.valueOf(states, row.string("state").toUpperCase(Locale.ROOT));
    }

    private static Instance instance(NamedFields row) {
        return new Instance(state(InstanceState.class, row), row.number("epoch"));
    }

    private static Volume volume(NamedFields row) {
        return new Volume(
                state(VolumeState.class, row),
                row.number("epoch"),
                row.find("instance", String.class));
    }

    private static Placement placement(NamedFields row, CommitTimestamp written) {
        return new Placement(
                row.string("state"),
                row.string("tenant"),
                row.string("actor"),
                row.string("name"),
                row.find("parent", String.class),
                row.number("cell"),
                row.number("epoch"),
                row.find("destination", Long.class),
                row.find("claimNonce", Long.class)
                        .map(nonce ->
                                Tuple.of(nonce, row.string("claimState"), row.string("claimName"))),
                row.number("changed"),
                written);
    }

    /** The index keys that follow from these rows. */
    TreeSet<String> wanted() {
        var requested = new TreeSet<String>();

        volumes.forEach((id, row) -> {
            row.instance().ifPresent(by -> requested.add(key("instance-volume", by, id)));
        });
        placements.forEach((id, row) -> {
            row.cells().forEach(cell -> requested.add(key("cell-graph", cell, id)));
            row.destination().ifPresent(_ -> requested.add(key("moving", id)));
            row.claim().ifPresent(_ -> requested.add(key("claimed", id)));
            for (String name : row.names()) {
                InvariantViolation.unless(
                        requested.add(key("name", row.tenant(), name)),
                        "the indexes give the name %s to two graphs",
                        name);
                row.parent().ifPresent(parent -> requested.add(key("subgraph", parent, id)));
            }
            if (row.state().equals("DELETED")) {
                requested.add(key("deleted", row.tenant(), row.name(), id));
            }
        });
        return requested;
    }

    /** The counters that differ from the rows that they count, with both numbers. */
    List<String> wrongCounters() {
        var wrong = new ArrayList<String>();
        cells.keySet().forEach(cell -> check(wrong, key("slots", cell), slotsOf(cell)));
        check(wrong, key("graphs", "default"), named());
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

    long slotsOf(long cell) {
        return placements.values().stream()
                .filter(row -> row.parent().isEmpty() && row.cells().contains(cell))
                .count();
    }

    /** The graphs that count for the quota. */
    long named() {
        return placements.values().stream().filter(row -> !row.names().isEmpty()).count();
    }
}
