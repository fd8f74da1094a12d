package dev.hedgerow.bench.tables;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;

/** A persistent connection for prepared requests. Not thread-safe. */
final class DynamoDbConnection implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;
    private final TableAnswer answer = new TableAnswer();

    DynamoDbConnection(URI url) {
        try {
            socket = new Socket(url.getHost(), url.getPort());
            socket.setTcpNoDelay(true);
            in = socket.getInputStream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends the request and reads the response, which must be successful. */
    void send(byte[] request) {
        try {
            socket.getOutputStream().write(request);
            answer.begin();
            while (!answer.isWhole()) {
                int at = answer.at();
                int read = in.read(answer.bytes, at, answer.bytes.length - at);
                if (read < 0) {
                    throw new IOException("The other side closed the connection");
                }
                answer.received(read);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
