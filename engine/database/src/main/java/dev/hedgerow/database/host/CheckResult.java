package dev.hedgerow.database.host;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the checks have found.
 *
 * @param failed the names of those that have not passed
 * @param notRun why some of these have no result, by name
 * @param isTransient whether another run on the same commits can differ: vectors are still
 *     computed, memory was short, a check reads further versions, or it runs only for its owner
 */
public record CheckResult(List<String> failed, Map<String, String> notRun, boolean isTransient) {
    private static final int REASON_MAX = 1_000;

    public static final CheckResult PASSED = new CheckResult(List.of(), Map.of(), false);

    /** No check could run. */
    public static CheckResult notRun(List<SavedQuery> all, String reason) {
        var reasons = new LinkedHashMap<String, String>();
        all.stream()
                .filter(query -> query.kind() == SavedQuery.Kind.CHECK)
                .forEach(check -> reasons.put(check.name(), reason));
        return new CheckResult(List.copyOf(reasons.keySet()), reasons, false);
    }

    /** The rest of a sentence that begins with what was checked. */
    public String verdict() {
        List<String> withRows = failed.stream().filter(name -> !notRun.containsKey(name)).toList();
        var parts = new ArrayList<String>();
        if (!withRows.isEmpty()) {
            parts.add("fails " + String.join(", ", withRows));
        }
        notRun.entrySet().stream()
                .collect(
                        Collectors.groupingBy(
                                Map.Entry::getValue,
                                LinkedHashMap::new,
                                Collectors.mapping(Map.Entry::getKey, Collectors.joining(", "))))
                .forEach((reason, names) ->
                        parts.add(
                                "is not checked by %s, which could not run (%s)"
                                        .formatted(names, reason)));
        return String.join(" and ", parts);
    }

    /**
     * Passes if no check has failed, or the caller gives a reason.
     *
     * @param subject what was checked, at the start of a sentence
     * @param remedy how to give a reason
     * @throws HedgerowException CHECK_FAILED
     */
    public void require(String reason, String subject, String remedy) {
        if (!failed.isEmpty() && reason.isEmpty()) {
            throw HedgerowException.of(
                    Failure.CHECK_FAILED,
                    "%s %s; nothing was changed. Fix the cause, or %s."
                            .formatted(subject, verdict(), remedy),
                    notRun.isEmpty()
                            ? Map.of("checks", failed)
                            : Map.of("checks", failed, "checksNotRun", notRun));
        }
    }

    /**
     * The reason of a request to proceed although a check fails; empty if it gives none.
     *
     * @throws HedgerowException INVALID_REQUEST if it is too long
     */
    public static String reason(Optional<String> given) {
        String reason = given.orElse("").strip();
        if (reason.length() > REASON_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The reason must be at most %,d characters long".formatted(REASON_MAX));
        }
        return reason;
    }

    /** The message of a commit, with the reason if there is one. */
    public static String withReason(String message, String reason) {
        return reason.isEmpty() ? message : (message + "\n\nReason: " + reason).strip();
    }
}
