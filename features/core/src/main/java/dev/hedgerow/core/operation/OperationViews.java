package dev.hedgerow.core.operation;

import dev.hedgerow.api.Operation;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.OperationError;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.ProgressReport;
import dev.hedgerow.operations.RecordedStep;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Converts operations to records of the API. */
public final class OperationViews {
    private static final JsonMapper JSON = JsonMapper.shared();

    private OperationViews() {}

    public static Operation withoutSteps(dev.hedgerow.operations.Operation operation) {
        return view(operation, Map.of(), List.of(), Optional.empty(), List.of());
    }

    /**
     * @param names of the graphs among its targets, by the target's id; a removed graph has none
     * @param blockers the operations for which it waits, as far as the caller can access them
     */
    static Operation detailed(
            dev.hedgerow.operations.Operation operation,
            List<RecordedStep> recorded,
            Optional<ProgressReport> progress,
            Map<String, String> names,
            List<dev.hedgerow.operations.Operation> blockers) {
        var steps = new ArrayList<Operation.Step>();
        recorded.forEach(step -> steps.add(step(step)));
        if (operation.status() instanceof Status.Running running) {
            running.step()
                    .filter(name -> recorded.stream().noneMatch(s -> s.name().equals(name)))
                    .map(OperationViews::running)
                    .ifPresent(steps::add);
        }
        return view(
                operation,
                names,
                steps,
                progress.map(OperationViews::progress),
                blockers.stream()
                        .map(each -> new Operation.Blocker(each.id().value(), each.kind()))
                        .toList());
    }

    private static Operation view(
            dev.hedgerow.operations.Operation operation,
            Map<String, String> names,
            List<Operation.Step> steps,
            Optional<Operation.Progress> progress,
            List<Operation.Blocker> blockers) {
        JsonNode request = JSON.readTree(operation.work().request());
        // only the request to remove a deleted graph still has its name
        Optional<String> removed = request.path("name").stringValueOpt();
        return new Operation(
                operation.id().value(),
                operation.kind(),
                ResponseFormats.word(operation.state()),
                ResponseFormats.word(operation.work().lane()),
                operation.targets().stream().map(each -> target(each, names, removed)).toList(),
                request,
                operation.journal().attempt(),
                operation.cancelRequest().isPresent(),
                operation.output().map(JSON::readTree).orElse(null),
                operation.fault().map(OperationViews::fault),
                operation.origin().actor(),
                operation.origin().tenant(),
                operation.origin().parent().map(OperationId::value),
                ResponseFormats.time(operation.created()),
                operation.journal().started().map(ResponseFormats::time),
                ended(operation).map(ResponseFormats::time),
                steps,
                progress,
                blockers,
                prerequisites(operation.origin(), Origin.Prerequisites::runsAfter),
                prerequisites(operation.origin(), Origin.Prerequisites::dependsOn),
                operation.work().attached());
    }

    private static List<String> prerequisites(
            Origin origin, Function<Origin.Prerequisites, List<OperationId>> which) {
        return origin.prerequisites().map(which).orElse(List.of()).stream()
                .map(OperationId::value)
                .toList();
    }

    private static Optional<Instant> ended(dev.hedgerow.operations.Operation operation) {
        return operation.status() instanceof Status.Ended ended
                ? Optional.of(ended.at())
                : Optional.empty();
    }

    private static Operation.Target target(
            Target target, Map<String, String> names, Optional<String> removed) {
        return new Operation.Target(
                target.kind(),
                target.id(),
                ResponseFormats.word(target.mode()),
                Optional.ofNullable(names.get(target.id())).or(() -> removed));
    }

    private static Operation.Step step(RecordedStep step) {
        return new Operation.Step(
                step.name(),
                "done",
                Optional.of(ResponseFormats.time(step.began())),
                Optional.of(ResponseFormats.time(step.ended())),
                Optional.of(Duration.between(step.began(), step.ended()).toMillis()));
    }

    private static Operation.Step running(String name) {
        return new Operation.Step(
                name, "running", Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static Operation.Progress progress(ProgressReport report) {
        OptionalLong total = report.total();
        return new Operation.Progress(
                report.done(),
                total.isPresent() ? Optional.of(total.getAsLong()) : Optional.empty(),
                report.unit(),
                report.step());
    }

    private static Operation.OperationError fault(OperationError error) {
        return new Operation.OperationError(
                error.code().code(),
                error.sentence(),
                error.step(),
                error.context(),
                fix(error.code()));
    }

    private static String fix(Failure failure) {
        return switch (failure) {
            case SCHEMA_INVALID -> "Correct the schema and apply it again.";
            case ROWS_INVALID -> "Correct the rows, then retry.";
            case LIMIT_EXCEEDED -> "Reduce the data or raise the limit, then retry.";
            case DISK_FULL -> "Free space on the disk, then retry.";
            case CORRUPT -> "Restore a backup.";
            case GRAPH_NOT_FOUND, BRANCH_NOT_FOUND -> "It was deleted, so nothing is left to do.";
            case FORBIDDEN -> "Ask an administrator to start it.";
            case INTERNAL, INPUT_OUTPUT ->
                    "Retry. If it fails again, see the server log for details.";
            default ->
                    failure.kind() == Failure.Kind.UNAVAILABLE
                            ? "Retry when the server is less busy."
                            : "Remove the cause, then retry.";
        };
    }
}
