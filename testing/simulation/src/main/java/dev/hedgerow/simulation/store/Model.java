package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The expected content of the store: every version of every key, in the simplest form. */
final class Model {
    private final TreeMap<Key, TreeMap<CommitTimestamp, Optional<byte[]>>> versions =
            new TreeMap<>();

    /** Commits at a timestamp after all earlier ones. */
    void commit(CommitTimestamp commitTimestamp, Map<Key, Optional<byte[]>> changes) {
        changes.forEach((key, value) ->
                versions.computeIfAbsent(key, _ -> new TreeMap<>()).put(commitTimestamp, value));
    }

    Reader at(CommitTimestamp commitTimestamp) {
        return new At(commitTimestamp);
    }

    private final class At implements Reader {
        private final CommitTimestamp commitTimestamp;

        At(CommitTimestamp commitTimestamp) {
            this.commitTimestamp = commitTimestamp;
        }

        @Override
        public CommitTimestamp stamp() {
            return commitTimestamp;
        }

        @Override
        public Optional<Entry> get(Key key) {
            var history = versions.get(key);
            return history == null ? Optional.empty() : visible(key, history);
        }

        private Optional<Entry> visible(
                Key key, NavigableMap<CommitTimestamp, Optional<byte[]>> history) {
            var newest = history.floorEntry(commitTimestamp);
            return newest == null
                    ? Optional.empty()
                    : newest.getValue().map(value -> new Entry(key, value, newest.getKey()));
        }

        @Override
        public List<Entry> scan(KeyRange range, int limit, Direction direction) {
            if (range.isEmpty()) {
                return List.of();
            }
            var found = new ArrayList<Entry>();
            var keys = within(versions, range, direction).entrySet().iterator();
            while (found.size() < limit && keys.hasNext()) {
                var next = keys.next();
                visible(next.getKey(), next.getValue()).ifPresent(found::add);
            }
            return found;
        }
    }

    /** The part of the map in the range, in this direction. */
    static <V> NavigableMap<Key, V> within(
            NavigableMap<Key, V> map, KeyRange range, Reader.Direction direction) {
        var part = map.subMap(range.from(), true, range.to(), false);
        return switch (direction) {
            case ASCENDING -> part;
            case DESCENDING -> part.descendingMap();
        };
    }

    /** All entries of the reader in this direction, read page by page. */
    static List<Reader.Entry> all(Reader reader, KeyRange range, Reader.Direction direction) {
        var all = new ArrayList<Reader.Entry>();
        KeyRange rest = range;
        while (true) {
            var page = reader.scan(rest, Reader.PAGE, direction);
            all.addAll(page);
            if (page.size() < Reader.PAGE) {
                return all;
            }
            Key last = page.getLast().key();
            rest = direction == Reader.Direction.ASCENDING ? rest.after(last) : rest.before(last);
        }
    }
}
