package dev.hedgerow.operations;

import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.record.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The actor and tenant of an operation, and where the request came from.
 *
 * @param idempotencyKey at most one operation of the tenant has it
 * @param parent the operation whose step created this one
 * @param isPreemptible whether it must end soon once an operation without this flag waits for one
 *     of its exclusive targets
 */
public record Origin(
        String actor,
        String tenant,
        Optional<String> idempotencyKey,
        Optional<OperationId> parent,
        Optional<Prerequisites> prerequisites,
        boolean isPreemptible) {
    public Origin {
        Limits.name("actor", actor, Limits.NAME_CHARS_MAX);
        Limits.name("tenant", tenant, Limits.NAME_CHARS_MAX);
        idempotencyKey.ifPresent(key -> Limits.name("idempotency key", key, Limits.NAME_CHARS_MAX));
    }

    public static Origin of(String actor, String tenant) {
        return new Origin(
                actor, tenant, Optional.empty(), Optional.empty(), Optional.empty(), false);
    }

    public Origin preemptible() {
        return new Origin(actor, tenant, idempotencyKey, parent, prerequisites, true);
    }

    public Origin withIdempotencyKey(String key) {
        return new Origin(actor, tenant, Optional.of(key), parent, prerequisites, isPreemptible);
    }

    public Origin withParent(OperationId operation) {
        return new Origin(
                actor,
                tenant,
                idempotencyKey,
                Optional.of(operation),
                prerequisites,
                isPreemptible);
    }

    public Origin after(Prerequisites earlier) {
        return new Origin(
                actor,
                tenant,
                idempotencyKey,
                parent,
                Optional.of(earlier).filter(some -> !some.all().isEmpty()),
                isPreemptible);
    }

    /**
     * Operations of the same tenant that must end before another one starts. They exist before it,
     * so no cycle can form.
     *
     * @param runsAfter must have ended, with any result
     * @param dependsOn must have succeeded; otherwise the operation fails with PRECONDITION_FAILED
     * @param maxWait up to 7 days; after it the operation fails with DEADLINE_EXCEEDED
     */
    public record Prerequisites(
            List<OperationId> runsAfter, List<OperationId> dependsOn, Duration maxWait) {
        public Prerequisites {
            runsAfter = List.copyOf(runsAfter);
            dependsOn = List.copyOf(dependsOn);
            Limits.range(
                    "number of prerequisites",
                    (long) runsAfter.size() + dependsOn.size(),
                    0,
                    Limits.DEPENDENCIES_MAX);
            Limits.range(
                    "maximum wait in ms", maxWait.toMillis(), 1, Duration.ofDays(7).toMillis());
        }

        public List<OperationId> all() {
            return Stream.concat(runsAfter.stream(), dependsOn.stream()).distinct().toList();
        }
    }
}
