package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Difference.Selection;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Tuple;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Collects a page of changes. The changes can come in any order, each once. It keeps those of the
 * page and the one after it.
 */
public final class ChangePage {
    private final Selection selection;
    private final Optional<Key> after;
    private final TreeMap<Key, Change> kept = new TreeMap<>();

    /**
     * @throws HedgerowException INVALID_REQUEST for a position that no page has returned
     */
    public ChangePage(Selection selection) {
        this.selection = selection;
        this.after = selection.after().map(ChangePage::parse);
    }

    private static Key parse(String position) {
        try {
            return Key.wrap(Base64.getUrlDecoder().decode(position));
        } catch (IllegalArgumentException _) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "'%s' is not a position: use the 'next' of the page before"
                            .formatted(position));
        }
    }

    /**
     * Adds a change if it belongs to the page.
     *
     * @param type the name of the row's type
     */
    public void add(Ref ref, Change.Kind kind, String type, Supplier<Change> change) {
        if (selection.type().filter(wanted -> !wanted.equals(type)).isPresent()
                || selection.kind().filter(wanted -> wanted != kind).isPresent()) {
            return;
        }
        Key position = position(ref);
        if (after.filter(last -> position.compareTo(last) <= 0).isPresent()
                || (hasMore() && position.compareTo(kept.lastKey()) > 0)) {
            return;
        }
        kept.put(position, change.get());
        if (kept.size() > selection.limit() + 1L) {
            kept.pollLastEntry();
        }
    }

    private static Key position(Ref ref) {
        return Key.wrap(Tuple.of(ref instanceof EdgeRef, ref.type(), ref.tuple()).encode());
    }

    /** Whether there are changes after the page. */
    public boolean hasMore() {
        return kept.size() > selection.limit();
    }

    public List<Change> changes() {
        return kept.values().stream().limit(selection.limit()).toList();
    }

    /** The position of the next page; empty on the last one, and for a page without changes. */
    public Optional<String> next() {
        return hasMore() && selection.limit() > 0
                ? Optional.of(
                        Base64.getUrlEncoder()
                                .withoutPadding()
                                .encodeToString(kept.lowerKey(kept.lastKey()).bytes()))
                : Optional.empty();
    }
}
