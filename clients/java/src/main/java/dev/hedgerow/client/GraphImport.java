package dev.hedgerow.client;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Import;
import dev.hedgerow.api.ImportEndpoints;
import dev.hedgerow.api.ImportEndpoints.LoadImportRequest;
import dev.hedgerow.api.ImportEndpoints.OfImport;
import dev.hedgerow.api.ImportEndpoints.ProposeImportRequest;
import dev.hedgerow.api.ImportEndpoints.SendImportFileRequest;
import dev.hedgerow.api.Operation;
import dev.hedgerow.client.http.LongRunningCall;
import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * An import of files, which the server reads. Closing it cancels the work, and deletes the files
 * there.
 *
 * <p>Only the server that has received the files knows the import. If a request reaches another
 * one, after a failover or because a new graph was placed in another cell, the files are sent
 * again. If one has changed since the proposal, the request fails, because the user has not seen
 * its rows.
 */
public final class GraphImport implements AutoCloseable {
    private static final int ATTEMPTS = 3;

    private final Transport transport;
    private final String id;
    private final List<Upload> files;
    private final Listener listener;

    /**
     * Each graph that the requests have named, so that they reach its cell. The last is the current
     * one.
     */
    private final SequencedSet<Optional<String>> routes = new LinkedHashSet<>();

    private Optional<Import.ImportChoices> choices = Optional.empty();

    /** The checksum of each file as it was last sent. */
    private final Map<Upload, Long> checksums = new HashMap<>();

    /** The same for the proposal that the caller has seen. */
    private Map<Upload, Long> proposed = Map.of();

    /**
     * A file to send.
     *
     * @param name by which the choices know it
     * @param path see {@link SendImportFileRequest}
     */
    public record Upload(Path content, String name, Optional<String> path) {}

    /** Receives the progress of an import. */
    public interface Listener extends Load.Listener {
        /** Receives the progress of a proposal, in bytes. Its unit says what is read. */
        void proposing(Operation.Progress progress);
    }

    GraphImport(Transport transport, String id, List<Upload> files, Listener listener) {
        this.transport = transport;
        this.id = id;
        this.files = List.copyOf(files);
        this.listener = listener;
    }

    /**
     * Sends the files, and lets the server read them. It writes nothing.
     *
     * @param result a record with the fields of the proposal that the caller needs
     */
    public <P> P propose(Import.ImportChoices chosen, Class<P> result) {
        choices = Optional.of(chosen);
        routes.addLast(chosen.graph());
        send();
        P made = persistently(() -> proposal(result), this::send);
        proposed = Map.copyOf(checksums);
        return made;
    }

    private <P> P proposal(Class<P> result) {
        var request = new ProposeImportRequest(id, routes.getLast(), choices.orElseThrow());
        return LongRunningCall.await(
                transport,
                transport.request(ImportEndpoints.PROPOSE_IMPORT, request),
                result,
                listener::proposing);
    }

    private void send() {
        long total = files.stream().mapToLong(file -> file.content().toFile().length()).sum();
        long sent = 0;
        for (Upload file : files) {
            long before = sent;
            long size = file.content().toFile().length();
            var request = new SendImportFileRequest(id, file.name(), file.path(), routes.getLast());
            var checksum = new AtomicReference<>(new CRC32C());
            HttpRequest.BodyPublisher body =
                    BodyPublishers.ofInputStream(() -> {
                        // a repeated request reads the file again
                        var fresh = new CRC32C();
                        checksum.set(fresh);
                        return new Load.CountedStream(
                                new CheckedInputStream(open(file.content()), fresh),
                                bytes -> listener.sent(before + bytes, total));
                    });
            var _ =
                    transport.write(
                            transport
                                    .request(ImportEndpoints.SEND_IMPORT_FILE, request)
                                    .header("Content-Type", Endpoint.BYTES)
                                    .PUT(
                                            size == 0
                                                    ? body
                                                    : BodyPublishers.fromPublisher(body, size)),
                            Import.ImportFile.class);
            checksums.put(file, Objects.requireNonNull(checksum.get()).getValue());
            sent += size;
        }
    }

    private static InputStream open(Path file) {
        try {
            return Files.newInputStream(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Repeats a call for which the server lacks the files. */
    private static <T> T persistently(Supplier<T> call, Runnable restore) {
        for (int attempt = 1; ; attempt++) {
            try {
                if (attempt > 1) {
                    restore.run();
                }
                return call.get();
            } catch (ClientException e) {
                if (attempt == ATTEMPTS || !e.failure().equals(Optional.of(Failure.NOT_FOUND))) {
                    throw e;
                }
            }
        }
    }

    private void proposeAgain() {
        send();
        for (Upload file : files) {
            if (!Objects.equals(proposed.get(file), checksums.get(file))) {
                throw ClientException.local(
                        Failure.WRONG_STATE,
                        "%s has changed since the proposal of a schema for it, and the server no longer has the uploaded file: start the import again"
                                .formatted(file.content()));
            }
        }
        var _ = proposal(Object.class);
    }

    /** Opens the rows that the proposal has skipped, as CSV. The caller closes the stream. */
    public InputStream skipped() {
        return persistently(
                () ->
                        transport.stream(
                                        transport.request(
                                                ImportEndpoints.SKIPPED_IMPORT_ROWS,
                                                new OfImport(id, routes.getLast())))
                                .body(),
                this::proposeAgain);
    }

    /**
     * Loads the rows of the proposal, or previews that. After a failure with {@link
     * ClientException#conflicts}, call it again with a policy or with resolutions.
     */
    public Import.LoadedImport load(Import.LoadImport load) {
        if (load.on().isPresent()) {
            routes.addLast(Optional.of(load.graph()));
        }
        var request = new LoadImportRequest(id, routes.getLast(), load);
        return persistently(
                () ->
                        LongRunningCall.await(
                                transport,
                                transport.request(ImportEndpoints.LOAD_IMPORT, request),
                                Import.LoadedImport.class,
                                listener::working),
                this::proposeAgain);
    }

    @Override
    public void close() {
        for (Optional<String> graph : routes) {
            try {
                var _ = transport.call(ImportEndpoints.END_IMPORT, new OfImport(id, graph));
            } catch (ClientException _) {
                // the graph can be committed already, and the server deletes idle imports by itself
            }
        }
    }
}
