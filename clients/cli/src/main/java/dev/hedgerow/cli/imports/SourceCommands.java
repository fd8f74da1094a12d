package dev.hedgerow.cli.imports;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.api.SourceEndpoints.AddSourceRequest;
import dev.hedgerow.api.SourceEndpoints.ChangeSourceRequest;
import dev.hedgerow.api.SourceEndpoints.ListSourcesRequest;
import dev.hedgerow.cli.command.Confirmation;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.SourceOptions;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Units;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code source}. */
@Command(name = "source")
public final class SourceCommands implements PlainCommand.Group {
    private static final String SAVE = "'hedgerow source plan --save FILE' writes the mapping";

    /** What {@code plan} and {@code add} read. */
    static final class UpstreamOptions {
        @Mixin DatabaseOptions database = new DatabaseOptions();

        @Option(names = "--mode", paramLabel = "follow|refresh")
        Optional<String> mode = Optional.empty();

        @Option(names = "--where", paramLabel = "COLUMN=VALUE")
        Optional<String> tenant = Optional.empty();

        Source.Upstream of(Session session, String address) throws IOException {
            return new Source.Upstream(
                    address,
                    DatabaseOptions.password(session, address),
                    mode,
                    Optional.of(database.tables),
                    database.mapping(),
                    tenant.map(SourceOptions::filter));
        }
    }

    /** What {@code add} may do to a graph that has a source. */
    static final class Replacement {
        @Option(names = "--replace")
        boolean replace;

        @Option(names = "--all-rows")
        boolean allRows;

        @Option(names = "--yes")
        boolean isConfirmed;
    }

    private final Session session;

    public SourceCommands(Session session) {
        this.session = session;
    }

    @Command(name = "plan")
    int plan(
            @Parameters(paramLabel = "ADDRESS") String address,
            @Option(names = "--save", paramLabel = "FILE") Optional<Path> save,
            @Mixin UpstreamOptions options)
            throws IOException {
        Source.Upstream upstream = options.of(session, address);
        Source.Plan plan = session.server().call(SourceEndpoints.PLAN_SOURCE, upstream);
        if (save.isPresent()) {
            Files.writeString(
                    save.get(),
                    new JsonMapper()
                                    .writerWithDefaultPrettyPrinter()
                                    .writeValueAsString(
                                            save.get().endsWith(SourceOptions.FILE)
                                                    ? sourceFile(upstream, plan)
                                                    : plan.mapping())
                            + "\n");
        }
        requireNoProblems(
                plan,
                save.map(file ->
                                "edit %s, and pass it as --mapping, or apply its directory"
                                        .formatted(file))
                        .orElse(SAVE));
        return session.answer(
                plan,
                _ -> {
                    session.lines(plan.schema().orElseThrow().stripTrailing());
                    plan.notes().forEach(each -> session.print("// " + each));
                });
    }

    /** The content of {@code source.json}, which {@code apply} reads from its directory. */
    private static Map<String, Object> sourceFile(Source.Upstream upstream, Source.Plan plan) {
        var members = new LinkedHashMap<String, Object>();
        members.put("address", upstream.address());
        upstream.where().ifPresent(each -> members.put("tenantColumn", each.column()));
        upstream.mode().ifPresent(each -> members.put("mode", each));
        if (!plan.mapping().isEmpty()) {
            members.put("mapping", plan.mapping());
        }
        return members;
    }

    private static void requireNoProblems(Source.Plan plan, String advice) {
        if (!plan.problems().isEmpty()) {
            throw HedgerowException.refused(
                    Failure.SCHEMA_INVALID,
                    "Cannot map the tables to a graph; " + advice,
                    plan.problems());
        }
    }

