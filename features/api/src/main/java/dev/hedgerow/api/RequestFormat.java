package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.Header;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Maps the request record of an endpoint to the parts of an HTTP request, and back. Thread-safe.
 *
 * <p>A component is a path parameter if the path has its name, a header if it has {@link Header},
 * and the JSON body if it is called {@code body}. Any other record, such as {@link PageRequest},
 * adds its own components. The rest are query parameters. A POST without path parameters has only a
 * body, which is the request record itself.
 */
public final class RequestFormat<Q> {

    /** Where a request has a value. */
    public enum Location {
        PATH,
        QUERY,
        HEADER,
        BODY
    }

    /**
     * A parameter, or the body.
     *
     * @param type of the value, without {@code Optional}
     * @param component empty for a body that is the whole request
     */
    public record Part(
            String name,
            Location location,
            Class<?> type,
            boolean isOptional,
            Optional<RecordComponent> component) {

        /** The bounds and the default of an integer parameter, which has all three. */
        public Range range() {
            Constraint given = component.orElseThrow().getAnnotation(Constraint.class);
            return new Range(
                    Math.toIntExact(given.min()),
                    Math.toIntExact(given.max()),
                    Integer.parseInt(given.byDefault()));
        }
    }

    /** Inclusive bounds, and the value of an absent parameter. */
    public record Range(int min, int max, int byDefault) {}

    /**
     * A request as it is sent.
     *
     * @param path percent-encoded
     * @param query percent-encoded, without the question mark
     */
    public record Encoded(
            String path, String query, Map<String, String> headers, Optional<Object> body) {

        /** The path with the query. */
        public String target() {
            return query.isEmpty() ? path : path + "?" + query;
        }
    }

    private sealed interface Shape {}

    private record Leaf(Part part) implements Shape {}

    private record Group(Constructor<?> constructor, Map<Method, Shape> members) implements Shape {}

    private final Endpoint<Q, ?> endpoint;
    private final List<Part> parts = new ArrayList<>();
    private final Shape shape;

    public RequestFormat(Endpoint<Q, ?> endpoint) {
        this.endpoint = endpoint;
        Class<Q> type = endpoint.request();
        boolean isBody =
                endpoint.method().equals("POST")
                        && !endpoint.path().contains("{")
                        && type != NoParameters.class;
        shape =
                isBody
                        ? leaf(new Part("body", Location.BODY, type, false, Optional.empty()))
                        : group(type);
    }

    private Shape leaf(Part part) {
        parts.add(part);
        return new Leaf(part);
    }

    private Shape group(Class<?> type) {
        var members = new LinkedHashMap<Method, Shape>();
        for (RecordComponent component : type.getRecordComponents()) {
            Part part = part(component);
            boolean isGroup = part.location() == Location.QUERY && part.type().isRecord();
            members.put(component.getAccessor(), isGroup ? group(part.type()) : leaf(part));
        }
        Class<?>[] types =
                members.keySet().stream().map(Method::getReturnType).toArray(Class<?>[]::new);
        try {
            return new Group(type.getConstructor(types), members);
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(
                    "Internal error, please report it: " + type + " is not a public record", e);
        }
    }

    private Part part(RecordComponent component) {
        JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
        Header header = component.getAnnotation(Header.class);
        String name = renamed == null ? component.getName() : renamed.value();
        Location location = Location.QUERY;
        if (header != null) {
            name = header.value();
            location = Location.HEADER;
        } else if (endpoint.path().contains("{" + name + "}")) {
            location = Location.PATH;
        } else if (name.equals("body")) {
            location = Location.BODY;
        }
        boolean isOptional = component.getType() == Optional.class;
        Class<?> type =
                isOptional
                        ? (Class<?>)
                                ((ParameterizedType) component.getGenericType())
                                        .getActualTypeArguments()[0]
                        : component.getType();
        return new Part(name, location, type, isOptional, Optional.of(component));
    }

    /** In the order of the components. */
    public List<Part> parts() {
        return List.copyOf(parts);
    }

    /**
     * Creates a request.
     *
     * @param values gives the value of each part; empty only if the part is optional
     */
    public Q decode(Function<Part, Optional<?>> values) {
        return endpoint.request().cast(create(shape, values));
    }

    private static Object create(Shape shape, Function<Part, Optional<?>> values) {
        return switch (shape) {
            case Leaf(Part part) ->
                    part.isOptional() ? values.apply(part) : values.apply(part).orElseThrow();
            case Group(Constructor<?> constructor, Map<Method, Shape> members) -> {
                Object[] all =
                        members.values().stream().map(each -> create(each, values)).toArray();
                try {
                    yield constructor.newInstance(all);
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException(constructor + " has failed", e);
                }
            }
        };
    }

    /** Absent values and {@code false} are left out. */
    public Encoded encode(Q request) {
        var path = new StringBuilder(endpoint.path());
        var query = new StringJoiner("&");
        var headers = new LinkedHashMap<String, String>();
        var body = new ArrayList<Object>();
        visit(
                shape,
                request,
                (part, value) -> {
                    switch (part.location()) {
                        case PATH -> {
                            int at = path.indexOf("{" + part.name() + "}");
                            path.replace(at, at + part.name().length() + 2, encoded(value));
                        }
                        case QUERY -> query.add(part.name() + "=" + encoded(value));
                        case HEADER -> headers.put(part.name(), value.toString());
                        case BODY -> body.add(value);
                    }
                });
        return new Encoded(path.toString(), query.toString(), headers, body.stream().findFirst());
    }

    private static void visit(Shape shape, Object value, BiConsumer<Part, Object> visitor) {
        switch (shape) {
            case Leaf(Part part) ->
                    (value instanceof Optional<?> optional ? optional : Optional.of(value))
                            .filter(present -> !Boolean.FALSE.equals(present))
                            .ifPresent(present -> visitor.accept(part, present));
            case Group(_, Map<Method, Shape> members) ->
                    members.forEach((accessor, member) -> {
                        try {
                            visit(member, accessor.invoke(value), visitor);
                        } catch (ReflectiveOperationException e) {
                            throw new IllegalStateException(accessor + " has failed", e);
                        }
                    });
        }
    }

    private static String encoded(Object value) {
        return URLEncoder.encode(value.toString(), StandardCharsets.UTF_8).replace("+", "%20");
    }
}
