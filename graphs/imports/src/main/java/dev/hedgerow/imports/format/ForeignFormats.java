package dev.hedgerow.imports.format;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes files that have no reader, by signatures as in {@code file(1)}. Nearly any text is
 * valid CSV, so they would become a graph of their lines.
 */
public final class ForeignFormats {
    private static final String CONVERT = ": convert it to GraphML, GML or CSV";
    private static final String UNPACK = ": unpack it; only gzip, Zstandard and ZIP are supported";
    public static final String COMMENTS =
            "(?:\\s*+(?://|#|--)[^\\n]*+|\\s*+/\\*(?s:.*?)\\*/)*+\\s*+";
    private static final Pattern TABLE_NAME = Pattern.compile(".*\\.(csv|tsv|tab|psv)");
    private static final Pattern SEVERAL_COLUMNS = Pattern.compile("[^\\n]*[,;|\\t]");

    private static final Pattern SENTENCE =
            Pattern.compile("[^\\n\\t;|]* [^\\n\\t;|]*[.!,:]\\r?\\n");

    /**
     * @param extensions of names that have the format whatever their content is
     * @param head matches the first bytes, read as ISO 8859-1
     */
    private record Signature(List<String> extensions, Pattern head, String description) {
        Signature(String extensions, String head, String description) {
            this(List.of(extensions.split(" ", -1)), Pattern.compile(head), description);
        }
    }

    private static final List<Signature> SIGNATURES =
            List.of(
                    new Signature(
                            "",
                            "version https://git-lfs\\.",
                            "a Git LFS pointer: fetch the file with 'git lfs pull'"),
                    new Signature(
                            "",
                            "PK\\x03\\x04|\\xd0\\xcf\\x11\\xe0",
                            "a spreadsheet or a ZIP archive: save each sheet as CSV. An archive needs a name that ends with .zip, and cannot be inside another"),
                    new Signature(
                            "dump backup",
                            "[DB][ZG]V[12][\\x00-\\x1f(]",
                            "a Neo4j dump or backup, which only Neo4j can read: load it with 'neo4j-admin database load', start Neo4j, and run 'hedgerow import GRAPH bolt://HOST:7687'. If it is a Hedgerow dump, use 'hedgerow graph load-dump'"),
                    new Signature(
                            "",
                            "(?s)\\{\\s*+\"version\" ?:.*\"graphId\" ?:",
                            "the manifest of an export, whose files have a schema already: create the graph with its schema.pg, and run 'hedgerow load GRAPH DIRECTORY'"),
                    new Signature("", "BZh[1-9]1AY", "compressed with bzip2" + UNPACK),
                    new Signature("", "\\xfd7zXZ", "compressed with xz" + UNPACK),
                    new Signature("tar tgz", "(?s).{257}ustar[\\x00 ]", "a tar archive: unpack it"),
                    new Signature("", "PAR1\\x15", "compressed Parquet: unpack it"),
                    new Signature("", "ARROW1\\x00", "an Arrow file: convert it to Parquet"),
                    new Signature("", "Obj\\x01", "an Avro file: convert it to Parquet"),
                    new Signature(
                            "",
                            "SQLite format 3\\x00",
                            "an SQLite database: export its tables as CSV"),
                    new Signature("", "%PDF-", "a PDF document, not a table"),
                    new Signature(
                            "sql",
                            COMMENTS
                                    + "(?i:CREATE TABLE|INSERT INTO)\\s+\\S+\\s*(?i:\\(|VALUES|NOT)|PGDMP",
                            "SQL: load it into PostgreSQL, and import the address of that database"),
                    new Signature("sh py js", "#!/", "a script, not a table"),
                    new Signature(
                            "md markdown rst", "(?!)", "Markdown or similar prose, not a table"),
                    new Signature(
                            "yaml yml",
                            "(?!)",
                            "YAML: convert it to JSON with one object for each row"),
                    new Signature(
                            "dot gv",
                            COMMENTS + "(?:strict\\s++)?(?:di)?graph\\b[^\\n,{]*+\\s*+\\{",
                            "Graphviz DOT" + CONVERT),
                    new Signature(
                            "paj",
                            "(?:%[^\\n]*+\\s*+)*+(?i:\\*(?:Vertices|Network)\\s)",
                            "a Pajek network" + CONVERT),
                    new Signature(
                            "ttl",
                            COMMENTS + "(?i:@?prefix\\s++\\S*+|@?base)\\s++<",
                            "RDF as Turtle: convert it to N-Triples"),
                    new Signature("gdf", "nodedef>", "Gephi's GDF" + CONVERT),
                    new Signature(
                            "cyjs",
                            "(?s)\\{.*\"elements\":\\s*+(?:\\{\\s*+\"(?:nodes|edges)\"|\\[\\s*+\\{\\s*+\"(?:data|group)\")|[\\[{].*\\{\\s*+\"data\":\\s*+\\{[^{}]*\"source\":[^{}]*\"target\":|\\[\\s*+\\{[^{}]*\"data\":\\s*+\\{\\s*+\"id\"[^{}]*+}\\s*+(?:}|,\\s*+\"(?:position|group|classes)\")",
                            "Cytoscape JSON: export the network as GraphML"),
                    new Signature(
                            "graphson",
                            "(?s)[\\[{].*(?:\"@type\":\\s*+\"(?:g|tinker):|\"(?:outE|inE)\":\\s*+\\{|\"(?:_outV|outV)\":|\"properties\":\\s*+\\{\\s*+\"[^\"]*+\":\\s*+\\[\\s*+\\{\\s*+\"id\":[^{}]*\"value\":)",
                            "TinkerPop's GraphSON: write the graph as GraphML, with g.io('graph.xml').write()"),
                    new Signature(
                            "jsonld",
                            "(?s)(?:\\[|\\{(?![^\\n]*+\\n\\{)).*\"@(?:context|graph|id)\"\\s*+:",
                            "RDF as JSON-LD: convert it to N-Triples, for example with 'rdfpipe -i json-ld -o nt' of RDFLib"),
                    new Signature(
                            "rdf owl", "(?s)<.*<rdf:RDF", "RDF as XML: convert it to N-Triples"),
                    new Signature("", "%%MatrixMarket", "a Matrix Market file" + CONVERT));

