package dev.hedgerow.columns.table;

import java.util.List;

/**
 * Finds the nodes of one type for many relationships. Keys of one number or text need no object.
 */
public final class KeyLookup {
    private final NodeTable table;
    private final List<Column> identity;
    private final Column first;

    public KeyLookup(NodeTable table) {
        this.table = table;
        this.identity = table.keyColumns();
        this.first = identity.getFirst();
    }

    /** Whether the key is one number or text. */
    public static boolean isSimple(NodeTable table) {
        return isSimple(
                table.type().key().stream().map(each -> new ColumnType(each.type())).toList());
    }

    /** Whether a key of these types is one number or text. */
    public static boolean isSimple(List<ColumnType> key) {
        return key.size() == 1 && key.getFirst().isSimpleKey();
    }

    /** Whether the key is one integer. */
    public boolean isInteger() {
        return identity.size() == 1 && first.type().isInteger();
    }

    /** The row of the node with a number as its key, or -1. */
    public int find(long key) {
        int hash = (int) table.index().secret().hash(key);
        return KeyIndex.find(table.index().candidates(hash), hash, row -> first.number(row) == key);
    }

    /** The row of the node with a text as its key, or -1. */
    public int find(byte[] utf8, int from, int to) {
        int hash = (int) table.index().secret().hash(utf8, from, to);
        return KeyIndex.find(
                table.index().candidates(hash), hash, row -> first.matches(row, utf8, from, to));
    }

    /** The row of the node with any key, or -1. */
    public int find(List<Object> key) {
        return table.find(key);
    }
}
