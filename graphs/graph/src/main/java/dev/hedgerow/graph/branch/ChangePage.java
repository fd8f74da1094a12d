package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.Difference.Selection;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects a page of changes. The changes can come in any order, each once. It keeps those of the
 * page and the one after it.
 */
public final class ChangePage {
    /** A page with a limit ends early, after about this many bytes of values. */
    private static final long BYTES_MAX = Math.min(8 << 20, HeapBudget.buffer(16));

    private final Selection selection;
    private final Optional<Key> after;
    private final TreeMap<Key, Change> kept = new TreeMap<>();
    private Optional<MergePreview.Visitor> visitor = Optional.empty();
    private BiConsumer<Key, Supplier<Change>> onSelected = (_, _) -> {};
    private long bytes;

    /** The first position that did not fit. */
    private @Nullable Key end;

    /** Receives changes, whose values it may not need. */
    @FunctionalInterface
    public interface Sink {
        /**
         * @param schema has the type of the row
         */
        void add(Ref ref, Change.Kind kind, Schema schema, Supplier<Change> change);
    }

    /**
     * @throws HedgerowException INVALID_REQUEST for a position that no page has returned
     */
    public ChangePage(Selection selection) {
        this.selection = selection;
        this.after = selection.position();
    }

    public ChangePage(MergePreview.Page listing) {
        this(listing.changes());
        visitor = listing.visitor();
    }

    /** Passes a change only to the visitor. */
    public void visit(Ref ref, Supplier<Change> change) {
        if (visitor.isPresent()) {
            Change visited = change.get();
            visitor.get().visit(position(ref), visited, Sizes.of(visited));
        }
    }

    /** Adds a change if it belongs to the page. */
    public void add(Ref ref, Change.Kind kind, Schema schema, Supplier<Change> change) {
        if (ref.isHidden()) {
            return;
        }
        visit(ref, change);
        if (selects(ref, kind, schema)) {
            addSelected(position(ref), change);
        }
    }

    /** Passes the changes of all pages of the list to a listener, with their positions. */
    public void onSelected(BiConsumer<Key, Supplier<Change>> listener) {
        onSelected = listener;
    }

    /** Adds a change of the selected type and kind, if its position belongs to the page. */
    public void addSelected(Key position, Supplier<Change> change) {
        onSelected.accept(position, change);
        if (after.filter(last -> position.compareTo(last) <= 0).isPresent()
                || (end != null && position.compareTo(end) >= 0)) {
            return;
        }
        Change added = change.get();
        long size = Sizes.of(added);
        Sizes.charge(size);
        bytes += size;
        kept.put(position, added);
        boolean hasLimit = selection.limit() < Selection.ALL.limit();
        while (kept.size() > selection.limit()
                || (hasLimit && bytes > BYTES_MAX && kept.size() > 1)) {
            var last = kept.pollLastEntry();
            long freed = Sizes.of(last.getValue());
            Sizes.refund(freed);
            bytes -= freed;
            end = last.getKey();
        }
    }

    /** Whether a change belongs to this page or to another one of the same list. */
    private boolean selects(Ref ref, Change.Kind kind, Schema schema) {
        return selection.type().filter(wanted -> !isOf(ref, schema, wanted)).isEmpty()
                && selection.kind().orElse(kind) == kind;
    }

    /**
     * A declared name selects all pairs of a relationship type, unless a node type has that name.
     */
    private static boolean isOf(Ref ref, Schema schema, String name) {
        return schema.node(name)
                .map(node -> node.number() == ref.type())
                .orElseGet(() ->
                        schema.edges(name).stream().anyMatch(edge -> edge.number() == ref.type()));
    }

    /** The key by which changes are ordered. */
    public static Key position(Ref ref) {
        return Key.wrap(Tuple.of(ref instanceof EdgeRef, ref.type(), ref.tuple()).encode());
    }

    /** The inverse of {@link #position}. */
    public static Ref ref(Key position) {
        Tuple parts = Tuple.decode(position.bytes());
        int type = (int) parts.number(1);
        Tuple key = parts.tuple(2);
        return parts.bool(0)
                ? new EdgeRef(type, key.tuple(0), key.tuple(1), key.from(2))
                : new Ref.NodeRef(type, key);
    }

    /** Whether there are changes after the page. */
    public boolean hasMore() {
        return end != null;
    }

    public List<Change> changes() {
        return List.copyOf(kept.values());
    }

    /** The position of the next page; empty on the last one, and for a page without changes. */
    public Optional<String> next() {
        return hasMore() && selection.limit() > 0
                ? Optional.of(Selection.textOf(kept.lastKey()))
                : Optional.empty();
    }
}
