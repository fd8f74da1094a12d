package dev.hedgerow.server.rest;

import dev.hedgerow.api.RequestFormat;
import dev.hedgerow.api.RequestFormat.Location;
import dev.hedgerow.api.RequestFormat.Part;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.http.HttpCall;
import java.util.Optional;

/** A route with what it takes to create its request record from a call. */
final class BoundRoute {

    private final Route route;
    private final RequestFormat<?> format;
    private final String[] queryNames;
    private final boolean takesBody;

    BoundRoute(Route route) {
        this.route = route;
        this.format = new RequestFormat<>(route.endpoint());
        this.queryNames =
                format.parts().stream()
                        .filter(part -> part.location() == Location.QUERY)
                        .map(Part::name)
                        .toArray(String[]::new);
        this.takesBody =
                !route.endpoint().uploads().isEmpty()
                        || format.parts().stream()
                                .anyMatch(part -> part.location() == Location.BODY);
    }

    Route route() {
        return route;
    }

    /** Rejects unknown query parameters. */
    void checkNames(HttpCall call) {
        call.allowQueryParameters(queryNames);
    }

    /**
     * Reads the body, unless it is an upload.
     *
     * @param admission empty for a route without a caller
     */
    Object request(HttpCall call, Optional<Admission> admission) {
        if (!takesBody) {
            call.requireNoFields();
        }
        return format.decode(part ->
                switch (part.location()) {
                    case PATH -> Optional.of(call.parameter(part.name()));
                    case QUERY -> query(part, call.given(part.name()));
                    case HEADER -> call.header(part.name());
                    case BODY ->
                            part.isOptional() && !call.hasBody()
                                    ? Optional.empty()
                                    : Optional.of(body(call, part.type(), admission));
                });
    }

    private static Object body(HttpCall call, Class<?> type, Optional<Admission> admission) {
        return admission.isPresent()
                ? admission.get().parse(call, () -> call.body(type))
                : call.body(type);
    }

    /** An optional string keeps an empty value: an empty filter is not a missing one. */
    private static Optional<?> query(Part part, Optional<String> text) {
        if (part.type() == boolean.class) {
            return Optional.of(Parameters.flag(part.name(), text));
        }
        if (part.type() == int.class) {
            RequestFormat.Range range = part.range();
            return Optional.of(
                    Parameters.integer(
                            part.name(), text, range.min(), range.max(), range.byDefault()));
        }
        if (part.type() == Long.class) {
            return text.map(
                    _ -> (long) Parameters.integer(part.name(), text, 0, Integer.MAX_VALUE, 0));
        }
        if (!part.isOptional() && Parameters.nonEmpty(text).isEmpty()) {
            throw Call.invalid("Missing required query parameter '%s'".formatted(part.name()));
        }
        return text;
    }
}
