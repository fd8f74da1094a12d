package dev.hedgerow.core.row;

import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.LoadInGraph;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.RestrictedTokens;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Form;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.exports.ExportReader;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.MigrationLine;
import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.Times;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.ExportedMigrations;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.Queries;
import dev.hedgerow.schema.Schema;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Loads the files of a form, or the rows of a stream, into a graph as one commit. */
public final class LoadResource {
    public static final String LOAD_ROWS = "load rows";

    private static final Set<String> FIELDS =
            Set.of(
                    "on",
                    "message",
                    "mode",
                    "dryRun",
                    "nulls",
                    "timeZone",
                    "node",
                    "edge",
                    "rows",
                    "columns",
                    "export",
                    "by");
    private static final Pattern KEY = Pattern.compile("(?s)(?:`((?:[^`]++|``)++)`|([^=`]+))=(.+)");
    private static final long LOAD_BYTES_MAX = 64 << 20;
    private static final int LARGE_LOADS = 4;
    private static final int BUFFER_FACTOR = 4;

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;

    public LoadResource(Engine engine, Authorizer authorizer, IdempotentExecutor once) {
        this.engine = engine;
        this.authorizer = authorizer;
        this.once = once;
    }

    /** A request to load rows. */
    public record Load(
            String branch,
            List<RowSource> sources,
            String message,
            Optional<String> key,
            LoadRequest.Progress progress,
            LoadRequest.Mode mode,
            Optional<LoadRequest.Tables> tables,
            boolean isFromClone) {
        public Load {
            sources = List.copyOf(sources);
        }

        /** A load of rows as the graph stores them. */
        public Load(
                String branch,
                List<RowSource> sources,
                String message,
                Optional<String> key,
                LoadRequest.Progress progress,
                LoadRequest.Mode mode) {
            this(branch, sources, message, key, progress, mode, Optional.empty(), false);
        }
    }

    public List<Route> routes() {
        return List.of(
                Route.replying(RowEndpoints.LOAD, this::load)
                        .needs(Privilege.WRITE, LOAD_ROWS)
                        .onlyCommits());
    }

    /** The files and options of a load. */
    private interface Inputs extends AutoCloseable {
        /** A field of the form, which overrides the query parameter. */
        Optional<String> field(String name);

        List<RowSource> sources();

        default Optional<LoadRequest.Tables> tables() {
            return Optional.empty();
        }

        /** The migration records of its export, if it has exactly one. */
        default List<AppliedMigration> migrations() {
            return MigrationLine.commonRecords(sources());
        }

        @Override
        void close();
    }

    private Reply load(Call call, LoadInGraph request) {
        Inputs inputs = call.sends("multipart/form-data") ? form(call, request) : stream(call);
        return Progress.reply(
                call,
                "written",
                progress -> {
                    try (inputs) {
                        return load(call, request, inputs, progress);
                    }
                });
    }

    private WriteResult load(Call call, LoadInGraph request, Inputs inputs, Progress progress) {
        Principal principal = call.principal();
        var events = new LoadEvents(progress, inputs.sources(), engine.environment().clock());
        String graph = request.graph();
        String branch = Parameters.branch(inputs.field("on").or(request::on));
        var load =
                new Load(
                        branch,
                        inputs.field("timeZone")
                                .or(request::timeZone)
                                .map(zone -> zoned(principal, graph, branch, inputs, zone))
                                .orElseGet(inputs::sources),
                        inputs.field("message").or(request::message).orElse(""),
                        call.key(),
                        events,
                        inputs.field("mode")
                                .or(request::mode)
                                .map(LoadResource::mode)
                                .orElse(LoadRequest.Mode.MERGE),
                        inputs.tables(),
                        false);
        boolean preview = inputs.field("dryRun").map(LoadResource::bool).orElse(request.dryRun());
        WriteResult result =
                preview
                        ? preview(principal, graph, load)
                        : loadMigrated(principal, graph, load, inputs);
        return result.withRead(events.rowsRead()).withWarning(events.warning());
    }

