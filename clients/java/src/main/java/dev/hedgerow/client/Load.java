package dev.hedgerow.client;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.LoadInGraph;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.client.http.LongRunningCall;
import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Platform;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Files for one load, which is one commit on a branch.
 *
 * @param nodes CSV or Parquet files of nodes, as {@code Airport=airports.csv}, with renamed columns
 *     after a colon
 * @param edges CSV or Parquet files of relationships, as {@code
 *     Route=flights.csv:from=origin,to=destination}
 * @param rows JSONL files, or the directories of Parquet or CSV exports
 * @param message of the commit, may be empty
 * @param idempotencyKey generated when null
 * @param options how rows are read and written
 */
public record Load(
        String branch,
        List<String> nodes,
        List<String> edges,
        List<Path> rows,
        String message,
        @Nullable String idempotencyKey,
        Options options) {
    private static final Pattern COLUMNS =
            Pattern.compile(":(?=(@id|[\\p{L}_][\\p{L}\\p{Nd}_]*|(`[^`]*`){1,64})=)");

    /** Up to the first equals sign that is not in backticks. */
    private static final Pattern TYPE = Pattern.compile("(?:[^`=]++|`[^`]*+`){1,200}+=");

    private static final String BOUNDARY = "hedgerow-7f3c1b9e2d5a4c60";

    public Load {
        nodes = List.copyOf(nodes);
        edges = List.copyOf(edges);
        rows = List.copyOf(rows);
    }

    /** A load with the default options. */
    public Load(
            String branch,
            List<String> nodes,
            List<String> edges,
            List<Path> rows,
            String message,
            @Nullable String idempotencyKey) {
        this(branch, nodes, edges, rows, message, idempotencyKey, Options.NONE);
    }

    /**
     * How rows are read and written.
     *
     * @param mode {@code merge}, {@code replace}, {@code insert} or {@code sync}
     * @param nulls words that mean null in CSV files, besides the empty field
     * @param dryRun whether the server only reports the changes and writes nothing
     * @param timeZone of the times without an offset, such as {@code Europe/Berlin}; else they are
     *     refused
     * @param by in an open graph, the key properties of labels and relationship types, as {@code
     *     Customer=mail}
     */
    public record Options(
            String mode,
            List<String> nulls,
            boolean dryRun,
            Optional<String> timeZone,
            List<String> by) {
        /** The default options: rows are merged, and only the empty field is null. */
        public static final Options NONE = new Options("merge", List.of(), false);

        public Options {
            nulls = List.copyOf(nulls);
            by = List.copyOf(by);
        }

        /** Options without a zone and keys. */
        public Options(String mode, List<String> nulls, boolean dryRun) {
            this(mode, nulls, dryRun, Optional.empty(), List.of());
        }
    }

    /** Receives the progress of a load. */
    public interface Listener {
        /** Reports how many bytes of all files were sent. */
        void sent(long bytes, long total);

        /** Receives the progress of the load. */
        void working(Operation.Progress progress);

        /** Ignores the progress. */
        Listener NONE =
                new Listener() {
                    @Override
                    public void sent(long bytes, long total) {}

                    @Override
                    public void working(Operation.Progress progress) {}
                };
    }

    /** The file of a mapping such as {@code Airport=airports.csv:iata=code}. */
    public static Path fileOf(String mapping) {
        Matcher type = TYPE.matcher(mapping);
        int equals = type.lookingAt() ? type.end() - 1 : -1;
        if (equals < 1 || equals == mapping.length() - 1) {
            throw ClientException.local(
                    Failure.INVALID_REQUEST,
                    "Invalid file mapping '%s': expected Type=FILE.csv".formatted(mapping)
                            + " or Type=FILE.csv:property=column,…");
        }
        String rest = mapping.substring(equals + 1);
        Matcher columns = COLUMNS.matcher(rest);
        return Path.of(columns.find() ? rest.substring(0, columns.start()) : rest);
    }

    WriteResult send(Transport transport, String graph, Listener listener) {
        List<Path> copies = new ArrayList<>();
        try {
            return send(transport, graph, listener, parts(copies));
        } finally {
            copies.forEach(copy -> copy.toFile().delete());
        }
    }

    private WriteResult send(
            Transport transport, String graph, Listener listener, List<Part> parts) {
        long total = parts.stream().mapToLong(Part::size).sum();
        HttpRequest.BodyPublisher body =
                BodyPublishers.ofInputStream(() -> open(parts, sent -> listener.sent(sent, total)));
        // the form has the options
        var target =
                new LoadInGraph(
                        graph,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Optional.empty());
        HttpRequest.Builder request =
                transport
                        .withKey(transport.request(RowEndpoints.LOAD, target), idempotencyKey)
                        .header("Content-Type", "multipart/form-data; boundary=" + BOUNDARY)
                        .POST(BodyPublishers.fromPublisher(body, total));
        return LongRunningCall.await(transport, request, listener::working);
    }

    /**
     * @param copies receives the temporary files with the content of pipes
     */
    private List<Part> parts(List<Path> copies) {
        List<Part> parts = new ArrayList<>();
        parts.add(Part.field("on", branch));
        if (!message.isEmpty()) {
            parts.add(Part.field("message", message));
        }
        parts.add(Part.field("mode", options.mode()));
        if (!options.nulls().isEmpty()) {
            parts.add(Part.field("nulls", String.join(",", options.nulls())));
        }
        options.timeZone().ifPresent(zone -> parts.add(Part.field("timeZone", zone)));
        options.by().forEach(key -> parts.add(Part.field("by", key)));
        if (options.dryRun()) {
            parts.add(Part.field("dryRun", "true"));
        }
        nodes.forEach(mapping -> parts.add(Part.field("node", mapping)));
        edges.forEach(mapping -> parts.add(Part.field("edge", mapping)));
        rows.forEach(
                file -> parts.add(Part.field(isExport(file) ? "export" : "rows", file.toString())));
        List<Path> files = new ArrayList<>();
        nodes.forEach(mapping -> files.add(fileOf(mapping)));
        edges.forEach(mapping -> files.add(fileOf(mapping)));
        rows.stream().filter(each -> !isExport(each)).forEach(files::add);
        rows.stream()
                .filter(Load::isExport)
                .distinct()
                .forEach(folder -> addExport(folder, parts, copies));
        files.stream()
                .distinct()
                .forEach(file -> parts.addAll(Part.file(file.toString(), file, copies)));
        parts.add(Part.text("--" + BOUNDARY + "--\r\n"));
        return parts;
    }

    private static boolean isExport(Path path) {
        return Files.isRegularFile(path.resolve("schema.pg"));
    }

    private static void addExport(Path folder, List<Part> parts, List<Path> copies) {
        try (Stream<Path> all = Files.walk(folder, 3, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : all.sorted().toList()) {
                String name = Platform.withSlashes(folder.relativize(file));
                if (name.matches(
                        "manifest\\.json|schema\\.pg|queries\\.jsonl|(nodes|edges)/.+/part-.+")) {
                    parts.addAll(Part.file(folder + "/" + name, file, copies));
                }
            }
        } catch (IOException e) {
            throw ClientException.local(
                    Failure.INPUT_OUTPUT, "Cannot read the export directory " + folder, e);
        }
    }

    private static InputStream open(List<Part> parts, LongConsumer sent) {
        List<InputStream> streams = new ArrayList<>();
        parts.forEach(part -> streams.add(new LazyStream(part)));
        return new CountedStream(new SequenceInputStream(Collections.enumeration(streams)), sent);
    }

    /** A part of the form: text, or the content of a file. */
    private record Part(byte[] bytes, @Nullable Path file, long size) {
        static Part text(String text) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return new Part(bytes, null, bytes.length);
        }

        static Part field(String name, String value) {
            return text(
                    "--%s\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n"
                            .formatted(BOUNDARY, name, value));
        }

        static List<Part> file(String given, Path file, List<Path> copies) {
            if (Files.isDirectory(file)) {
                throw ClientException.local(
                        Failure.INVALID_REQUEST, "%s is a directory, not a file".formatted(file));
            }
            if (Files.exists(file) && !Files.isReadable(file)) {
                throw ClientException.local(
                        Failure.INPUT_OUTPUT, "Cannot read %s: permission denied".formatted(file));
            }
            String name = given.replace("\"", "%22");
            try {
                Path content = isPlain(file) ? file : copy(file, copies);
                return List.of(
                        text(
                                ("--%s\r\nContent-Disposition: form-data; name=\"file\";"
                                                + " filename=\"%s\"\r\nContent-Type:"
                                                + " application/octet-stream\r\n\r\n")
                                        .formatted(BOUNDARY, name)),
                        new Part(new byte[0], content, Files.size(content)),
                        text("\r\n"));
            } catch (ZipException e) {
                throw ClientException.local(
                        Failure.INPUT_OUTPUT, "%s is not a gzip file".formatted(file), e);
            } catch (IOException e) {
                throw ClientException.local(
                        Failure.NOT_FOUND,
                        "Cannot load %s: the file is missing or unreadable".formatted(file),
                        e);
            }
        }

        private static boolean isPlain(Path file) {
            return Files.isRegularFile(file) && !isCompressed(file);
        }

        private static boolean isCompressed(Path file) {
            return file.toString().endsWith(".gz");
        }

        /**
         * Copies a pipe to a file, because its length is sent first and the request may be
         * repeated. A compressed file is unpacked, and {@code -} is the standard input.
         */
        private static Path copy(Path source, List<Path> copies) throws IOException {
            boolean standard = source.toString().equals("-");
            try (InputStream raw = standard ? System.in : Files.newInputStream(source);
                    InputStream in = isCompressed(source) ? new GZIPInputStream(raw) : raw) {
                Path copy = Files.createTempFile("hedgerow-load-", ".tmp");
                copies.add(copy);
                Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
                return copy;
            }
        }

        InputStream open() throws IOException {
            return file == null
                    ? new ByteArrayInputStream(bytes)
                    : new BufferedInputStream(Files.newInputStream(file), 1 << 16);
        }
    }

    /**
     * Opens the file when its part of the form is sent, so that only one file is open at a time.
     */
    private static final class LazyStream extends InputStream {
        private final Part part;
        private @Nullable InputStream open;

        LazyStream(Part part) {
            this.part = part;
        }

        @Override
        public int read() throws IOException {
            return opened().read();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return opened().read(target, offset, length);
        }

        private InputStream opened() throws IOException {
            InputStream stream = open == null ? part.open() : open;
            open = stream;
            return stream;
        }

        @Override
        public void close() throws IOException {
            if (open != null) {
                open.close();
            }
        }
    }

    static final class CountedStream extends FilterInputStream {
        private final LongConsumer sent;
        private long count;

        CountedStream(InputStream in, LongConsumer sent) {
            super(in);
            this.sent = sent;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int read = super.read(target, offset, length);
            if (read > 0) {
                count += read;
                sent.accept(count);
            }
            return read;
        }
    }
}
