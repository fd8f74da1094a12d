package dev.hedgerow.server.runtime;

import dev.hedgerow.cypher.CsvSource;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.egress.AllowedLocations;
import dev.hedgerow.files.Csv;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * What {@code LOAD CSV} reads: files in the directories and on the hosts that the server's operator
 * has allowed, and by default nothing.
 *
 * <p>A query's URL comes from a caller, so each use checks the real path of a file, and the name
 * and resolved address of a host, again after each redirect. The server connects to the address
 * that it has checked, which is why it does not use the JDK's HTTP client: that resolves the name
 * once more (DNS rebinding; OWASP, "Server Side Request Forgery Prevention Cheat Sheet").
 * Thread-safe.
 */
final class CsvFiles implements CsvSource {
    /** Files that the queries of a server can have open together. */
    static final int OPEN_MAX = 128;

    static final int URL_MAX = 8_192;
    private static final int BUFFER_BYTES = 256 << 10;

    /** The memory for each byte of a record: the parser's buffer, which doubles, and the fields. */
    private static final int RECORD_FACTOR = 6;

    private final List<Path> folders;
    private final AllowedLocations allowed;
    private final AllowedHosts hosts;
    private final FairShare open = new FairShare(OPEN_MAX, OPEN_MAX / 2);

    /**
     * @param hosts see {@link AllowedHosts}
     */
    public CsvFiles(List<Path> folders, List<String> hosts) {
        this.folders = List.copyOf(folders);
        this.allowed = AllowedLocations.folders("csv-directories", folders);
        this.hosts = new AllowedHosts("csv-hosts", hosts);
    }

    @Override
    public Records open(String url, char delimiter, ResourceAccount account) {
        OpenFile file = begin(url, account);
        file.parse(delimiter);
        return file;
    }

    @Override
    public InputStream bytes(String url, ResourceAccount account) {
        OpenFile file = begin(url, account);
        return new FilterInputStream(file.bytes) {
            @Override
            public void close() {
                file.close();
            }
        };
    }

    private OpenFile begin(String url, ResourceAccount account) {
        URI uri = parse(url);
        var file = new OpenFile(uri, account);
        try {
            file.begin();
            return file;
        } catch (IOException e) {
            file.close();
            throw failed(uri, e);
        } catch (RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static URI parse(String url) {
        try {
            if (url.length() <= URL_MAX) {
                var uri = new URI(url.replace(" ", "%20"));
                if (!uri.isOpaque()
                        && Stream.of("file", "http", "https")
                                .anyMatch(each -> each.equals(uri.getScheme()))) {
                    return uri;
                }
            }
        } catch (URISyntaxException _) {
            // The message of the exception would quote the URL, which can be signed.
        }
        throw CypherError.EXTERNAL_RESOURCE_FAILED.of(
                "LOAD CSV needs a URL that begins with file:///, http:// or https://.");
    }

    /** The path is one inside of an allowed directory, or else relative to one, as in Neo4j. */
    private InputStream local(URI uri) throws IOException {
        if (folders.isEmpty()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "LOAD CSV is not allowed to read files. The server's operator can allow directories with the setting csv-directories.");
        }
        // On Windows, this also turns /C:/a.csv into an absolute path.
        Path inner = Platform.path(uri.getPath().replaceFirst("^/+", "")).orElse(null);
        if (uri.getRawAuthority() == null && inner != null) {
            for (Path folder : folders) {
                for (Path path :
                        List.of(folder.resolve("/").resolve(inner), folder.resolve(inner))) {
                    Path real =
                            allowed.hasAllowedRoot(path) && Files.isRegularFile(path)
                                    ? allowed.real(path).orElse(null)
                                    : null;
                    if (real != null) {
                        return Files.newInputStream(real, LinkOption.NOFOLLOW_LINKS);
                    }
                }
            }
        }
        // Both cases get one answer, so that a caller learns nothing about other directories.
        throw new IOException(
                "file not found in the directories allowed by the setting csv-directories");
    }

    /** The message omits the user and the query of the URL, which can have secrets. */
    private static RuntimeException failed(URI uri, Exception cause) {
        return CypherError.EXTERNAL_RESOURCE_FAILED.of(
                "LOAD CSV cannot read %s://%s%s%.200s: %s"
                        .formatted(
                                uri.getScheme(),
                                Objects.requireNonNullElse(uri.getHost(), ""),
                                uri.getPort() < 0 ? "" : ":" + uri.getPort(),
                                uri.getPath(),
                                cause.getMessage()));
    }

    /** One file of one query. */
    private final class OpenFile implements Records {
        private final URI uri;
        private final ResourceAccount account;
        private InputStream bytes = InputStream.nullInputStream();
        private Iterator<List<@Nullable String>> records = Collections.emptyIterator();
        private long reserved;
        private long recordBytes;
        private boolean isCounted;
        private boolean isClosed;

        OpenFile(URI uri, ResourceAccount account) {
            this.uri = uri;
            this.account = account;
        }

        void begin() throws IOException {
            open.take(account.owner(), 1)
                    .ifPresent(refusal -> {
                        throw HedgerowException.of(
                                Failure.OVERLOADED,
                                "Too many CSV files are open: queries share a limit of %d for %s. Try again later."
                                        .formatted(refusal.limit(), refusal.whose()));
                    });
            isCounted = true;
            count(0);
            bytes =
                    uri.getScheme().equals("file")
                            ? local(uri)
                            : Download.open(uri, hosts, account);
            if (uri.getPath().endsWith(".gz")) {
                bytes =
                        new GZIPInputStream(bytes) {
                            @Override
                            public int read(byte[] buffer, int offset, int length)
                                    throws IOException {
                                int count = super.read(buffer, offset, length);
                                if (count < 0) {
                                    // The JDK ignores a failure between two members, so this read
                                    // repeats it.
                                    var _ = in.read();
                                }
                                return count;
                            }
                        };
            }
        }

        void parse(char delimiter) {
            records =
                    Csv.fields(
                            new FilterInputStream(bytes) {
                                @Override
                                public int read(byte[] buffer, int offset, int length)
                                        throws IOException {
                                    int read = super.read(buffer, offset, length);
                                    count(Math.max(0, read));
                                    return read;
                                }
                            },
                            delimiter);
        }

        private void count(int read) {
            account.checkpoint();
            recordBytes += read;
            long needed =
                    BUFFER_BYTES + RECORD_FACTOR * Math.min(recordBytes, Csv.MAX_RECORD_CHARACTERS);
            if (needed > reserved) {
                account.reserve(needed - reserved);
                reserved = needed;
            }
        }

        @Override
        public @Nullable List<@Nullable String> next() {
            try {
                recordBytes = 0;
                if (!isClosed && records.hasNext()) {
                    return records.next();
                }
                close();
                return null;
            } catch (UncheckedIOException e) {
                throw failed(uri, Objects.requireNonNull(e.getCause()));
            } catch (HedgerowException e) {
                throw e.failure() == Failure.ROWS_INVALID ? failed(uri, e) : e;
            }
        }

        @Override
        public void close() {
            if (isClosed) {
                return;
            }
            isClosed = true;
            open.give(account.owner(), isCounted ? 1 : 0);
            account.release(reserved);
            records = Collections.emptyIterator();
            try {
                bytes.close();
            } catch (IOException _) {
                // Nothing was written, so nothing is lost.
            }
        }
    }
}
