package dev.hedgerow.imports;

import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.schema.EntityType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Connects files and columns with the names of a schema. A property has the column that gives its
 * name. Descriptions have the rest: {@code file customers.csv} of a type, {@code column
 * country_code} of a relationship type for a reference, and {@code file orders.csv, columns
 * customer_id → product_id} of a relationship type with a file. So a schema that was edited, and
 * the schema of a graph, still fit the files.
 */
final class ColumnNames {
    /**
     * With {@link #ROW_NUMBER}, the key of rows without another. Underscores follow if a column has
     * the name.
     */
    static final String SOURCE_FILE = "source_file";

    static final String ROW_NUMBER = "row_number";

    /** The description of a node type without a file. */
    static final String VALUES = "values of references";

    private static final String COLUMN = "column ";
    private static final String COLUMNS = ", columns ";
    private static final String FILE = "file ";
    private static final String CURRENCY = "in ";
    private static final String ARROW = " → ";

    private static final String BY = " = ";
    private static final String SPLIT = ", split at ";

    private ColumnNames() {}

    /**
     * A column of references in a description: {@code source = title} if it has another property
     * than the key, and {@code cast, split at ;} if its strings are lists.
     */
    static String reference(ColumnProfile column, Optional<String> by) {
        return reference(column.name(), by, column.shapes().separator());
    }

    static String reference(String column, Optional<String> by, Optional<String> separator) {
        return column + by.map(BY::concat).orElse("") + separator.map(SPLIT::concat).orElse("");
    }

    /** A {@link #reference} that finds the same nodes after they have got another key. */
    static String rekeyed(String reference, String oldKey, String newKey) {
        String split = separatorOf(reference).map(SPLIT::concat).orElse("");
        String[] parts = reference.substring(0, reference.length() - split.length()).split(BY, 2);
        String by = parts.length == 2 ? parts[1] : oldKey;
        return parts[0] + (by.equals(newKey) ? "" : BY + by) + split;
    }

    static Optional<String> separatorOf(String reference) {
        int at = reference.lastIndexOf(SPLIT);
        return Optional.of(reference)
                .filter(_ -> at >= 0)
                .map(text -> text.substring(at + SPLIT.length()))
                .filter(text -> !text.isEmpty());
    }

    /** The column of such a text, and then the property if it has one. */
    static List<String> partsOf(String reference, TableProfile table) {
        return table.column(reference).isPresent() ? List.of(reference) : partsOf(reference);
    }

    static List<String> partsOf(String reference) {
        return List.of(reference.split(SPLIT, 2)[0].split(BY, 2));
    }

    /** Column to property, each property once. */
    static Map<String, String> properties(TableProfile table) {
        Map<String, String> names = new LinkedHashMap<>();
        Set<String> taken = new HashSet<>();
        for (InputFile file : table.files()) {
            file.targets()
                    .forEach((property, column) -> {
                        names.put(column, property);
                        taken.add(property.toLowerCase(Locale.ROOT));
                    });
        }
        for (ColumnProfile column : table.columns()) {
            if (!names.containsKey(column.name())) {
                String base = WordNames.property(column.name());
                String name = base;
                for (int i = 2; !taken.add(name.toLowerCase(Locale.ROOT)); i++) {
                    name = base + "_" + i;
                }
                names.put(column.name(), name);
            }
        }
        return names;
    }

    /** The description of a relationship type for the references in a column of a node's file. */
    static String column(String column) {
        return COLUMN + column;
    }

    /** The description of a type whose rows have a file. */
    static String file(String file) {
        return FILE + file;
    }

    /** The description of a relationship type whose rows have a file. */
    static String ends(String file, String from, String to) {
        return FILE + file + COLUMNS + from + ARROW + to;
    }

    /** The description of a property with amounts of a currency. */
    static String currency(String currency) {
        return CURRENCY + currency;
    }

    static boolean hasOnlyValues(EntityType type) {
        return type.description().equals(Optional.of(VALUES));
    }

    /** The file that a description names. */
    static Optional<String> fileOf(Optional<String> description) {
        return description
                .filter(text -> text.startsWith(FILE))
                .map(text -> text.split(COLUMNS, 2)[0].substring(FILE.length()));
    }

    /** The column that a description names. */
    static Optional<String> columnOf(Optional<String> description) {
        return description
                .filter(text -> text.startsWith(COLUMN))
                .map(text -> text.substring(COLUMN.length()));
    }

    /** The currency that a description names. */
    static Optional<String> currencyOf(Optional<String> description) {
        return description
                .filter(text -> text.startsWith(CURRENCY))
                .map(text -> text.substring(CURRENCY.length()));
    }

    /** The columns of both ends that a description names. */
    static List<String> endsOf(Optional<String> description) {
        return description
                .filter(text -> text.contains(COLUMNS) && text.contains(ARROW))
                .map(text ->
                        new ArrayList<>(
                                List.of(
                                        text.substring(text.indexOf(COLUMNS) + COLUMNS.length())
                                                .split(ARROW, 2))))
                .map(List::copyOf)
                .orElse(List.of());
    }
}
