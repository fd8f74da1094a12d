package dev.hedgerow.core.operation;

import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.database.host.CompactGraph;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.query.Warm;
import dev.hedgerow.store.Transaction;
import java.util.Map;
import java.util.TreeMap;

/**
 * The operations that users can queue and schedule by name. All are added before the server serves.
 */
public final class Actions {
    public static final String COMPACT = "compact a graph";

    private final Map<String, Action<?>> byName = new TreeMap<>();

    /** Authorizes an action on a branch, and builds its request. */
    @FunctionalInterface
    public interface Requests<Q> {
        Q of(Principal principal, String graph, String branch);
    }

    /** An authorized request. */
    public record Job<Q>(OperationType<Q> type, Q request) {
        public OperationId enqueue(Transaction tx, Operations operations, Origin origin) {
            return operations.enqueue(tx, type, request, origin);
        }

        public Schedule schedule(
                Transaction tx,
                Schedules schedules,
                String name,
                Schedule.Plan plan,
                Origin origin) {
            return schedules.put(tx, name, type, request, plan, origin);
        }
    }

    private record Action<Q>(OperationType<Q> type, Requests<Q> requests) {
        Job<Q> job(Principal principal, String graph, String branch) {
            return new Job<>(type, requests.of(principal, graph, branch));
        }
    }

    public Actions(Engine engine, Authorizer authorizer) {
        add(
                "warm",
                engine.queries().warmOperation(),
                (principal, graph, branch) -> {
                    requireMain("warm", branch);
                    return new Warm.Request(
                            authorizer.branch(principal, "warm", graph, branch).id().value());
                });
        add(
                "compact",
                engine.compaction(),
                (principal, graph, branch) -> {
                    requireMain("compact", branch);

                    return new CompactGraph.Request(
                            authorizer.whole(principal, COMPACT, graph).id().value());
                });
    }

    /** For an action that cannot be limited to a branch. */
    public static void requireMain(String action, String branch) {
        if (!branch.equals(Branch.MAIN)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The action '%s' does not accept a branch: leave it out".formatted(action));
        }
    }

    public <Q> void add(String name, OperationType<Q> type, Requests<Q> requests) {
        byName.put(name, new Action<>(type, requests));
    }

    /**
     * @throws HedgerowException INVALID_REQUEST for an unknown action; those of {@link Authorizer}
     */
    public Job<?> job(Principal principal, String name, String graph, String branch) {
        Action<?> action = byName.get(name);
        if (action == null) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Unknown action '%.64s': expected one of %s".formatted(name, byName.keySet()));
        }
        return action.job(principal, graph, branch);
    }

    /** The action whose operations have this kind. */
    public String nameOf(String kind) {
        return byName.entrySet().stream()
                .filter(each -> each.getValue().type().kind().equals(kind))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(kind);
    }
}
