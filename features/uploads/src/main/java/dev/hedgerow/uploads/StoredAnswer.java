package dev.hedgerow.uploads;

/**
 * What a user has said about a column or the files of a table. It is stored in {@link
 * TableOptions}.
 *
 * @param column the name under which the mapping knows the column; empty for the table's files
 * @param name for a rename, another name of the column, or a former name of a file; else empty
 * @param active false once the column or file is back, until a release needs the answer again
 */
record StoredAnswer(Kind kind, String column, String name, boolean active) {
    /** What has become of a column or file. */
    enum Kind {
        RENAMED,
        DROPPED,
        /** Dropped, and confirmed when a later release had a new column. */
        GONE,
        KEPT
    }

    boolean isRename() {
        return kind == Kind.RENAMED;
    }

    boolean isFileRename() {
        return isRename() && column.isEmpty();
    }

    StoredAnswer with(boolean isActive) {
        return new StoredAnswer(kind, column, name, isActive);
    }
}
