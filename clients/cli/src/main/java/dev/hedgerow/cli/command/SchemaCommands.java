package dev.hedgerow.cli.command;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Schema;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.JsonOutput;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The commands {@code schema show|plan|apply|add-property|add-relationship|relax}. */
@Command(name = "schema")
public final class SchemaCommands {
    private static final int NAMES_SHOWN = 10;

    private final Session session;

    public SchemaCommands(Session session) {
        this.session = session;
    }

    @Command(name = "show")
    int show(@Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress) {
        Optional<String> at = graphAddress.at();
        GraphClient graph = session.server().graph(graphAddress.graph());
        Schema declared = graph.schema(at);
        return session.answer(
                declared.open() ? graph.countedSchema(at) : declared,
                schema -> {
                    session.lines(schema.text().stripTrailing());
                    if (schema.open()) {
                        printObserved(schema);
                    }
                });
    }

    /** As comments, so that the output stays a schema file. */
    private void printObserved(Schema schema) {
        Map<String, Long> counts = schema.counts().orElse(Map.of());
        if (!counts.isEmpty()) {
            session.paragraph("// Observed:");
        }
        schema.nodes()
                .forEach(type ->
                        comment(
                                "%s (:%s%s)"
                                        .formatted(
                                                TextFormat.count(
                                                        counts.getOrDefault(type.name(), 0L)),
                                                type.name(),
                                                observed(type.properties()))));
        schema.edges()
                .forEach(type ->
                        comment(
                                "%s (:%s)-[:%s%s]->(:%s)"
                                        .formatted(
                                                TextFormat.count(
                                                        counts.getOrDefault(type.name(), 0L)),
                                                type.from(),
                                                type.relationshipType(),
                                                observed(type.properties()),
                                                type.to())));
    }

    private void comment(String text) {
        session.print("// " + text.replaceAll("\\R", " "));
    }

    private static String observed(List<Schema.Property> properties) {
        return properties.isEmpty()
                ? ""
                : properties.stream()
                        .map(each -> each.name() + ": " + each.type())
                        .collect(Collectors.joining(", ", " {", "}"));
    }

    @Command(name = "plan")
    int plan(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress graphAddress,
            @Parameters(paramLabel = "FILE.pg") Path file,
            @Option(names = "--allow-data-loss") boolean erases)
            throws IOException {
        SchemaFile schema = SchemaFile.read(file, erases);
        if (isPattern(graphAddress)) {
            return planGraphs(ofGraphs(graphAddress, schema));
        }
        Schema.ChangeSchema requested = wanted(graphAddress, schema, Optional.empty());
        Schema.Plan plan = session.server().graph(graphAddress.graph()).planSchema(requested);
        int shown = session.answer(plan, this::print);
        return plan.refusals().isEmpty() ? shown : Failure.SCHEMA_INVALID.kind().exitCode();
    }

    @Command(name = "apply")
    int apply(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress graphAddress,
            @Parameters(paramLabel = "FILE.pg") Path file,
            @Option(names = "--yes") boolean yes,
            @Option(names = "--no-wait") boolean noWait,
            @Option(names = "--allow-data-loss") boolean erases)
            throws IOException {
        SchemaFile schema = SchemaFile.read(file, erases);
        return isPattern(graphAddress)
                ? applyToGraphs(ofGraphs(graphAddress, schema), yes, noWait)
                : apply(graphAddress, schema, yes, noWait);
    }

