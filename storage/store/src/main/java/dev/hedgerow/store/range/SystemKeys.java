package dev.hedgerow.store.range;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.load.LoadRecord;
import java.util.random.RandomGenerator;

/** The keys of the rows that a store with several groups needs. */
public final class SystemKeys {
    static final Subspace GROUPS = new Subspace(5, "groups");
    private static final Subspace RECORDS = new Subspace(6, "transaction records");
    private static final String GROUP = "group";

    /** The {@link RangeCatalog}. */
    public static final Key CATALOG = GROUPS.key("catalog");

    /** The upper bound of all timestamps that the oracle has given to other groups. */
    public static final Key TIMESTAMP_BOUND = GROUPS.key("timestamp bound");

    /** A transaction that puts a timestamp here commits after it. */
    public static final Key TIMESTAMP_FLOOR = GROUPS.key("timestamp floor");

    /** One row for each group after the first, with its first configuration. */
    public static final KeyRange ALL_GROUPS = KeyRange.below(GROUPS, Tuple.of(GROUP));

    /** A record exists if its transaction has committed, and has the commit timestamp. */
    public static final KeyRange ALL_RECORDS = KeyRange.all(RECORDS);

    /** All keys of this class. */
    public static final KeyRange ALL = new KeyRange(GROUPS.key(), ALL_RECORDS.to());

    private SystemKeys() {}

    public static Key group(int group) {
        return GROUPS.key(GROUP, group);
    }

    /**
     * The key of a new transaction record in a group. The timestamp keeps deleted records together.
     */
    public static Key record(int group, CommitTimestamp read, RandomGenerator random) {
        return RECORDS.key(group, read, random.nextLong(), random.nextLong());
    }

    public static KeyRange records(int group) {
        return KeyRange.below(RECORDS, Tuple.of(group));
    }

    /**
     * Whether the leaders of all groups decide by this row: the catalog, or the record of a bulk
     * load. A change of it goes through the logs of all groups.
     */
    public static boolean isGlobal(Key key) {
        return key.equals(CATALOG) || LoadRecord.ALL.contains(key);
    }

    /**
     * Needed by a transaction that changes a global row, so that no new group misses the change.
     */
    public static void dependOnGroups(Transaction tx) {
        tx.addReadConflict(ALL_GROUPS);
    }
}
