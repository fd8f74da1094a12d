package dev.hedgerow.store.range;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store.Range;
import dev.hedgerow.store.commit.Change;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.commit.Proposal.StampedPut;
import dev.hedgerow.store.commit.Proposal.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The reads and writes of a transaction, divided by the groups that own them. */
public final class Participants {
    private final RangeCatalog catalog;
    private final CommitTimestamp read;
    private final NavigableMap<Integer, Part> parts = new TreeMap<>();
    private final Part global = new Part();
    private final long bytes;

    /** A key whose range has moved after the read timestamp. */
    private @Nullable Key moved;

    /** A versionstamped key that can fall into several ranges. */
    private @Nullable Key ambiguous;

    /** The reads and writes in one group. */
    private static final class Part {
        private final Set<Key> keys = new HashSet<>();
        private final List<KeyRange> ranges = new ArrayList<>();
        private final Map<Key, Change> changes = new HashMap<>();
        private final List<StampedPut> stamped = new ArrayList<>();
        private final Set<Key> conflicts = new HashSet<>();
        private @Nullable Key example;
    }

    private Participants(Proposal proposal, RangeCatalog catalog) {
        this.catalog = catalog;
        read = proposal.reads().stamp();
        Proposal.Writes writes = proposal.writes();
        bytes = writes.bytes();
        proposal.reads().keys().forEach(key -> part(key).keys.add(key));
        for (KeyRange keys : proposal.reads().ranges()) {
            catalog.route(keys)
                    .forEach(range -> part(range, range.keys().from()).ranges.add(range.keys()));
        }
        writes.changes()
                .forEach((key, change) ->
                        (SystemKeys.isGlobal(key) ? global : part(key)).changes.put(key, change));
        writes.stamped().forEach(put -> part(put.keysAfter(read)).stamped.add(put));
        writes.conflicts().forEach(key -> part(key).conflicts.add(key));
    }

    /**
     * Divides a transaction on the server that has run it.
     *
     * @param groups the number of groups, each of which gets the changes of global rows
     */
    public static Participants of(Proposal proposal, RangeCatalog catalog, int groups) {
        var all = new Participants(proposal, catalog);
        if (proposal.writes().areGlobal()) {
            for (int group = 0; group < groups; group++) {
                Part part = all.parts.computeIfAbsent(group, _ -> new Part());
                part.changes.putAll(all.global.changes);
                part.stamped.addAll(all.global.stamped);
            }
        }
        return all;
    }

    /**
     * A key that the group has not owned since the read timestamp, so that its leader cannot
     * validate it.
     */
    public static Optional<Key> foreignKey(Proposal proposal, int group, RangeCatalog catalog) {
        var all = new Participants(proposal, catalog);
        if (all.ambiguous != null) {
            return Optional.of(all.ambiguous);
        }
        all.parts.remove(group);
        return Optional.ofNullable(
                all.parts.isEmpty() ? all.moved : all.parts.firstEntry().getValue().example);
    }

    private Part part(Key key) {
        return part(catalog.route(key), key);
    }

    private Part part(KeyRange versionstamped) {
        Key first = versionstamped.from();
        if (SystemKeys.isGlobal(first)) {
            return global;
        }
        if (catalog.route(versionstamped).size() > 1) {
            ambiguous = first;
        }
        return part(first);
    }

    private Part part(Range range, Key key) {
        if (range.generation().isAfter(read)) {
            moved = key;
        }
        Part part = parts.computeIfAbsent(range.group(), _ -> new Part());
        part.example = key;
        return part;
    }

    /** The verdict if the transaction cannot be sent to the groups of this catalog. */
    public Optional<Verdict> refusal() {
        if (moved != null) {
            return Optional.of(new Verdict.RangeMoved(moved));
        }
        return Optional.ofNullable(ambiguous)
                .map(_ ->
                        new Verdict.Failed(
                                HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        "Cannot write a key that contains its commit timestamp while its prefix is split across Raft groups; move those ranges to one group with 'hedgerow cluster move'")));
    }

    /** The lowest group. It gets the transaction record, so the system group never has intents. */
    public int home() {
        return parts.firstKey();
    }

    /**
     * The groups that prepare, in the order in which they must do it. Those that were only read are
     * among them (K6).
     */
    public List<Integer> others() {
        return List.copyOf(parts.tailMap(home(), false).descendingKeySet());
    }

    /**
     * Makes the part of the home group write the record, unless another server has aborted the
     * transaction.
     */
    public void addRecord(Key record) {
        Part home = part(record);
        home.keys.add(record);
        home.changes.put(record, new Change.Put(new byte[0]));
    }

    public Proposal.Reads reads(int group) {
        Part part = Objects.requireNonNull(parts.get(group));
        return new Proposal.Reads(read, part.keys, part.ranges);
    }

    public Proposal.Writes writes(int group, Proposal.Phase phase) {
        Part part = Objects.requireNonNull(parts.get(group));
        return new Proposal.Writes(
                part.changes, part.stamped, part.conflicts, List.of(), bytes, phase);
    }
}
