package dev.hedgerow.simulation.fleet;

import dev.hedgerow.cells.Tier;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.Store;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/** Invariants that must hold after each transaction. */
final class FleetInvariants {
    private final Map<String, Tier> tiers = new TreeMap<>();
    private final TreeMap<CommitTimestamp, RegistrySnapshot> known = new TreeMap<>();

    FleetInvariants(List<Tier> tiers) {
        tiers.forEach(tier -> this.tiers.put(tier.name(), tier));
    }

    /** Checks the registry after a transaction. */
    void look(Store store, CommitTimestamp at) {
        if (known.containsKey(at)) {
            return;
        }
        try {
            check(store, at);
        } catch (HedgerowException e) {
            // The store is down, so there is nothing to check.
        }
    }

    private void check(Store store, CommitTimestamp at) {
        RegistrySnapshot registrySnapshot = read(store, at);
        checkIndexes(registrySnapshot, at);
        registrySnapshot
                .volumes()
                .forEach((id, volume) -> checkVolume(registrySnapshot, id, volume));
        registrySnapshot
                .placements()
                .forEach((id, row) -> checkPlacement(registrySnapshot, id, row, at));
        checkLimits(registrySnapshot, at);
        var before = known.lowerEntry(at);
        if (before != null) {
            checkStep(before.getValue(), registrySnapshot);
        }
        known.put(at, registrySnapshot);
    }

    /** The registry at one timestamp. */
    RegistrySnapshot read(Store store, CommitTimestamp at) {
        RegistrySnapshot seen = known.get(at);
        if (seen != null) {
            return seen;
        }
        try (var snapshot = store.snapshot(at)) {
            return RegistrySnapshot.read(snapshot);
        }
    }

    private static void checkIndexes(RegistrySnapshot registrySnapshot, CommitTimestamp at) {
        var requested = registrySnapshot.wanted();
        if (!requested.equals(registrySnapshot.index())) {
            var missing = new TreeSet<>(requested);
            missing.removeAll(registrySnapshot.index());
            var tooMany = new TreeSet<>(registrySnapshot.index());
            tooMany.removeAll(requested);
            throw new InvariantViolation(
                    "the indexes at %s lack %s and have %s too many"
                            .formatted(at, missing, tooMany));
        }
        var wrong = registrySnapshot.wrongCounters();
        InvariantViolation.unless(wrong.isEmpty(), "counters at %s: %s", at, wrong);
    }

    private void checkVolume(
            RegistrySnapshot registrySnapshot, String id, RegistrySnapshot.Volume volume) {

        InvariantViolation.unless(
                volume.isLive() == volume.instance().isPresent(), "volume %s is %s", id, volume);
        // One transaction writes both rows, so their epochs are equal.
        var holder = volume.instance().map(registrySnapshot.instances()::get);
        InvariantViolation.unless(
                holder.filter(row -> row.epoch() == volume.epoch()).isPresent(),
                "the registry has volume %s as %s, and its instance as %s",
                id,
                volume,
                holder);
    }

    private Tier tier(String name) {
        Tier tier = tiers.get(name);
        if (tier == null) {
            throw new InvariantViolation("there is no tier " + name);
        }
        return tier;
    }

    private void checkLimits(RegistrySnapshot registry, CommitTimestamp at) {
        var cells = new TreeSet<Long>();
        registry.placements().values().forEach(row -> cells.addAll(row.cells()));
        for (long number : cells) {
            int slots = tier(Objects.requireNonNull(registry.cells().get(number)).tier()).slots();
            InvariantViolation.unless(
                    registry.slotsOf(number) <= slots,
                    "more than the %d slots of cell %d are taken",
                    slots,
                    number);
        }
        InvariantViolation.unless(
                registry.named() <= FleetWorkload.LIMITS.tenant(),
                "a graph was placed above the quota at %s",
                at);
    }

    private static void checkPlacement(
            RegistrySnapshot registry,
            String id,
            RegistrySnapshot.Placement row,
            CommitTimestamp at) {
        row.parent()
                .filter(_ -> !row.names().isEmpty())
                .ifPresent(parent -> checkSubgraph(registry, id, row, parent));
        if (row.state().equals("RESERVED") && row.written().equals(at)) {
            var cell = Objects.requireNonNull(registry.cells().get(row.cell()));
            InvariantViolation.unless(
                    row.parent().isPresent() || cell.state().equals("READY"),
                    "%s was placed in %s",
                    id,
                    cell);
        }
    }

    private static void checkSubgraph(
            RegistrySnapshot registry, String id, RegistrySnapshot.Placement row, String parent) {
        var above = Objects.requireNonNull(registry.placements().get(parent));
        InvariantViolation.unless(above.isLive(), "subgraph %s outlives its parent %s", id, parent);
        InvariantViolation.unless(
                above.cells().equals(row.cells()),
                "subgraph %s was placed apart from its parent, which is %s",
                id,
                above);
        long siblings =
                registry.placements().values().stream()
                        .filter(each ->
                                each.parent().equals(row.parent()) && !each.names().isEmpty())
                        .count();
        InvariantViolation.unless(
                siblings <= FleetWorkload.LIMITS.subgraphs(),
                "%s has %d subgraphs",
                parent,
                siblings);
    }

    /** Checks every timestamp against the previous one. */
    void checkAll() {
        RegistrySnapshot before = null;
        for (RegistrySnapshot registrySnapshot : known.values()) {
            if (before != null) {
                checkStep(before, registrySnapshot);
            }
            before = registrySnapshot;
        }
    }

    /** Checks the transition from one timestamp to a later one. */
    private static void checkStep(RegistrySnapshot before, RegistrySnapshot after) {
        before.instances()
                .forEach((id, row) -> {
                    var now = after.instances().get(id);
                    InvariantViolation.unless(
                            now != null && now.epoch() >= row.epoch(),
                            "%s was %s, is %s",
                            id,
                            row,
                            now);
                });
        before.volumes()
                .forEach((id, row) -> {
                    var now = after.volumes().get(id);
                    InvariantViolation.unless(
                            now != null
                                    && now.epoch() >= row.epoch()
                                    && (now.epoch() > row.epoch()
                                            || now.instance().isEmpty()
                                            || now.instance().equals(row.instance())),
                            "%s was %s, is %s",
                            id,
                            row,
                            now);
                });
        before.placements()
                .forEach((id, row) -> {
                    var now = after.placements().get(id);
                    InvariantViolation.unless(
                            now != null
                                    && now.owner().equals(row.owner())
                                    && now.changed() >= row.changed()
                                    && now.epoch() >= row.epoch()
                                    && (now.epoch() > row.epoch()
                                            || now.cell() == row.cell()
                                            || row.cells().contains(now.cell()))
                                    && (row.isStored() || now.equals(row)),
                            "%s was %s, is %s",
                            id,
                            row,
                            now);
                });
    }

    /** All rows as text, for messages. */
    static String text(RegistrySnapshot registrySnapshot) {
        var rows = new LinkedHashMap<String, Object>();
        rows.putAll(registrySnapshot.instances());
        rows.putAll(registrySnapshot.volumes());
        rows.putAll(registrySnapshot.placements());
        var text = new StringBuilder();
        rows.forEach((id, row) -> text.append(id).append(' ').append(row).append('\n'));
        return text.toString();
    }
}
