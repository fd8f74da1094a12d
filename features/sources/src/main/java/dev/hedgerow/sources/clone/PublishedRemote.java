package dev.hedgerow.sources.clone;

import dev.hedgerow.exports.ExportReader;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.exports.Manifest.LogFile;
import dev.hedgerow.exports.Manifest.Publication;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.State;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * An origin that is a publication or an export, in a directory, a bucket or on a web server. It
 * never lists files.
 */
final class PublishedRemote implements Remote {
    private static final int ATTEMPTS = 3;

    /** What a log file can expand to. */
    private static final long LOG_BYTES_MAX = 1L << 30;

    /** Opens the files beside a manifest. */
    interface Folder {
        InputStream open(String name) throws IOException;
    }

    private final Folder folder;
    private final Downloads downloads;
    private final Manifest manifest;
    private final List<LogFile> log;
    private CommitTimestamp position = CommitTimestamp.ZERO;
    private Iterator<LogFile> unread = Collections.emptyIterator();
    private InputStream lines = InputStream.nullInputStream();

    /** What has been read from {@link #lines} and is in no line yet. */
    private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16).limit(0);

    private boolean hasPosition;
    private long expanded;

    PublishedRemote(Folder folder, Downloads downloads) {
        this.folder = folder;
        this.downloads = downloads;
        try (InputStream json = folder.open(Manifest.FILE)) {
            manifest = Manifest.parse(downloads.read(json));
        } catch (IOException e) {
            throw Downloads.unreachable(e);
        }
        log = manifest.publication().map(Publication::log).orElse(List.of());
        for (int i = 1; i < log.size(); i++) {
            if (!log.get(i).after().equals(log.get(i - 1).upTo())) {
                throw Untrusted.damaged("its log has a gap");
            }
        }
    }

    private static CommitTimestamp commit(String id) {
        return new Untrusted(id).commit();
    }

    /** When a scheduled publisher has promised its next manifest. */
    Optional<Instant> renewBy() {
        return manifest.publication().flatMap(Publication::renewBy);
    }

    @Override
    public State state() {
        Optional<Publication> published = manifest.publication();
        return new State(
                manifest.graph(),
                new Untrusted(manifest.graphId()).text(100),
                manifest.epoch(),
                commit(published.map(Publication::head).orElse(manifest.commit())),
                published.filter(Publication::isRelease).isPresent(),
                Optional.empty(),
                new Untrusted(published.map(Publication::id).orElse("")).text(100),
                published.map(Publication::sequence).orElse(0L));
    }

    @Override
    public Way seek(Clone.Checkpoint from) {
        if (seek(from.commit())) {
            return Way.LOG;
        }
        // One publication has one history, even where its log does not show that.
        return !from.publication().isEmpty() && from.publication().equals(state().publication())
                ? Way.SNAPSHOT
                : Way.DIVERGED;
    }

    private boolean seek(CommitTimestamp commit) {
        close();
        position = commit;
        List<LogFile> rest =
                log.stream().filter(each -> commit(each.upTo()).isAfter(commit)).toList();
        unread = rest.iterator();
        hasPosition = rest.isEmpty() || commit(rest.getFirst().after()).equals(commit);
        return rest.isEmpty()
                ? commit.equals(state().head())
                : !commit(rest.getFirst().after()).isAfter(commit);
    }

    @Override
    public List<Delta> nextPage() {
        try {
            while (true) {
                byte[] line = line();
                if (line.length > 0) {
                    List<Delta> page = Delta.page(Untrusted.parse(line));
                    hasPosition |= page.stream().anyMatch(each -> each.commit().equals(position));
                    List<Delta> later =
                            page.stream().filter(each -> each.commit().isAfter(position)).toList();
                    if (!later.isEmpty() && !hasPosition) {
                        throw HedgerowException.of(Failure.COMMIT_NOT_FOUND);
                    }
                    if (!later.isEmpty()) {
                        return later;
                    }
                } else if (unread.hasNext()) {
                    close();
                    Manifest.File file = unread.next().file();
                    Path copy = download("", file);
                    file.verify(copy);
                    // If the header is invalid, close() still finds the file.
                    lines = Files.newInputStream(copy);
                    lines = new GZIPInputStream(lines);
                } else {
                    return List.of();
                }
            }
        } catch (IOException e) {
            throw Downloads.unreachable(e);
        }
    }

    /** The next line of the open file, with its line end; empty at the end. */
    private byte[] line() throws IOException {
        var line = new ByteArrayOutputStream();
        boolean isComplete = false;
        while (!isComplete && (buffer.hasRemaining() || refill())) {
            int start = buffer.position();
            while (!isComplete && buffer.hasRemaining()) {
                isComplete = buffer.get() == '\n';
            }
            line.write(buffer.array(), start, buffer.position() - start);
            downloads.reserve(line.size());
        }
        return line.toByteArray();
    }

    /** Returns false at the end of the open file. */
    private boolean refill() throws IOException {
        int count = lines.readNBytes(buffer.array(), 0, buffer.capacity());
        buffer.position(0).limit(count);
        expanded += count;
        if (expanded > LOG_BYTES_MAX) {
            throw Untrusted.damaged("a log file expands to more than 1 GiB");
        }
        return count > 0;
    }

    /** A cut connection repeats only its own file. */
    private Path download(String prefix, Manifest.File file) {
        for (int attempt = 1; ; attempt++) {
            try (InputStream content = folder.open(prefix + file.name())) {
                return downloads.save(content, file.bytes());
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw Downloads.unreachable(e);
                }
            }
        }
    }

    @Override
    public ExportReader snapshot(int depth) {
        if (!seek(commit(manifest.commit()))) {
            throw Untrusted.damaged("its log does not continue its snapshot");
        }
        return new ExportReader(
                manifest,
                file -> download(manifest.publication().map(Publication::folder).orElse(""), file));
    }

    @Override
    public void close() {
        try {
            lines.close();
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "Cannot close a change log file downloaded from the origin");
        }
        lines = InputStream.nullInputStream();
        buffer.limit(0);
        expanded = 0;
    }
}
