package dev.hedgerow.database.host;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Store.Version;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Erases versions of the rows of a {@link GraphPart}, or what they say about erased data. */
public final class TextEraser {
    private static final int EDITS_MAX = 100;

    private final Store store;

    private final CommitTimestamp upTo;

    /**
     * @param upTo from {@link Store.Versions#settle}
     */
    public TextEraser(Store store, CommitTimestamp upTo) {
        this.store = store;

        this.upTo = upTo;
    }

    private static Tuple redacted(Tuple stored, List<String> texts, Predicate<String> isErased) {
        var row = NamedFields.of(stored);
        for (String name : texts) {
            row = row.erased(name, isErased);
        }
        return row.tuple();
    }

    /**
     * Replaces erased strings in {@link NamedFields}. Returns the number of versions.
     *
     * @param texts the names of the free-text fields in the rows of each range
     */
    public long redact(Map<KeyRange, List<String>> texts, Predicate<String> isErased) {
        long count = 0;
        for (var each : texts.entrySet()) {
            count += rewrite(each.getKey(), row -> redacted(row, each.getValue(), isErased));
        }
        return count;
    }

    /**
     * Edits all versions of rows that are tuples. Returns the number of those that have changed.
     */
    public long rewrite(KeyRange keys, UnaryOperator<Tuple> editor) {
        return edit(
                keys,
                version ->
                        version.value()
                                .flatMap(row ->
                                        Optional.of(editor.apply(Tuple.decode(row)).encode())
                                                .filter(next -> !Arrays.equals(next, row)))
                                .map(row -> tx -> tx.rewrite(version.with(Optional.of(row)))));
    }

    /** Erases all versions of some keys, and returns their number. */
    public long erase(KeyRange keys, Predicate<Key> isErased) {
        return edit(
                keys,
                version ->
                        isErased.test(version.key())
                                ? Optional.of(tx -> tx.erase(version.key(), upTo))
                                : Optional.empty());
    }

    private long edit(KeyRange keys, Function<Version, Optional<Consumer<Transaction>>> editor) {
        long count = 0;
        var page = new ArrayList<Consumer<Transaction>>();
        for (Iterator<Version> rest = store.versions().scan(keys, upTo).iterator();
                rest.hasNext(); ) {
            editor.apply(rest.next()).ifPresent(page::add);
            if (page.size() == EDITS_MAX || (!rest.hasNext() && !page.isEmpty())) {
                count +=
                        store.transact(tx -> {
                            page.forEach(each -> each.accept(tx));
                            return page.size();
                        });
                page.clear();
            }
        }
        return count;
    }
}