    @Command(name = "add-property")
    int addProperty(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress graphAddress,
            @Parameters(paramLabel = "TYPE") String owner,
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "VALUE_TYPE") String type) {
        return edit(
                graphAddress,
                Optional.of(new Schema.NewProperty(owner, name, type)),
                Optional.empty(),
                Optional.empty());
    }

    @Command(name = "add-relationship")
    int addRelationship(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress graphAddress,
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "FROM") String from,
            @Parameters(paramLabel = "TO") String to) {
        return edit(
                graphAddress,
                Optional.empty(),
                Optional.of(new Schema.NewRelationship(name, from, to)),
                Optional.empty());
    }

    @Command(name = "relax")
    int relax(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress graphAddress,
            @Parameters(paramLabel = "TYPE") String owner,
            @Parameters(paramLabel = "RULE") String rule,
            @Parameters(paramLabel = "ARGUMENT", arity = "0..*") @Nullable List<String> arguments) {
        var relaxed =
                new Schema.RelaxedRule(owner, rule, arguments == null ? List.of() : arguments);
        return edit(graphAddress, Optional.empty(), Optional.empty(), Optional.of(relaxed));
    }

    private int edit(
            GraphAddress graphAddress,
            Optional<Schema.NewProperty> property,
            Optional<Schema.NewRelationship> relationship,
            Optional<Schema.RelaxedRule> rule) {
        var change =
                new Schema.ChangeSchema(
                        Optional.empty(),
                        Optional.of(graphAddress.branch()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        property,
                        relationship,
                        rule);
        Schema.Plan plan = session.server().graph(graphAddress.graph()).applySchema(change);
        if (plan.operation().isEmpty()) {
            return session.answer(plan, this::print);
        }
        if (!session.json()) {
            print(plan);
        }
        return OperationCommands.watch(session, plan.operation().get().id());
    }

    /** Read once, so that the schema which is applied is the one whose plan was confirmed. */
    private record SchemaFile(String name, String text, boolean erases) {
        static SchemaFile read(Path path, boolean erases) throws IOException {
            return new SchemaFile(path.getFileName().toString(), InputFiles.text(path), erases);
        }
    }

    /** Whether the command is for all graphs that match. They change on main. */
    private static boolean isPattern(GraphAddress graphAddress) {
        if (graphAddress.graph().indexOf('*') < 0) {
            return false;
        }
        if (!graphAddress.branch().equals(GraphAddress.MAIN)) {
            throw UsageErrors.of(
                    "A graph pattern must not contain '@': it always selects the main branches");
        }
        return true;
    }

    private static Schema.ChangeGraphs ofGraphs(GraphAddress graphAddress, SchemaFile file) {
        if (file.erases()) {
            throw UsageErrors.of(
                    "Cannot combine --allow-data-loss with a pattern: specify a single graph");
        }
        return new Schema.ChangeGraphs(
                graphAddress.graph(),
                Optional.of(file.text()),
                Optional.of(file.name()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    int planGraphs(Schema.ChangeGraphs change) {
        List<Schema.GraphPlan> plans = plans(change);
        int shown =
                session.answer(
                        new Schema.GraphPlans(plans, Optional.empty()),
                        all -> all.plans().forEach(this::print));
        boolean refused = plans.stream().anyMatch(plan -> !plan.refusals().isEmpty());
        return refused ? Failure.SCHEMA_INVALID.kind().exitCode() : shown;
    }

    private List<Schema.GraphPlan> plans(Schema.ChangeGraphs change) {
        List<Schema.GraphPlan> plans;
        try (var progressBar = new ProgressBar(session.terminal(), session.environment().clock())) {
            plans =
                    session.server()
                            .graphs()
                            .planSchema(
                                    change,
                                    count ->
                                            progressBar.show(
                                                    "planning",
                                                    count,
                                                    0,
                                                    TextFormat.plural(count, "graph")));
        }
        if (plans.isEmpty()) {
            throw HedgerowException.of(
                    Failure.GRAPH_NOT_FOUND, "No graph matches '%s'".formatted(change.graphs()));
        }
        return plans;
    }

    void print(Schema.GraphPlan plan) {
        String graphs = TextFormat.plural(plan.graphs().size(), "graph");
        if (!plan.refusals().isEmpty()) {
            session.print("%s cannot be migrated:".formatted(graphs));
            plan.refusals().forEach(refusal -> session.print("  " + refusal));
        } else if (plan.steps().isEmpty()) {
            session.print("%s: nothing to do".formatted(graphs));
        } else {
            session.print(graphs + ":");
            plan.steps().forEach(step -> session.print("  " + step));
            plan.brokenQueries().ifPresent(this::printBroken);
            plan.confirmations()
                    .ifPresent(all -> {
                        session.print(
                                "This needs a confirmation, because the graphs receive more than before or lose data:");
                        all.forEach(each -> session.print("  " + each));
                    });
        }
        session.print("  in " + names(plan.graphs(), plan.graphs().size()));
    }

    private static String names(List<String> graphs, long count) {
        String first = String.join(", ", graphs.subList(0, Math.min(NAMES_SHOWN, graphs.size())));
        return count > NAMES_SHOWN
                ? "%s and %s more".formatted(first, TextFormat.count(count - NAMES_SHOWN))
                : first;
    }

    int applyToGraphs(Schema.ChangeGraphs change, boolean yes, boolean noWait) throws IOException {
        if (!yes) {
            List<Schema.GraphPlan> plans = plans(change);
            if (plans.stream().anyMatch(plan -> changes(plan.steps(), plan.refusals()))
                    && !Confirmation.toApply(session, () -> plans.forEach(this::print))) {
                return 1;
            }
        }
        Operation begun = session.server().graphs().applySchema(change);
        if (noWait) {
            return session.answer(
                    begun, o -> session.print("Started %s %s".formatted(o.kind(), o.id())));
        }
        if (!session.json()) {
            session.print(
                    "%s changes the graphs. %s pauses it, and the same command continues."
                            .formatted(
                                    begun.id(),
                                    session.quotedCommand("operation cancel", begun.id())));
        }
        return OperationCommands.watch(session, begun.id());
    }

    /** Prints the result of a migration of many graphs. */
    static void report(Session session, Schema.Report report) {
        if (!session.json()) {
            session.print(
                    "%s changed, %s already up to date, %s failed"
                            .formatted(
                                    TextFormat.plural(report.changed(), "graph"),
                                    TextFormat.count(report.unchanged()),
                                    TextFormat.count(report.failed())));
            for (Schema.FailedGraphs failed : report.failures()) {
                session.print(
                        "%s: %s"
                                .formatted(
                                        TextFormat.plural(failed.count(), "graph"),
                                        failed.reason()));
                session.print("  in " + names(failed.graphs(), failed.count()));
            }
        }
    }

    private int apply(GraphAddress graphAddress, SchemaFile file, boolean yes, boolean noWait)
            throws IOException {
        GraphClient graph = session.server().graph(graphAddress.graph());
        Optional<Integer> confirmed = Optional.empty();
        if (!yes) {
            Schema.Plan shown = graph.planSchema(wanted(graphAddress, file, Optional.empty()));
            if (changes(shown.steps(), shown.refusals())
                    && !Confirmation.toApply(session, () -> print(shown))) {
                return 1;
            }
            // a concurrent migration would make it another plan than the one that was shown
            confirmed = Optional.of(Math.toIntExact(shown.version()));
        }
        Schema.Plan plan = graph.applySchema(wanted(graphAddress, file, confirmed));
        Optional<Operation> operation = plan.operation();
        if (operation.isEmpty() || noWait) {
            return session.answer(
                    plan,
                    each -> {
                        print(each);
                        operation.ifPresent(
                                o -> session.print("Started %s %s".formatted(o.kind(), o.id())));
                    });
        }
        if (yes && !session.json()) {
            print(plan);
        }
        String id = operation.get().id();
        int code = OperationCommands.watch(session, id);
        return code != 0 || !file.erases()
                ? code
                : erasure(id).map(each -> OperationCommands.watch(session, each)).orElse(0);
    }

    /** The operation that erases what a completed change has dropped. */
    private Optional<String> erasure(String change) {
        JsonNode output =
                JsonOutput.MAPPER.valueToTree(session.server().operations().show(change).output());
        return output.path("erasure").stringValueOpt();
    }

    private static boolean changes(List<String> steps, List<Violation> refusals) {
        return !steps.isEmpty() && refusals.isEmpty();
    }

    private static Schema.ChangeSchema wanted(
            GraphAddress graphAddress, SchemaFile file, Optional<Integer> ifVersion) {
        return new Schema.ChangeSchema(
                file.text(),
                Optional.of(graphAddress.branch()),
                Optional.of(file.name()),
                ifVersion,
                Optional.of(file.erases()));
    }

    private void print(Schema.Plan plan) {
        String where = "%s@%s".formatted(plan.graph(), plan.branch());
        if (!plan.refusals().isEmpty()) {
            session.print("%s cannot be migrated to this schema:".formatted(where));
            plan.details().forEach(step -> session.print("  " + text(step)));
            session.print(
                    plan.details().stream().anyMatch(step -> step.category().equals("hard drop"))
                            ? "This prevents it:"
                            : "These rows prevent it:");
            for (Violation refusal : plan.refusals()) {
                session.print("  " + refusal);
            }
        } else if (plan.steps().isEmpty()) {
            session.print(
                    "Nothing to do: %s has this schema, version %d"
                            .formatted(where, plan.version()));
        } else {
            session.print(
                    "%s, schema version %d to %d:".formatted(where, plan.version(), plan.result()));
            (plan.details().isEmpty()
                            ? plan.steps().stream()
                            : plan.details().stream().map(SchemaCommands::text))
                    .forEach(step -> session.print("  " + step));
        }
        plan.brokenQueries().ifPresent(this::printBroken);
    }

    private void printBroken(List<Violation> queries) {
        session.print("It breaks these stored queries:");
        queries.forEach(query -> session.print("  " + query));
    }

    private static String text(Schema.Step step) {
        if (step.category().equals("additive")) {
            return step.step();
        }
        return "%s  [%s, %s%s%s]"
                .formatted(
                        step.step(),
                        step.category(),
                        TextFormat.plural(step.rows(), "row"),
                        step.obstacles() == 0
                                ? ""
                                : ", " + TextFormat.plural(step.obstacles(), "obstacle"),
                        step.complete() ? "" : ", not all searched");
    }
}
