package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The stored entries of a branch's unique constraints, whose changes go to a sink. */
final class UniqueIndex implements UniqueCheck.Index {
    private final BranchOverlay state;
    private final ChangeSink sink;
    private final Key prefix;
    private final Lookup stored;

    /** The key prefixes of the constraints whose stored entries {@link #rebuild} replaces. */
    private final List<byte[]> rebuilt = new ArrayList<>();

    UniqueIndex(TargetBranch target, ChangeSink sink) {
        this.sink = sink;
        state = target.state();
        prefix = state.space().uniquePrefix();
        stored = target.lookup(BranchKeys::uniquePrefix);
    }

    /**
     * Builds a rule that the branch does not have: every stored row claims its values, and a
     * changed one releases them again. A fork can have inherited some entries from a pending
     * schema.
     */
    void rebuild(TypeRowCodec type, Constraint.Unique unique, UniqueCheck check) {
        int number = type.type().number();
        rebuilt.add(Tuple.of(number, unique.number()).encode());
        for (Entry entry : state.scan(space -> space.uniques(number, unique.number()))) {
            sink.remove(state.space().rebased(entry.key()));
        }
        for (Entry entry : state.scan(space -> space.rows(type.type()))) {
            Ref ref = GraphKeys.ref(type.type(), entry.key());
            type.unique(unique, ref, type.decode(entry.value()))
                    .ifPresent(values -> check.add(ref, values, true));
        }
    }

    @Override
    public Optional<byte[]> holder(byte[] key) {
        return !rebuilt.isEmpty()
                        && rebuilt.stream().anyMatch(each -> PeekingCursor.begins(key, each))
                ? Optional.empty()
                : stored.get(key, 0, key.length).map(Entry::value);
    }

    @Override
    public void put(byte[] key, byte[] entity) {
        sink.put(prefix.with(key, 0, key.length), entity);
    }

    @Override
    public void remove(byte[] key) {
        sink.remove(prefix.with(key, 0, key.length));
    }
}
