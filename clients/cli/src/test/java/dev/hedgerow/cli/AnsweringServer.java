package dev.hedgerow.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.kernel.Environment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs commands against prepared responses. Records the requests and the output. */
public final class AnsweringServer implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, String> answers = new HashMap<>();
    private final Map<String, Integer> statuses = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private String otherwise = "{}";
    private int status = 200;
    private Environment world = Environment.system();

    public AnsweringServer() {
        try {
            var here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            server = HttpServer.create(here, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        asked.add(
                "%s %s %s".formatted(exchange.getRequestMethod(), exchange.getRequestURI(), body));
        String text = answers.getOrDefault(exchange.getRequestURI().getPath(), otherwise);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(
                statuses.getOrDefault(exchange.getRequestURI().getPath(), status), bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    /** Sets the response for one path. */
    public void answers(String path, String body) {
        answers.put(path, body);
    }

    /** Sets the response for one path, with its status. */
    public void answers(String path, int code, String body) {
        answers(path, body);
        statuses.put(path, code);
    }

    /** Sets the response for all other paths. */
    void answers(String body) {
        otherwise = body;
    }

    public void status(int code) {
        status = code;
    }

    /** Makes the pauses of commands between their retries take no real time. */
    void skipPauses() {
        world = new Environment(new SleptClock(), world.threads(), world.random());
    }

    /** All requests so far: method, address and body. */
    public List<String> asked() {
        return asked;
    }

    /** Runs a command with additional environment variables. Its server is this object. */
    public int run(Map<String, String> more, String... arguments) {
        return run(out, more, arguments);
    }

    /** Runs a command with another output stream. */
    int run(OutputStream target, Map<String, String> more, String... arguments) {
        var terminal = Terminal.plain(target, new PrintStream(err, true, StandardCharsets.UTF_8));
        Map<String, String> environment = new LinkedHashMap<>(more);
        environment.putIfAbsent("HEDGEROW_URL", url());
        return Main.run(List.of(arguments), terminal, world, environment);
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** The output since the last reset. */
    public String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    public String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    public void forget() {
        out.reset();
        err.reset();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
