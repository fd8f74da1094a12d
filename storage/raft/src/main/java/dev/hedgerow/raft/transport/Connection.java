package dev.hedgerow.raft.transport;

import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.CertificateAuthority;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A TLS connection to another server. One thread at a time uses it; any thread can close it.
 *
 * <p>Calls block until they succeed, the thread is interrupted, or the connection is closed. {@link
 * Connections} closes it at its deadline, which also ends a write that the other server does not
 * read.
 */
final class Connection implements AutoCloseable {
    static final int FRAME_BYTES_MAX = 64 << 20;

    private static final String PROTOCOL = "hedgerow/1";
    private static final String SUBJECT = "CN=";

    private final SocketChannel channel;
    private final SSLSocket socket;
    private final Map<InstanceId, Long> oldestAccepted;
    private volatile Deadline deadline;
    private volatile @Nullable Peer peer;

    private record Peer(InstanceId member, long generation) {}

    /**
     * @param isClient whether this server has opened the channel
     */
    Connection(
            SocketChannel channel,
            SSLContext tls,
            boolean isClient,
            Deadline deadline,
            Map<InstanceId, Long> oldestAccepted)
            throws IOException {
        this.oldestAccepted = oldestAccepted;
        this.channel = channel;
        this.deadline = deadline;
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        Socket plain = channel.socket();
        String host = plain.getInetAddress().getHostAddress();
        socket =
                (SSLSocket) tls.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
        socket.setUseClientMode(isClient);
        var parameters = new SSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setApplicationProtocols(new String[] {PROTOCOL});
        parameters.setNeedClientAuth(true);
        socket.setSSLParameters(parameters);
    }

    /** Completes the handshake. Returns the server that the other side's certificate names. */
    InstanceId handshake() throws IOException {
        socket.startHandshake();
        String subject = socket.getSession().getPeerPrincipal().getName();
        String name = subject.startsWith(SUBJECT) ? subject.substring(SUBJECT.length()) : "";
        if (!InstanceId.matches(name) || !PROTOCOL.equals(socket.getApplicationProtocol())) {
            throw new ProtocolException(
                    "The peer %s does not speak the protocol %s; check that it is a cluster member running a compatible release"
                            .formatted(subject, PROTOCOL));
        }
        peer =
                new Peer(
                        new InstanceId(name),
                        CertificateAuthority.generation(
                                (X509Certificate) socket.getSession().getPeerCertificates()[0]));
        if (hasReplacedKey()) {
            throw new ProtocolException(
                    "The member %s presented a certificate that was replaced with a newer one; check whether it runs from an old copy of its data directory"
                            .formatted(name));
        }
        return new InstanceId(name);
    }

    boolean hasReplacedKey() {
        Peer known = peer;
        return known != null
                && known.generation() < oldestAccepted.getOrDefault(known.member(), 0L);
    }

    void write(byte[] message) throws IOException {
        // one write is one record of TLS and one system call
        socket.getOutputStream()
                .write(
                        ByteBuffer.allocate(Integer.BYTES + message.length)
                                .putInt(message.length)
                                .put(message)
                                .array());
    }

    byte[] read() throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        if (length < 0 || length > FRAME_BYTES_MAX) {
            throw new ProtocolException(
                    "Invalid message from another cluster member: its length is %d bytes, and the limit is %d"
                            .formatted(length, FRAME_BYTES_MAX));
        }
        var message = new byte[length];
        in.readFully(message);
        return message;
    }

    Deadline deadline() {
        return deadline;
    }

    void closeAt(Deadline next) {
        deadline = next;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /** Closes the channel below TLS, because the closure of TLS waits for a blocked write. */
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException _) {
            // the descriptor is released anyway
        }
    }
}
