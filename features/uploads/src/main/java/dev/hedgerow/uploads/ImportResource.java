package dev.hedgerow.uploads;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Import;
import dev.hedgerow.api.Import.FileChoice;
import dev.hedgerow.api.Import.ImportChoices;
import dev.hedgerow.api.Import.ImportEnded;
import dev.hedgerow.api.Import.ImportFile;
import dev.hedgerow.api.Import.LoadImport;
import dev.hedgerow.api.ImportEndpoints;
import dev.hedgerow.api.ImportEndpoints.LoadImportRequest;
import dev.hedgerow.api.ImportEndpoints.OfImport;
import dev.hedgerow.api.ImportEndpoints.ProposeImportRequest;
import dev.hedgerow.api.ImportEndpoints.SendImportFileRequest;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.row.LoadResource;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.files.Parts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.imports.Dialect;
import dev.hedgerow.imports.GraphFormat;
import dev.hedgerow.imports.GraphRows;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.imports.Proposal;
import dev.hedgerow.imports.ZipArchive;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.reviews.ReviewResource;
import dev.hedgerow.schema.Schemas;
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
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * REST routes for imports of files, {@code /v1/imports}. The caller chooses the id of an import and
 * sends its files, asks for proposals, and loads the last one.
 */
final class ImportResource {
    private static final String ACTION = "import files";
    private static final String DELETE_DATASET = "delete a dataset";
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
                Route.of(ImportEndpoints.LIST_DATASETS, this::listDatasets),
                Route.of(ImportEndpoints.DELETE_DATASET, this::deleteDataset)
                        .needs(Privilege.WRITE, DELETE_DATASET)
                        .onlyCommits(),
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

    private Import.Datasets listDatasets(Call call, ImportEndpoints.ListDatasetsRequest request) {
        Graph graph =
                core.authorizer()
                        .graph(call.principal(), Privilege.READ, "list datasets", request.graph());
        try (GraphView view = graph.view(new ViewAddress.Head(Parameters.branch(request.on())))) {
            return new Import.Datasets(
                    graph.entry().name(),
                    view.datasets().stream().map(ImportResource::view).toList());
        }
    }

    private static Import.Dataset view(Dataset dataset) {
        return new Import.Dataset(
                dataset.name(),
                dataset.tables().stream()
                        .filter(table -> !table.key().isEmpty() || !table.files().isEmpty())
                        .map(table ->
                                new Import.DatasetTable(
                                        table.name(),
                                        table.isOfNodes(),
                                        table.key(),
                                        table.files()))
                        .toList());
    }

    private WriteResult deleteDataset(Call call, ImportEndpoints.DeleteDatasetRequest request) {
        String branch = Parameters.branch(request.on());
        Graph graph =
                core.authorizer().commit(call.principal(), DELETE_DATASET, request.graph(), branch);
        String name = DatasetMapper.checkedName(request.dataset());
        var load =
                new LoadResource.Load(
                        branch,
                        List.of(),
                        "Delete dataset " + name,
                        call.key(),
                        (_, _) -> {},
                        LoadRequest.Mode.MERGE);
        return RowViews.written(
                graph,
                branch,
                core.loads()
                        .write(
                                call.principal(),
                                graph,
                                load,
                                (policy, commit) -> graph.deleteDataset(policy, commit, name)));
    }

    private static String id(String id) {
        if (!id.matches("[A-Za-z0-9-]{1,%d}".formatted(ID_MAX))) {
            throw Call.invalid(
                    "An import id must be 1 to %d letters, digits or hyphens".formatted(ID_MAX));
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
                        throw HedgerowException.ofFile(
                                e,
                                "Cannot read the import's report of skipped rows from the server's disk");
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
            throw Call.invalid("'on' requires 'graph': name the graph that the branch belongs to");
        }
        // This is a query, which must not wait for a slot while the proposal holds one.
        Set<String> labels = ImportCaptions.labelsInUse(core, principal, body, ANALYSIS_MAX);
        return Progress.reply(
                call,
                "proposal",
                progress -> {
                    ImportProposal proposal =
                            folder.use(() ->
                                    core.queries()
                                            .admit(
                                                    principal.account(),
                                                    ANALYSIS_MAX,
                                                    account ->
                                                            account.bind(() ->
                                                                    proposed(
                                                                            principal, body, labels,
                                                                            folder, progress))));
                    return call.isFromConsole() ? proposal.withPlainNotes() : proposal;
                });
    }

