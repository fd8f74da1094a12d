package dev.hedgerow.uploads;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Import;
import dev.hedgerow.api.Import.FileChoice;
import dev.hedgerow.api.Import.ImportChoices;
import dev.hedgerow.api.Import.ImportEnded;
import dev.hedgerow.api.Import.ImportFile;
import dev.hedgerow.api.Import.LoadImport;
import dev.hedgerow.api.Import.LoadedImport;
import dev.hedgerow.api.ImportEndpoints;
import dev.hedgerow.api.ImportEndpoints.LoadImportRequest;
import dev.hedgerow.api.ImportEndpoints.OfImport;
import dev.hedgerow.api.ImportEndpoints.ProposeImportRequest;
import dev.hedgerow.api.ImportEndpoints.SendImportFileRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.imports.GraphFormat;
import dev.hedgerow.imports.GraphRows;
import dev.hedgerow.imports.ImportOptions;
import dev.hedgerow.imports.ImportOptions.MissingNodes;
import dev.hedgerow.imports.ImportOptions.RepeatedKeys;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.imports.Proposal;
import dev.hedgerow.imports.ZipArchive;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.reviews.ReviewResource;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * REST routes for imports of files, {@code /v1/imports}. The caller chooses the id of an import and
 * sends its files, asks for proposals, and loads the last one.
 */
final class ImportResource {
    private static final String ACTION = "import files";
    private static final Duration ANALYSIS_MAX = Duration.ofHours(1);
    private static final int ID_MAX = 64;
    private static final int SAMPLE = 5;
    private static final int SAMPLED_FILES_MAX = 200;
    private static final int NAME_CHARACTERS = 6;

    private static final List<String> QUERIES =
            List.of("MATCH p = ()-->() RETURN p LIMIT 25", "MATCH (n) RETURN n LIMIT 25");

    private final Core core;
    private final ReviewResource reviews;
    private final ImportFolders folders;
    private final Ids ids;

    ImportResource(Core core, ReviewResource reviews, Path uploads) {
        this.core = core;
        this.reviews = reviews;
        Environment environment = core.environment();
        this.folders = new ImportFolders(uploads, environment);
        this.ids = new Ids(environment);
    }

    List<Route> routes() {
        return List.of(
                Route.of(ImportEndpoints.SEND_IMPORT_FILE, this::receive)
                        .needs(Privilege.WRITE, ACTION)
                        .unaudited("Only temporary files change"),
                Route.replying(ImportEndpoints.PROPOSE_IMPORT, this::propose)
                        .needs(Privilege.WRITE, ACTION)
                        .unaudited("Only temporary files change"),
                Route.replying(ImportEndpoints.LOAD_IMPORT, this::load)
                        .needs(Privilege.WRITE, ACTION)
                        .auditedByItself(),
                Route.replying(ImportEndpoints.SKIPPED_IMPORT_ROWS, this::skipped)
                        .needs(Privilege.WRITE, ACTION),
                Route.of(ImportEndpoints.END_IMPORT, this::end)
                        .needs(Privilege.WRITE, ACTION)
                        .unaudited("Only temporary files change"));
    }

    private static String id(String id) {
        if (!id.matches("[A-Za-z0-9-]{1,%d}".formatted(ID_MAX))) {
            throw Call.invalid(
                    "The id of an import has 1 to %d letters, digits and hyphens"
                            .formatted(ID_MAX));
        }
        return id;
    }

    private ImportFile receive(Call call, SendImportFileRequest request) {
        String name = request.file();
        long bytes =
                folders.open(call.principal().account(), id(request.id()), call.validity())
                        .receive(name, request.path(), call.stream());
        return new ImportFile(name, bytes);
    }

    private Reply skipped(Call call, OfImport request) {
        InputStream rows = folders.find(call.principal().account(), id(request.id())).skipped();
        Runnable end =
                () -> {
                    try {
                        rows.close();
                    } catch (IOException e) {
                        throw HedgerowException.ofFile(e, "The skipped rows cannot be read");
                    }
                };
        return new Reply.Relay(200, Endpoint.BYTES, rows, end, Map.of());
    }

    private ImportEnded end(Call call, OfImport request) {
        folders.end(call.principal().account(), id(request.id()));
        return new ImportEnded(id(request.id()));
    }

    private Reply propose(Call call, ProposeImportRequest request) {
        Principal principal = call.principal();
        ImportChoices body = request.body();
        ImportFolder folder = folders.find(principal.account(), id(request.id()));
        if (body.on().isPresent() && body.graph().isEmpty()) {
            throw Call.invalid("'on' is a branch of 'graph': name the graph too");
        }
        return Progress.reply(
                call,
                "proposal",
                progress ->
                        folder.use(() ->
                                core.queries()
                                        .admit(
                                                principal.account(),
                                                ANALYSIS_MAX,
                                                account ->
                                                        account.bind(() ->
                                                                proposed(
                                                                        principal, body, folder,
                                                                        progress)))));
    }

