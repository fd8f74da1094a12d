package dev.hedgerow.bench.served;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;

/** The client's side of a wire protocol, as far as the workloads need it. */
interface Protocol {
    /** The bytes of one round trip, which ends after this many replies. */
    record Request(byte[] bytes, int replies) {}

    /** Shakes hands on a new, blocking connection, and returns the request that must come first. */
    default Optional<Request> greet(SocketChannel channel) throws IOException {
        return Optional.empty();
    }

    Request encode(Call call);

    /**
     * Whether the first {@code length} bytes are the whole response. Only this runs during a round.
     *
     * @throws IOException if the server reports a failure
     */
    boolean isComplete(Request request, byte[] response, int length) throws IOException;

    /** The rows of a whole response. Each is a list, with integers as {@code Long}. */
    List<?> rows(byte[] response);
}
