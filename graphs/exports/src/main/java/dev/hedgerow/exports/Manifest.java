package dev.hedgerow.exports;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The content of a complete export. */
public record Manifest(String graph, String commit, Format format, List<Table> tables) {
    public static final String FILE = "manifest.json";
    public static final String SCHEMA_FILE = "schema.pg";
    static final JsonMapper JSON = new JsonMapper();

    public Manifest {
        Objects.requireNonNull(format);
        tables = List.copyOf(tables);
    }

    /** The format of the parts. It prints as their file extension. */
    public enum Format {
        PARQUET,
        CSV;

        /**
         * @throws HedgerowException INVALID_REQUEST
         */
        public static Format parse(String name) {
            return Stream.of(values())
                    .filter(each -> each.toString().equals(name))
                    .findFirst()
                    .orElseThrow(() ->
                            HedgerowException.of(
                                    Failure.INVALID_REQUEST,
                                    "'%.40s' is not a format of tables: expected parquet or csv"
                                            .formatted(name)));
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }

        String part(String folder, int number) {
            return String.format(Locale.ROOT, "%s/part-%05d.%s", folder, number, this);
        }
    }

    /**
     * The files of one type.
     *
     * @param label the name in Cypher, which the pairs of an edge type share
     * @param ends the node types of an edge's source and target; empty for nodes
     * @param ids the columns with the id of a node, or with those of the ends and then the
     *     generated id of an edge
     */
    public record Table(
            String type,
            String label,
            List<String> ends,
            List<String> ids,
            String folder,
            int parts,
            long rows) {}

    public long rows() {
        return tables.stream().mapToLong(Table::rows).sum();
    }

    /**
     * @throws HedgerowException INVALID_REQUEST if the directory is not a complete export
     */
    public static Manifest read(Path folder) {
        try {
            return JSON.readValue(folder.resolve(FILE), Manifest.class);
        } catch (JacksonException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_REQUEST,
                    "%s is a directory, but not a complete export: it has no valid %s"
                            .formatted(folder, FILE));
        }
    }
}