    /**
     * The rows of an export have passed its migrations. So if they become all rows of a branch, it
     * gets the records too, or {@code apply} would run the migrations on them again.
     */
    private WriteResult loadMigrated(Principal principal, String graph, Load load, Inputs inputs) {
        Graph open = authorizer.commit(principal, LOAD_ROWS, graph, load.branch());
        var adopted = new ArrayList<AppliedMigration>();
        WriteOutcome.Committed committed =
                write(
                        principal,
                        open,
                        load,
                        (policy, request) -> {
                            // Reading the records can wait for the upload, so it runs inside the
                            // operation.
                            List<AppliedMigration> records = inputs.migrations();
                            if (ExportedMigrations.shouldAdopt(open, load.branch(), records)) {
                                var _ =
                                        authorizer.change(
                                                principal,
                                                Privilege.SCHEMA,
                                                "record a migration",
                                                graph,
                                                load.branch());
                                adopted.addAll(records);
                            }
                            return open.load(policy, request).orThrow();
                        });
        if (!adopted.isEmpty()) {
            open.replaceMigrations(
                    authorizer.guard(principal, open, load.branch()).ofRows(),
                    load.branch(),
                    adopted,
                    principal.actor());
        }
        return warmAndReport(open, load, committed);
    }

    private List<RowSource> zoned(
            Principal principal, String graph, String branch, Inputs inputs, String name) {
        ZoneId zone;
        try {
            zone = ZoneId.of(name);
        } catch (DateTimeException _) {
            throw Call.invalid(
                    ("Unknown time zone '%.100s': expected a name such as Europe/Berlin or UTC, or an"
                                    + " offset such as +02:00")
                            .formatted(name));
        }
        Schema schema = authorizer.commit(principal, LOAD_ROWS, graph, branch).schema(branch);
        if (schema.isOpen()) {
            throw Call.invalid(
                    ("Cannot apply a time zone: the open graph %s stores local times unchanged."
                                    + " Leave the time zone out")
                            .formatted(graph));
        }
        return inputs.sources().stream()
                .<RowSource>map(each -> new LocalTimes(each, schema, zone))
                .toList();
    }

    /** Loads inputs as one atomic commit. */
    public WriteResult load(Principal principal, String graph, Load load) {
        return load(principal, graph, load, Commit.Derivation.NONE);
    }

    /** Loads inputs as one commit, which repeats one of another graph with this derivation. */
    public WriteResult load(
            Principal principal, String graph, Load load, Commit.Derivation derivation) {
        Graph open = authorizer.commit(principal, LOAD_ROWS, graph, load.branch());
        WriteOutcome.Committed committed =
                write(
                        principal,
                        open,
                        load,
                        (policy, request) -> open.load(policy.with(derivation), request).orThrow());
        return warmAndReport(open, load, committed);
    }

    private WriteResult warmAndReport(Graph open, Load load, WriteOutcome.Committed committed) {
        Optional<String> warning =
                engine.queries()
                        .warmAfterLoad(
                                open, load.branch(), committed, load.progress()::buildsColumns);
        return RowViews.written(open, load.branch(), committed).withWarning(warning);
    }

    /**
     * Runs a write of any size as a load operation, for a caller that {@link Authorizer#commit} has
     * allowed.
     */
    public <T> T write(
            Principal principal,
            Graph graph,
            Load load,
            BiFunction<CommitPolicy, LoadRequest, T> work) {
        CommitPolicy policy = authorizer.guard(principal, graph, load.branch()).ofRows();
        return RequestOperation.run(
                engine.operations(),
                principal.origin(),
                "load",
                graph,
                load.branch(),
                run -> charged(policy, principal, graph, load, Optional.of(run::progress), work));
    }

    /** Previews a load. Writes nothing. Fails if the load would be refused. */
    public WriteResult preview(Principal principal, String graph, Load load) {
        Graph open = authorizer.commit(principal, LOAD_ROWS, graph, load.branch());
        return RowViews.previewed(
                open,
                load.branch(),
                preview(principal, open, load, (_, request) -> open.previewLoad(request)));
    }

    /** Runs the preview of a write of any size, like {@link #write}. */
    public <T> T preview(
            Principal principal,
            Graph graph,
            Load load,
            BiFunction<CommitPolicy, LoadRequest, T> work) {
        return charged(CommitPolicy.READ_ONLY, principal, graph, load, Optional.empty(), work);
    }

