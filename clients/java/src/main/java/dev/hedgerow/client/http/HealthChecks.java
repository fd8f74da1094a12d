package dev.hedgerow.client.http;

import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Ends the calls to a server that is stopped, or whose machine is lost. Such a server closes no
 * connection. A timeout cannot find it, because a query can take minutes without a byte.
 *
 * <p>While a call waits for long, one thread asks its server for {@code /healthz}. A server answers
 * this under any load.
 */
final class HealthChecks {
    /** How long a call waits before its server is checked, and the time between two checks. */
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** Longer than a full garbage collection of a server. */
    private static final Duration ANSWER_MAX = Duration.ofSeconds(3);

    private final HttpClient http;
    private final Environment environment;
    private final Map<URI, ServerCalls> servers = new ConcurrentHashMap<>();

    HealthChecks(HttpClient http, Environment environment) {
        this.http = http;
        this.environment = environment;
    }

    /**
     * Like {@link HttpClient#send}. The call and the reads of its body fail if the server does not
     * answer a check.
     */
    HttpResponse<InputStream> send(URI server, HttpRequest request)
            throws IOException, InterruptedException {
        ServerCalls calls = servers.computeIfAbsent(server, ServerCalls::new);
        BodyHandler<InputStream> body =
                _ ->
                        BodySubscribers.mapping(
                                BodySubscribers.ofInputStream(), in -> new CheckedBody(in, calls));
        var response = http.sendAsync(request, body);
        try (var _ = calls.await(() -> response.cancel(true))) {
            return response.get();
        } catch (InterruptedException e) {
            response.cancel(true);
            throw e;
        } catch (CancellationException _) {
            throw new HttpTimeoutException("%s is not responding".formatted(server));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }

    /** A call that waits for its server. Closing the connection ends the wait. */
    private record Wait(Deadline checked, Closeable connection) {}

    private final class ServerCalls {
        private final URI server;
        private final Set<Wait> waits = ConcurrentHashMap.newKeySet();
        private final AtomicBoolean hasThread = new AtomicBoolean();

        ServerCalls(URI server) {
            this.server = server;
        }

        /** Checks the server until the result is closed. */
        Closeable await(Closeable connection) {
            var wait = new Wait(environment.clock().deadline(INTERVAL), connection);
            waits.add(wait);
            startThread();
            return () -> waits.remove(wait);
        }

        private void startThread() {
            if (!waits.isEmpty() && hasThread.compareAndSet(false, true)) {
                environment.threads().start("health-check", this::checkLater);
            }
        }

        private void checkLater() {
            try {
                environment.clock().sleep(INTERVAL);
                List<Wait> due =
                        waits.stream()
                                .filter(wait -> wait.checked.passed(environment.clock()))
                                .toList();
                if (!due.isEmpty() && isSilent()) {
                    due.stream().filter(waits::remove).forEach(ServerCalls::end);
                }
            } finally {
                hasThread.set(false);
                startThread();
            }
        }

        private boolean isSilent() {
            var check = HttpRequest.newBuilder(URI.create(server + "/healthz")).timeout(ANSWER_MAX);
            try {
                var _ = http.send(check.build(), BodyHandlers.discarding());
                return false;
            } catch (IOException e) {
                // a server that shuts down refuses connections, and still completes its calls
                return e instanceof HttpTimeoutException;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        private static void end(Wait wait) {
            try {
                wait.connection.close();
            } catch (IOException _) {
                // the call reports the lost connection
            }
        }
    }

    private static final class CheckedBody extends FilterInputStream {
        private final ServerCalls calls;

        CheckedBody(InputStream body, ServerCalls calls) {
            super(body);
            this.calls = calls;
        }

        @Override
        public int read() throws IOException {
            try (var _ = calls.await(in)) {
                return in.read();
            }
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try (var _ = calls.await(in)) {
                return in.read(target, offset, length);
            }
        }
    }
}
