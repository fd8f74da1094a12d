package dev.hedgerow.bench.served;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Bolt 5.4. A call is an auto-commit RUN with its PULL, unless it is managed. */
record Bolt(String token) implements Protocol {
    private static final String HANDSHAKE = "6060b017" + "00000405" + "00".repeat(12);
    private static final int CHUNK_MAX = 65_535;
    private static final int HELLO = 0x01;
    private static final int RUN = 0x10;
    private static final int BEGIN = 0x11;
    private static final int LOGON = 0x6A;
    private static final int SUCCESS = 0x70;
    private static final int RECORD = 0x71;
    private static final byte[] COMMIT = PackStream.structure(0x12);
    private static final byte[] PULL = PackStream.structure(0x3F, Map.of("n", -1L));

    @Override
    public Optional<Request> greet(SocketChannel channel) throws IOException {
        channel.socket().getOutputStream().write(HexFormat.of().parseHex(HANDSHAKE));
        String version = HexFormat.of().formatHex(channel.socket().getInputStream().readNBytes(4));
        if (!version.equals("00000405")) {
            throw new IOException("The version of Bolt must be 00000405, got " + version);
        }
        var hello = Call.map("user_agent", "served/1", "bolt_agent", Map.of("product", "served/1"));
        hello.put("notifications_minimum_severity", "OFF");
        var logon = Call.map("scheme", "basic", "principal", "neo4j", "credentials", token);
        return Optional.of(
                request(PackStream.structure(HELLO, hello), PackStream.structure(LOGON, logon)));
    }

    @Override
    public Request encode(Call call) {
        var options = Call.map("db", call.graph());
        if (call.isManaged()) {
            byte[] run = PackStream.structure(RUN, call.cypher(), call.parameters(), Map.of());
            return request(PackStream.structure(BEGIN, options), run, PULL, COMMIT);
        }
        if (!call.isWrite()) {
            options.put("mode", "r");
        }
        return request(PackStream.structure(RUN, call.cypher(), call.parameters(), options), PULL);
    }

    private static Request request(byte[]... messages) {
        var out = new ByteArrayOutputStream();
        for (byte[] message : messages) {
            for (int at = 0; at < message.length; at += CHUNK_MAX) {
                int size = Math.min(CHUNK_MAX, message.length - at);
                out.write(size >> 8);
                out.write(size);
                out.write(message, at, size);
            }
            out.writeBytes(new byte[2]);
        }
        return new Request(out.toByteArray(), messages.length);
    }

    @Override
    public boolean isComplete(Request request, byte[] response, int length) throws IOException {
        int summaries = 0;
        int tag = 0;
        int at = 0;
        while (at + 2 <= length && at + 2 + chunkSize(response, at) <= length) {
            int size = chunkSize(response, at);
            if (size > 0) {
                tag = tag == 0 ? response[at + 3] : tag;
            } else if (tag > RECORD) {
                throw new IOException(
                        new String(response, 0, at, UTF_8).replaceAll("[^ -~]+", " "));
            } else {
                summaries += tag == SUCCESS ? 1 : 0;
                tag = 0;
            }
            at += 2 + size;
        }
        return summaries == request.replies();
    }

    private static int chunkSize(byte[] response, int at) {
        return (Byte.toUnsignedInt(response[at]) << 8) | Byte.toUnsignedInt(response[at + 1]);
    }

    @Override
    public List<?> rows(byte[] response) {
        var rows = new ArrayList<@Nullable Object>();
        var message = ByteBuffer.allocate(response.length);
        for (int at = 0; at < response.length; at += 2 + chunkSize(response, at)) {
            int size = chunkSize(response, at);
            message.put(response, at + 2, size);
            if (size == 0) {
                if (message.position() > 0 && message.get(1) == RECORD) {
                    rows.add(PackStream.read(message.flip().position(2)));
                }
                message.clear();
            }
        }
        return rows;
    }
}