    /**
     * Runs a load with working memory for its buffers. They grow with the input until they spill,
     * and a token can have a few such loads.
     *
     * @param read receives the progress of the load's operation; empty for a preview
     */
    private <T> T charged(
            CommitPolicy policy,
            Principal principal,
            Graph graph,
            Load load,
            Optional<LongConsumer> read,
            BiFunction<CommitPolicy, LoadRequest, T> work) {
        Queries queries = engine.queries();
        long max = Math.min(LOAD_BYTES_MAX, queries.load().share() / LARGE_LOADS);
        return queries.run(
                new Queries.Task(
                        principal.origin(),
                        principal.account(),
                        graph.id(),
                        read.isEmpty() ? "preview" : "load",
                        read.isEmpty()),
                policy,
                listed -> {
                    var progress =
                            new Charge(
                                    ResourceAccount.current(),
                                    max,
                                    read.orElse(_ -> {}),
                                    load.progress());
                    if (load.sources().isEmpty()
                            || load.sources().stream()
                                    .map(RowSource::name)
                                    .anyMatch(Parquet::isNamed)) {
                        // Its size says nothing about that of the rows. An import also sorts stored
                        // ones.
                        progress.reserve(max);
                    }
                    try {
                        return work.apply(listed, request(principal, graph, load, progress));
                    } finally {
                        // A source can hold memory of the account.
                        load.sources().forEach(RowSource::close);
                    }
                });
    }

    /** Reserves memory as the input grows, and passes the progress on. */
    private static final class Charge implements LoadRequest.Progress {
        private final ResourceAccount account;
        private final long max;
        private final LongConsumer operation;
        private final LoadRequest.Progress caller;
        private long reserved;

        Charge(
                ResourceAccount account,
                long max,
                LongConsumer operation,
                LoadRequest.Progress caller) {
            this.account = account;
            this.max = max;
            this.operation = operation;
            this.caller = caller;
        }

        void reserve(long total) {
            if (total > reserved) {
                account.reserve(total - reserved);
                reserved = total;
            }
        }

        @Override
        public void at(long rows, long bytes) {
            reserve(Math.min(max, BUFFER_FACTOR * bytes));
            account.checkpoint();
            operation.accept(rows);
            caller.at(rows, bytes);
        }

        @Override
        public void written(long rows, long total, long bytes) {
            account.checkpoint();
            operation.accept(total);
            caller.written(rows, total, bytes);
        }

        @Override
        public void buildsColumns() {
            caller.buildsColumns();
        }

        @Override
        public void warn(String warning) {
            caller.warn(warning);
        }
    }

    private LoadRequest request(
            Principal principal, Graph graph, Load load, LoadRequest.Progress progress) {
        var guard = new IdGuard(principal, graph, load.branch(), load.isFromClone());
        return new LoadRequest(
                        load.branch(),
                        // Tables have no ids.
                        load.tables().isPresent()
                                ? load.sources()
                                : guard.checked(load.sources(), load.mode()),
                        load.message(),
                        principal.actor(),
                        once.commitKey(principal, load.key()),
                        progress)
                .mode(load.mode())
                .ofTables(load.tables())
                .mappingIds(
                        new LoadRequest.IdMap(
                                RestrictedTokens.includes(principal), load.isFromClone()));
    }

    private static LoadRequest.Mode mode(String word) {
        return switch (word) {
            case "merge" -> LoadRequest.Mode.MERGE;
            case "replace" -> LoadRequest.Mode.REPLACE;
            case "insert" -> LoadRequest.Mode.INSERT;
            case "sync" -> LoadRequest.Mode.SYNC;
            default ->
                    throw Call.invalid(
                            "Unknown load mode '%s': expected merge, replace, insert or sync"
                                    .formatted(word));
        };
    }

    private static boolean bool(String word) {
        return switch (word) {
            case "true" -> true;
            case "false" -> false;
            default ->
                    throw Call.invalid("'dryRun' must be true or false, got '%s'".formatted(word));
        };
    }

    private Inputs stream(Call call) {
        RowSource source = JsonLines.of(call.stream(), "rows", OptionalLong.empty());
        return new Inputs() {
            @Override
            public Optional<String> field(String name) {
                return Optional.empty();
            }

            @Override
            public List<RowSource> sources() {
                return List.of(source);
            }

            @Override
            public void close() {
                source.close();
            }
        };
    }

    private Inputs form(Call call, LoadInGraph request) {
        Form form = call.form("file");
        try {
            for (String name : form.names()) {
                if (!FIELDS.contains(name)) {
                    throw Call.invalid(
                            ("Unknown form field '%s': fields are 'on', 'message', 'mode', 'dryRun', 'nulls', 'timeZone', 'node',"
                                            + " 'edge', 'rows', 'columns', 'export', 'by', 'file'")
                                    .formatted(name));
                }
            }
            String branch = Parameters.branch(form.field("on").or(request::on));
            return new FormInputs(
                    form,
                    authorizer
                            .commit(call.principal(), LOAD_ROWS, request.graph(), branch)
                            .schema(branch)
                            .isOpen());
        } catch (RuntimeException | Error e) {
            form.close();
            throw e;
        }
    }

    /** The files of a form, with the mappings in its fields. */
    private static final class FormInputs implements Inputs {

