package dev.hedgerow.operations.record;

import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The operation types that a server can run, by kind. */
public final class Types {
    private final Map<String, OperationType<?>> byKind = new LinkedHashMap<>();

    public Types(List<OperationType<?>> types) {
        for (OperationType<?> type : types) {
            Limits.name("operation kind", type.kind(), Limits.KIND_CHARS_MAX);
            if (byKind.put(type.kind(), type) != null) {
                throw new IllegalArgumentException(
                        "Internal error, please report it: duplicate operation type "
                                + type.kind());
            }
        }
    }

    public Set<String> kinds() {
        return Collections.unmodifiableSet(byKind.keySet());
    }

    public Optional<OperationType<?>> find(String kind) {
        return Optional.ofNullable(byKind.get(kind));
    }

    /** Whether this server knows the type of an operation, and can run it here. */
    public boolean canRun(Operation operation) {
        return find(operation.work().kind())
                .filter(type -> canRun(type, operation.work()))
                .isPresent();
    }

    private static <Q> boolean canRun(OperationType<Q> type, Operation.Work work) {
        Q request;
        try {
            request = request(type, work.version(), work.request());
        } catch (RuntimeException _) {
            // the operation fails when it runs, with a message
            return true;
        }
        return type.canRunHere(request);
    }

    /** A stored request, converted to the current version of the type. */
    public static <Q> Q request(OperationType<Q> type, int version, String json) {
        String current = version == type.version() ? json : type.upgrade(json, version);
        return Json.read(type.kind() + " request", current, type.request());
    }
}