    private ImportProposal proposed(
            Principal principal, ImportChoices body, ImportFolder folder, Progress client) {
        body.sent().ifPresent(folder::requireReceived);
        var progress = new ProposalProgress(folder, client, core.environment().clock());
        boolean isCsv =
                body.files().orElse(Map.of()).values().stream()
                        .anyMatch(each -> dialect(Optional.of(each)).isForCsv());
        return folder.format()
                .filter(format ->
                        !(isCsv && format.canBeTable()) || isSeparated(format, body, folder))
                .map(format -> proposedGraph(principal, format, body, folder, progress))
                .orElseGet(() -> proposedTables(principal, body, folder, progress));
    }

    /** Whether the files are edge lists, and the choices name only their separators. */
    private static boolean isSeparated(
            GraphFormat format, ImportChoices body, ImportFolder folder) {
        return format.takesSeparator(folder.use(folder::paths))
                && body.files().orElse(Map.of()).values().stream()
                        .allMatch(each ->
                                each.separator()
                                        .map(FileChoice::separatedBy)
                                        .equals(Optional.of(each)));
    }

    private static Optional<Character> separator(
            Path file, ImportChoices body, ImportFolder folder) {
        Map<String, FileChoice> choices = body.files().orElse(Map.of());
        String name = folder.nameOf(file);
        return dialect(choiceFor(name, choices).or(() -> folder.archiveOf(name).map(choices::get)))
                .separator();
    }

