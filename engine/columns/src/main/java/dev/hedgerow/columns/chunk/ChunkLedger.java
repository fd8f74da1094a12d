package dev.hedgerow.columns.chunk;

import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts the memory of versions that share parts, each part once. It keeps a reference count for
 * each list, page and chunk, and descends only into parts that appear or disappear, as for the
 * clones of a copy-on-write B-tree (Rodeh, "B-trees, Shadowing, and Clones", ACM TOS 2008, section
 * 4). So adding a derived version costs about as much as deriving it. Not thread-safe.
 *
 * <p>A lookup by identity is two cache misses, and a copied page has dozens of old children. So a
 * version is compared with the one that was added last, position by position, and only what differs
 * is looked up.
 */
public final class ChunkLedger {
    /** The ledger's own memory for each part. */
    private static final int ENTRY_BYTES = 64;

    private static final Entry[] NONE = {};

    private final IdentityHashMap<Object, Entry> entries = new IdentityHashMap<>();
    private Entry[] lastRoots = NONE;
    private long bytes;

    private static final class Entry {
        /** Null when the last reference has gone. */
        private @Nullable Object part;

        private Entry[] children = NONE;
        private long bytes;
        private int references;

        /** Among the children or roots that it was last seen in. */
        private int position;

        Entry(Object part) {
            this.part = part;
        }
    }

    /** The parts that one version refers to directly. */
    public static final class Charge {
        private final Entry[] roots;

        private Charge(Entry[] roots) {
            this.roots = roots;
        }
    }

    /** Adds a reference to each child of a part, or to each root of a version. */
    private final class Retainer implements Footprint.Visitor {
        private final Entry[] similar;
        private final boolean ofRoots;
        private Entry[] retained = NONE;
        private int count;
        private int next;

        /**
         * @param similar the children of what was at this position in the last version
         */
        Retainer(Entry[] similar, boolean ofRoots) {
            this.similar = similar;
            this.ofRoots = ofRoots;
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public <T> void visit(T part, Footprint<T> footprint) {
            Entry expected = next < similar.length ? similar[next] : null;
            Entry entry = expected != null && expected.part == part ? expected : entries.get(part);
            if (entry == null) {
                entry = new Entry(part);
                entries.put(part, entry);
                measure(entry, footprint.bytes(part));
                var children = new Retainer(expected == null ? NONE : expected.children, false);
                footprint.children(part, children);
                entry.children = children.retained();
            } else {
                // An inserted or removed part shifts the following ones.
                if (entry != expected
                        && entry.position < similar.length
                        && similar[entry.position] == entry) {
                    next = entry.position;
                }
                if (ofRoots) {
                    measure(entry, footprint.bytes(part));
                }
            }
            next++;
            entry.references++;
            entry.position = count;
            if (count == retained.length) {
                retained = Arrays.copyOf(retained, Math.max(similar.length, 2 * count + 1));
            }
            retained[count++] = entry;
        }

        Entry[] retained() {
            return count == retained.length ? retained : Arrays.copyOf(retained, count);
        }
    }

    /**
     * Adds a version.
     *
     * @param roots visits its parts. They are measured again if they are known, because
     *     dictionaries grow.
     */
    public Charge add(Consumer<Footprint.Visitor> roots) {
        var retainer = new Retainer(lastRoots, true);
        roots.accept(retainer);
        lastRoots = retainer.retained();
        return new Charge(lastRoots);
    }

    /** Removes a version, once. */
    public void remove(Charge charge) {
        release(charge.roots);
    }

    private void measure(Entry entry, long size) {
        bytes += ENTRY_BYTES + size - entry.bytes;
        entry.bytes = ENTRY_BYTES + size;
    }

    private void release(Entry[] parts) {
        for (Entry entry : parts) {
            if (--entry.references == 0) {
                entries.remove(entry.part);
                bytes -= entry.bytes;
                release(entry.children);
                entry.part = null;
                entry.children = NONE;
            }
        }
    }

    /** Approximate bytes of all distinct parts. */
    public long bytes() {
        return bytes;
    }
}
