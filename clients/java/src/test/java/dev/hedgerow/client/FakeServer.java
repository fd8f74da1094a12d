package dev.hedgerow.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

/** A server with prepared responses that records its requests. */
final class FakeServer implements AutoCloseable {
    private final HttpServer server;
    private final Deque<Reply> replies = new ArrayDeque<>();
    final List<Call> calls = new ArrayList<>();
    private volatile CountDownLatch healthChecks = new CountDownLatch(0);
    private volatile boolean stops;

    FakeServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.createContext("/healthz", this::answerHealthCheck);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    /** Adds the next response. A status of 0 closes the connection. */
    FakeServer then(int status, String type, String body) {
        replies.add(new Reply(status, type, body));
        return this;
    }

    /** Holds the next responses until two health checks have got an answer. */
    FakeServer slow() {
        healthChecks = new CountDownLatch(2);
        return this;
    }

    /** Stops after the next response, which stays incomplete. No connection is closed. */
    FakeServer stopsInResponse() {
        stops = true;
        return this;
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private void answerHealthCheck(HttpExchange exchange) throws IOException {
        if (!stops) {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
            healthChecks.countDown();
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        calls.add(
                new Call(
                        exchange.getRequestMethod() + " " + exchange.getRequestURI(),
                        header(exchange, "Idempotency-Key"),
                        header(exchange, "Authorization"),
                        header(exchange, "Content-Type"),
                        body));
        try {
            healthChecks.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
        Reply reply = replies.removeFirst();
        if (reply.status() == 0) {
            exchange.close();
            throw new IOException("closed by the test");
        }
        byte[] bytes = reply.body().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", reply.type());
        exchange.getResponseHeaders().set("Hedgerow-Commit", "co_0000000000001");
        if (stops) {
            exchange.sendResponseHeaders(reply.status(), bytes.length + 1L);
            exchange.getResponseBody().write(bytes);
            exchange.getResponseBody().flush();
            return;
        }
        exchange.sendResponseHeaders(reply.status(), bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private static String header(HttpExchange exchange, String name) {
        String value = exchange.getRequestHeaders().getFirst(name);
        return value == null ? "" : value;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private record Reply(int status, String type, String body) {}

    record Call(String line, String key, String token, String type, String body) {}
}
