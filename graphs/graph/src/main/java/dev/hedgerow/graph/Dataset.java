package dev.hedgerow.graph;

import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenValues;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A named series of imports into a branch, with the mapping of each of its tables. */
public record Dataset(String name, List<Table> tables) {
    /** The name of the table that stands for all graph files of a dataset. */
    public static final String GRAPH_FILES = "";

    /** Prefixes the properties of a relationship's source in {@code GraphView.eachTableRow}. */
    public static final String FROM = "from:";

    /** Likewise for its target. */
    public static final String TO = "to:";

    public Dataset {
        tables = List.copyOf(tables);
    }

    /**
     * The mapping of one table.
     *
     * @param name see {@link #nameOf}; for the keys of graph files, a label or relationship type
     * @param key the properties that identify a node, or a relationship among parallel ones
     * @param files the names of the files from which it was imported, sorted
     * @param declaration for a table of an open graph, its type in the schema language; else empty
     * @param options how its files are parsed, in a form that only the importing feature reads
     * @param properties by column, the property that it has become, also if that was dropped since
     * @param references by column, the table of its relationships, likewise
     */
    public record Table(
            boolean isOfNodes,
            String name,
            List<String> key,
            List<String> files,
            String declaration,
            String options,
            Map<String, String> properties,
            Map<String, String> references,
            ParseRules parseRules) {
        /** A table without columns. */
        public Table(
                boolean isOfNodes,
                String name,
                List<String> key,
                List<String> files,
                String declaration,
                String options) {
            this(
                    isOfNodes,
                    name,
                    key,
                    files,
                    declaration,
                    options,
                    Map.of(),
                    Map.of(),
                    ParseRules.NONE);
        }

        public Table {
            key = List.copyOf(key);
            properties = Collections.unmodifiableMap(new TreeMap<>(properties));
            references = Collections.unmodifiableMap(new TreeMap<>(references));
            files = files.stream().distinct().sorted().toList();
        }

        /** In an open graph, the label or relationship type of its rows. */
        public String label() {
            return isOfNodes || declaration.isEmpty() ? name : name.split(":", -1)[1];
        }

        public Table withOptions(String others) {
            return new Table(
                    isOfNodes,
                    name,
                    key,
                    files,
                    declaration,
                    others,
                    properties,
                    references,
                    parseRules);
        }

        public Table withFiles(List<String> others) {
            return new Table(
                    isOfNodes,
                    name,
                    key,
                    others,
                    declaration,
                    options,
                    properties,
                    references,
                    parseRules);
        }
    }

    /**
     * What makes later imports read unchanged rows of a table alike. Only the importing feature
     * interprets the strings, which have no line breaks.
     *
     * @param formats by column, how its cells were parsed
     * @param repeated by the digest of a repeated key, which of its rows counts
     */
    public record ParseRules(Map<String, String> formats, Map<String, String> repeated) {
        public static final ParseRules NONE = new ParseRules(Map.of(), Map.of());

        public ParseRules {
            formats = Collections.unmodifiableMap(new TreeMap<>(formats));
            repeated = Collections.unmodifiableMap(new TreeMap<>(repeated));
        }
    }

    /**
     * How a merge changes what later imports or migrations do.
     *
     * @param weight how much attention it needs
     */
    public record Consequence(String sentence, Weight weight, Subject subject) implements HeapSize {
        /** The kind of system rows that the merge changes. */
        public enum Subject {
            IMPORT,
            MIGRATION,
            RESOLUTION
        }

        /** How much attention a change needs. */
        public enum Weight {
            /** The baseline changes only as the visible rows do, and covers no manual edit. */
            VISIBLE,
            /** The files have changed rows whose manual edits stay. No rule merges it. */
            ROUTINE,
            /** Later imports can delete rows or undo edits because of it. No rule merges it. */
            WARNING
        }

        /** A consequence for imports. */
        public Consequence(String sentence, Weight weight) {
            this(sentence, weight, Subject.IMPORT);
        }

        @Override
        public long heapBytes() {
            return 24 + HeapSize.of(sentence);
        }
    }

    /** The name of a type's table: {@code Person}, or {@code Person:LIVES_IN:Town}. */
    public static String nameOf(EntityType type) {
        return type instanceof EdgeType edge ? edge.qualifiedName() : type.name();
    }

    /** A value of an open graph as a table spells it, so that the key "7" finds the integer 7. */
    public static String text(Object value) {
        return value instanceof Number || value instanceof Blob || value instanceof List
                ? OpenValues.canonical(value)
                : value.toString();
    }

    /**
     * The keys of one property, by label or relationship type. The first dataset that has one wins.
     */
    public static Map<String, String> simpleKeys(List<Dataset> datasets, boolean ofNodes) {
        var keys = new HashMap<String, String>();
        for (Dataset dataset : datasets) {
            for (Table table : dataset.tables()) {
                if (table.isOfNodes() == ofNodes && table.key().size() == 1) {
                    keys.putIfAbsent(table.label(), table.key().getFirst());
                }
            }
        }
        return keys;
    }
}
