package dev.hedgerow.bolt.session;

import dev.hedgerow.bolt.packstream.PackStreamWriter;
import dev.hedgerow.bolt.packstream.Structure;
import dev.hedgerow.cypher.Cypher;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A message of the client.
 *
 * @param encoded without the headers of its chunks
 * @param bytes its memory, which the session's account holds
 */
record Request(Kind kind, List<@Nullable Object> fields, byte[] encoded, long bytes) {
    /** The requests of Bolt 5.4. */
    enum Kind {
        HELLO(0x01, 1),
        GOODBYE(0x02, 0),
        RESET(0x0F, 0),
        RUN(0x10, 3),
        BEGIN(0x11, 1),
        COMMIT(0x12, 0),
        ROLLBACK(0x13, 0),
        DISCARD(0x2F, 1),
        PULL(0x3F, 1),
        TELEMETRY(0x54, 1),
        ROUTE(0x66, 3),
        LOGON(0x6A, 1),
        LOGOFF(0x6B, 0);

        private static final List<Kind> ALL = List.of(values());

        private final int tag;
        private final int fields;

        Kind(int tag, int fields) {
            this.tag = tag;
            this.fields = fields;
        }

        static Kind of(Structure message) {
            for (Kind each : ALL) {
                if (each.tag == message.tag() && each.fields == message.fields().size()) {
                    return each;
                }
            }
            throw Status.violation(
                    "Unknown Bolt request with tag 0x%02X and %d fields"
                            .formatted(message.tag(), message.fields().size()));
        }
    }

    /** The last field, which has the options of every request that has any. */
    Options options() {
        return Options.of(fields.getLast(), "the options of " + kind);
    }

    /** The database that a {@code RUN} names with {@code USE}. */
    Optional<String> used() {
        return kind == Kind.RUN && fields.getFirst() instanceof String text
                ? Cypher.database(text)
                : Optional.empty();
    }

    /** Whether it is a {@code RUN} that needs the member with the graph's projections. */
    boolean mayUseProjections() {
        return kind == Kind.RUN
                && fields.getFirst() instanceof String text
                && Cypher.mayUseProjections(text);
    }

    /** This {@code BEGIN} for another database. */
    Request on(String database) {
        var changed = new HashMap<>(options().entries());
        changed.put("db", database);
        var chunks = new ByteArrayOutputStream();
        var writer = new PackStreamWriter(chunks::writeBytes);
        writer.message(kind.tag, changed);
        writer.flush();
        var message = new ByteArrayOutputStream();
        for (var in = ByteBuffer.wrap(chunks.toByteArray()); in.hasRemaining(); ) {
            var chunk = new byte[Short.toUnsignedInt(in.getShort())];
            in.get(chunk);
            message.writeBytes(chunk);
        }
        return new Request(kind, List.of(changed), message.toByteArray(), 0);
    }

    /** Without the fields, which can have a secret. */
    @Override
    public String toString() {
        return kind.name();
    }
}
