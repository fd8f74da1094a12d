package dev.hedgerow.graph.write;

import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What a commit takes from the version on which its statements ran, instead of reading it from the
 * store again: rows that the log shows to be unchanged since then. They enter the read set of the
 * transaction as if it had read them, so the store still decides about every later writer.
 */
final class Premises {
    /** For changes that no statement has computed. */
    static final Premises NONE = new Premises(_ -> false, _ -> false);

    private final Predicate<Ref> isUnchanged;
    private final Predicate<NodeRef> hasAllEdges;

    private Premises(Predicate<Ref> isUnchanged, Predicate<NodeRef> hasAllEdges) {
        this.isUnchanged = isUnchanged;
        this.hasAllEdges = hasAllEdges;
    }

    /**
     * @param changed the rows of all commits after that of the statements
     * @param hasAllEdges whether the relationships of a node are in the read set
     */
    Premises(Consumer<Ref> depend, Set<Ref> changed, Predicate<NodeRef> hasAllEdges) {
        this(
                ref -> {
                    depend.accept(ref);
                    return !changed.contains(ref);
                },
                hasAllEdges);
    }

    /** Whether the row is as the statements have seen it. The transaction then depends on it. */
    boolean holdFor(Ref ref) {
        return isUnchanged.test(ref);
    }

    /** Whether a node has no relationships but those that the statements have seen. */
    boolean holdForEdgesOf(NodeRef node) {
        return hasAllEdges.test(node);
    }
}
