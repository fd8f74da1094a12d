package dev.hedgerow.service.review;

import dev.hedgerow.graph.Erasure;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.query.Releases;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Store.Version;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Erases all versions of the reviews, releases and locks of a graph, or what they say about erased
 * data.
 */
public final class TextEraser {
    private static final int EDITS_MAX = 100;

    private final Store store;
    private final GraphId graph;
    private final CommitTimestamp upTo;

    /**
     * @param upTo from {@link Store.Versions#settle}
     */
    public TextEraser(Store store, GraphId graph, CommitTimestamp upTo) {
        this.store = store;
        this.graph = graph;
        this.upTo = upTo;
    }

    /** The keys that it changes, for {@link Store.Versions#purge}. */
    public static List<KeyRange> keys(GraphId graph) {
        return Stream.concat(
                        ReviewStore.keys(graph).stream(), Releases.texts(graph).keySet().stream())
                .toList();
    }

    /** Erases all of them. Returns the number of versions. */
    public long eraseAll() {
        return keys(graph).stream().mapToLong(keys -> erase(keys, _ -> true)).sum();
    }

    /** Erases decisions, which have to be made again, and texts. Returns the number of versions. */
    public long erase(Erasure.Mentions mentions) {
        long count =
                erase(
                        ReviewStore.keys(graph).getLast(),
                        key -> mentions.conflicts().test(key.tuple().string(3)));
        var texts = new LinkedHashMap<>(Releases.texts(graph));
        texts.put(ReviewStore.changes(graph), ReviewStore.TEXTS);
        for (var each : texts.entrySet()) {
            count +=
                    edit(
                            each.getKey(),
                            version ->
                                    version.value()
                                            .flatMap(row ->
                                                    redacted(
                                                            row, each.getValue(), mentions.texts()))
                                            .map(row ->
                                                    tx ->
                                                            tx.rewrite(
                                                                    version.with(
                                                                            Optional.of(row)))));
        }
        return count;
    }

    /** The row without the texts at these positions that are erased; empty if it has none. */
    private static Optional<byte[]> redacted(
            byte[] stored, List<Integer> texts, Predicate<String> isErased) {
        var fields = new ArrayList<@Nullable Object>(Tuple.decode(stored).elements());
        for (int field : texts) {
            if (field < fields.size()
                    && fields.get(field) instanceof String text
                    && isErased.test(text)) {
                fields.set(field, "[erased]");
            }
        }
        byte[] next = Tuple.ofAll(fields).encode();
        return Arrays.equals(next, stored) ? Optional.empty() : Optional.of(next);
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
