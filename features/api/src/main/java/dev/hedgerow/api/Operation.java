package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A durable operation with its steps.
 *
 * @param blockedBy the earlier operations for which it waits now
 * @param runsAfter operations that must end before it starts
 * @param dependsOn operations that must succeed before it starts
 * @param attached whether it runs as part of a request, like a load; then it cannot be retried
 */
public record Operation(
        String id,
        @Constraint(examples = "warm") String kind,
        @Constraint(
                        oneOf = {
                            "waiting",
                            "ready",
                            "running",
                            "succeeded",
                            "failed",
                            "cancelled",
                            "expired"
                        })
                String state,
        @Constraint(oneOf = {"interactive", "normal", "background"}) String lane,
        List<Target> targets,
        @Nullable Object request,
        int attempt,
        boolean cancelRequested,
        @Nullable Object output,
        Optional<OperationError> failure,
        String actor,
        String tenant,
        Optional<String> parent,
        Instant createdAt,
        Optional<Instant> startedAt,
        Optional<Instant> endedAt,
        List<Step> steps,
        Optional<Progress> progress,
        List<Blocker> blockedBy,
        List<String> runsAfter,
        List<String> dependsOn,
        boolean attached) {
    private static final Set<String> ENDED = Set.of("succeeded", "failed", "cancelled", "expired");

    /**
     * A page of operations.
     *
     * @param next the position of the next page, empty on the last one
     * @param silentCells the cells that did not answer, so their operations are missing
     */
    @SchemaName("OperationPage")
    public record Page(
            List<Operation> operations, Optional<String> next, Optional<List<String>> silentCells)
            implements Paged {
        public Page(List<Operation> operations, Optional<String> next) {
            this(operations, next, Optional.empty());
        }
    }

    /** Whether it has ended. An unknown state counts as running. */
    public boolean ended() {
        return ENDED.contains(state);
    }

    public boolean succeeded() {
        return state.equals("succeeded");
    }

    /**
     * An object on which the operation works.
     *
     * @param name the name of the graph, while it exists or can be undeleted
     */
    public record Target(
            String kind,
            String id,
            @Constraint(oneOf = {"exclusive", "shared"}) String mode,
            Optional<String> name) {
        /** The target as text: {@code flights}, or {@code volume vo_1} if it has no name. */
        public String text() {
            return name.orElse(kind + " " + id);
        }
    }

    /** An operation for which another one waits. */
    public record Blocker(String id, String kind) {}

    /** A step with its state ({@code running}, {@code done} or {@code failed}) and duration. */
    public record Step(
            String name,
            @Constraint(oneOf = {"running", "done", "failed"}) String state,
            Optional<Instant> startedAt,
            Optional<Instant> endedAt,
            Optional<Long> ms) {}

    /** The progress of the running step. A total that is absent or 0 is unknown. */
    public record Progress(long done, Optional<Long> total, String unit, String text) {}

    /**
     * The reason of a failure, and the step in which it happened.
     *
     * @param fix what to do
     */
    public record OperationError(
            String code,
            String detail,
            Optional<String> step,
            Map<String, String> context,
            String fix) {}
}
