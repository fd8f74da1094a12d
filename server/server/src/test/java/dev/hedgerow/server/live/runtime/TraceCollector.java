package dev.hedgerow.server.live.runtime;

import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Receives OTLP/HTTP, and decodes it with OpenTelemetry's own protocol library. */
final class TraceCollector implements AutoCloseable {
    private final HttpServer server;
    private final List<Span> spans = new CopyOnWriteArrayList<>();
    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private final Semaphore arrivals = new Semaphore(0);

    TraceCollector() throws IOException {
        server =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/v1/traces",
                        exchange -> {
                            byte[] body = exchange.getRequestBody().readAllBytes();
                            bodies.add(new String(body, StandardCharsets.ISO_8859_1));
                            ExportTraceServiceRequest.parseFrom(body)
                                    .getResourceSpansList()
                                    .stream()
                                    .flatMap(resource -> resource.getScopeSpansList().stream())
                                    .forEach(scope -> spans.addAll(scope.getSpansList()));
                            exchange.sendResponseHeaders(200, -1);
                            exchange.close();
                            arrivals.release();
                        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** All that was received. */
    String bytes() {
        return String.join("", bodies);
    }

    List<Span> spans() {
        return List.copyOf(spans);
    }

    /** Waits for a span with these ancestors, such as {@code a > b > c}, and returns it. */
    Span await(String trace, String path) throws InterruptedException {
        while (true) {
            List<Span> all =
                    spans().stream()
                            .filter(span -> hex(span.getTraceId().toByteArray()).startsWith(trace))
                            .toList();
            Optional<Span> found =
                    all.stream().filter(span -> path(span, all).equals(path)).findFirst();
            if (found.isPresent()) {
                return found.get();
            }
            if (!arrivals.tryAcquire(30, TimeUnit.SECONDS)) {
                throw new AssertionError(
                        "No %s in %s"
                                .formatted(
                                        path, all.stream().map(span -> path(span, all)).toList()));
            }
        }
    }

    private static String path(Span span, List<Span> all) {
        return all.stream()
                        .filter(other -> other.getSpanId().equals(span.getParentSpanId()))
                        .findFirst()
                        .map(parent -> path(parent, all) + " > ")
                        .orElse("")
                + span.getName();
    }

    static String hex(byte[] id) {
        return HexFormat.of().formatHex(id);
    }

    static Map<String, String> attributes(Span span) {
        return span.getAttributesList().stream()
                .collect(
                        Collectors.toMap(
                                each -> each.getKey(),
                                each ->
                                        each.getValue().hasIntValue()
                                                ? Long.toString(each.getValue().getIntValue())
                                                : each.getValue().getStringValue()));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