    private ImportProposal proposedGraph(
            Principal principal,
            GraphFormat format,
            ImportChoices body,
            ImportFolder folder,
            InputFile.Progress progress) {
        requireNoDecisions(format, body, folder);
        Optional<OpenImport> existing = openGraph(principal, format, body);
        String first = folder.use(() -> folder.nameOf(folder.paths().getFirst()));
        String source = body.source().or(() -> folder.archiveOf(first)).orElse(first);
        GraphRows read =
                folder.proposeAny(
                        (files, rows) ->
                                withNodes(
                                        format == GraphFormat.CYPHER
                                                ? ScriptSandbox.run(
                                                        core.engine(),
                                                        principal,
                                                        files,
                                                        rows,
                                                        progress,
                                                        folder::isCancelled)
                                                : format.read(
                                                        files,
                                                        file -> separator(file, body, folder),
                                                        rows,
                                                        progress),
                                        existing.isPresent()),
                        made ->
                                existing.map(graph -> graph.update(made, source, mode(body)))
                                        .orElseGet(() ->
                                                new OpenImport(made.schema(), by(body))
                                                        .creation(made, source)));
        var graph =
                new Import.ProposedGraph(
                        read.format(),
                        read.nodes(),
                        read.relationships(),
                        read.labels(),
                        read.types(),
                        Stream.concat(
                                        read.notes().stream(),
                                        existing.stream()
                                                .flatMap(each -> each.leftOut(read).stream()))
                                .toList());
        return new ImportProposal(
                folder.schema(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                QUERIES,
                Map.of(),
                Optional.of(graph));
    }

    /** The graph that gets files of a format; empty for a new one. */
    private Optional<OpenImport> openGraph(
            Principal principal, GraphFormat format, ImportChoices body) {
        Optional<Schema> schema = current(principal, body);
        if (schema.filter(each -> !each.isOpen()).isPresent()) {
            throw Call.invalid(
                    "The files are %s, which only an open graph takes, and %s is typed: choose a name that is free"
                            .formatted(format.title(), body.graph().orElseThrow()));
        }
        return schema.map(each -> new OpenImport(each, by(body)));
    }

    private static void requireNoDecisions(
            GraphFormat format, ImportChoices body, ImportFolder folder) {
        if (!(body.files().orElse(Map.of()).isEmpty() || isSeparated(format, body, folder))
                || body.schema().isPresent()
                || (body.sync().orElse(false) && body.graph().isEmpty())
                || !body.nulls().orElse(List.of()).isEmpty()
                || body.decimalMark().isPresent()
                || body.repeated().equals(Optional.of(Import.RepeatedKey.FIRST))
                || body.missing().equals(Optional.of(Import.MissingNode.SKIP))) {
            throw Call.invalid(
                    "The files are %s, which is imported as it is: leave out options and mappings"
                            .formatted(format.title()));
        }
    }

    /** An empty file is more likely a failed export than the wish to delete everything. */
    private static GraphRows withNodes(GraphRows read, boolean isUpdate) {
        if (read.nodes() == 0 && (isUpdate || Schemas.print(read.schema()).equals(Schemas.OPEN))) {
            throw HedgerowException.of(
                    Failure.ROWS_INVALID,
                    "The files are %s without any node".formatted(read.format()));
        }
        return read;
    }

    /** The schema of the branch that gets the rows; empty for a new graph. */
    private Optional<Schema> current(Principal principal, ImportChoices body) {
        return body.graph()
                .map(graph ->
                        core.authorizer()
                                .graph(principal, Privilege.READ, ACTION, graph)
                                .schema(Parameters.branch(body.on())));
    }

    private static Map<String, String> by(ImportChoices body) {
        return body.by().orElse(Map.of());
    }

    private static LoadRequest.Mode mode(ImportChoices body) {
        return body.sync().orElse(false) ? LoadRequest.Mode.SYNC : LoadRequest.Mode.MERGE;
    }

    private ImportProposal proposedTables(
            Principal principal,
            ImportChoices body,
            ImportFolder folder,
            InputFile.Progress progress) {
        body.files().orElse(Map.of()).forEach(ImportResource::checkArchive);
        Optional<Schema> current = current(principal, body);
        Optional<OpenImport> open =
                current.filter(Schema::isOpen).map(schema -> new OpenImport(schema, by(body)));
        if (body.source().isPresent()) {
            throw Call.invalid(
                    "A sync of tables covers only their own labels and types: leave the source out");
        }
        if (open.isPresent() ? body.schema().isPresent() : !by(body).isEmpty()) {
            throw Call.invalid(
                    open.isPresent()
                            ? "An open graph takes tables without a schema: leave that out"
                            : "Tables become a typed graph, whose schema has their keys: leave --by out");
        }
        Proposal proposal =
                folder.propose(
                        (paths, rows) -> {
                            List<InputFile> files =
                                    paths.stream()
                                            .map(path -> input(path, folder, body, progress))
                                            .toList();
                            return open.isPresent()
                                    ? Proposal.of(
                                            files.stream().map(open.get()::keyed).toList(),
                                            options(body, Optional.empty()),
                                            rows)
                                    : typed(principal, body, files, rows);
                        },
                        made ->
                                open.map(graph -> graph.update(made, mode(body)))
                                        .orElseGet(() ->
                                                new ImportFolder.Converted(
                                                        made.schema(),
                                                        made.rows(),
                                                        mode(body),
                                                        Optional.empty(),
                                                        current)));
        Map<String, List<Map<String, @Nullable Object>>> samples = new LinkedHashMap<>();
        proposal.inputs().stream()
                .limit(SAMPLED_FILES_MAX)
                .forEach(file -> samples.put(file.name(), file.first(SAMPLE)));
        return new ImportProposal(
                folder.schema(),
                proposal.tables(),
                proposal.problems(),
                proposal.losses(),
                proposal.positionalTypes(),
                proposal.unused(),
                proposal.queries(),
                samples,
                Optional.empty());
    }

    private Proposal typed(
            Principal principal, ImportChoices body, List<InputFile> files, Path rows) {
        Optional<Schema> given = body.schema().map(text -> Schemas.parse("schema", text));
        if (body.graph().isEmpty()) {
            ImportOptions options = options(body, Optional.empty());
            return given.isPresent()
                    ? Proposal.of(files, given.get(), options, rows)
                    : Proposal.of(files, options, rows);
        }
        Path export = rows.resolve("current.jsonl");
        Schema own =
                ResourceAccount.current()
                        .offCpu(() ->
                                export(
                                        principal,
                                        body.graph().orElseThrow(),
                                        Parameters.branch(body.on()),
                                        export));
        return Proposal.of(files, given.orElse(own), options(body, Optional.of(export)), rows);
    }

    private static ImportOptions options(ImportChoices body, Optional<Path> export) {
        return new ImportOptions(
                body.repeated()
                        .map(Enum::name)
                        .map(RepeatedKeys::valueOf)
                        .orElse(RepeatedKeys.LAST),
                body.missing()
                        .map(Enum::name)
                        .map(MissingNodes::valueOf)
                        .orElse(MissingNodes.CREATE),
                body.sync().orElse(false),
                export);
    }

    private static InputFile input(
            Path path, ImportFolder folder, ImportChoices body, InputFile.Progress progress) {
        Map<String, FileChoice> choices = body.files().orElse(Map.of());
        String name = folder.nameOf(path);
        InputFile file = input(path, choiceFor(name, choices), body, progress);
        return folder.archiveOf(name)
                .map(choices::get)
                .filter(_ -> file.dialect().equals(InputFile.Dialect.DEFAULT))
                .map(shared -> file.withShared(dialect(Optional.of(shared))))
                .orElse(file);
    }

    /** A proposal shows a file under the name that it has on the disk, so that one is valid too. */
    private static Optional<FileChoice> choiceFor(String name, Map<String, FileChoice> choices) {
        return Optional.ofNullable(
                choices.get(choices.containsKey(name) ? name : Platform.fileName(name)));
    }

    private static void checkArchive(String name, FileChoice choice) {
        if (ZipArchive.isArchive(name)
                && Stream.of(
                                choice.type(),
                                choice.node(),
                                choice.key(),
                                choice.ends(),
                                choice.columns())
                        .anyMatch(Optional::isPresent)) {
            throw Call.invalid(
                    "%s is an archive: choose type, key and columns by the name of a file in it"
                            .formatted(name));
        }
    }

    private static InputFile input(
            Path path,
            Optional<FileChoice> choice,
            ImportChoices all,
            InputFile.Progress progress) {
        Map<String, String> targets = new HashMap<>();
        Set<String> leftOut = new HashSet<>();
        Map<String, String> types = new HashMap<>();
        Map<String, String> edges = new HashMap<>();
        Map<String, InputFile.TableColumn> references = new HashMap<>();
        choice.flatMap(FileChoice::columns)
                .orElse(Map.of())
                .forEach((column, each) -> {
                    each.name().ifPresent(name -> targets.put(name, column));
                    each.type().ifPresent(type -> types.put(column, type));
                    each.edge().ifPresent(edge -> edges.put(column, edge));
                    if (each.leftOut().orElse(false)) {
                        leftOut.add(column);
                    } else {
                        each.refersTo()
                                .ifPresent(other ->
                                        references.put(column, InputFile.TableColumn.parse(other)));
                    }
                });
        var table =
                new TableChoice(
                        choice.flatMap(FileChoice::type),
                        choice.flatMap(FileChoice::node).orElse(false),
                        choice.flatMap(FileChoice::key).orElse(List.of()),
                        types,
                        edges);
        return new InputFile(
                path,
                targets,
                leftOut,
                ValueMap.setOf(all.nulls().orElse(List.of())),
                all.decimalMark().map(mark -> mark == Import.DecimalMark.COMMA ? ',' : '.'),
                table.withReferences(references)
                        .withEnds(choice.flatMap(FileChoice::ends).orElse(List.of())),
                dialect(choice),
                progress);
    }

    private static InputFile.Dialect dialect(Optional<FileChoice> choice) {
        return new InputFile.Dialect(
                choice.flatMap(FileChoice::encoding).map(InputFile.Dialect::charset),
                choice.flatMap(FileChoice::separator).map(InputFile.Dialect::separatorOf),
                choice.flatMap(FileChoice::header),
                choice.flatMap(FileChoice::names).orElse(List.of()),
                choice.flatMap(FileChoice::dayFirst),
                choice.flatMap(FileChoice::skipBadRows).orElse(false));
    }

    /** Writes the rows of a graph to a file. Returns its schema. */
    private Schema export(Principal principal, String graph, String branch, Path file) {
        try (var writer =
                new RowWriter(new BufferedOutputStream(DiskClaim.create(file)), "export")) {
            // The import changes the head, whatever is released.
            var head = core.rows().pin(principal, graph, new ViewAddress.Head(branch), false);
            core.rows().export(principal, graph, head, writer);
            try (var view =
                    core.authorizer().graph(principal, Privilege.READ, ACTION, graph).view(head)) {
                return view.schema();
            }
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "The rows of %s cannot be written".formatted(graph));
        }
    }