        private final Form form;
        private final List<RowSource> sources = new ArrayList<>();

        private final List<String> textFiles = new ArrayList<>();
        private final Map<String, String> keys = new LinkedHashMap<>();
        private final boolean hasLabels;
        private final Times times;
        private List<AppliedMigration> migrations = List.of();

        FormInputs(Form form, boolean isOpen) {
            this.form = form;
            hasLabels =
                    isOpen && Stream.of("node", "edge", "columns").anyMatch(form.names()::contains);
            times = hasLabels ? Times.OBJECTS : Times.TEXT;
            if (hasLabels && (form.names().contains("rows") || form.names().contains("export"))) {
                throw Call.invalid(
                        "Cannot mix JSONL rows and tables in one load into an open graph: load them one after the other");
            }
            form.fields("by").forEach(this::addKey);
            Optional<Set<String>> nulls = form.field("nulls").map(FormInputs::words);
            for (String text : form.fields("node")) {
                table(CsvLayout.node(text), nulls);
            }
            for (String text : form.fields("edge")) {
                table(CsvLayout.edge(text), nulls);
            }
            for (String name : form.fields("rows")) {
                Form.File file = file(name);
                sources.add(JsonLines.of(file.open(), name, OptionalLong.of(file.bytes())));
            }
            for (String name : form.fields("columns")) {
                Form.File file = file(name);
                sources.add(
                        JsonLines.ofColumns(
                                file.open(), name, OptionalLong.of(file.bytes()), times));
            }
            form.fields("export").forEach(this::addExport);
            if (sources.isEmpty() && form.fields("export").isEmpty()) {
                throw Call.invalid(
                        "A load needs at least one of 'node', 'edge', 'rows', 'columns' and 'export', and its file");
            }
        }

        private void addExport(String folder) {
            Manifest manifest;
            try (var json = file(folder + "/" + Manifest.FILE).open()) {
                manifest = Manifest.parse(json.readNBytes(Manifest.BYTES_MAX));
            } catch (IOException e) {
                throw HedgerowException.ofFile(
                        e, "Cannot read the uploaded export's " + Manifest.FILE);
            }
            if (form.fields("export").size() == 1) {
                migrations = manifest.migrations();
            }
            sources.addAll(
                    new ExportReader(
                                    manifest,
                                    each -> file(folder + "/" + each.name()).onDisk().get())
                            .sources());
        }

        @Override
        public List<AppliedMigration> migrations() {
            return migrations.isEmpty() ? Inputs.super.migrations() : migrations;
        }

        private void addKey(String text) {
            Matcher key = KEY.matcher(text);
            if (!hasLabels) {
                throw Call.invalid(
                        ("Cannot use the key '%.100s': keys can be chosen only when loading tables into an open"
                                        + " graph. Leave it out")
                                .formatted(text));
            }
            if (!key.matches()
                    || keys.put(
                                    key.group(1) == null
                                            ? key.group(2)
                                            : key.group(1).replace("``", "`"),
                                    key.group(3))
                            != null) {
                throw Call.invalid(
                        "Invalid key '%.100s': expected one Label=property for each label or relationship type"
                                .formatted(text));
            }
        }

        @Override
        public Optional<LoadRequest.Tables> tables() {
            return Optional.of(new LoadRequest.Tables(keys, textFiles)).filter(_ -> hasLabels);
        }

        private static Set<String> words(String text) {
            var words = new LinkedHashSet<>(Arrays.asList(text.split(",", -1)));
            words.add("");
            return words;
        }

        private void table(CsvLayout mapping, Optional<Set<String>> nulls) {
            Form.File file = file(mapping.file().toString());
            if (!Parquet.isNamed(file.name())) {
                textFiles.add(mapping.file().toString());
            }
            sources.add(
                    Parquet.isNamed(file.name())
                            ? Parquet.of(mapping, file.onDisk().get(), times)
                            : Csv.of(
                                    nulls.map(mapping::withNullWords).orElse(mapping),
                                    file.open(),
                                    OptionalLong.of(file.bytes())));
        }

        private Form.File file(String name) {
            Form.File file = form.files().get(name);
            if (file == null) {
                throw Call.invalid(
                        "The form has no file '%s'; it has %s"
                                .formatted(name, form.files().keySet()));
            }
            return file;
        }

        @Override
        public Optional<String> field(String name) {
            return form.field(name);
        }

        @Override
        public List<RowSource> sources() {
            return sources;
        }

        @Override
        public void close() {
            sources.forEach(RowSource::close);
            form.close();
        }
    }
}
