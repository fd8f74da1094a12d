package dev.hedgerow.http;

import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Form;
import dev.hedgerow.kernel.HedgerowException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** A request as it has arrived. A body that is read as a stream or a form can be read once. */
public final class HttpCall {
    private static final int KEY_MAX = 128;
    private static final String BEARER = "bearer ";

    private final Head head;
    private final Map<String, String> parameters;
    private final Map<String, String> query;
    private final Content content;
    private volatile boolean isConsumed;
    private volatile Optional<String> assignedKey = Optional.empty();

    HttpCall(
            Head head, Map<String, String> parameters, Map<String, String> query, Content content) {
        this.head = head;
        this.parameters = parameters;
        this.query = query;
        this.content = content;
    }

    /** The HTTP method. */
    public String method() {
        return head.method();
    }

    /** The value of a path parameter. */
    public String parameter(String name) {
        return Optional.ofNullable(parameters.get(name))
                .orElseThrow(() -> new IllegalArgumentException("the route has no " + name));
    }

    /** Rejects query parameters that the route does not know. */
    public HttpCall allowQueryParameters(String... known) {
        for (String name : query.keySet()) {
            if (!List.of(known).contains(name)) {
                throw Call.invalid(
                        "Unknown query parameter '%s', expected one of: %s"
                                .formatted(name, String.join(", ", known)));
            }
        }
        return this;
    }

    public Optional<String> query(String name) {
        return Optional.ofNullable(query.get(name)).filter(value -> !value.isEmpty());
    }

    /** A query parameter if it is present, also with an empty value. */
    public Optional<String> given(String name) {
        return Optional.ofNullable(query.get(name));
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(head.headers().get(name.toLowerCase(Locale.ROOT)));
    }

    /** By their names in lower case. */
    public Map<String, String> headers() {
        return head.headers();
    }

    /** The encoded path with the query. */
    public String target() {
        var target = new StringJoiner("&", head.path() + "?", "").setEmptyValue(head.path());
        query.forEach((name, value) ->
                target.add(
                        URLEncoder.encode(name, StandardCharsets.UTF_8)
                                + "="
                                + URLEncoder.encode(value, StandardCharsets.UTF_8)));
        return target.toString();
    }

    /** Whether the body is used up, so that the call cannot be handled again. */
    public boolean isConsumed() {
        return isConsumed;
    }

    /** A body that is not JSON. */
    public byte[] binary(int bytesMax) {
        return content.whole(bytesMax);
    }

    /** The bearer token. */
    public Optional<String> token() {
        return header("authorization")
                .filter(text -> text.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(text -> text.substring(BEARER.length()).strip())
                .filter(text -> !text.isEmpty());
    }

    /** Sets the idempotency key that counts if the caller has sent none. */
    public void assignKey(String key) {
        assignedKey = Optional.of(key);
    }

    /** The idempotency key. A key that is too long or has invalid characters is refused. */
    public Optional<String> key() {
        Optional<String> key = header("idempotency-key").or(() -> assignedKey);
        key.ifPresent(text -> {
            boolean plain = text.chars().allMatch(c -> c > ' ' && c < 0x7f);
            if (text.isEmpty() || text.length() > KEY_MAX || !plain) {
                throw Call.invalid(
                        "The Idempotency-Key must be 1 to %d visible characters"
                                .formatted(KEY_MAX));
            }
        });
        return key;
    }

    /** Whether the request has the header of the console's session. */
    public boolean isFromConsole() {
        return header(Call.SESSION_HEADER).isPresent();
    }

    /** Whether the header {@code Accept} contains the media type. */
    public boolean accepts(String type) {
        return header("accept").filter(text -> text.contains(type)).isPresent();
    }

    /** Whether the body has the media type. */
    public boolean sends(String type) {
        return header("content-type")
                .filter(text -> text.toLowerCase(Locale.ROOT).startsWith(type))
                .isPresent();
    }

    /**
     * Scheme, host and port as the client has named this server; empty for a call from the server
     * itself.
     */
    public String origin() {
        return head.origin();
    }

    /** The address of the other end; empty for a call of {@link LocalRequests}. */
    public Optional<String> peer() {
        return head.peer();
    }

    public boolean hasBody() {
        return content.present();
    }

    /** Parses the JSON body. Unknown fields are refused with line and column. */
    public <T> T body(Class<T> type) {
        if (!hasBody()) {
            throw Call.invalid("The request requires a JSON body");
        }
        return content.json(type);
    }

    /** Rejects a body other than an empty object, for a route that takes none. */
    public void requireNoFields() {
        if (hasBody()) {
            var _ = content.json(NoFields.class);
        }
    }

    record NoFields() {}

    /** The bytes of a JSON body, for callers that parse it themselves. */
    public byte[] bytes() {
        return content.bytes();
    }

    /**
     * Counts the call for an owner until it ends. Must be called before the body is read.
     *
     * @throws HedgerowException OVERLOADED if the owner has too many running calls
     */
    public void chargeTo(Quota quota, String owner) {
        content.chargeTo(quota, owner);
    }

    /**
     * Reserves the base cost of the call until it ends.
     *
     * @throws HedgerowException OVERLOADED
     */
    public void reserve(int bytes) {
        content.reserve(bytes);
    }

    /** The body as a stream, within the limit for uploads. */
    public InputStream stream() {
        isConsumed = true;
        return content.stream();
    }

    /**
     * Reads the body as a form, whose files are the parts with this name. The caller closes the
     * form.
     */
    public Form form(String filePart) {
        isConsumed = true;
        return content.form(filePart);
    }

    /** {@code POST /v1/graphs}, for logs. */
    @Override
    public String toString() {
        return head.method() + " " + head.path();
    }

    /** Method, path and headers. Header names are in lower case. */
    record Head(
            String method,
            String path,
            Map<String, String> headers,
            String origin,
            Optional<String> peer) {}

    /** Reads the body. */
    interface Content {
        boolean present();

        void chargeTo(Quota quota, String owner);

        void reserve(int bytes);

        <T> T json(Class<T> type);

        byte[] bytes();

        byte[] whole(long bytesMax);

        InputStream stream();

        Form form(String filePart);
    }

    /** Parses the query parameters. Repeated ones are refused. */
    static Map<String, String> parsed(String text) {
        Map<String, String> query = new LinkedHashMap<>();
        List<String> pairs = List.of(text.split("&", -1));
        for (String pair : pairs) {
            if (pair.isEmpty()) {
                continue;
            }
            int equals = pair.indexOf('=');
            String name = decoded(equals < 0 ? pair : pair.substring(0, equals));
            String value = equals < 0 ? "" : decoded(pair.substring(equals + 1));
            if (query.put(name, value) != null) {
                throw Call.invalid(
                        "The query parameter '%s' is given more than once".formatted(name));
            }
        }
        return query;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw Call.invalid(
                    "Invalid percent-encoding in the query string: '%s'".formatted(text));
        }
    }
}
