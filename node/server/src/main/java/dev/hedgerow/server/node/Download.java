package dev.hedgerow.server.node;

import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.egress.HttpSockets;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The body of a {@code GET} in HTTP/1.0 (RFC 1945), which has no chunks. While it waits, the query
 * gives up its slot, and notices its deadline.
 */
final class Download extends InputStream {
    private static final int REDIRECTS_MAX = 5;
    private static final int HEAD_MAX = 64 << 10;
    private static final int POLL_MILLIS = 200;

    private final ResourceAccount account;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private Socket socket = new Socket();
    private InputStream response = InputStream.nullInputStream();
    private int headBytes;

    /** The bytes of the body that are still to come; negative if it ends with the connection. */
    private long left = -1;

    private Download(ResourceAccount account) {
        this.account = account;
    }

    /**
     * @throws HedgerowException FORBIDDEN; those of the account
     */
    static InputStream open(URI first, AllowedHosts hosts, ResourceAccount account)
            throws IOException {
        URI url = first;
        for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
            var download = new Download(account);
            boolean isWanted = false;
            try {
                int status = download.request(url, hosts);
                isWanted = status == 200;
                if (isWanted) {
                    return download;
                }
                url = download.redirect(status, url);
            } finally {
                if (!isWanted) {
                    download.close();
                }
            }
        }
        throw new IOException("it is redirected more than %d times".formatted(REDIRECTS_MAX));
    }

    private int request(URI url, AllowedHosts hosts) throws IOException {
        if (url.getHost() == null || url.getUserInfo() != null) {
            throw new IOException("the URL needs a host, and cannot have a user");
        }
        offCpu(() -> connect(url, hosts));
        response = new BufferedInputStream(socket.getInputStream());
        String[] status = line().split(" ", -1);
        if (status.length < 2
                || !status[0].startsWith("HTTP/1.")
                || !status[1].matches("[0-9]{3}")) {
            throw new IOException("the answer is not HTTP");
        }
        for (String line = line(); !line.isEmpty(); line = line()) {
            int colon = Math.max(0, line.indexOf(':'));
            headers.put(line.substring(0, colon), line.substring(colon + 1).strip());
        }
        if (headers.containsKey("Transfer-Encoding")
                || !headers.getOrDefault("Content-Encoding", "identity").equals("identity")) {
            throw new IOException("the answer has an encoding that was not asked for");
        }
        String length = headers.getOrDefault("Content-Length", "");
        left = length.matches("[0-9]{1,18}") ? Long.parseLong(length) : -1;
        return Integer.parseInt(status[1]);
    }

    private int connect(URI url, AllowedHosts hosts) throws IOException {
        socket = HttpSockets.connect(socket, url, hosts);
        socket.setSoTimeout(POLL_MILLIS);
        byte[] request = HttpSockets.head("GET", url, "1.0", "Accept-Encoding: identity");
        socket.getOutputStream().write(request);
        return request.length;
    }

    private URI redirect(int status, URI from) throws IOException {
        String location = headers.get("Location");
        if (location == null || !Set.of(301, 302, 303, 307, 308).contains(status)) {
            throw new IOException("the answer has the status " + status);
        }
        try {
            URI next = from.resolve(location);
            if (location.length() <= CsvFiles.URL_MAX
                    && ("https".equals(next.getScheme())
                            || from.getScheme().equals(next.getScheme()))) {
                return next;
            }
        } catch (IllegalArgumentException _) {
            // reported below, without the URL
        }
        throw new IOException("it is redirected to an invalid URL, or away from HTTPS");
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (int next = read(); next != '\n'; next = read()) {
            if (next < 0 || ++headBytes > HEAD_MAX) {
                throw new IOException("the head of the answer is incomplete or too long");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (left == 0) {
            return -1;
        }
        Wait read =
                () ->
                        response.read(
                                buffer, offset, left < 0 ? length : (int) Math.min(length, left));
        while (true) {
            account.checkpoint();
            try {
                int count = response.available() > 0 ? read.run() : offCpu(read);
                if (count < 0 && left > 0) {
                    throw new EOFException("the connection ended before the file");
                }
                left -= left > 0 ? count : 0;
                return count;
            } catch (SocketTimeoutException _) {
                // the checkpoint decides whether to wait longer
            }
        }
    }

    private interface Wait {
        int run() throws IOException;
    }

    /** An exception that left {@code offCpu} would leave the query without its slot. */
    private int offCpu(Wait wait) throws IOException {
        Object outcome =
                account.offCpu(() -> {
                    try {
                        return wait.run();
                    } catch (IOException e) {
                        return e;
                    }
                });
        if (outcome instanceof IOException failure) {
            throw failure;
        }
        return (Integer) outcome;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
