package dev.hedgerow.server.live.archives;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Relays TCP connections on loopback, and can hold back the response to one HTTP request. */
final class SlowProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CompletableFuture<Boolean> held = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private volatile Predicate<String> isSlow = _ -> false;

    SlowProxy(URI target) throws IOException {
        var _ =
                threads.submit(() -> {
                    while (true) {
                        relay(listener.accept(), new Socket(target.getHost(), target.getPort()));
                    }
                });
    }

    String endpoint() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    /** The result completes when the server has answered a request with this pattern. */
    CompletableFuture<Boolean> hold(String request) {
        isSlow = Pattern.compile(request).asPredicate();
        return held;
    }

    void release() {
        released.complete(true);
    }

    private void relay(Socket client, Socket server) {
        var holds = new AtomicBoolean();
        copy(client, server, request -> holds.compareAndSet(false, isSlow.test(request)));
        copy(
                server,
                client,
                _ -> {
                    if (holds.get()) {
                        held.complete(true);
                        released.join();
                    }
                });
    }

    private void copy(Socket from, Socket to, Consumer<String> before) {
        var _ =
                threads.submit(() -> {
                    try (from;
                            to) {
                        var buffer = new byte[1 << 16];
                        int length;
                        while ((length = from.getInputStream().read(buffer)) > 0) {
                            before.accept(
                                    new String(buffer, 0, length, StandardCharsets.ISO_8859_1));
                            to.getOutputStream().write(buffer, 0, length);
                        }
                        return true;
                    }
                });
    }

    @Override
    public void close() throws IOException {
        release();
        threads.shutdownNow();
        listener.close();
    }
}
