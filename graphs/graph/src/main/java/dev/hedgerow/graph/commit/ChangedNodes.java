package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The nodes of a commit by type and key, to be read together with its relationships. */
final class ChangedNodes implements AutoCloseable {
    private static final byte[] PRESENT = {0};
    private static final byte[] DELETED = {1};
    private static final byte NEW = 2;

    private final TargetBranch target;
    private final Predicate<Key> seen;
    private final boolean areUpdatesSeen;
    private final boolean hasMinima;
    private final boolean areEndsChecked;

    /** The stored nodes that were read by key, which other relationships need not read again. */
    private final Set<Key> found = new HashSet<>();

    /**
     * A value is one of the three states above. {@link #NEW} is followed by the source location.
     */
    private final SortedRecords records;

    ChangedNodes(TargetBranch target, LoadRequest.Limits limits, CheckOptions options) {
        this.target = target;
        seen = options.seenNodes().orElse(_ -> false);
        areUpdatesSeen = options.seenNodes().isPresent();
        hasMinima = !target.rows().minima().isEmpty();
        areEndsChecked = options.byTarget().isEmpty();
        records = new SortedRecords(limits.folder());
    }

    /** Adds a node. Types, and keys within a type, must ascend. */
    void add(RowChange node) {
        if (hasMinima && node.kind() == Change.Kind.INSERTED) {
            byte[] location = node.location();
            byte[] value = ByteBuffer.allocate(1 + location.length).put(NEW).put(location).array();
            records.add(node.type().type(), node.ownKey(), value);
        } else if (areEndsChecked && !(areUpdatesSeen && node.kind() == Change.Kind.UPDATED)) {
            records.add(node.type().type(), node.ownKey(), node.exists() ? PRESENT : DELETED);
        }
    }

    /** Passes the key and the source location of each new node, if the schema has a minimum. */
    void eachNew(NodeType type, BiConsumer<byte[], byte[]> out) {
        records.of(type)
                .forEachRemaining(node -> {
                    if (node.value()[0] == NEW) {
                        out.accept(
                                node.key(),
                                Arrays.copyOfRange(node.value(), 1, node.value().length));
                    }
                });
    }

    /** Tells whether nodes exist after the commit. Their encoded keys must ascend. */
    Predicate<byte[]> existing(NodeType type) {
        var changed = new PeekingCursor(records.of(type));
        Key prefix = target.state().space().rowPrefix(type);
        Lookup stored = target.lookup(space -> space.rowPrefix(type));
        return key -> {
            if (changed.has(key)) {
                return Objects.requireNonNull(changed.peek()).value()[0] != DELETED[0];
            }
            Key row = prefix.with(key, 0, key.length);
            if (seen.test(row) || found.contains(row)) {
                return true;
            }
            boolean isStored = stored.get(key, 0, key.length).isPresent();
            if (isStored && target.isReadByKey()) {
                found.add(row);
            }
            return isStored;
        };
    }

    @Override
    public void close() {
        records.close();
    }
}
