package dev.hedgerow.service.review;

import dev.hedgerow.graph.Erasure;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Store.Version;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Erases all versions of the reviews of a graph, or what they say about erased data. */
public final class ReviewEraser {
    private static final int EDITS_MAX = 100;

    private final Store store;
    private final GraphId graph;
    private final CommitTimestamp upTo;

    /**
     * @param upTo from {@link Store.Versions#settle}
     */
    public ReviewEraser(Store store, GraphId graph, CommitTimestamp upTo) {
        this.store = store;
        this.graph = graph;
        this.upTo = upTo;
    }

    /** Erases all reviews. Returns the number of versions. */
    public long eraseAll() {
        return ReviewStore.keys(graph).stream().mapToLong(keys -> erase(keys, _ -> true)).sum();
    }

    /** Erases decisions, which have to be made again, and texts. Returns the number of versions. */
    public long erase(Erasure.Mentions mentions) {
        return erase(
                        ReviewStore.keys(graph).getLast(),
                        key -> mentions.conflicts().test(key.tuple().string(3)))
                + edit(
                        ReviewStore.changes(graph),
                        version ->
                                version.value()
                                        .flatMap(row -> ReviewStore.redacted(row, mentions.texts()))
                                        .map(row ->
                                                tx -> tx.rewrite(version.with(Optional.of(row)))));
    }

    private long erase(KeyRange keys, Predicate<Key> isErased) {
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
