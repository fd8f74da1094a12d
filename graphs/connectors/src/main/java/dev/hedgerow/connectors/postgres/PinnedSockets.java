package dev.hedgerow.connectors.postgres;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.function.Consumer;
import javax.net.SocketFactory;

/**
 * Connects to the address that was checked, while the driver verifies the certificate for the name.
 * The driver creates this class by its name.
 */
public final class PinnedSockets extends SocketFactory {
    /**
     * @param opened receives each socket
     */
    record Pin(InetSocketAddress address, Consumer<Socket> opened) {}

    static final ScopedValue<Pin> PIN = ScopedValue.newInstance();

    private final Pin pin = PIN.get();

    @Override
    public Socket createSocket() {
        var socket =
                new Socket() {
                    @Override
                    public void connect(SocketAddress resolvedAgain, int timeout)
                            throws IOException {
                        super.connect(pin.address(), timeout);
                    }
                };
        pin.opened().accept(socket);
        return socket;
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw unpinned();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        throw unpinned();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort)
            throws IOException {
        throw unpinned();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
            throws IOException {
        throw unpinned();
    }

    private static IOException unpinned() {
        return new IOException("the driver may connect only to the checked address");
    }
}
