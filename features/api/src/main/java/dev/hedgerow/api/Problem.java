package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Violation;
import java.util.List;
import java.util.Map;

/**
 * An error, as a problem document (RFC 9457).
 *
 * @param detail a message for people. Its wording can change, so programs must use {@code code} and
 *     {@code context}.
 * @param context structured details of the error
 */
public record Problem(
        @Constraint(examples = "urn:hedgerow:problem:graph_not_found") String type,
        String title,
        int status,
        String detail,
        @Constraint(examples = "graph_not_found") String code,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Object> context,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Violation> violations,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<History.Conflict> conflicts,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Import.ImportQuestion> questions) {

    /** The URN that identifies a failure in {@link #type}. */
    public static String typeOf(Failure failure) {
        return "urn:hedgerow:problem:" + failure.code();
    }

    /** A problem that the client detects itself, so it has no HTTP status. */
    public static Problem of(Failure failure, String detail) {
        return new Problem(
                typeOf(failure),
                failure.sentence(),
                0,
                detail,
                failure.code(),
                Map.of(),
                List.of(),
                List.of(),
                List.of());
    }

    public Problem withStatus(int other) {
        return new Problem(
                type, title, other, detail, code, context, violations, conflicts, questions);
    }
}
