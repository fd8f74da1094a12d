package dev.hedgerow.columns.build;

import dev.hedgerow.columns.chunk.Hashes;
import dev.hedgerow.columns.table.KeyIndex;
import dev.hedgerow.columns.table.KeyLookup;
import dev.hedgerow.columns.table.NodeTable;
import java.util.List;

/**
 * Finds the ends of stored relationships in a table that was just scanned. Its rows are in key
 * order, and the nodes are known to exist. So consecutive integers need no index, and other keys
 * are rarely {@linkplain KeyIndex#onlyRow compared}. Each method returns the row, or -1.
 */
final class EndLookup {
    private final KeyIndex index;
    private final KeyLookup keys;

    /** The number of keys if they are consecutive integers, else 0. */
    private final int consecutive;

    private final long first;

    EndLookup(NodeTable table) {
        index = table.index();
        keys = new KeyLookup(table);
        int rows = table.rows().size();
        boolean hasIntegers = rows > 0 && keys.isInteger();
        first = hasIntegers ? (Long) table.key(0).getFirst() : 0;
        consecutive =
                hasIntegers && (Long) table.key(rows - 1).getFirst() - first == rows - 1 ? rows : 0;
    }

    int find(long key) {
        if (Long.compareUnsigned(key - first, consecutive) < 0) {
            return (int) (key - first);
        }
        int row = index.onlyRow((int) index.secret().hash(key));
        return row >= 0 ? row : keys.find(key);
    }

    int find(byte[] utf8, int from, int to) {
        int row = index.onlyRow((int) index.secret().hash(utf8, from, to));
        return row >= 0 ? row : keys.find(utf8, from, to);
    }

    int find(List<?> key) {
        int row = index.onlyRow((int) Hashes.key(index.secret(), key));
        return row >= 0 ? row : keys.find(List.<Object>copyOf(key));
    }
}
