package dev.hedgerow.cli.analytics;

import dev.hedgerow.cli.export.ExportCommand;
import dev.hedgerow.cli.imports.TemporaryFolder;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs an analysis on Apache Spark: exports the commit, submits {@code analyze.py} with its driver
 * on this machine, and reads its result.
 */
record SparkEngine(
        Session session, String master, Optional<Path> staging, Map<String, String> settings)
        implements Engine {
    private static final String GRAPHFRAMES = "io.graphframes:graphframes-spark4_2.13:0.12.3";
    private static final String SCRIPT = "analyze.py";

    /** Spark's 200 partitions make every round slow on a small graph. */
    private static final int ROWS_PER_PARTITION = 500_000;

    /** The options of {@code analyze} for Spark. */
    static final class Flags {
        @Option(names = "--spark", paramLabel = "MASTER")
        @Nullable String master;

        @Option(names = "--staging", paramLabel = "DIR")
        @Nullable Path staging;

        @Option(names = "--spark-conf", paramLabel = "KEY=VALUE")
        Map<String, String> settings = new LinkedHashMap<>();

        /** Empty without {@code --spark}. */
        Optional<Engine> engine(Session session) {
            if (master == null) {
                if (staging != null || !settings.isEmpty()) {
                    throw UsageErrors.of("--staging and --spark-conf require --spark MASTER");
                }
                return Optional.empty();
            }
            if (staging == null ? !master.startsWith("local") : !Files.isDirectory(staging)) {
                throw UsageErrors.of(
                        "Spark's workers need access to the exported graph: add --staging with an existing directory on a shared file system");
            }
            return Optional.of(
                    new SparkEngine(session, master, Optional.ofNullable(staging), settings));
        }
    }

    @Override
    public void compute(Analysis analysis, Results results) throws IOException {
        Schema schema = Schemas.parse(analysis.graph(), analysis.schema().text());
        check(analysis, schema);
        Path program = sparkSubmit();
        Map<String, List<String>> keys = chosenNodes(analysis, schema);
        if (keys.isEmpty()) {
            return;
        }
        try (var own = new TemporaryFolder();
                var export =
                        new TemporaryFolder(
                                staging.orElse(own.path())
                                        .resolve(
                                                "hedgerow-"
                                                        + new Ids(session.environment()).body()));
                var script =
                        Objects.requireNonNull(SparkEngine.class.getResourceAsStream(SCRIPT))) {
            Manifest manifest =
                    ExportCommand.download(
                            session,
                            analysis.graph(),
                            Optional.of(analysis.at()),
                            Manifest.Format.PARQUET,
                            export.path());
            List<?> types = schema.isOpen() ? List.of() : names(analysis, "types");
            Path output = own.path().resolve("results.jsonl");
            var job = new HashMap<String, Object>();
            job.put("export", export.path().toAbsolutePath().toString());
            job.put("results", output.toString());
            job.put("open", schema.isOpen());
            job.put("algorithm", analysis.algorithm().name());
            job.put("options", analysis.options());
            job.put("keys", keys);
            job.put(
                    "nodes",
                    manifest.tables().stream()
                            .filter(table -> keys.containsKey(table.type()))
                            .toList());
            job.put(
                    "edges",
                    manifest.tables().stream()
                            .filter(table ->
                                    !table.ends().isEmpty()
                                            && keys.keySet().containsAll(table.ends()))
                            .filter(table -> types.isEmpty() || types.contains(table.label()))
                            .toList());
            JsonMapper.shared().writeValue(own.path().resolve("job.json"), job);
            Files.copy(script, own.path().resolve(SCRIPT));
            run(command(program, analysis.graph(), manifest.rows(), own.path()));
            read(output, results);
        }
    }

    private static List<?> names(Analysis analysis, String option) {
        return (List<?>) analysis.options().getOrDefault(option, List.of());
    }

    private static Stream<String> labels(NodeType type) {
        return Stream.concat(Stream.of(type.name()), type.interfaces().stream());
    }

    /** The node types with their keys. In an open graph, the job chooses rows instead. */
    private static Map<String, List<String>> chosenNodes(Analysis analysis, Schema schema) {
        List<?> labels = names(analysis, "labels");
        return schema.nodes().stream()
                .filter(type ->
                        schema.isOpen()
                                ? OpenRow.isOpen(type)
                                : labels.isEmpty() || labels(type).anyMatch(labels::contains))
                .collect(
                        Collectors.toMap(
                                NodeType::name,
                                type -> type.key().stream().map(Property::name).toList()));
    }

    /** Rejects what the server's procedures reject, before anything is exported. */
    private static void check(Analysis analysis, Schema schema) {
        if (analysis.algorithm() == Algorithm.LEIDEN || analysis.algorithm() == Algorithm.LOUVAIN) {
            throw UsageErrors.of(
                    "Spark GraphFrames does not support Leiden or Louvain: add --method label-propagation");
        }
        if (analysis.algorithm() == Algorithm.BETWEENNESS) {
            throw UsageErrors.of(
                    "Spark GraphFrames does not support betweenness: omit --spark, and add --samples for a large graph");
        }
        if (analysis.options().get("damping") instanceof Double damping
                && !(damping >= 0 && damping <= 1)) {
            throw UsageErrors.of("--damping must be between 0 and 1, got " + damping);
        }
        if (analysis.options().get("iterations") instanceof Long iterations && iterations < 1) {
            throw UsageErrors.of("--iterations must be at least 1, got " + iterations);
        }
        if (!schema.isOpen()) {
            requireKnown(
                    analysis,
                    "labels",
                    schema.nodes().stream().flatMap(SparkEngine::labels).toList());
            requireKnown(
                    analysis,
                    "types",
                    schema.edges().stream().map(EdgeType::declaredName).toList());
        }
    }

    private static void requireKnown(Analysis analysis, String option, List<String> known) {
        for (Object name : names(analysis, option)) {
            if (!known.contains(name.toString())) {
                throw UsageErrors.of(
                        "'%s' is not among the %s of the graph: 'hedgerow schema show' lists them"
                                .formatted(name, option));
            }
        }
    }

    private static Path sparkSubmit() {
        return Stream.concat(
                        Stream.ofNullable(System.getenv("SPARK_HOME")).map(home -> home + "/bin"),
                        Stream.of(
                                System.getenv()
                                        .getOrDefault("PATH", "")
                                        .split(File.pathSeparator, -1)))
                .map(folder -> Path.of(folder, "spark-submit"))
                // An empty PATH would name the working directory.
                .filter(Path::isAbsolute)
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() ->
                        UsageErrors.of(
                                "Cannot find spark-submit in SPARK_HOME or on the PATH: see 'hedgerow help analytics'"));
    }

    private List<String> command(Path program, String graph, long rows, Path folder) {
        var all = new TreeMap<String, String>();
        all.put("spark.app.name", "hedgerow graph analyze " + graph);
        all.put("spark.jars.packages", GRAPHFRAMES);
        all.put("spark.log.level", "WARN");
        all.put("spark.ui.showConsoleProgress", String.valueOf(session.terminal().live()));
        all.put("spark.sql.shuffle.partitions", String.valueOf(2 + rows / ROWS_PER_PARTITION));
        all.putAll(settings);
        var command =
                new ArrayList<>(
                        List.of(program.toString(), "--master", master, "--deploy-mode", "client"));
        all.forEach((key, value) -> command.addAll(List.of("--conf", key + "=" + value)));
        command.addAll(
                List.of(folder.resolve(SCRIPT).toString(), folder.resolve("job.json").toString()));
        return command;
    }

    /** Spark's output goes to the standard error. The job ends with this command. */
    private void run(List<String> command) throws IOException {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().remove("HEDGEROW_TOKEN");
        Process spark = builder.start();
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            spark.descendants().forEach(ProcessHandle::destroy);
                            spark.destroy();
                        }));
        spark.getInputStream().transferTo(session.terminal().err());
        int code = spark.onExit().join().exitValue();
        if (code != 0) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "The Spark job at %s failed with exit code %d, and nothing was written: see its output above"
                            .formatted(master, code));
        }
    }

    private static void read(Path output, Results results) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(output)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                List<?> row = JsonMapper.shared().readValue(line, List.class);
                results.add(
                        (String) row.get(0),
                        List.copyOf((List<?>) row.get(1)),
                        (Number) row.get(2));
            }
        }
    }
}
