package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.write.Uniqueness;
import dev.hedgerow.kernel.Violation;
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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks {@code @unique} constraints of a load or a large merge. It sorts the values that rows
 * release and claim, and checks them as a whole, so that two rows can exchange their values.
 */
public final class BulkUniqueCheck implements AutoCloseable {
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final Consumer<Violation> violations;
    private final ExternalSorter sorter;

    public BulkUniqueCheck(
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            LoadRequest.Limits limits,
            Consumer<Violation> violations) {
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
        this.violations = violations;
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
            Optional<Tuple> old = type.unique(unique, ref, before);
            Optional<Tuple> now = type.unique(unique, ref, after);
            if (!old.equals(now)) {
                old.ifPresent(values -> add(row, ref, values, false));
                now.ifPresent(values -> add(row, ref, values, true));
            }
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
                settle(target, same);
                same.clear();
            }
            key = next.key();
            same.add(ValueClaim.read(next));
        }
        if (!same.isEmpty()) {
            settle(target, same);
        }
    }

    private void settle(BulkLoadSink target, List<ValueClaim> turns) {
        ValueClaim first = turns.getFirst();
        Set<Tuple> released = new HashSet<>();
        ValueClaim taker = null;
        for (ValueClaim valueClaim : turns) {
            if (!valueClaim.takes()) {
                released.add(valueClaim.entity());
            } else if (taker == null) {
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
        holder(first)
                .filter(holder -> !released.contains(holder))
                .ifPresent(holder -> alike(claim, holder));
        target.put(key, claim.entity().encode());
    }

    private Optional<Tuple> holder(ValueClaim valueClaim) {
        return branchOverlay
                .get(space -> space.unique(valueClaim.type(), valueClaim.values()))
                .map(Entry::tuple);
    }

    private void alike(ValueClaim claim, Tuple holder) {
        TypeRowCodec type = rowMapper.of(rowMapper.schema().find(claim.type()).orElseThrow());
        violations.accept(
                Uniqueness.alike(
                        claim.place(),
                        rowMapper.key(Ref.of(type.type(), claim.entity())),
                        rowMapper.key(Ref.of(type.type(), holder)),
                        type.describe(claim.values())));
    }

    @Override
    public void close() {
        sorter.close();
    }
}
