package dev.hedgerow.imports;

import dev.hedgerow.files.CypherScript;
import dev.hedgerow.imports.format.FileFormat;
import dev.hedgerow.imports.format.ForeignFormats;
import dev.hedgerow.imports.graph.ApocFiles;
import dev.hedgerow.imports.graph.EdgeLists;
import dev.hedgerow.imports.graph.GexfFiles;
import dev.hedgerow.imports.graph.Gml;
import dev.hedgerow.imports.graph.GraphFile;
import dev.hedgerow.imports.graph.GraphSink;
import dev.hedgerow.imports.graph.JsonGraphs;
import dev.hedgerow.imports.graph.KuzuExport;
import dev.hedgerow.imports.graph.Ldbc;
import dev.hedgerow.imports.graph.TabTriples;
import dev.hedgerow.imports.graph.Triples;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The formats that describe a graph, and become an open one. Their content identifies them, also if
 * it is compressed.
 */
public enum GraphFormat {
    /** Only a database can read it; see {@link #statements}. */
    CYPHER(
            "a Cypher script",
            "cypher cypherl cql cyp",
            "(?:(?:\\s*+//[^\\n]*+|\\s*+/\\*(?s:.*?)\\*/)*+\\s*+)(?::begin\\s|(?i:(?:CREATE|MERGE|MATCH)\\s*+(?:\\w++\\s*+=\\s*+)?\\(\\s*+\\w*+\\s*+(?:[:{]|\\)\\s*+(?:[-<;]|[A-Z]++\\s))|(?:CREATE|DROP)\\s++(?:\\w++\\s++)?(?:CONSTRAINT|INDEX)\\s++(?!\\w++\\s++ON\\s++\\w)|UNWIND\\s++(?:[\\[$]|range\\()|LOAD CSV\\s))",
            null),
    APOC_JSON(
            "the JSON of apoc.export",
            "",
            "(?:\\[\\s*+|\\{\\s*+\"nodes\":\\s*+\\[\\s*+)?\\{\\s*+\"type\":\\s*+\"(?:node\",\\s*+\"id\":\\s*+\"[0-9]++\"\\s*+(?:}|,\\s*+\"(?:labels|properties)\")|relationship\",[^\\n]*\"start\": ?\\{)",
            ApocFiles::json),
    APOC_CSV(
            "the CSV of apoc.export",
            "",
            "\"?_id\"?[,;\\t|]\"?_labels\\b|\"?_start\"?[,;\\t|]\"?_end\"?[,;\\t|]\"?_type\\b",
            ApocFiles::csv),
    APOC_GRAPHML(
            "the GraphML of apoc.export",
            "",
            "(?s)<\\?xml.*<graphml.*(?:<key id=\"labels\" for=\"node\"|<node id=\"n[0-9]++\" labels=\":)",
            ApocFiles::graphMl),
    /** Its facts are remembered like those of an agent, so the command line reads it. */
    MCP_MEMORY(
            "the file of the MCP memory server",
            "",
            "\\{\\s*+(?:\"type\": ?\"(?:entity|relation)\",[^\\n]*\"(?:entity|relation)Type\"|\"name\":[^\\n]*\"entityType\":[^\\n]*\"observations\":)",
            (files, _) -> {
                throw files.getFirst()
                        .invalid(
                                1,
                                "this is the file of the MCP memory server: add it to a memory with 'hedgerow import MEMORY FILE'");
            }),
    KUZU("an export of Kuzu or LadybugDB", "", "(?!)", KuzuExport::read),
    LDBC("the CSV of LDBC SNB", "", "(?:\\w++\\|){0,3}\\w++\\.id\\|\\w++\\.id\\b", Ldbc::read),
    GML(
            "GML",
            "gml",
            ForeignFormats.COMMENTS + "(?:(?:Creator|Version)\\b[^\\n]*+\\s*+)*+graph\\s*+\\[",
            Gml::read),
    N_TRIPLES(
            "N-Triples",
            "nt nq",
            ForeignFormats.COMMENTS + "(?:<[a-z]++:[^>\\s]*+>|_:\\S++)\\s++<[a-z]++:",
            Triples::read),
    GEXF("GEXF", "gexf", "(?s)(?:<[?!][^>]*+>\\s*+)*+<gexf\\b", GexfFiles::read),
    TAB_TRIPLES("tab-separated triples", "", "(?!)", TabTriples::read),
    NODE_LINK("node-link JSON", "", "(?!)", JsonGraphs::nodeLink),
    /** Without a comment or a name that says so, only integers make a text an edge list. */
    EDGE_LIST(
            "an edge list",
            "edgelist edges ncol",
            "(?!%%Matrix)(?:(?:[#%](?=[ \\r#%\\n])[^\\n]*+\\s*+)(?:[#%][^\\n]*+\\s*+)*+[0-9]++[ \\t]++[0-9]++[-+.eE0-9 \\t]*+\\r?(?:\\n|\\z)|(?:[ \\t]*+[0-9]++[ \\t]++[0-9]++(?:[ \\t]++[-+.eE0-9]++){0,2}+[ \\t]*+\\r?(?:\\n|\\z)){2}|\\S++ \\S++ \\{(?:'|}))",
            EdgeLists::read);

