package dev.hedgerow.raft;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Chooses the port of a member, which is part of its configuration before it listens. */
public final class Ports {
    private Ports() {}

    /**
     * Returns a free port, and leaves it in TIME_WAIT, as Yelp's ephemeral-port-reserve does. For a
     * minute, Linux gives it to nobody who asks for any port, but a server can bind it by its
     * number.
     *
     * @throws HedgerowException INPUT_OUTPUT
     */
    public static int reserve() {
        try (var server = new ServerSocket(0)) {
            try (var _ = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort())) {
                // the side that closes first keeps the state
                server.accept().close();
            } catch (IOException _) {
                // without a loopback interface, the port is free but not reserved
            }
            return server.getLocalPort();
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "Cannot find a free TCP port on this machine: check its limits on open files and sockets");
        }
    }
}
