package dev.hedgerow.client.http;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Paged;
import dev.hedgerow.api.Problem;
import dev.hedgerow.api.RequestFormat;
import dev.hedgerow.client.Address;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Ids;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Sends calls and parses responses. After a lost connection, or if the server asks for it, the call
 * is repeated with the same idempotency key, on the next server of the cluster if there are several
 * URLs. The time limit begins with the first failure. If the first connection to each server is
 * refused, the call fails at once.
 */
public final class Transport {
    private static final Set<String> REPEATABLE =
            Set.of(
                    Failure.NOT_READY.code(),
                    Failure.SHUTTING_DOWN.code(),
                    Failure.MOVED.code(),
                    Failure.OVERLOADED.code());
    private static final String KEY = "Idempotency-Key";
    private static final String PROBLEM = "application/problem+json";

    /** How Java says that a server has answered without TLS. */
    private static final String NO_TLS = "plaintext connection";

    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** How long a branch stays locked for the load of a server that is lost. */
    private static final Duration LOST_LOCK_MAX = Duration.ofSeconds(25);

    private static final long LONGEST_PROBLEM = 1 << 20;

    private final Address address;
    private final IntFunction<URI> servers;
    private final Environment environment;
    private final Duration patience;
    private final HttpClient http;
    private final HealthChecks healthChecks;
    private volatile Optional<Supplier<String>> tokens = Optional.empty();
    private volatile boolean reached;
    private volatile boolean isClosed;

    /** The index of the URL that answered last. */
    private volatile int current;

    /** Reads a response. An {@link IOException} repeats the call. */
    interface ResponseReader<T> {
        T read(HttpResponse<InputStream> response) throws IOException;
    }

    public Transport(Address address, Environment environment, Duration patience) {
        this(address, address.urls()::get, environment, patience);
    }

    /**
     * @param servers where a server of the address is now; it is asked before each attempt
     */
    public Transport(
            Address address, IntFunction<URI> servers, Environment environment, Duration patience) {
        this.address = address;
        this.servers = servers;
        this.environment = environment;
        this.patience = patience;
        HttpClient.Builder client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(Duration.ofSeconds(5));
        if (address.urls().stream().anyMatch(url -> "https".equals(url.getScheme()))) {
            client.sslContext(CertificateCheck.context(address.trust()));
        } else {
            // The default context loads all ciphers and CA certificates, which delays each command.
            client.sslContext(new SSLContext(null, null, "unused") {});
            client.sslParameters(new SSLParameters());
        }
        this.http = client.build();
        this.healthChecks = new HealthChecks(http, environment);
    }

    /** Asks for the token at each request from now on. */
    public void useTokens(Supplier<String> current) {
        tokens = Optional.of(current);
    }

    /** The server that answered last. */
    public URI url() {
        return servers.apply(current);
    }

    public Address address() {
        return address;
    }

    /** Ends the connections and threads. A call that runs is not repeated. */
    public void close() {
        isClosed = true;
        http.shutdownNow();
    }

    /** Sends a request, which has a new idempotency key unless it is a GET. */
    public <Q, R> R call(Endpoint<Q, R> endpoint, Q request) {
        return call(endpoint, request, null);
    }

    /**
     * @param idempotencyKey generated when null
     */
    public <Q, R> R call(Endpoint<Q, R> endpoint, Q request, @Nullable String idempotencyKey) {
        HttpRequest.Builder builder = request(endpoint, request);
        return call(
                endpoint.method().equals("GET")
                        ? builder.header("Accept", Endpoint.JSON)
                        : withKey(builder, idempotencyKey),
                json(endpoint.response()));
    }

    /** Reads all pages of a list. */
    public <Q, R extends Paged> List<R> pages(
            Endpoint<Q, R> endpoint, Function<PageRequest, Q> request) {
        var pages = new ArrayList<R>();
        Optional<String> after = Optional.empty();
        do {
            pages.add(call(endpoint, request.apply(new PageRequest(PageRequest.LIMIT_MAX, after))));
            after = pages.getLast().next();
        } while (after.isPresent());
        return pages;
    }