    private final String title;
    private final String extensions;
    private final Pattern head;

    @SuppressWarnings("ImmutableEnumChecker")
    private final @Nullable BiConsumer<List<GraphFile>, GraphSink> reader;

    /**
     * @param extensions of the names that have the format if the content shows no other
     */
    GraphFormat(
            String title,
            String extensions,
            String head,
            @Nullable BiConsumer<List<GraphFile>, GraphSink> reader) {
        this.title = title;
        this.extensions = extensions;
        this.head = Pattern.compile(head);
        this.reader = reader;
    }

    /** Such as "an edge list". */
    public String title() {
        return title;
    }

    /** Whether the files are tables instead, if the user says how their CSV is written. */
    public boolean canBeTable() {
        return this == EDGE_LIST || this == TAB_TRIPLES;
    }

    /**
     * Whether a separator alone leaves the files in this format, because their names say that they
     * are edge lists.
     */
    public boolean takesSeparator(List<Path> files) {
        return this == EDGE_LIST
                && files.stream().map(FileFormat::name).allMatch(this::hasExtension);
    }

    private boolean hasExtension(String name) {
        return Stream.of(extensions.split(" ", -1))
                .anyMatch(each -> !each.isEmpty() && name.endsWith("." + each));
    }

    /**
     * The format of the files of one import; empty if they are tables.
     *
     * @throws HedgerowException ROWS_INVALID if they have several
     */
    public static Optional<GraphFormat> of(List<Path> files) {
        if (files.stream()
                .map(FileFormat::name)
                .toList()
                .containsAll(List.of(KuzuExport.SCHEMA, KuzuExport.COPY))) {
            return Optional.of(KUZU);
        }
        var found = new LinkedHashMap<Optional<GraphFormat>, Path>();
        files.forEach(file -> found.putIfAbsent(of(file), file));
        // its files of nodes look like any table
        if (found.containsKey(Optional.of(LDBC))) {
            found.remove(Optional.empty());
        }
        // the small files of a set of triples can be too short to tell
        if (found.containsKey(Optional.of(TAB_TRIPLES))
                && files.stream()
                        .allMatch(file ->
                                TabTriples.matches(file)
                                        || FileFormat.name(file)
                                                .matches("(valid|dev|test)\\.(txt|tsv)"))) {
            found.remove(Optional.empty());
        }
        if (found.size() > 1) {
            throw HedgerowException.of(
                    Failure.ROWS_INVALID,
                    "All files of an import must have the same format, but %s"
                            .formatted(
                                    found.entrySet().stream()
                                            .map(each ->
                                                    each.getValue().getFileName()
                                                            + " is "
                                                            + each.getKey()
                                                                    .map(GraphFormat::title)
                                                                    .orElse("in another format"))
                                            .collect(Collectors.joining(", and "))));
        }
        return found.isEmpty() ? Optional.empty() : found.firstEntry().getKey();
    }

