package dev.hedgerow.imports;

import dev.hedgerow.files.Parts;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What becomes of the files of one table.
 *
 * @param files the names of the files
 * @param type the node type or relationship type of the rows
 * @param ends the types at the ends of a relationship; empty for nodes
 * @param key the properties that identify a row
 * @param properties the number of properties
 * @param columns the columns that become properties
 * @param references the columns with keys of other nodes
 * @param nulls column to the words that mean null in it
 * @param leftOut the columns that are not loaded
 * @param declared whether the format of the files declares types, keys and references, so that
 *     there are no choices
 */
public record ProposedTable(
        List<String> files,
        long rows,
        String type,
        List<String> ends,
        List<String> key,
        int properties,
        List<Column> columns,
        List<Reference> references,
        Map<String, Set<String>> nulls,
        List<String> leftOut,
        boolean declared) {
    public ProposedTable {
        files = List.copyOf(files);
        ends = List.copyOf(ends);
        key = List.copyOf(key);
        columns = List.copyOf(columns);
        references = List.copyOf(references);
        var sorted = new LinkedHashMap<>(nulls);
        sorted.replaceAll((_, words) -> new TreeSet<>(words));
        nulls = Collections.unmodifiableMap(sorted);
        leftOut = List.copyOf(leftOut);
    }

    /** The names of the files, or of the directory of parts, for people. */
    public String name() {
        return Parts.tables(files);
    }

    /**
     * A column whose values are those of a property.
     *
     * @param type of the property, in the schema language
     * @param nullable whether the property can be null
     */
    public record Column(String name, String property, String type, boolean nullable) {}

    /**
     * A column whose values name nodes.
     *
     * @param edge the type of the relationship
     * @param target the node type; {@code Type.property} if the values are not its keys
     * @param rows the number of rows with a value
     * @param matches the number of values that have a node in the files or in the graph
     */
    public record Reference(String column, String edge, String target, long rows, long matches) {}
}
