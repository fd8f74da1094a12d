package dev.hedgerow.store.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreKind;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.log.StorageFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WriteTailTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private static final KeyRange LOG = KeyRange.below(SPACE, Tuple.of("log"));
    private static final List<Key> ROWS =
            IntStream.range(0, 4).mapToObj(row -> SPACE.key("row", row)).toList();
    private static final StoreOptions KEEPING = StoreOptions.DEFAULT.withPace(Duration.ofDays(9));

    private final Random random = new Random(Seeds.next());

    private static CommitTimestamp at(long stamp) {
        return new CommitTimestamp(stamp);
    }

    private static Versioned write(Key key, long stamp) {
        return new Versioned(key, at(stamp), StorageFormat.value(new byte[20]));
    }

    /** Two groups apply their logs at different speeds. */
    @ParameterizedTest
    @ValueSource(longs = {2_000, 1 << 20})
    void tailKnowsTheRightVersionOrNone(long bytes) {
        var tail = new WriteTail(at(0), bytes);
        var model = new HashMap<Key, TreeSet<Long>>();
        long[] clocks = {100, 101};
        int known = 0;
        for (int step = 0; step < 10_000; step++) {
            int group = random.nextInt(2);
            clocks[group] += 2;
            Key key = SPACE.key(random.nextInt(20));
            model.computeIfAbsent(key, _ -> new TreeSet<>()).add(clocks[group]);
            if (random.nextInt(3_000) == 0) {
                tail.forget(at(clocks[group]));
            } else {
                tail.add(List.of(write(key, clocks[group])));
            }
            long moment = clocks[random.nextInt(2)] - random.nextInt(60);
            Versioned found = tail.find(key, at(moment));
            if (found != null) {
                known++;
                assertThat(found.key()).isEqualTo(key);
                assertThat(found.stamp().value()).isEqualTo(model.get(key).floor(moment));
            }
        }
        assertThat(known).isGreaterThan(200);
    }

    @Test
    void logIsKnownOnlyAfterAKeyThatTheTailHas() {
        var tail = new WriteTail(at(5), 1 << 20);
        Key first = SPACE.key("log", 10);
        Versioned second = write(SPACE.key("log", 20), 20);
        // the next owner of the range is ahead
        tail.add(List.of(second, write(SPACE.key("other"), 20), write(SPACE.key("log", 30), 30)));
        assertThat(tail.appended(first, at(10), LOG.to(), at(25))).isEmpty();
        tail.add(List.of(write(first, 10)));
        assertThat(tail.appended(first, at(10), LOG.to(), at(25)).orElseThrow())
                .containsExactly(second);
        assertThat(tail.appended(first, at(11), LOG.to(), at(25))).isEmpty();
    }

    /** Scans in ascending order use no cache. */
    @ParameterizedTest
    @ValueSource(longs = {16_000, 1 << 20})
    void readsEqualThoseOfTheStorage(long cacheBytes) {
        var commits = new ArrayList<CommitTimestamp>();
        int loaded = 0;
        try (var place = StoreKind.MEMORY.place();
                Store store = place.open(KEEPING.withRecentBytes(cacheBytes))) {
            for (int step = 0; step < Scale.of(5_000); step++) {
                var _ =
                        store.transact(tx -> {
                            tx.putVersionstamped(
                                    SPACE,
                                    Tuple.of("log", Tuple.COMMIT_STAMP),
                                    Tuple.of(random.nextLong()));
                            tx.put(anyRow(), Tuple.of(random.nextLong()));
                            return true;
                        });
                commits.add(store.lastCommitted());
                disturb(store, commits);
                CommitTimestamp after = recent(commits);
                try (var then = store.snapshot(KeyRange.all(SPACE), recent(commits))) {
                    Key last = SPACE.key("log", after);
                    assertThat(texts(then.appended(last, after, LOG.to())))
                            .isEqualTo(texts(then.stream(LOG.after(last))));
                    for (Key key : Stream.concat(Stream.of(last), ROWS.stream()).toList()) {
                        assertThat(texts(then.get(key).stream().toList()))
                                .isEqualTo(texts(then.stream(KeyRange.single(key))));
                        loaded +=
                                then.get(key)
                                                .filter(row ->
                                                        Arrays.equals(row.value(), new byte[4]))
                                                .isPresent()
                                        ? 1
                                        : 0;
                    }
                }
            }
        }
        assertThat(loaded).as("reads of loaded rows").isPositive();
    }

    @Test
    void loadAndGarbageCollectionReachWhatWasJustWritten() {
        Key key = ROWS.getFirst();
        try (var place = StoreKind.MEMORY.place();
                Store store = place.open(KEEPING)) {
            change(store, tx -> tx.put(key, new byte[1]));
            load(store, key);
            try (var now = store.snapshot()) {
                assertThat(now.get(key).orElseThrow().value()).as("loaded").hasSize(4);
            }
            change(store, tx -> tx.put(key, new byte[2]));
            CommitTimestamp written = store.lastCommitted();
            change(store, tx -> tx.discard(key, CommitTimestamp.ZERO));
            var _ = store.versions().compact(KeyRange.all(SPACE), _ -> {});
            try (var then = store.snapshot(KeyRange.all(SPACE), written)) {
                assertThat(then.get(key)).as("discarded").isEmpty();
            }
        }
    }

    private static void load(Store store, Key key) {
        try (BulkLoad load = store.bulkLoad(List.of(KeyRange.below(SPACE, Tuple.of("row"))))) {
            load.put(key, new byte[4]);
            load.finish();
            change(store, tx -> tx.publish(load));
        }
    }

    private void disturb(Store store, List<CommitTimestamp> commits) {
        CommitTimestamp commit = recent(commits);
        Key entry = SPACE.key("log", commit);
        switch (random.nextInt(25)) {
            case 0 -> change(store, tx -> tx.erase(entry, commit));
            case 1 ->
                    change(
                            store,
                            tx ->
                                    tx.rewrite(
                                            new Store.Version(
                                                    entry,
                                                    commit,
                                                    commit,
                                                    Optional.of(new byte[3]))));
            case 2, 3 -> change(store, tx -> tx.delete(entry));
            case 4, 5 -> change(store, tx -> tx.delete(anyRow()));
            case 6 -> {
                change(store, tx -> tx.discard(anyRow(), commit));
                var _ = store.versions().compact(KeyRange.all(SPACE), _ -> {});
            }
            case 7 -> load(store, anyRow());
            default -> {}
        }
    }

    private static void change(Store store, Consumer<Transaction> change) {
        var _ =
                store.transact(tx -> {
                    change.accept(tx);
                    return true;
                });
    }

    private Key anyRow() {
        return ROWS.get(random.nextInt(ROWS.size()));
    }

    private CommitTimestamp recent(List<CommitTimestamp> commits) {
        return commits.get(Math.max(0, commits.size() - 1 - random.nextInt(8)));
    }

    private static List<String> texts(Iterable<Reader.Entry> entries) {
        var texts = new ArrayList<String>();
        entries.forEach(each ->
                texts.add(
                        "%s %s %s"
                                .formatted(
                                        each.key(), each.stamp(), Arrays.toString(each.value()))));
        return texts;
    }
}