    /** A request without an idempotency key, for a caller that adds an upload or reads a stream. */
    public <Q> HttpRequest.Builder request(Endpoint<Q, ?> endpoint, Q request) {
        RequestFormat.Encoded encoded = new RequestFormat<>(endpoint).encode(request);
        HttpRequest.Builder builder = request(encoded.target());
        encoded.headers().forEach(builder::header);
        encoded.body().ifPresent(_ -> builder.header("Content-Type", Endpoint.JSON));
        return builder.method(
                endpoint.method(),
                encoded.body().map(Transport::publisher).orElseGet(BodyPublishers::noBody));
    }

    /** The JSON of a value as a body. */
    public static HttpRequest.BodyPublisher publisher(Object value) {
        return BodyPublishers.ofByteArray(Json.MAPPER.writeValueAsBytes(value));
    }

    /**
     * Sends an upload with a new idempotency key. Its body must be readable again for a repetition.
     */
    public <T> T write(HttpRequest.Builder request, Class<T> type) {
        return call(withKey(request, null), json(type));
    }

    public HttpRequest.Builder request(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(address.url() + path))
                        .header("User-Agent", "hedgerow-client");
        tokens.map(Supplier::get)
                .or(address::token)
                .ifPresent(t -> request.header("Authorization", "Bearer " + t));
        return request;
    }

    public HttpRequest.Builder withKey(
            HttpRequest.Builder request, @Nullable String idempotencyKey) {
        String chosen = idempotencyKey == null ? newKey() : idempotencyKey;
        return request.header(KEY, chosen).header("Accept", "application/json");
    }

    /** The body of a successful response. The caller closes it. */
    public HttpResponse<InputStream> stream(HttpRequest.Builder builder) {
        return call(builder, response -> response);
    }

    /** What the reader makes of a successful response. */
    <T> T call(HttpRequest.Builder builder, ResponseReader<T> reader) {
        return send(builder, response -> response.statusCode() / 100 == 2, reader);
    }

    /**
     * A response of another protocol, whose errors have a status too. Only a problem document is a
     * failure.
     */
    public HttpResponse<InputStream> exchange(HttpRequest.Builder builder) {
        return send(
                builder,
                response -> header(response, "Content-Type").filter(PROBLEM::equals).isEmpty(),
                response -> response);
    }

    private <T> T send(
            HttpRequest.Builder builder,
            Predicate<HttpResponse<?>> isAnswer,
            ResponseReader<T> reader) {
        String path = pathOf(builder.build().uri());
        long firstFailure = 0;
        // the failure of an attempt that may have had an effect
        ClientException unknown = null;
        Duration pause = FIRST_PAUSE;
        for (int tried = 1; ; tried++) {
            if (isClosed) {
                throw unknown != null
                        ? unknown
                        : ClientException.local(
                                Failure.WRONG_STATE, "The client is closed: connect again");
            }
            ClientException failure;
            int server = current;
            URI url = servers.apply(server);
            HttpRequest request = builder.uri(URI.create(url + path)).build();
            try {
                HttpResponse<InputStream> response = sendOnce(url, request);
                reached = true;
                if (isAnswer.test(response)) {
                    return reader.read(response);
                }
                throw problem(response);
            } catch (ClientException e) {
                if (!isRepeatable(e, request, unknown != null)) {
                    throw e;
                }
                failure = e;
            } catch (IOException e) {
                failure = lost(url, e);
                boolean isPermanent = e instanceof ConnectException || isRefusedByTls(e);
                if (isPermanent && !reached && tried >= address.urls().size()) {
                    throw failure;
                }
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
            unknown = failure.code().equals(Failure.OUTCOME_UNKNOWN.code()) ? failure : unknown;
            current = (server + 1) % address.urls().size();
            long now = environment.clock().nanos();
            firstFailure = tried == 1 ? now : firstFailure;
            if (Duration.ofNanos(now - firstFailure).compareTo(limit(failure)) >= 0) {
                throw unknown != null && request.headers().firstValue(KEY).isPresent()
                        ? unknown
                        : failure;
            }
            // until then, another server may answer at once
            if (tried % address.urls().size() == 0) {
                environment.clock().sleep(pause);
                pause = pause.multipliedBy(2);
                pause = pause.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause;
            }
        }
    }

    private static ClientException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return ClientException.local(
                Failure.CANCELLED,
                "The call was interrupted while waiting for the server, so the request may or may not have taken effect",
                cause);
    }

    private Duration limit(ClientException failure) {
        return failure.code().equals(Failure.LOCKED.code())
                ? patience.plus(LOST_LOCK_MAX)
                : patience;
    }

    /** Without another server, a call waits for this one even if it is stopped. */
    private HttpResponse<InputStream> sendOnce(URI server, HttpRequest request)
            throws IOException, InterruptedException {
        return address.urls().size() > 1
                ? healthChecks.send(server, request)
                : http.send(request, BodyHandlers.ofInputStream());
    }

    /**
     * Whether the same request may have another outcome soon. If the leader of a cluster has a full
     * disk, another member takes over.
     *
     * @param wasLost whether an earlier attempt can have begun on a server that is lost. Then the
     *     lock can be that of this attempt.
     */
    private boolean isRepeatable(ClientException failure, HttpRequest request, boolean wasLost) {
        String code = failure.code();
        return REPEATABLE.contains(code)
                || (code.equals(Failure.DISK_FULL.code()) && address.urls().size() > 1)
                || (code.equals(Failure.LOCKED.code()) && wasLost)
                || (code.equals(Failure.OUTCOME_UNKNOWN.code())
                        && request.headers().firstValue(KEY).isPresent());
    }

    /** What follows the URL of the server. */
    private String pathOf(URI request) {
        return request.toString().substring(address.url().toString().length());
    }

    <T> ResponseReader<T> json(Class<T> type) {
        return response -> {
            try (InputStream body = response.body()) {
                return Json.MAPPER.readValue(body.readAllBytes(), type);
            } catch (JacksonException _) {
                throw ClientException.of(response.statusCode(), foreign(response.statusCode()));
            }
        };
    }

    /** Whether TLS cannot work with this server, so that another attempt has no use. */
    private static boolean isRefusedByTls(IOException e) {
        return causeOf(e, CertificateException.class)
                .or(() ->
                        causeOf(e, SSLException.class)
                                .filter(cause ->
                                        String.valueOf(cause.getMessage()).contains(NO_TLS)))
                .isPresent();
    }

    private static Optional<Throwable> causeOf(Throwable failure, Class<? extends Throwable> type) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return Optional.of(cause);
            }
        }
        return Optional.empty();
    }

    private static ClientException lost(URI url, IOException cause) {
        if (cause instanceof ConnectException) {
            return ClientException.local(
                    Failure.UNAVAILABLE,
                    "No server answers at %s: start one with 'hedgerow up', or set its address with"
                                    .formatted(url)
                            + " --url or HEDGEROW_URL",
                    cause);
        }
        Optional<Throwable> refused = causeOf(cause, CertificateException.class);
        if (refused.isPresent()) {
            return ClientException.local(
                    Failure.UNAVAILABLE,
                    "The certificate of %s is not trusted (%s): set HEDGEROW_CA to its CA certificate, which for a cluster is cluster/authority.pem in any member's data directory"
                            .formatted(url, refused.get().getMessage()),
                    cause);
        }
        if (isRefusedByTls(cause)) {
            return ClientException.local(
                    Failure.UNAVAILABLE,
                    "%s does not use TLS: use an http:// URL".formatted(url),
                    cause);
        }
        return ClientException.local(
                Failure.OUTCOME_UNKNOWN,
                "The connection to %s was lost: retry a write with the same idempotency key to learn its outcome"
                        .formatted(url),
                cause);
    }

    private ClientException problem(HttpResponse<InputStream> response) {
        int status = response.statusCode();
        try (InputStream body = response.body()) {
            byte[] bytes = body.readNBytes((int) LONGEST_PROBLEM);
            Problem problem = Json.MAPPER.readValue(bytes, Problem.class);
            if (!problem.code().isEmpty()) {
                return ClientException.of(status, problem);
            }
        } catch (IOException | JacksonException e) {
            return ClientException.of(status, foreign(status));
        }
        return ClientException.of(status, foreign(status));
    }

    private Problem foreign(int status) {
        String sentence =
                "Unexpected response from %s (HTTP status %d): check that the URL points to a Hedgerow server"
                        .formatted(address.url(), status);
        return Problem.of(Failure.UNAVAILABLE, sentence);
    }

    public static Optional<String> header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name);
    }

    /** A random id. */
    public String newKey() {
        return new Ids(environment).body();
    }
}