    private static Optional<GraphFormat> of(Path file) {
        String name = FileFormat.name(file);
        String begin = FileFormat.head(file).stripLeading();
        // two columns of integers are a table if the name says so, and no comment objects
        boolean isTable =
                name.matches(".*\\.(csv|tsv|tab|psv)")
                        && !begin.startsWith("#")
                        && !begin.startsWith("%")
                        && !begin.matches("(?s)[0-9]+ .*");
        return Stream.of(values())
                .filter(each ->
                        each.head.matcher(begin).lookingAt() && !(isTable && each == EDGE_LIST))
                .findFirst()
                .or(() ->
                        Optional.of(NODE_LINK)
                                .filter(_ ->
                                        begin.startsWith("{")
                                                && !name.matches(".*\\.(jsonl|ndjson)")
                                                && JsonGraphs.isNodeLink(file)))
                .or(() ->
                        Optional.of(TAB_TRIPLES)
                                .filter(_ ->
                                        begin.matches(
                                                        "(?s)[^\\t\\n]++\\t[^\\t\\n]++\\t[^\\t\\n]++\\n.*")
                                                && TabTriples.matches(file)))
                .or(() ->
                        Stream.of(values())
                                .filter(each ->
                                        each.hasExtension(name)
                                                && !begin.startsWith("version https://git-lfs"))
                                .findFirst());
    }

    /**
     * Converts the files, within the memory of the current account.
     *
     * @param separators gives that of a file, if the format {@link #takesSeparator}
     * @param folder for the rows and temporary files
     * @throws HedgerowException ROWS_INVALID with the file and line of the first problem;
     *     LIMIT_EXCEEDED
     */
    public GraphRows read(
            List<Path> files,
            Function<Path, Optional<Character>> separators,
            Path folder,
            InputFile.Progress progress) {
        try (var sink = new GraphSink(folder)) {
            Objects.requireNonNull(reader, "a script must be run")
                    .accept(
                            files.stream()
                                    .map(file ->
                                            new GraphFile(file, separators.apply(file), progress))
                                    .toList(),
                            sink);
            return sink.finish(title, progress);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot write converted rows in " + folder);
        }
    }

    /**
     * Passes the statements of a script. {@code :begin} and {@code :commit} only have to pair up,
     * because an import is all or nothing. The commands for indexes and constraints of Neo4j 3 and
     * 4, which many published scripts have, and those of Memgraph get their present form.
     *
     * @param runner throws CYPHER_INVALID and the like, which get the file and line
     */
    public static void statements(
            Path path,
            InputFile.Progress progress,
            Consumer<String> runner,
            Consumer<String> notes) {
        var file = new GraphFile(path, Optional.empty(), InputFile.Progress.NONE);
        file.text(input -> {
            var script = new CypherScript(input);
            long begun = 0;
            long count = 0;
            for (var next = script.next(); next.isPresent(); next = script.next()) {
                CypherScript.Statement statement = next.get();
                if (!statement.isCommand()) {
                    run(file, statement, runner, notes);
                    if (count > 0 && !statement.isEnded()) {
                        notes.accept(
                                "%s:%d: the last statement has no semicolon. Is the file complete?"
                                        .formatted(file.name(), statement.line()));
                    }
                    progress.read("statements of " + file.name(), ++count, 0);
                } else if (statement.text().equals(begun == 0 ? ":begin" : ":commit")) {
                    begun = begun == 0 ? statement.line() : 0;
                } else {
                    throw file.invalid(
                            statement.line(),
                            "unsupported shell command: a script may contain only alternating :begin and :commit");
                }
            }
            if (begun > 0) {
                throw file.invalid(begun, "the file ends before the :commit of this transaction");
            }
        });
    }

    private static void run(
            GraphFile file,
            CypherScript.Statement statement,
            Consumer<String> runner,
            Consumer<String> notes) {
        try {
            LegacyCypher.current(statement.text(), notes).forEach(runner);
        } catch (HedgerowException e) {
            if (e.failure().kind().ours()) {
                throw e;
            }
            long line =
                    statement.line()
                            + (e.context().get("line") instanceof Integer own ? own - 1 : 0);
            throw file.invalid(
                    line, String.valueOf(e.getMessage()).replaceFirst("^[0-9]+:[0-9]+: ", ""));
        }
    }
}
