package dev.hedgerow.database;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files and options of a bulk {@linkplain Session#load load}. Immutable and reusable: each
 * method returns a copy.
 *
 * {@snippet :
 * session.load(Load.of(
 *         Load.nodes("Town", Path.of("towns.csv")),
 *         Load.relationships("ROAD", Path.of("roads.parquet")).column("from", "origin")));
 * }
 */
public final class Load {
    /** How a load treats entities that already exist. */
    public enum Mode {
        /** Inserts or updates. Properties that a file omits keep their values. */
        MERGE,
        /** Inserts or replaces. Properties that a file omits lose their values. */
        REPLACE,
        /** Inserts. The load fails if an entity already exists. */
        INSERT,
        /**
         * Like {@link #MERGE}, and <b>deletes</b> the entities that the files lack, in each type
         * for which they contain a row.
         */
        SYNC
    }

    /** An input file. */
    public sealed interface Source {}

    record Lines(Path file) implements Source {}

    /**
     * A CSV file with a header, or a Parquet file if its name ends with {@code .parquet} or {@code
     * .pq}. By default, each column becomes the property of the same name. Immutable.
     */
    public static final class Table implements Source {
        final boolean hasNodes;
        final String type;
        final Path file;
        final Map<String, String> columns;
        final List<String> ignored;

        private Table(
                boolean hasNodes,
                String type,
                Path file,
                Map<String, String> columns,
                List<String> ignored) {
            this.hasNodes = hasNodes;
            this.type = Objects.requireNonNull(type, "type");
            this.file = Objects.requireNonNull(file, "file");
            this.columns = columns;
            this.ignored = ignored;
        }

        /**
         * Returns a copy that reads a property from a column with another name.
         *
         * @param property a property name, or {@code from} or {@code to} for an end of a
         *     relationship
         * @param column the column name; {@code a+b} for an end with a composite key
         */
        public Table column(String property, String column) {
            return new Table(hasNodes, type, file, plus(columns, property, column), ignored);
        }

        /** Returns a copy that does not load this column. */
        public Table ignore(String column) {
            return new Table(
                    hasNodes,
                    type,
                    file,
                    columns,
                    Stream.concat(ignored.stream(), Stream.of(column)).toList());
        }
    }

    final List<Source> sources;
    final Map<String, String> keys;
    final Mode mode;
    final Optional<String> idempotencyKey;
    final boolean isDryRun;

    private Load(
            List<Source> sources,
            Map<String, String> keys,
            Mode mode,
            Optional<String> idempotencyKey,
            boolean isDryRun) {
        this.sources = sources;
        this.keys = keys;
        this.mode = mode;
        this.idempotencyKey = idempotencyKey;
        this.isDryRun = isDryRun;
    }

    /**
     * Returns a load of these files in the mode {@link Mode#MERGE}. List nodes before their
     * relationships.
     */
    public static Load of(Source... sources) {
        return new Load(List.of(sources), Map.of(), Mode.MERGE, Optional.empty(), false);
    }

    /** Returns a table with one node of this type or label per row. */
    public static Table nodes(String type, Path file) {
        return new Table(true, type, file, Map.of(), List.of());
    }

    /**
     * Returns a table with one relationship per row, whose columns {@code from} and {@code to} hold
     * the keys of its ends.
     *
     * @param type the relationship type, or {@code Start:TYPE:End} if the types or labels of the
     *     ends are ambiguous
     */
    public static Table relationships(String type, Path file) {
        return new Table(false, type, file, Map.of(), List.of());
    }

    /**
     * Returns a file in the JSON Lines format of {@code hedgerow export}. An open graph cannot load
     * it together with tables.
     */
    public static Source jsonLines(Path file) {
        return new Lines(Objects.requireNonNull(file, "file"));
    }

    /**
     * Names the property that identifies the entities of a label or relationship type in the tables
     * of an open graph. For a label, the default is the property of its uniqueness constraint, or
     * else {@code id}.
     */
    public Load key(String type, String property) {
        return new Load(sources, plus(keys, type, property), mode, idempotencyKey, isDryRun);
    }

    /** Chooses how existing entities are treated. */
    public Load mode(Mode mode) {
        return new Load(sources, keys, mode, idempotencyKey, isDryRun);
    }

    /**
     * Commits at most once: for 24 hours, a repeated call returns the first commit.
     *
     * @param key 1 to 255 characters
     */
    public Load idempotencyKey(String key) {
        return new Load(sources, keys, mode, Optional.of(key), isDryRun);
    }

    /** Validates the rows and counts the changes, but writes nothing. */
    public Load dryRun() {
        return new Load(sources, keys, mode, idempotencyKey, true);
    }

    private static Map<String, String> plus(Map<String, String> map, String name, String value) {
        var all = new LinkedHashMap<>(map);
        all.put(name, value);
        return all;
    }
}