    @Command(name = "add")
    int add(
            @Parameters(paramLabel = "GRAPH") String graph,
            @Parameters(paramLabel = "ADDRESS") String address,
            @Option(names = "--quiet-period", paramLabel = "DURATION") Optional<String> quiet,
            @Option(names = "--max-delay", paramLabel = "DURATION") Optional<String> limit,
            @Option(names = "--allow-protected") boolean allowProtected,
            @Mixin Replacement replacement,
            @Mixin UpstreamOptions options)
            throws IOException {
        Source.Upstream upstream = options.of(session, address);
        Function<Boolean, Source.AddSource> request =
                isConfirmed ->
                        new Source.AddSource(
                                upstream,
                                quiet.map(each -> Units.parseDuration(each).toMillis()),
                                limit.map(each -> Units.parseDuration(each).toMillis()),
                                Optional.of(allowProtected),
                                Optional.of(replacement.replace),
                                Optional.of(replacement.allRows),
                                Optional.of(isConfirmed));
        Source.AddSource first = request.apply(replacement.isConfirmed);
        try {
            session.server().graphs().show(graph);
        } catch (ClientException e) {
            if (e.failure().filter(Failure.GRAPH_NOT_FOUND::equals).isEmpty()) {
                throw e;
            }
            requireNoProblems(session.server().call(SourceEndpoints.PLAN_SOURCE, upstream), SAVE);
            session.server().graphs().create(graph, Schemas.TYPED);
        }
        Source added;
        try {
            added = add(graph, first);
        } catch (ClientException e) {
            if (e.failure().filter(Failure.CONFIRMATION_REQUIRED::equals).isEmpty()) {
                throw e;
            }
            if (!session.canAsk()) {
                throw HedgerowException.refused(
                        Failure.CONFIRMATION_REQUIRED,
                        "%s would receive more than was chosen so far, and its history would keep it. Nothing was changed: add --yes if all its readers may see this"
                                .formatted(graph),
                        e.violations());
            }
            if (!Confirmation.toApply(
                    session,
                    () -> {
                        session.print(
                                graph
                                        + " would receive more than was chosen so far, and its history would keep it:");
                        e.violations().forEach(each -> session.print("  " + each));
                    })) {
                return 1;
            }
            added = add(graph, request.apply(true));
        }
        return session.answer(await(added), this::print);
    }

    private Source add(String graph, Source.AddSource request) {
        return session.server()
                .call(SourceEndpoints.ADD_SOURCE, new AddSourceRequest(graph, request));
    }

