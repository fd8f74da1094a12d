package dev.hedgerow.bolt.session;

import dev.hedgerow.bolt.packstream.PackStreamReader;
import dev.hedgerow.bolt.packstream.PackStreamWriter;
import dev.hedgerow.bolt.packstream.Structure;
import dev.hedgerow.bolt.session.Session.Context;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InlineThread;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests and responses of a session. Each request gets one summary: a success, a failure, or
 * that it was ignored.
 */
final class Wire {
    private static final int ANONYMOUS_BYTES_MAX = 64 << 10;

    /** Larger messages are decoded outside the event loop. */
    private static final int INLINE_BYTES_MAX = 8 << 10;

    private static final int SUCCESS = 0x70;
    private static final int RECORD = 0x71;
    private static final int IGNORED = 0x7E;
    private static final int FAILURE = 0x7F;

    private final Inbox inbox;
    private final Link link;
    private final Account account;
    private final Context context;
    private final Clock clock;
    private final PackStreamWriter out = new PackStreamWriter(this::send);
    private boolean isSilent;
    private long requests;
    private String kind = "";
    private long begun;
    private @Nullable Request returned;

    /** The memory of the last request, until the next one is read. */
    private long bytes;

    Wire(Inbox inbox, Link link, Account account, Context context) {
        this.inbox = inbox;
        this.link = link;
        this.account = account;
        this.context = context;
        this.clock = context.environment().clock();
    }

    /**
     * Waits for the next request.
     *
     * @param deadline for its beginning; null for none
     * @return null at the deadline
     * @throws HedgerowException the answer to a request that cannot be read
     */
    @Nullable Request next(Link.State state, @Nullable Deadline deadline) {
        Request again = returned;
        if (again != null) {
            returned = null;
            return again;
        }
        account.release(bytes);
        bytes = 0;
        if (inbox.isEmpty()) {
            link.enter(state);
            out.flush();
            link.idle(requests, state);
        }
        byte[] first = inbox.take(deadline, state != Link.State.IN_TRANSACTION);
        if (first == null) {
            return null;
        }
        if (state == Link.State.ANONYMOUS) {
            // A logon can hash a password.
            InlineThread.offload();
        } else {
            link.enter(Link.State.IN_TRANSACTION);
            InlineThread.checkpoint();
        }
        requests++;
        kind = "unknown";
        begun = clock.nanos();
        long before = account.held();
        try {
            byte[] encoded = message(first, state == Link.State.ANONYMOUS ? deadline : null);
            Structure message = PackStreamReader.read(encoded, account::reserve);
            var request =
                    new Request(
                            Request.Kind.of(message),
                            message.fields(),
                            encoded,
                            account.held() - before);
            kind = request.kind().name();
            return request;
        } finally {
            bytes = account.held() - before;
        }
    }

    /** Lets {@link #next} return a request again. */
    void putBack(Request request) {
        returned = request;
    }

    /** The caller takes over the memory of the last request. */
    void keep() {
        bytes = 0;
    }

    /**
     * A message that gets no memory is read to its end, so that the connection can go on.
     *
     * @param logon the deadline of a client that has not logged on
     */
    private byte[] message(byte[] first, @Nullable Deadline logon) {
        long max = logon == null ? context.settings().limits().messageBytes() : ANONYMOUS_BYTES_MAX;
        var message = new ByteArrayOutputStream(first.length);
        HedgerowException refused = null;
        long size = 0;
        for (byte[] chunk = first; chunk.length > 0; chunk = chunk(logon)) {
            size += chunk.length;
            if (size > INLINE_BYTES_MAX) {
                InlineThread.offload();
            }
            if (size > max) {
                throw Status.violation(
                        "The Bolt message exceeds the limit of %,d KiB. Send smaller batches."
                                .formatted(max >> 10));
            }
            try {
                if (refused == null) {
                    // a buffer that has doubled, and its copy
                    account.reserve((logon == null ? 3L : 1L) * chunk.length);
                    message.writeBytes(chunk);
                }
            } catch (HedgerowException e) {
                refused = e;
            }
        }
        if (refused != null) {
            throw refused;
        }
        return message.toByteArray();
    }

    private byte[] chunk(@Nullable Deadline logon) {
        if (inbox.isEmpty()) {
            out.flush();
        }
        byte[] chunk =
                inbox.take(
                        logon == null
                                ? clock.deadline(context.settings().limits().transfer())
                                : logon,
                        false);
        if (chunk == null) {
            throw new Disconnected();
        }
        return chunk;
    }

    /** Whether {@link #next} would return without waiting for the client. */
    boolean hasRequest() {
        return returned != null || !inbox.isEmpty();
    }

    boolean isInterrupted() {
        return inbox.isInterrupted();
    }

    void record(List<@Nullable Object> row) {
        out.message(RECORD, row);
    }

    /** Answers a request that the client has not sent. */
    void silently(Runnable work) {
        isSilent = true;
        try {
            work.run();
        } finally {
            isSilent = false;
        }
    }

    void success(Map<String, ?> metadata) {
        if (isSilent) {
            return;
        }
        out.message(SUCCESS, metadata);
        answered("");
    }

    void ignored() {
        out.message(IGNORED);
    }

    void failure(String code, String message) {
        if (out.isBroken()) {
            throw new Disconnected();
        }
        out.message(FAILURE, Map.of("code", code, "message", message));
        answered(code);
    }

    private void answered(String status) {
        context.observer().answered(kind, status, Duration.ofNanos(clock.nanos() - begun));
    }

    /** Sends chunks that another member has encoded. */
    void relay(byte[] chunks) {
        if (!isSilent) {
            out.flush();
            send(chunks);
        }
    }

    void omitElementIds(boolean omits) {
        out.omitElementIds(omits);
    }

    void flush() {
        out.flush();
    }

    private void send(byte[] chunks) {
        if (!link.send(chunks)) {
            throw new Disconnected();
        }
    }
}
