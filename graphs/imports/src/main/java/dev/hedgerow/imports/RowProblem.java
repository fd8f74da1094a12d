package dev.hedgerow.imports;

import java.util.List;

/**
 * Rows that cannot be loaded as they are, and what happens to them.
 *
 * @param table the names of the files
 * @param column the column, or the columns of a key
 * @param type the type whose key the column has; for numbers in doubt the type of the property
 * @param rows the number of rows
 * @param created the number of nodes that these rows refer to and that get only a key
 * @param examples some values, each with its place
 */
public record RowProblem(
        Kind kind,
        String table,
        String column,
        String type,
        long rows,
        long created,
        List<String> examples) {
    /** What is wrong with the rows. */
    public enum Kind {
        /** An earlier or later row has the same key, and one of them counts. */
        REPEATED_KEY,
        /** The referenced node has no row; it is created with its key alone. */
        CREATED_NODE,

        /** The referenced node has no row, so the relationship is left out. */
        NO_NODE,
        /** The row of a relationship lacks one of its ends and is left out. */
        NO_END,
        /** The row has no key and is left out. */
        NO_KEY,
        /** No columns identify the rows, so their numbers do. A later release can only append. */
        NUMBERED_ROWS,
        /**
         * The decimal mark of values such as 1.000 or 2,2 is unclear. The property's type decides.
         */
        UNCLEAR_NUMBER,
        /** The amounts have different currencies, or only some have one. They stay text. */
        MIXED_CURRENCIES,
        /** The cell has NaN or an infinity, which becomes null. */
        NOT_FINITE,
        /** A key or a reference in CSV has whitespace around it, which is removed. */
        TRIMMED_KEY,
        /**
         * The values are among the keys of the types in the examples, but the name does not say
         * which is meant.
         */
        POSSIBLE_REFERENCE,
        /**
         * The proposal has no relationship. The values of the column, or of two that a comma
         * separates, could be nodes of the type in the examples.
         */
        POSSIBLE_NODES,
        /** The row has fewer fields than the header, and the missing ones are null. */
        SHORT_ROW,
        /**
         * Another reference takes the place of the relationship's type, so the relationship is
         * deleted.
         */
        DROPPED_EDGE,
        /** The dates can begin with the day or the month. They stay text. */
        UNCLEAR_DATE,
        /** Most values look like numbers, but stay text because of the one in the examples. */
        ODD_NUMBER,
        /** Most values look like dates, but stay text because of the one in the examples. */
        ODD_DATE,
        /** The first line looks like the others, and is read as a row. */
        NO_HEADER,
        /** The first line can be a row, but is read as the header. */
        UNCLEAR_HEADER,
        /** The row cannot be read, and is skipped on request. */
        BAD_ROW,
        /** The first label of the node is its type, and a property has all. */
        SEVERAL_LABELS,
        /** The relationship has no direction, and is stored once, from source to target. */
        UNDIRECTED,
        /** The element of GraphML has nested XML, which is left out. */
        MARKUP
    }

    public RowProblem {
        examples = List.copyOf(examples);
    }
}