    @Command(name = "password")
    int password(@Parameters(paramLabel = "ADDRESS") String address) {
        String password =
                session.variable(DatabaseOptions.PASSWORD)
                        .orElseThrow(() ->
                                UsageErrors.of(
                                        "Set %s to the new password"
                                                .formatted(DatabaseOptions.PASSWORD)));
        return session.answer(
                session.server()
                        .call(
                                SourceEndpoints.CHANGE_SOURCE_PASSWORD,
                                new Source.ChangePassword(address, password)),
                changed ->
                        session.print(
                                "Changed the password of %s for %s"
                                        .formatted(
                                                changed.address(),
                                                TextFormat.plural(
                                                        changed.graphs().size(), "graph"))));
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("show", SourceEndpoints.SHOW_SOURCE)
                        .printing(source -> {
                            print(source);
                            source.verification().ifPresent(this::print);
                            printFailure(source);
                        }));
    }

    @Command(name = "list")
    int list(@Parameters(arity = "0..1", paramLabel = "PATTERN") Optional<String> pattern) {
        return session.answer(matching(pattern), this::print);
    }

    private List<Source> matching(Optional<String> pattern) {
        return session
                .server()
                .pages(
                        SourceEndpoints.LIST_SOURCES,
                        page -> new ListSourcesRequest(Optional.empty(), pattern, page))
                .stream()
                .flatMap(page -> page.sources().stream())
                .toList();
    }

    private void print(List<Source> sources) {
        Table table = Table.of("GRAPH", "ADDRESS", "MODE", "STATE");
        sources.forEach(each -> table.row(each.graph(), each.address(), each.mode(), state(each)));
        session.table(table, "There are no sources.");
    }

    @Command(name = "remove")
    int remove(@Parameters(paramLabel = "GRAPH") String graph) {
        Function<String, Source.Removed> remove =
                name -> session.server().call(SourceEndpoints.REMOVE_SOURCE, new OfGraph(name));
        Consumer<Source.Removed> print =
                each -> session.print("Removed the source of " + each.graph());
        if (!graph.contains("*")) {
            return session.answer(remove.apply(graph), print);
        }
        var failures = new ArrayList<Violation>();
        List<Source.Removed> removed =
                each(chosen(graph, "remove"), failures, source -> remove.apply(source.graph()));
        return exitCodeOrThrow(session.answer(removed, all -> all.forEach(print)), failures);
    }

    @Command(name = "touch")
    int touch(@Parameters(paramLabel = "GRAPH") String graph) {
        return runAction(graph, "touch");
    }

    @Command(name = "pause")
    int pause(@Parameters(paramLabel = "GRAPH") String graph) {
        return runAction(graph, "pause");
    }

    @Command(name = "rebuild")
    int rebuild(@Parameters(paramLabel = "GRAPH") String graph) {
        return runAction(graph, "rebuild");
    }

    @Command(name = "migrate")
    int migrate(@Parameters(paramLabel = "GRAPH") String graph) {
        return runAction(graph, "migrate");
    }

    @Command(name = "confirm")
    int confirm(@Parameters(paramLabel = "GRAPH") String graph) {
        return runAction(graph, "confirm");
    }

    @Command(name = "verify")
    int verify(@Parameters(paramLabel = "GRAPH") String graph) {
        return runAction(graph, "verify");
    }

    @Command(name = "resume")
    int resume(
            @Parameters(paramLabel = "GRAPH") String graph,
            @Option(names = "--skip") boolean skip) {
        return runAction(graph, skip ? "skip" : "resume");
    }

    /** Runs an action on one source, or starts it on all matching ones before waiting for any. */
    private int runAction(String graph, String action) {
        UnaryOperator<Source> end =
                Set.of("touch", "pause").contains(action) ? source -> source : this::await;
        boolean verifies = action.equals("verify");
        if (!graph.contains("*")) {
            return session.answer(
                    end.apply(change(graph, action)),
                    verifies
                            ? source -> source.verification().ifPresent(this::print)
                            : this::print);
        }
        var failures = new ArrayList<Violation>();
        List<Source> begun =
                each(chosen(graph, action), failures, source -> change(source.graph(), action));
        List<Source> done = each(begun, failures, end);
        return exitCodeOrThrow(
                session.answer(
                        done, verifies ? all -> all.forEach(this::printVerified) : this::print),
                failures);
    }

    private void printVerified(Source source) {
        session.print(source.graph() + ":");
        source.verification().ifPresent(this::print);
    }

    /**
     * The matching sources. For confirm and skip, only those that are paused and wait for that
     * action.
     */
    private List<Source> chosen(String pattern, String action) {
        boolean isAnswer = Set.of("confirm", "skip").contains(action);
        Predicate<Source.Fault> asks =
                fault ->
                        action.equals("skip")
                                ? !fault.rows().isEmpty()
                                : fault.code().equals(Failure.CONFIRMATION_REQUIRED.code());
        List<Source> sources =
                matching(Optional.of(pattern)).stream()
                        .filter(each ->
                                !isAnswer
                                        || (each.state().equals("paused")
                                                && each.failure().filter(asks).isPresent()))
                        .toList();
        if (sources.isEmpty()) {
            throw HedgerowException.of(
                    Failure.NOT_FOUND,
                    "No graph that matches '%s' has a source%s: see 'hedgerow source list'"
                            .formatted(pattern, isAnswer ? " that waits for this" : ""));
        }
        return sources;
    }

    /** A source that fails does not stop the others. */
    private static <T> List<T> each(
            List<Source> sources, List<Violation> failures, Function<Source, T> work) {
        var results = new ArrayList<T>();
        for (Source source : sources) {
            try {
                results.add(work.apply(source));
            } catch (ClientException | HedgerowException e) {
                failures.add(new Violation(source.graph(), String.valueOf(e.getMessage())));
            }
        }
        return results;
    }

    private static int exitCodeOrThrow(int code, List<Violation> failures) {
        if (!failures.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.WRONG_STATE,
                    "The command has failed for %s"
                            .formatted(TextFormat.plural(failures.size(), "graph")),
                    failures);
        }
        return code;
    }

    private void print(Source.Verification verification) {
        String moment = TextFormat.moment(verification.at());
        if (verification.differences().isEmpty()) {
            session.print("Verified %s: the graph equals its source".formatted(moment));
            return;
        }
        session.print(
                "Verified %s: the graph differed from its source, and a snapshot has repaired it"
                        .formatted(moment));
        Table table = Table.of("TYPE", "MISSING", "DIFFERENT", "SURPLUS");
        verification
                .differences()
                .forEach((type, counts) ->
                        table.row(
                                type,
                                TextFormat.count(counts.inserted()),
                                TextFormat.count(counts.updated()),
                                TextFormat.count(counts.deleted())));
        table.print(session.terminal());
    }

    private Source change(String graph, String action) {
        return session.server()
                .call(
                        SourceEndpoints.CHANGE_SOURCE,
                        new ChangeSourceRequest(graph, new Source.ChangeSource(action)));
    }

    private Source await(Source before) {
        Source source;
        try (var bar = new ProgressBar(session.terminal(), session.environment().clock())) {
            source =
                    session.server()
                            .operations()
                            .awaitSource(
                                    before,
                                    operation ->
                                            operation
                                                    .progress()
                                                    .ifPresent(
                                                            ImportContext.listener(bar)::working));
        }
        if (source.failure().isPresent() && Set.of("stale", "paused").contains(source.state())) {
            Source.Fault fault = source.failure().get();
            throw HedgerowException.refused(
                    Failure.valueOf(fault.code().toUpperCase(Locale.ROOT)),
                    (source.state().equals("paused")
                                    ? "The source is paused. "
                                    : "The source will try again. ")
                            + fault.detail()
                            + (fault.rows().isEmpty()
                                    ? ""
                                    : ". Correct the row or the rule and resume, resume with --skip, or add the source again with another mapping and --replace"),
                    fault.rows());
        }
        return source;
    }

    private static String state(Source source) {
        return source.state()
                + source.behind()
                        .map(each ->
                                " since %s: %s"
                                        .formatted(TextFormat.moment(each.since()), each.reason()))
                        .orElse("");
    }

    private void print(Source source) {
        Table table = Table.of("GRAPH", source.graph());
        table.row("address", source.address());
        table.row("mode", source.mode());
        source.where().ifPresent(each -> table.row("where", each.column() + "=" + each.value()));
        table.row("state", state(source));
        if (!source.types().isEmpty()) {
            table.row("types", String.join(", ", source.types()));
        }
        if (!source.leftOut().isEmpty()) {
            table.row("left out", String.join(", ", source.leftOut()));
        }
        source.log()
                .ifPresent(log ->
                        table.row(
                                "log",
                                "at %s; the slot %s keeps %s"
                                        .formatted(
                                                log.position().orElse("no position"),
                                                log.slot(),
                                                TextFormat.bytes(log.retainedBytes()))));
        table.print(session.terminal());
        source.notes().forEach(each -> session.print("Note: " + TextFormat.plain(each)));
        source.warnings().forEach(each -> session.print("Warning: " + TextFormat.plain(each)));
        source.skipped().forEach(each -> session.print("Skipped: " + TextFormat.plain(each)));
    }

    private void printFailure(Source source) {
        source.failure()
                .ifPresent(fault -> {
                    session.print(
                            "Last failure, %s: %s"
                                    .formatted(
                                            TextFormat.moment(fault.at()),
                                            TextFormat.plain(fault.detail())));
                    fault.rows().stream()
                            .skip(1)
                            .forEach(each ->
                                    session.print("  " + TextFormat.plain(each.toString())));
                });
    }
}