    private ImportProposal proposed(
            Principal principal,
            ImportChoices body,
            Set<String> labels,
            ImportFolder folder,
            Progress client) {
        body.sent().ifPresent(folder::requireReceived);
        var progress = new ProposalProgress(folder, client, core.environment().clock());
        // The import changes the head, whatever is released.
        Optional<GraphView> view =
                body.graph()
                        .map(graph ->
                                core.authorizer()
                                        .graph(principal, Privilege.READ, ACTION, graph)
                                        .view(new ViewAddress.Head(Parameters.branch(body.on()))));
        try {
            var mapping = new DatasetMapper(body, view);
            mapping.checkDataset(
                    folder.paths().stream()
                            .flatMap(file ->
                                    Stream.concat(
                                            Stream.of(folder.proposedName(file)),
                                            folder.archiveOf(folder.nameOf(file)).stream()))
                            .toList());
            boolean isCsv =
                    body.files().orElse(Map.of()).values().stream()
                            .anyMatch(each -> dialect(Optional.of(each)).isForCsv());
            boolean isKnownTable =
                    folder.paths().stream()
                            .anyMatch(
                                    file -> mapping.tableOf(folder.proposedName(file)).isPresent());
            return folder.format()
                    .filter(format ->
                            !format.canBeTable()
                                    || (!isKnownTable
                                            && (!isCsv || isSeparated(format, body, folder))))
                    .map(format ->
                            proposedGraph(principal, format, body, mapping, folder, progress))
                    .orElseGet(() ->
                            proposedTables(principal, body, labels, mapping, folder, progress));
        } finally {
            view.ifPresent(GraphView::close);
        }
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
        return dialect(
                        choiceFor(file, folder, choices)
                                .or(() -> folder.archiveOf(name).map(choices::get)))
                .separator();
    }

