package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.migration.TypeChange;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.Uniqueness;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks {@code @unique} constraints of a load or a large merge. It sorts the values that rows
 * release and claim, and checks them as a whole, so that two rows can exchange their values.
 */
public final class BulkUniqueCheck implements AutoCloseable {
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final Violations violations;
    private final ExternalSorter sorter;
    private final SortedLookup stored;

    /** Type and number of the rules whose stored entries have no meaning. */
    private final Set<List<Long>> rebuilt = new HashSet<>();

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

    /** A node or edge that claims or releases the values of a constraint. */
    private record ValueClaim(int type, Tuple values, boolean takes, Tuple entity, String place) {
        byte[] key() {
            return Tuple.of(type).with(values).encode();
        }

        byte[] value() {
            return Tuple.of(takes, entity, place).encode();
        }

        static ValueClaim read(KeyedBytes record) {
            Tuple key = Tuple.decode(record.key());
            Tuple value = Tuple.decode(record.value());
            return new ValueClaim(
                    Math.toIntExact(key.number(0)),
                    key.from(1),
                    value.bool(0),
                    value.tuple(1),
                    value.string(2));
        }
    }

    void add(
            LoadedRow row,
            Ref ref,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after) {
        TypeRowCodec type = row.type().rows();
        for (Constraint.Unique unique : type.uniques()) {
            change(row, ref, type.unique(unique, ref, before), type.unique(unique, ref, after));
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
                    ref,
                    change.held(branchOverlay, unique, ref, before),
                    after.flatMap(prepared -> prepared.unique(unique, ref)));
        }
    }

    private void change(LoadedRow row, Ref ref, Optional<Tuple> old, Optional<Tuple> now) {
        if (!old.equals(now)) {
            old.ifPresent(values -> add(row, ref, values, false));
            now.ifPresent(values -> add(row, ref, values, true));
        }
    }

    /**
     * Builds a rule that the branch does not have: every stored row claims its values, and a
     * changed one releases them again. A fork can have inherited some entries from a pending
     * schema.
     */
    public void rebuild(TypeRowCodec type, Constraint.Unique unique, BulkLoadSink target) {
        int number = type.type().number();
        rebuilt.add(List.of((long) number, (long) unique.number()));
        for (Entry entry : branchOverlay.scan(space -> space.uniques(number, unique.number()))) {
            target.remove(branchOverlay.space().rebased(entry.key()));
        }
        for (Entry entry : branchOverlay.scan(space -> space.rows(type.type()))) {
            Ref ref = GraphKeys.ref(type.type(), entry.key());
            type.unique(unique, ref, type.decode(entry.value()))
                    .map(values ->
                            new ValueClaim(
                                    number, values, true, ref.tuple(), LoadedRow.MERGE_PLACE))
                    .ifPresent(claim -> sorter.add(claim.key(), claim.value()));
        }
    }

    private void add(LoadedRow row, Ref ref, Tuple values, boolean takes) {
        var valueClaim = new ValueClaim(ref.type(), values, takes, ref.tuple(), row.place());
        sorter.add(valueClaim.key(), valueClaim.value());
    }

    /** Checks and writes everything that was added. */
    public void write(BulkLoadSink target) {
        Iterator<KeyedBytes> sorted = sorter.sorted();
        var same = new ArrayList<ValueClaim>();
        byte[] key = {};
        while (sorted.hasNext()) {
            KeyedBytes next = sorted.next();
            if (!same.isEmpty() && !Arrays.equals(key, next.key())) {
                settle(target, key, same);
                same.clear();
            }
            key = next.key();
            same.add(ValueClaim.read(next));
        }
        if (!same.isEmpty()) {
            settle(target, key, same);
        }
    }

    private void settle(BulkLoadSink target, byte[] values, List<ValueClaim> turns) {
        ValueClaim first = turns.getFirst();
        Set<Tuple> released = new HashSet<>();
        for (ValueClaim each : turns) {
            if (!each.takes()) {
                released.add(each.entity());
            }
        }
        ValueClaim taker = null;
        for (ValueClaim valueClaim : turns) {
            if (released.contains(valueClaim.entity())) {
                continue;
            }
            if (taker == null) {
                taker = valueClaim;
            } else {
                alike(valueClaim, taker.entity());
            }
        }
        Key key = branchOverlay.space().unique(first.type(), first.values());
        if (taker == null) {
            target.remove(key);
            return;
        }
        ValueClaim claim = taker;
        holder(first, values)
                .filter(holder -> !released.contains(holder))
                .ifPresent(holder -> alike(claim, holder));
        target.put(key, claim.entity().encode());
    }

    private Optional<Tuple> holder(ValueClaim valueClaim, byte[] key) {
        if (!rebuilt.isEmpty()
                && rebuilt.contains(
                        List.of((long) valueClaim.type(), valueClaim.values().number(0)))) {
            return Optional.empty();
        }
        return stored.get(key, 0, key.length).map(Entry::tuple);
    }

    private void alike(ValueClaim claim, Tuple holder) {
        TypeRowCodec type = rowMapper.of(rowMapper.schema().find(claim.type()).orElseThrow());
        violations.addAlike(
                Uniqueness.alike(
                        claim.place(),
                        rowMapper.key(Ref.of(type.type(), claim.entity())),
                        rowMapper.key(Ref.of(type.type(), holder)),
                        rowMapper.describe(claim.type(), claim.values())),
                Ref.of(type.type(), claim.entity()),
                Ref.of(type.type(), holder));
    }

    @Override
    public void close() {
        sorter.close();
    }
}
