package dev.hedgerow.store.range;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store.Range;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.commit.IdempotencyTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The range directory: maps key ranges to Raft groups. Reads, writes and the ownership checks of
 * leaders all route through it (K10).
 *
 * <p>The rows of the store itself belong to the system group, with two exceptions. An idempotency
 * token belongs to the group of its home key (K18), and a transaction record names its group.
 */
public final class RangeCatalog {
    /** With these limits the catalog fits into one row. */
    static final int RANGES_MAX = 1_024;

    static final int BOUND_BYTES_MAX = 400;

    /** The keys of the layers. Only they can move. */
    private static final KeyRange LAYERS =
            new KeyRange(Key.wrap(new byte[] {0, 0, 0, 16}), Key.wrap(new byte[] {-1, -1, -1, -1}));

    private static final Range SYSTEM =
            new Range(
                    new KeyRange(Key.wrap(new byte[4]), LAYERS.from()),
                    RaftGroups.SYSTEM,
                    CommitTimestamp.ZERO);

    /** The catalog before the first move. */
    public static final RangeCatalog FIRST =
            new RangeCatalog(List.of(new Range(LAYERS, RaftGroups.SYSTEM, CommitTimestamp.ZERO)));

    /** The generation of a range whose move is not committed yet. */
    private static final CommitTimestamp PENDING = CommitTimestamp.MAX;

    private final NavigableMap<Key, Range> ranges = new TreeMap<>();

    private RangeCatalog(List<Range> layers) {
        ranges.put(SYSTEM.keys().from(), SYSTEM);
        layers.forEach(range -> ranges.put(range.keys().from(), range));
    }

    public static RangeCatalog read(Reader reader) {
        return reader.get(SystemKeys.CATALOG).map(row -> decode(row.tuple())).orElse(FIRST);
    }

    private static RangeCatalog decode(Tuple row) {
        var ranges = new ArrayList<Range>();
        Key from = LAYERS.from();
        for (int i = 0; i < row.size(); i += 3) {
            Key to = Key.wrap(row.bytes(i));
            ranges.add(
                    new Range(
                            new KeyRange(from, to),
                            Math.toIntExact(row.number(i + 1)),
                            row.stamp(i + 2)));
            from = to;
        }
        return new RangeCatalog(ranges);
    }

    /**
     * Writes the result of {@link #move}. The commit timestamp is the generation of what has moved.
     */
    public void write(Transaction tx) {
        var row = new ArrayList<Object>();
        for (Range range : all()) {
            row.add(range.keys().to().bytes());
            row.add(range.group());
            row.add(range.generation().equals(PENDING) ? Tuple.COMMIT_STAMP : range.generation());
        }
        SystemKeys.dependOnGroups(tx);
        tx.putVersionstamped(SystemKeys.GROUPS, SystemKeys.CATALOG.tuple(), Tuple.ofAll(row));
    }

    /** The ranges of the layers, in the order of their keys. */
    public List<Range> all() {
        return List.copyOf(ranges.tailMap(LAYERS.from()).values());
    }

    /** The range that owns a key. */
    public Range route(Key key) {
        Range range = containing(key);
        if (!range.equals(SYSTEM)) {
            return range;
        }
        if (SystemKeys.ALL_RECORDS.contains(key)) {
            int group = Math.toIntExact(key.tuple().number(0));
            return new Range(SystemKeys.records(group), group, CommitTimestamp.ZERO);
        }
        return IdempotencyTokens.home(key).map(this::containing).orElse(SYSTEM);
    }

    private Range containing(Key key) {
        return Objects.requireNonNull(ranges.floorEntry(key)).getValue();
    }

    /**
     * The parts of an interval with their owners. It does not cover tokens and transaction records.
     */
    public List<Range> route(KeyRange keys) {
        var parts = new ArrayList<Range>();
        if (!keys.isEmpty()) {
            for (Range range :
                    ranges.subMap(containing(keys.from()).keys().from(), keys.to()).values()) {
                parts.add(
                        new Range(
                                range.keys().intersection(keys),
                                range.group(),
                                range.generation()));
            }
        }
        return parts;
    }

    /**
     * The catalog in which a group owns these keys. Adjacent ranges of one group become one range.
     *
     * @throws HedgerowException INVALID_REQUEST for an interval that cannot move, LIMIT_EXCEEDED
     *     for too many ranges
     */
    public RangeCatalog move(KeyRange keys, int group) {
        check(keys);
        if (route(keys).stream().allMatch(part -> part.group() == group)) {
            return this;
        }
        var parts = new ArrayList<>(route(LAYERS.before(keys.from())));
        parts.add(new Range(keys, group, PENDING));
        parts.addAll(route(LAYERS.startingAt(keys.to())));
        var merged = new ArrayList<Range>();
        for (Range part : parts) {
            boolean isAdjacent = !merged.isEmpty() && merged.getLast().group() == part.group();
            merged.add(
                    isAdjacent
                            ? new Range(
                                    merged.removeLast().keys().before(part.keys().to()),
                                    group,
                                    PENDING)
                            : part);
        }
        if (merged.size() > RANGES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The store would have more than %d ranges; move some back with 'hedgerow cluster move --range KEY --group 0'"
                            .formatted(RANGES_MAX));
        }
        return new RangeCatalog(merged);
    }

    private static void check(KeyRange keys) {
        if (keys.isEmpty()
                || !LAYERS.intersection(keys).equals(keys)
                || Math.max(keys.from().bytes().length, keys.to().bytes().length)
                        > BOUND_BYTES_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot move these keys: the range must be non-empty, contain no system rows, and have bounds of at most %d bytes"
                            .formatted(BOUND_BYTES_MAX));
        }
    }
}
