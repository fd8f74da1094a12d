package dev.hedgerow.server.live;

import dev.hedgerow.bolt.packstream.PackStreamReader;
import dev.hedgerow.bolt.packstream.PackStreamWriter;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A connection that sends what no driver would. */
public final class BoltSocket implements AutoCloseable {
    public static final int HELLO = 0x01;
    public static final int RESET = 0x0F;
    public static final int RUN = 0x10;
    public static final int BEGIN = 0x11;
    public static final int COMMIT = 0x12;
    public static final int PULL = 0x3F;
    public static final int LOGON = 0x6A;

    private static final Map<Integer, String> RESPONSES =
            Map.of(0x70, "SUCCESS", 0x71, "RECORD", 0x7E, "IGNORED");

    private final Socket socket;
    private final DataInputStream in;
    private final PackStreamWriter out = new PackStreamWriter(this::raw);
    private boolean isCollecting;
    private byte[] last = {};

    /** Connects without a handshake. */
    public BoltSocket(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(20_000);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /** Proposes a version, and returns the answer. */
    public int handshake(int version) throws IOException {
        raw(ByteBuffer.allocate(20).putInt(0x6060B017).putInt(version).array());
        return in.readInt();
    }

    public static BoltSocket loggedOn(int port, String token) throws IOException {
        var client = new BoltSocket(port);
        var _ = client.handshake(0x0405);
        client.send(HELLO, Map.of());
        client.send(LOGON, Map.of("scheme", "bearer", "credentials", token));
        var _ = client.answers(2);
        return client;
    }

    /** The server can close the connection at any time, and {@link #answer} reports that. */
    public void raw(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException _) {
            // see above
        }
    }

    public void send(int tag, Object... fields) {
        out.message(tag, fields);
        if (!isCollecting) {
            out.flush();
        }
    }

    /** Puts the messages that some code sends into one packet, as drivers do. */
    public void together(Runnable sending) {
        isCollecting = true;
        sending.run();
        isCollecting = false;
        out.flush();
    }

    /** Sends a statement, and asks for some of its rows; -1 for all. */
    public void run(String cypher, long rows) {
        send(RUN, cypher, Map.of(), Map.of());
        send(PULL, Map.of("n", rows));
    }

    /** The kind of the next response, the last word of a failure's code, or {@code CLOSED}. */
    public String answer() {
        var message = new ByteArrayOutputStream();
        try {
            for (int size = in.readUnsignedShort();
                    size > 0 || message.size() == 0;
                    size = in.readUnsignedShort()) {
                message.writeBytes(in.readNBytes(size));
            }
        } catch (SocketTimeoutException e) {
            throw new AssertionError("the server does not answer", e);
        } catch (IOException _) {
            return "CLOSED";
        }
        last = message.toByteArray();
        String kind = RESPONSES.get(last[1] & 0xFF);
        if (kind != null) {
            return kind;
        }
        return String.valueOf(
                        ((Map<?, ?>) Objects.requireNonNull(lastFields().getFirst())).get("code"))
                .replaceAll(".*\\.", "");
    }

    /** The fields of the last {@link #answer}. */
    public List<@Nullable Object> lastFields() {
        return PackStreamReader.read(last, _ -> {}).fields();
    }

    /** Reads the header of a chunk, and returns whether it is a keep-alive chunk. */
    public boolean isKeptAlive() throws IOException {
        return in.readUnsignedShort() == 0;
    }

    /** The metadata of the next response, which has one chunk. */
    public @Nullable Object metadata() throws IOException {
        int size;
        do {
            size = in.readUnsignedShort();
        } while (size == 0);
        byte[] chunk = in.readNBytes(size);
        in.skipNBytes(2);
        return PackStreamReader.read(chunk, _ -> {}).fields().getFirst();
    }

    public String answers(int count) {
        return Stream.generate(this::answer).limit(count).collect(Collectors.joining(" "));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