    private Reply load(Call call, LoadImportRequest request) {
        Principal principal = call.principal();
        LoadImport body = request.body();
        ImportFolder folder = folders.find(principal.account(), id(request.id()));
        return Progress.reply(
                call,
                "written",
                progress -> {
                    String prefix =
                            Permissions.branchPrefix(
                                    principal,
                                    grant ->
                                            !grant.ids().isEmpty()
                                                    || grant.includesName(body.graph()));
                    var load =
                            new ImportLoad(
                                    core,
                                    reviews,
                                    principal,
                                    folder,
                                    new ImportLoad.Request(
                                            body.graph(),
                                            Parameters.branch(body.on()),
                                            prefix + "import-" + shortId(),
                                            body.message().orElse("Import files"),
                                            progress));
                    ImportLoad.Loaded loaded = run(load, body);
                    return new LoadedImport(loaded.written(), loaded.review());
                });
    }

    private static ImportLoad.Loaded run(ImportLoad load, LoadImport body) {
        boolean creates = body.create().orElse(false);
        boolean previews = body.preview().orElse(false);
        if (body.on().isPresent() ? creates : previews) {
            throw Call.invalid("'preview' needs the branch in 'on', and 'create' cannot have one");
        }
        if (body.on().isPresent()) {
            return previews ? load.preview() : load.commit();
        }
        return creates ? load.create() : load.update();
    }

    /** Random characters, for the name of a branch that people read. */
    private String shortId() {
        String id = ids.body();
        return id.substring(id.length() - NAME_CHARACTERS);
    }
}
