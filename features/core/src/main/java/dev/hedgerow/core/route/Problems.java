package dev.hedgerow.core.route;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Import;
import dev.hedgerow.api.Problem;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Converts failures to problem documents (RFC 9457). */
public final class Problems {
    public static final String TYPE = "application/problem+json";
    private static final String RETRY_AFTER_SECONDS = "1";

    private Problems() {}

    /** The response for a failure. */
    public static Reply reply(HedgerowException exception) {
        Reply reply =
                new Reply.Json(status(exception.failure()), document(exception), TYPE, Map.of());
        return switch (exception.failure().kind()) {
            case UNAVAILABLE -> reply.with("Retry-After", RETRY_AFTER_SECONDS);
            case NOT_ALLOWED -> reply.with("WWW-Authenticate", "Bearer realm=\"hedgerow\"");
            default -> reply;
        };
    }

    /** The document without a response, for a line or an event. */
    public static Problem document(HedgerowException exception) {
        Failure failure = exception.failure();
        Map<String, Object> context = new LinkedHashMap<>(exception.context());
        List<History.Conflict> conflicts = take(context, "conflicts", History.Conflict.class);
        List<Import.ImportQuestion> questions =
                take(context, "questions", Import.ImportQuestion.class);
        return new Problem(
                Problem.typeOf(failure),
                failure.sentence(),
                status(failure),
                String.valueOf(exception.getMessage()),
                failure.code(),
                context,
                exception.violations(),
                conflicts,
                questions);
    }

    private static <T> List<T> take(Map<String, Object> context, String key, Class<T> type) {
        return context.remove(key) instanceof List<?> listed
                ? listed.stream().map(type::cast).toList()
                : List.of();
    }

    /** The HTTP status of a failure. Its kind decides, with a few exceptions. */
    public static int status(Failure failure) {
        return switch (failure) {
            case REQUEST_TOO_LARGE -> 413;
            case PRECONDITION_FAILED -> 412;
            case UNAUTHENTICATED -> 401;
            default ->
                    switch (failure.kind()) {
                        case WRONG_USE -> 400;
                        case NOT_FOUND -> 404;
                        case CONFLICT -> 409;
                        case REFUSED -> 422;
                        case NOT_ALLOWED -> 403;
                        case UNAVAILABLE -> 503;
                        case FAILED -> 500;
                    };
        };
    }

    /** The failure in the problem document of another server; UNAVAILABLE for any other text. */
    public static HedgerowException parse(byte[] document) {
        try {
            Problem problem = JsonMapper.shared().readValue(document, Problem.class);
            var context =
                    new LinkedHashMap<>(Objects.requireNonNullElse(problem.context(), Map.of()));
            Optional.ofNullable(problem.conflicts())
                    .ifPresent(conflicts -> context.put("conflicts", conflicts));
            Optional.ofNullable(problem.questions())
                    .filter(all -> !all.isEmpty())
                    .ifPresent(all -> context.put("questions", all));
            List<Violation> violations =
                    Objects.requireNonNullElse(problem.violations(), List.<Violation>of()).stream()
                            .map(each ->
                                    new Violation(
                                            each.place(),
                                            each.problem(),
                                            Objects.requireNonNullElse(each.fix(), ""),
                                            each.property(),
                                            each.advice()))
                            .toList();
            return HedgerowException.refused(
                    Failure.valueOf(String.valueOf(problem.code()).toUpperCase(Locale.ROOT)),
                    problem.detail(),
                    context,
                    violations);
        } catch (JacksonException | IllegalArgumentException _) {
            return HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "The response did not come from a Hedgerow server: check the addresses of the other servers, and any proxy between them");
        }
    }
}
