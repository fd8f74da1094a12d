package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TimeToLive;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The keys of items and index entries; see the package page. Partition keys are hashed, so that a
 * scan can be divided into segments and adjacent partition keys do not create a hot range.
 */
public final class ItemKeys {
    public static final Subspace ITEMS = new Subspace(23, "items");

    /** The exclusive upper bound of hashes. */
    public static final long HASHES = 1L << 32;

    public static final int TABLE_ITSELF = 0;

    /** The index of the item's own part in a key. */
    private static final int ITEM = 2;

    private static final int DIGEST_BYTES = 16;

    private ItemKeys() {}

    /** The key of the item, from its key attributes in this map. */
    public static Key item(TableSchema table, Map<String, Value> attributes) {
        return Key.of(ITEMS, itemTuple(table, attributes));
    }

    private static Tuple itemTuple(TableSchema table, Map<String, Value> attributes) {
        return partition(table.id(), TABLE_ITSELF, parts(table.keys().hash(), attributes))
                .with(parts(table.keys().range(), attributes));
    }

    /** The row of the item in the index. The attributes must have both keys. */
    public static Key indexRow(
            TableSchema table, IndexSchema index, Map<String, Value> attributes) {
        return Key.of(
                ITEMS,
                partition(table.id(), index.number(), parts(index.keys().hash(), attributes))
                        .with(parts(index.keys().range(), attributes))
                        .with((Object) digest(itemTuple(table, attributes))));
    }

    /** The row with the expiry time of the item. */
    static Key expiryRow(
            TableSchema table, TimeToLive timeToLive, long seconds, Map<String, Value> attributes) {
        return Key.of(
                ITEMS,
                Tuple.of(table.id(), timeToLive.number(), seconds)
                        .with(itemTuple(table, attributes).from(ITEM)));
    }

    /** The item of an expiry row. */
    static Key expiring(Key row) {
        Tuple tuple = row.tuple();
        return Key.of(ITEMS, Tuple.of(tuple.number(0), TABLE_ITSELF).with(tuple.from(ITEM + 1)));
    }

    /** The expiry rows between two times in seconds. */
    public static KeyRange expiring(long table, int number, long fromSeconds, long toSeconds) {
        return new KeyRange(
                ITEMS.key(table, number, fromSeconds), ITEMS.key(table, number, toSeconds));
    }

    /**
     * A digest of the item's key. It is short, so that an index row has space for the longest index
     * keys.
     */
    private static byte[] digest(Tuple tuple) {
        try {
            byte[] whole = MessageDigest.getInstance("SHA-256").digest(tuple.encode());
            return Arrays.copyOf(whole, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** All rows of the table, including its indexes. */
    public static KeyRange all(long table) {
        return KeyRange.below(ITEMS, Tuple.of(table));
    }

    /** The items of the table, or the rows of an index with a number of {@link IndexSchema}. */
    public static KeyRange whole(long table, int index) {
        return KeyRange.below(ITEMS, Tuple.of(table, index));
    }

    /** A segment of a scan: a range of hashes. */
    public static KeyRange segment(long table, int index, int segment, int segments) {
        return new KeyRange(
                ITEMS.key(table, index, boundary(segment, segments)),
                ITEMS.key(table, index, boundary(segment + 1, segments)));
    }

    private static long boundary(int segment, int segments) {
        return (HASHES * segment + segments - 1) / segments;
    }

    /** The prefix of the keys in one partition. System tables have no hash. */
    public static Tuple partition(long table, int index, Tuple hashParts) {
        return Tuple.of(table, index, table < 0 ? 0L : hash(hashParts)).with(hashParts);
    }

    public static int number(TableSchema table, java.util.Optional<IndexSchema> index) {
        return index.map(IndexSchema::number).orElse(TABLE_ITSELF);
    }

    /** The values of the attributes as elements of a key. */
    static Tuple parts(List<KeyAttribute> keys, Map<String, Value> attributes) {
        Object[] parts = new Object[keys.size()];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = element(Objects.requireNonNull(attributes.get(keys.get(i).name())));
        }
        return Tuple.of(parts);
    }

    /**
     * A value as an element of a key. Strings, numbers and binary values never have the same bytes.
     */
    public static Object element(Value value) {
        return switch (value) {
            case Value.Text(String text, _) -> text;
            case Value.Binary(byte[] bytes) -> bytes;
            case Value.Numeric(var number) -> Tuple.of((Object) number.code());
            case Value.Bool _, Value.Null _, Value.Set _, Value.Sequence _, Value.Document _ ->
                    throw new IllegalArgumentException("not in a key: " + value.type());
        };
    }

    /** FNV-1a over the parts, with a final mix. It is part of the stored format. */
    public static long hash(Tuple parts) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < parts.size(); i++) {
            byte[] bytes;
            if (parts.get(i) instanceof String text) {
                bytes = text.getBytes(StandardCharsets.UTF_8);
            } else if (parts.get(i) instanceof Tuple number) {
                bytes = number.bytes(0);
            } else {
                bytes = parts.bytes(i);
            }
            hash = (hash ^ bytes.length) * 0x100000001b3L;
            for (byte b : bytes) {
                hash = (hash ^ (b & 0xff)) * 0x100000001b3L;
            }
        }
        hash = (hash ^ hash >>> 33) * 0xff51afd7ed558ccdL;
        hash = (hash ^ hash >>> 33) * 0xc4ceb9fe1a85ec53L;
        return (hash ^ hash >>> 33) >>> 32;
    }

    /** The prefix {@link KeyRange} in this space. */
    public static KeyRange prefix(Tuple prefix) {
        return KeyRange.prefix(ITEMS, prefix);
    }

    public static Key key(Tuple tuple) {
        return Key.of(ITEMS, tuple);
    }
}