    private ImportProposal proposedGraph(
            Principal principal,
            GraphFormat format,
            ImportChoices body,
            DatasetMapper mapping,
            ImportFolder folder,
            InputFile.Progress progress) {
        requireNoDecisions(format, body, folder);
        if (mapping.isForTypedGraph()) {
            throw Call.invalid(
                    ("The files are %s, which can be imported only into an open graph, but %s is typed:"
                                    + " choose a new graph name")
                            .formatted(format.title(), body.graph().orElseThrow()));
        }
        List<String> names =
                folder.paths().stream()
                        .map(folder::nameOf)
                        .map(name -> folder.archiveOf(name).orElse(name))
                        .toList();
        Function<Path, Optional<Character>> separator =
                file ->
                        separator(file, body, folder)
                                .or(() -> mapping.separatorOf(names.getFirst()));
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
                                                : format.read(files, separator, rows, progress),
                                        body.graph().isPresent()),
                        made ->
                                mapping.converted(
                                        made, names, separator.apply(folder.paths().getFirst())));
        var graph =
                new Import.ProposedGraph(
                        read.format(),
                        read.nodes(),
                        read.relationships(),
                        read.labels(),
                        read.types(),
                        Stream.concat(read.notes().stream(), mapping.leftOut(read)).toList());
        return new ImportProposal(
                folder.schema(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                folder.notes(),
                QUERIES,
                Map.of(),
                Optional.of(graph),
                Map.of());
    }

    private static void requireNoDecisions(
            GraphFormat format, ImportChoices body, ImportFolder folder) {
        if (!(body.files().orElse(Map.of()).isEmpty() || isSeparated(format, body, folder))
                || body.schema().isPresent()
                || !body.captions().orElse(Map.of()).isEmpty()
                || !body.nulls().orElse(List.of()).isEmpty()
                || body.decimalMark().isPresent()
                || body.repeated().equals(Optional.of(Import.RepeatedKey.FIRST))
                || body.missing().equals(Optional.of(Import.MissingNode.SKIP))) {
            throw Call.invalid(
                    "The files are %s, which does not support options or mappings: leave them out"
                            .formatted(format.title()));
        }
    }

    /** An empty file is more likely a failed export than the wish to delete everything. */
    private static GraphRows withNodes(GraphRows read, boolean isUpdate) {
        if (read.nodes() == 0 && (isUpdate || Schemas.print(read.schema()).equals(Schemas.OPEN))) {
            throw HedgerowException.of(
                    Failure.ROWS_INVALID,
                    "The files are %s, but contain no nodes".formatted(read.format()));
        }
        return read;
    }

    private ImportProposal proposedTables(
            Principal principal,
            ImportChoices body,
            Set<String> labels,
            DatasetMapper mapping,
            ImportFolder folder,
            InputFile.Progress progress) {
        body.files().orElse(Map.of()).forEach(ImportResource::checkArchive);
        BiPredicate<Path, String> isIncluded =
                (path, column) ->
                        choiceFor(path, folder, body.files().orElse(Map.of()))
                                .flatMap(FileChoice::columns)
                                .map(all -> all.get(column))
                                .flatMap(Import.ColumnChoice::leftOut)
                                .equals(Optional.of(false));
        Function<Proposal, ImportCaptions> captions =
                made ->
                        ImportCaptions.of(
                                core,
                                principal,
                                body,
                                made.schema(),
                                type -> mapping.isNew(type) && !labels.contains(type));
        Proposal proposal =
                folder.propose(
                        (paths, rows) ->
                                mapping.propose(
                                        paths.stream()
                                                .map(path -> input(path, folder, body, progress))
                                                .toList(),
                                        isIncluded,
                                        rows),
                        made -> mapping.converted(made).with(captions.apply(made)));
        Map<String, List<Map<String, @Nullable Object>>> samples = new LinkedHashMap<>();
        proposal.inputs().stream()
                .limit(SAMPLED_FILES_MAX)
                .forEach(file -> samples.put(file.name(), file.first(SAMPLE)));
        return new ImportProposal(
                folder.schema(),
                proposal.tables(),
                proposal.problems(),
                proposal.losses(),
                proposal.unused(),
                Stream.concat(folder.notes().stream(), proposal.notes().stream()).toList(),
                proposal.queries(),
                samples,
                Optional.empty(),
                captions.apply(proposal).all());
    }

    /** The names under which a proposal shows a file or its table are valid too. */
    private static Optional<FileChoice> choiceFor(
            Path file, ImportFolder folder, Map<String, FileChoice> choices) {
        String shown = folder.proposedName(file);
        return Stream.of(folder.nameOf(file), shown, Parts.table(shown))
                .filter(choices::containsKey)
                .findFirst()
                .map(choices::get);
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
                    "Cannot map the archive %s as a whole: set the type, key and columns separately for each file in the archive, using that file's name"
                            .formatted(name));
        }
    }

    private static InputFile input(
            Path path, ImportFolder folder, ImportChoices all, InputFile.Progress progress) {
        Map<String, FileChoice> choices = all.files().orElse(Map.of());
        Optional<FileChoice> choice = choiceFor(path, folder, choices);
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
        var file =
                new InputFile(
                                path,
                                targets,
                                leftOut,
                                ValueMap.setOf(all.nulls().orElse(List.of())),
                                all.decimalMark()
                                        .map(mark -> mark == Import.DecimalMark.COMMA ? ',' : '.'),
                                table.withReferences(references)
                                        .withEnds(
                                                choice.flatMap(FileChoice::ends).orElse(List.of())),
                                dialect(choice),
                                progress)
                        .named(folder.proposedName(path));
        return folder.archiveOf(folder.nameOf(path))
                .map(choices::get)
                .filter(_ -> file.dialect().equals(Dialect.DEFAULT))
                .map(shared -> file.withShared(dialect(Optional.of(shared))))
                .orElse(file);
    }

    private static Dialect dialect(Optional<FileChoice> choice) {
        return new Dialect(
                choice.flatMap(FileChoice::encoding).map(Dialect::charset),
                choice.flatMap(FileChoice::separator).map(Dialect::separatorOf),
                choice.flatMap(FileChoice::header),
                choice.flatMap(FileChoice::names).orElse(List.of()),
                choice.flatMap(FileChoice::dateOrder).map(ImportResource::isDayFirst),
                choice.flatMap(FileChoice::skipBadRows).orElse(false),
                choice.flatMap(FileChoice::padShortRows).orElse(false),
                choice.flatMap(FileChoice::skipLines),
                choice.flatMap(FileChoice::skipTotals),
                choice.flatMap(FileChoice::dateFormats).orElse(Map.of()),
                choice.flatMap(FileChoice::timeZone).map(Dialect::zone));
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
                    return new ImportLoad(
                                    core,
                                    reviews,
                                    principal,
                                    folder,
                                    body,
                                    prefix + "import-" + shortId(),
                                    progress)
                            .run();
                });
    }

    /** Random characters, for the name of a branch that people read. */
    private String shortId() {
        String id = ids.body();
        return id.substring(id.length() - NAME_CHARACTERS);
    }

    private static boolean isDayFirst(String dateOrder) {
        return switch (dateOrder) {
            case "dmy" -> true;
            case "mdy" -> false;
            default ->
                    throw Call.invalid(
                            "'dateOrder' must be dmy or mdy, got '%.40s'".formatted(dateOrder));
        };
    }
}
