package dev.hedgerow.columns.chunk;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Counts the memory of versions that share parts, each part once. It keeps a reference count for
 * each list, page and chunk, and descends only into parts that appear or disappear, as for the
 * clones of a copy-on-write B-tree (Rodeh, "B-trees, Shadowing, and Clones", ACM TOS 2008, section
 * 4). So adding a derived version costs about as much as deriving it. Not thread-safe.
 */
public final class ChunkLedger {
    /** The ledger's own memory for each part. */
    private static final int ENTRY_BYTES = 48;

    private final IdentityHashMap<Object, Entry<?>> entries = new IdentityHashMap<>();
    private long bytes;

    private static final class Entry<T> {
        private final T part;
        private final Footprint<T> footprint;
        private long bytes;
        private int references;

        Entry(T part, Footprint<T> footprint) {
            this.part = part;
            this.footprint = footprint;
        }

        void children(Footprint.Visitor visitor) {
            footprint.children(part, visitor);
        }
    }

    /** The parts that one version refers to directly. */
    public static final class Charge {
        private final List<Object> roots = new ArrayList<>();

        private Charge() {}
    }

    private final Footprint.Visitor retainer =
            new Footprint.Visitor() {
                @Override
                public <T> void visit(T part, Footprint<T> footprint) {
                    var _ = retain(part, footprint);
                }
            };

    private final Footprint.Visitor releaser =
            new Footprint.Visitor() {
                @Override
                public <T> void visit(T part, Footprint<T> footprint) {
                    release(part);
                }
            };

    /**
     * Adds a version.
     *
     * @param roots visits its parts. They are measured again if they are known, because
     *     dictionaries grow.
     */
    public Charge add(Consumer<Footprint.Visitor> roots) {
        var charge = new Charge();
        roots.accept(
                new Footprint.Visitor() {
                    @Override
                    public <T> void visit(T part, Footprint<T> footprint) {
                        charge.roots.add(part);
                        measure(retain(part, footprint), footprint.bytes(part));
                    }
                });
        return charge;
    }

    /** Removes a version, once. */
    public void remove(Charge charge) {
        charge.roots.forEach(this::release);
    }

    private <T> Entry<?> retain(T part, Footprint<T> footprint) {
        Entry<?> entry = entries.get(part);
        if (entry == null) {
            entry = new Entry<>(part, footprint);
            entries.put(part, entry);
            measure(entry, footprint.bytes(part));
            footprint.children(part, retainer);
        }
        entry.references++;
        return entry;
    }

    private void measure(Entry<?> entry, long size) {
        bytes += ENTRY_BYTES + size - entry.bytes;
        entry.bytes = ENTRY_BYTES + size;
    }

    private void release(Object part) {
        Entry<?> entry = Objects.requireNonNull(entries.get(part));
        if (--entry.references == 0) {
            entries.remove(part);
            bytes -= entry.bytes;
            entry.children(releaser);
        }
    }

    /** Approximate bytes of all distinct parts. */
    public long bytes() {
        return bytes;
    }
}
