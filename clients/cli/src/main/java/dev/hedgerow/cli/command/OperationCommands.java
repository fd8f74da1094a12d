package dev.hedgerow.cli.command;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Schema;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.JsonOutput;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.OperationOutputs;
import dev.hedgerow.cli.terminal.StepProgress;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.kernel.Failure;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code operation start|list|show|watch|cancel|retry}. */
@Command(name = "operation")
public final class OperationCommands implements PlainCommand.Group {
    private final Session session;

    public OperationCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("show", OperationEndpoints.SHOW_OPERATION).printing(this::print),
                PlainCommand.of("cancel", OperationEndpoints.CANCEL_OPERATION)
                        .saying(o -> "%s %s is %s".formatted(o.kind(), o.id(), o.state())),
                PlainCommand.of("retry", OperationEndpoints.RETRY_OPERATION)
                        .then(started -> watch(session, started.id())));
    }

    @Command(name = "list")
    int list(
            @Option(names = "--graph", paramLabel = "GRAPH") Optional<String> graph,
            @Option(names = "--instance", paramLabel = "ID") Optional<String> instance,
            @Option(names = "--volume", paramLabel = "ID") Optional<String> volume,
            @Option(names = "--all-tenants") boolean allTenants,
            @Option(names = "--in-flight") boolean inFlight,
            @Option(
                            names = {"-n", "--limit"},
                            paramLabel = "N",
                            defaultValue = "20")
                    int limit) {
        Optional<String> state = inFlight ? Optional.of("in-flight") : Optional.empty();
        Operation.Page page =
                session.server()
                        .operations()
                        .list(
                                new OperationEndpoints.ListOperationsRequest(
                                        graph,
                                        Optional.empty(),
                                        instance,
                                        volume,
                                        allTenants,
                                        state,
                                        PageRequest.first(limit)));
        session.warnOfSilent(page.silentCells());
        return session.answer(
                page,
                p ->
                        session.table(
                                allTenants ? byTenant(p.operations()) : table(p.operations()),
                                "There are no operations."));
    }

    static Table table(List<Operation> operations) {
        Table table = Table.of("OPERATION", "KIND", "STATE", "TARGETS", "STEP", "CREATED", ">TOOK");
        for (Operation operation : operations) {
            table.row(
                    operation.id(),
                    operation.kind(),
                    operation.state(),
                    targets(operation),
                    operation.steps().isEmpty() ? "" : operation.steps().getLast().name(),
                    TextFormat.moment(operation.createdAt()),
                    took(operation));
        }
        return table;
    }

    private static Table byTenant(List<Operation> operations) {
        Table table =
                Table.of("OPERATION", "TENANT", "ACTOR", "KIND", "STATE", "TARGETS", "CREATED");
        for (Operation each : operations) {
            table.row(
                    each.id(),
                    each.tenant(),
                    each.actor(),
                    each.kind(),
                    each.state(),
                    targets(each),
                    TextFormat.moment(each.createdAt()));
        }
        return table;
    }

    private static String targets(Operation operation) {
        return String.join(
                ", ", operation.targets().stream().map(Operation.Target::text).distinct().toList());
    }

    private void print(Operation operation) {
        table(List.of(operation)).print(session.terminal());
        new StepProgress(session.terminal(), "  ").accept(operation);
        operation
                .blockedBy()
                .forEach(each ->
                        session.print("  waits for %s %s".formatted(each.kind(), each.id())));
        report(operation).ifPresent(report -> SchemaCommands.report(session, report));
    }

    @Command(name = "watch")
    int watch(@Parameters(paramLabel = "OPERATION") String id) {
        return watch(session, id);
    }

    @Command(name = "start")
    int start(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Parameters(paramLabel = "ACTION") String action,
            @Option(names = "--runs-after", paramLabel = "OPERATION")
                    @Nullable List<String> runsAfter,
            @Option(names = "--depends-on", paramLabel = "OPERATION")
                    @Nullable List<String> dependsOn,
            @Option(names = "--max-wait", paramLabel = "DURATION") Optional<String> maxWait) {
        var task =
                new Automation.Task(
                        Optional.empty(),
                        action,
                        address.graph(),
                        address.at(),
                        Optional.ofNullable(runsAfter),
                        Optional.ofNullable(dependsOn),
                        maxWait.map(text -> OptionUnits.duration(text).toMillis()));
        return session.answer(
                session.server().operations().start(List.of(task)).getFirst(),
                operation -> session.print(operation.id()));
    }

    /** The result of an operation that migrated many graphs. */
    private static Optional<Schema.Report> report(Operation operation) {
        return operation.kind().equals("apply-to-graphs") && operation.output() != null
                ? Optional.of(
                        JsonOutput.MAPPER.convertValue(operation.output(), Schema.Report.class))
                : Optional.empty();
    }

    /** Shows the steps of the operation until it ends. Returns its exit code. */
    public static int watch(Session session, String id) {
        StepProgress lines = new StepProgress(session.terminal(), "");
        Operation ended =
                session.server().operations().watch(id, session.json() ? operation -> {} : lines);
        session.answer(
                ended, o -> session.print("%s %s in %s".formatted(o.kind(), o.state(), took(o))));
        if (!session.json()) {
            OperationOutputs.print(session.terminal(), ended);
        }
        report(ended).ifPresent(report -> SchemaCommands.report(session, report));
        return exitCode(ended);
    }

    private static String took(Operation operation) {
        return operation
                .endedAt()
                .map(end -> TextFormat.duration(Duration.between(operation.createdAt(), end)))
                .orElse("");
    }

    /** 0 if the operation succeeded, else the exit code for the kind of its failure. */
    static int exitCode(Operation operation) {
        if (operation.succeeded()) {
            return 0;
        }
        return operation
                .failure()
                .flatMap(operationError ->
                        Arrays.stream(Failure.values())
                                .filter(f -> f.code().equals(operationError.code()))
                                .findFirst())
                .map(failure -> failure.kind().exitCode())
                .orElse(Failure.Kind.FAILED.exitCode());
    }

    /** The last operation of an object, for a cell of a table. */
    public static String summary(Optional<Operation> last) {
        return last.map(each -> each.id() + " " + each.state()).orElse("");
    }
}