    private ForeignFormats() {}

    /**
     * @param name in lower case, without {@code .gz}
     * @throws HedgerowException ROWS_INVALID with the name of the format
     */
    static void reject(Path path, String name, String head) {
        if (Files.exists(path.resolveSibling("copy.cypher"))
                && Files.exists(path.resolveSibling("schema.cypher"))) {
            throw unsupported(path, "a part of Kuzu's EXPORT DATABASE: import its whole directory");
        }
        boolean isTable = TABLE_NAME.matcher(name).matches();
        for (Signature each : SIGNATURES) {
            // a header such as "Match (ID)" resembles a format that has names of its own
            if ((!isTable || each.extensions().contains(""))
                    && each.head().matcher(head).lookingAt()) {
                throw unsupported(path, each.description());
            }
        }
        String extension = name.substring(name.lastIndexOf('.') + 1);
        for (Signature each : SIGNATURES) {
            if (name.matches(".+\\..+") && each.extensions().contains(extension)) {
                throw unsupported(path, each.description());
            }
        }
    }

    static boolean canBeCsv(String head) {
        return SEVERAL_COLUMNS.matcher(head).lookingAt()
                && !SENTENCE.matcher(head).lookingAt()
                && head.indexOf(0) < 0;
    }

    /** Only its name tells a table with one column from any other text. */
    static void rejectUnlessCsv(Path path, String name, String head) {
        if (TABLE_NAME.matcher(name).matches()) {
            return;
        }

        if (!head.isEmpty() && !canBeCsv(head)) {
            throw unsupported(
                    path,
                    "of an unknown format: if it is a table, give it a name that ends with .csv, or name its separator (--separator)");
        }
    }

    /**
     * Rejects a file of JSON that is one object around arrays of rows.
     *
     * @param rows its first two
     */
    public static void rejectDocument(Path path, List<Map<String, @Nullable Object>> rows) {
        if (rows.size() != 1 || FileFormat.name(path).matches(".*\\.(jsonl|ndjson)")) {
            return;
        }
        if (hasRows(rows.getFirst())) {
            throw document(path);
        }
    }

    private static boolean hasRows(@Nullable Object value) {
        return value instanceof Map<?, ?> members
                ? members.values().stream().anyMatch(ForeignFormats::hasRows)
                : value instanceof List<?> list
                        && !list.isEmpty()
                        && (list.getFirst() instanceof Map || list.getFirst() instanceof List);
    }

    static HedgerowException document(Path path) {
        return unsupported(
                path,
                "one JSON document: leave it out, or write each of its arrays of rows to a file, for example with jq .rows if one is called rows");
    }

    public static HedgerowException unsupported(Path path, String what) {
        return HedgerowException.of(Failure.ROWS_INVALID, "%s is %s".formatted(path, what));
    }
}
