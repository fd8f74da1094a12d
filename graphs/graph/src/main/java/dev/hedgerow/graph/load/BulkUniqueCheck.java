package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.graph.storage.TypeChange;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.Uniqueness;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code @unique} constraints of a large load or merge, and writes their index entries.
 *
 * <p>A check of one row at a time would reject two rows that exchange their values. So each changed
 * row <i>releases</i> its old values and <i>claims</i> its new ones, and these records are sorted
 * by type, constraint and values. {@link #write} then decides each value with all its records at
 * hand: at most one entity may claim it, and its stored holder, if there is one, must have released
 * it.
 */
final class BulkUniqueCheck implements AutoCloseable {
    private static final byte CLAIM = 1;
    private static final int ENTITY = 1 + Integer.BYTES;

    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final Violations violations;
    private final ExternalSorter sorter;
    private final SortedLookup stored;

    /** Those of the added rows, which all belong to one load. */
    private SourceLocations locations = new SourceLocations();

    /** The constraints whose stored entries are ignored, because {@link #rebuild} replaces them. */
    private final Set<ConstraintId> rebuilt = new HashSet<>();

    private record ConstraintId(int type, long number) {}

    public BulkUniqueCheck(
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            LoadRequest.Limits limits,
            Violations violations) {
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
        this.violations = violations;
        stored = new SortedLookup(branchOverlay, BranchKeys::uniquePrefix);
        sorter = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /**
     * A node or relationship that claims or releases the values of a constraint.
     *
     * @param values the number of the constraint, and then the values
     */
    private record ValueUse(
            int type, Tuple values, boolean isClaim, Tuple entity, String location) {
        ConstraintId constraint() {
            return new ConstraintId(type, values.number(0));
        }
    }

    /**
     * A record has the key of the entry, and the value {@code [1 B claim][4 B
     * length][entity][location]}.
     */
    private void add(byte[] key, boolean isClaim, byte[] entity, byte[] location) {
        sorter.add(
                key,
                ByteBuffer.allocate(ENTITY + entity.length + location.length)
                        .put(isClaim ? CLAIM : 0)
                        .putInt(entity.length)
                        .put(entity)
                        .put(location)
                        .array());
    }

    private static byte[] entity(KeyedBytes record) {
        return Arrays.copyOfRange(
                record.value(), ENTITY, ENTITY + ByteBuffer.wrap(record.value()).getInt(1));
    }

    private ValueUse decode(KeyedBytes record) {
        Tuple key = Tuple.decode(record.key());
        byte[] value = record.value();
        byte[] entity = entity(record);
        return new ValueUse(
                Math.toIntExact(key.number(0)),
                key.from(1),
                value[0] == CLAIM,
                Tuple.decode(entity),
                locations.decode(value, ENTITY + entity.length, value.length));
    }

    /** Claims the unique value of a {@linkplain LoadedRow#validated validated} row. */
    void addValidated(LoadedRow row) {
        byte[] values = row.unique();
        if (values.length > 0) {
            add(row, values, true);
        }
    }

    void add(
            LoadedRow row,
            Ref ref,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after) {
        TypeRowCodec type = row.type().rows();
        for (Constraint.Unique unique : type.uniques()) {
            change(row, type.unique(unique, ref, before), type.unique(unique, ref, after));
        }
    }

    /** The same for the unique rules of a pending schema. */
    void add(
            LoadedRow row,
            TypeChange change,
            @Nullable Map<Integer, Object> before,
            Optional<TypeChange.Prepared> after) {
        Ref ref = row.ref();
        for (Constraint.Unique unique : change.uniques().keySet()) {
            change(
                    row,
                    change.held(branchOverlay, unique, ref, before),
                    after.flatMap(prepared -> prepared.unique(unique, ref)));
        }
    }

    private void change(LoadedRow row, Optional<Tuple> old, Optional<Tuple> now) {
        if (!old.equals(now)) {
            old.ifPresent(values -> add(row, values.encode(), false));
            now.ifPresent(values -> add(row, values.encode(), true));
        }
    }

    /**
     * Builds a rule that the branch does not have: every stored row claims its values, and a
     * changed one releases them again. A fork can have inherited some entries from a pending
     * schema.
     */
    public void rebuild(TypeRowCodec type, Constraint.Unique unique, BulkLoadSink target) {
        int number = type.type().number();
        rebuilt.add(new ConstraintId(number, unique.number()));
        for (Entry entry : branchOverlay.scan(space -> space.uniques(number, unique.number()))) {
            target.remove(branchOverlay.space().rebased(entry.key()));
        }
        for (Entry entry : branchOverlay.scan(space -> space.rows(type.type()))) {
            Ref ref = GraphKeys.ref(type.type(), entry.key());
            type.unique(unique, ref, type.decode(entry.value()))
                    .ifPresent(values ->
                            add(
                                    Tuple.of(number).with(values).encode(),
                                    true,
                                    ref.tuple().encode(),
                                    LoadedRow.mergeLocation()));
        }
    }

    private void add(LoadedRow row, byte[] values, boolean isClaim) {
        locations = row.type().locations();
        byte[] type = row.type().number();
        byte[] key = Arrays.copyOf(type, type.length + values.length);
        System.arraycopy(values, 0, key, type.length, values.length);
        add(key, isClaim, row.ownKey(), row.encodedLocation());
    }

    /** Checks and writes everything that was added. */
    public void write(BulkLoadSink target) {
        var sorted = new PeekingCursor(sorter.sorted());
        Key prefix = branchOverlay.space().uniquePrefix();
        var ofValue = new ArrayList<KeyedBytes>();
        for (KeyedBytes first = sorted.peek(); first != null; first = sorted.peek()) {
            byte[] key = first.key();
            ofValue.clear();
            for (KeyedBytes next = first;
                    next != null && Arrays.equals(next.key(), key);
                    next = sorted.peek()) {
                ofValue.add(next);
                sorted.next();
            }
            // Nearly every value is free and claimed once, which needs no decoding.
            if (ofValue.size() == 1
                    && first.value()[0] == CLAIM
                    && stored.get(key, 0, key.length).isEmpty()) {
                target.put(prefix.with(key, 0, key.length), entity(first));
            } else {
                decideValue(target, key, ofValue.stream().map(this::decode).toList());
            }
        }
    }

    private void decideValue(BulkLoadSink target, byte[] values, List<ValueUse> records) {
        ValueUse first = records.getFirst();
        Set<Tuple> released = new HashSet<>();
        for (ValueUse each : records) {
            if (!each.isClaim()) {
                released.add(each.entity());
            }
        }
        ValueUse winner = null;
        for (ValueUse use : records) {
            if (released.contains(use.entity())) {
                continue;
            }
            if (winner == null) {
                winner = use;
            } else {
                reportDuplicate(use, winner.entity());
            }
        }
        Key key = branchOverlay.space().unique(first.type(), first.values());
        if (winner == null) {
            target.remove(key);
            return;
        }
        ValueUse claim = winner;
        storedHolder(first, values)
                .filter(holder -> !released.contains(holder))
                .ifPresent(holder -> reportDuplicate(claim, holder));
        target.put(key, claim.entity().encode());
    }

    private Optional<Tuple> storedHolder(ValueUse use, byte[] key) {
        if (!rebuilt.isEmpty() && rebuilt.contains(use.constraint())) {
            return Optional.empty();
        }
        return stored.get(key, 0, key.length).map(Entry::tuple);
    }

    private void reportDuplicate(ValueUse claim, Tuple holder) {
        TypeRowCodec type = rowMapper.of(rowMapper.schema().find(claim.type()).orElseThrow());
        Ref claimant = Ref.of(type.type(), claim.entity());
        Ref other = Ref.of(type.type(), holder);
        violations.addAlike(
                Uniqueness.duplicate(rowMapper, claim.location(), claimant, other, claim.values()),
                claimant,
                other);
    }

    @Override
    public void close() {
        sorter.close();
    }
}
