package dev.hedgerow.server.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Keeps a managed server alive while programs hold it (docs/internals/clients.md). A hold is a
 * connection to a port on loopback, so the operating system ends that of a killed process. Each
 * side proves that it knows the administrator's token, without sending it. All messages are lines:
 *
 * <pre>
 * server:  NONCE
 * holder:  NONCE HMAC("holder PORT the server's nonce")
 * server:  HMAC("server PORT the holder's nonce") WELCOME
 * holder:  (closes its output)        server: closes; for the last hold, by its exit
 * </pre>
 */
public final class Holds {
    private static final System.Logger LOG = System.getLogger(Holds.class.getName());
    private static final Duration FIRST_HOLD_MAX = Duration.ofSeconds(30);
    private static final int GREETING_MILLIS = 10_000;
    private static final int CONNECTIONS_MAX = 1_024;
    private static final int LINE_MAX = 256;
    private static final int STOPPED = -1;

    private final Environment environment;
    private final ServerSocket listener;
    private final Host host;
    private final Semaphore connections = new Semaphore(CONNECTIONS_MAX);

    /** The number of holds, or {@link #STOPPED}, which is final. */
    private final AtomicInteger holds = new AtomicInteger();

    /**
     * What the server tells its holders, and does for them.
     *
     * @param welcome one line
     * @param exit stops the server and ends the process
     */
    public record Host(String token, String welcome, Runnable exit) {}

    /** Listens on a free port. The server exits if no hold comes within 30 seconds. */
    public Holds(Host host, Environment environment) {
        this.host = host;
        this.environment = environment;
        try {
            listener =
                    new ServerSocket(
                            0,
                            CONNECTIONS_MAX,
                            InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "Cannot start the server: no loopback port is free for tracking the programs that use it");
        }
        var _ = environment.threads().start("holds", this::accept);
        var _ =
                environment
                        .threads()
                        .start(
                                "first-hold",
                                () -> {
                                    environment.clock().sleep(FIRST_HOLD_MAX);
                                    exitIfIdle();
                                });
    }

    public int port() {
        return listener.getLocalPort();
    }

    private void exitIfIdle() {
        if (holds.compareAndSet(0, STOPPED)) {
            host.exit().run();
        }
    }

    private void accept() {
        while (true) {
            try {
                connections.acquireUninterruptibly();
                Socket socket = listener.accept();
                var _ = environment.threads().start("hold", () -> serve(socket));
            } catch (IOException e) {
                connections.release();
                LOG.log(System.Logger.Level.WARNING, "Cannot accept a client's hold connection", e);
                environment.clock().sleep(Duration.ofSeconds(1));
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setSoTimeout(GREETING_MILLIS);
            var bytes = new byte[16];
            environment.random().nextBytes(bytes);
            String nonce = HexFormat.of().formatHex(bytes);
            send(socket, nonce);
            String[] answer = line(socket).split(" ", -1);
            if (answer.length == 2
                    && MessageDigest.isEqual(
                            answer[1].getBytes(UTF_8), proof("holder", nonce).getBytes(UTF_8))
                    && holds.getAndUpdate(count -> count == STOPPED ? count : count + 1)
                            != STOPPED) {
                hold(socket, answer[0]);
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "A client's hold connection was lost", e);
        } finally {
            connections.release();
        }
    }

    private void hold(Socket socket, String nonce) throws IOException {
        try {
            send(socket, proof("server", nonce) + " " + host.welcome());
            socket.setSoTimeout(0);
            // A holder sends nothing more, so this returns when the hold ends.
            var _ = socket.getInputStream().read();
        } finally {
            holds.decrementAndGet();
            exitIfIdle();
        }
    }

    /** It has the port, so that a stranger on another port cannot relay it. */
    private String proof(String role, String nonce) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(host.token().getBytes(UTF_8), mac.getAlgorithm()));
            return HexFormat.of()
                    .formatHex(mac.doFinal((role + " " + port() + " " + nonce).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has HMAC with SHA-256", e);
        }
    }

    private static void send(Socket socket, String line) throws IOException {
        socket.getOutputStream().write((line + "\n").getBytes(UTF_8));
    }

    /** Empty at the end of the input. */
    private static String line(Socket socket) throws IOException {
        var line = new StringBuilder();
        InputStream input = socket.getInputStream();
        for (int next = input.read();
                next >= 0 && next != '\n' && line.length() < LINE_MAX;
                next = input.read()) {
            line.append((char) next);
        }
        return line.toString();
    }
}
