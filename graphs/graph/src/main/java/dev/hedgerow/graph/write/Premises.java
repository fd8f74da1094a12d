package dev.hedgerow.graph.write;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.commit.ReadCheck;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.graph.commit.TargetType;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.WriteRejected;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks that the rows which a statement writes are still as it has seen them. Usually the log
 * shows that, and the rows enter the read set of the transaction unread, so the store still decides
 * about every later writer. Otherwise the versions of the stored rows tell.
 *
 * @param now the branch, read without conflicts
 * @param changed the rows of all commits after the statement's; empty if the log cannot list them
 * @param depend adds a row to the read set
 */
record Premises(
        TargetBranch target,
        BranchOverlay now,
        ReadCheck reads,
        Optional<Set<Key>> changed,
        Consumer<Key> depend) {
    /** Whether the log shows that a row is unchanged. The commit then depends on it. */
    boolean isUnchanged(Key row) {
        depend.accept(row);
        return changed.isPresent() && !changed.get().contains(row);
    }

    /**
     * @throws WriteRejected with a conflict, unless the change starts from the stored row
     */
    void require(TargetType type, byte[] key, Change.Kind kind) {
        if (changed.isEmpty()) {
            Optional<Entry> stored = type.stored(key);
            requireOld(type.ref(key), stored);
            if (stored.isPresent() == (kind == Change.Kind.INSERTED)) {
                throw conflict(type.ref(key));
            }
        } else if (!isUnchanged(type.storedKey(key))) {
            throw conflict(type.ref(key));
        }
        if (kind == Change.Kind.DELETED
                && type.ref(key) instanceof NodeRef node
                && !(changed.isPresent() && reads.hasAllEdges(node))) {
            // A statement deletes the relationships that it sees before their node.
            for (Iterator<EdgeRef> edges = target.rows().edges(target.state(), node).iterator();
                    edges.hasNext(); ) {
                EdgeRef edge = edges.next();
                requireOld(edge, target.state().get(space -> space.edge(edge)));
            }
        }
    }

    private void requireOld(Ref ref, Optional<Entry> stored) {
        if (stored.filter(row -> TypeRowCodec.version(row).isAfter(reads.at())).isPresent()
                && now.head().isAfter(reads.at())) {
            throw conflict(ref);
        }
    }

    private WriteRejected conflict(Ref ref) {
        return new WriteRejected(
                new WriteOutcome.Conflict(
                        now.head(), List.of(target.rows().key(ref).toString()), true));
    }
}
