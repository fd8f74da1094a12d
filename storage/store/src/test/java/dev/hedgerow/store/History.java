package dev.hedgerow.store;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/** Random writes to few keys, and the expected content at every timestamp. */
public final class History {
    public static final Subspace SPACE = new Subspace(100, "test");
    private static final int KEYS = 12;

    private final TreeMap<Key, TreeMap<CommitTimestamp, Optional<Integer>>> versions =
            new TreeMap<>();
    private final TreeSet<CommitTimestamp> stamps = new TreeSet<>();
    private final Random random;
    private int number;

    public History(Random random) {
        this.random = random;
    }

    public NavigableSet<CommitTimestamp> stamps() {
        return stamps;
    }

    public CommitTimestamp any() {
        return new ArrayList<>(stamps).get(random.nextInt(stamps.size()));
    }

    public void write(Store store, int transactions) {
        for (int i = 0; i < transactions; i++) {
            var changes = new TreeMap<Key, Optional<Integer>>();
            for (int keys = random.nextInt(1, 4); keys > 0; keys--) {
                Key key = SPACE.key(Integer.toString(random.nextInt(KEYS), 2));
                changes.put(key, random.nextInt(3) == 0 ? Optional.empty() : Optional.of(number++));
            }
            CommitTimestamp commitTimestamp =
                    store.transact(
                                    TransactionOptions.DEFAULT,
                                    tx -> {
                                        changes.forEach((key, value) -> write(tx, key, value));
                                        return true;
                                    })
                            .stamp();
            stamps.add(commitTimestamp);
            changes.forEach((key, value) ->
                    versions.computeIfAbsent(key, _ -> new TreeMap<>())
                            .put(commitTimestamp, value));
        }
    }

    private static void write(Transaction tx, Key key, Optional<Integer> value) {
        value.ifPresentOrElse(v -> tx.put(key, Tuple.of(v)), () -> tx.delete(key));
    }

    /** The expected content at the timestamp, as text. */
    public String at(CommitTimestamp commitTimestamp) {
        var lines = new ArrayList<String>();
        versions.forEach((key, history) -> {
            var version = history.floorEntry(commitTimestamp);
            if (version != null && version.getValue().isPresent()) {
                lines.add(line(key, Tuple.of(version.getValue().get()), version.getKey()));
            }
        });
        return String.join("\n", lines);
    }

    /** The content of the reader, in the same form. */
    public static String seen(Reader reader) {
        var lines = new ArrayList<String>();
        reader.stream(KeyRange.all(SPACE))
                .forEach(entry -> lines.add(line(entry.key(), entry.tuple(), entry.stamp())));
        return String.join("\n", lines);
    }

    private static String line(Key key, Tuple value, CommitTimestamp commitTimestamp) {
        return "%s = %s @ %s".formatted(key, value, commitTimestamp);
    }

    /** The number of versions that are necessary for all these timestamps. */
    public int needed(NavigableSet<CommitTimestamp> readable) {
        int count = 0;
        for (var history : versions.values()) {
            List<CommitTimestamp> kept =
                    history.navigableKeySet().stream()
                            .filter(version ->
                                    readable.stream().anyMatch(at -> shows(history, at, version)))
                            .toList();
            var deleted = new TreeSet<CommitTimestamp>();
            history.forEach((commitTimestamp, value) -> {
                if (value.isEmpty()) {
                    deleted.add(commitTimestamp);
                }
            });
            int first = 0;
            while (first < kept.size() && deleted.contains(kept.get(first))) {
                first++;
            }
            count += kept.size() - first;
        }
        return count;
    }

    private static boolean shows(
            NavigableMap<CommitTimestamp, ?> history, CommitTimestamp at, CommitTimestamp version) {
        return version.equals(history.floorKey(at));
    }
}
