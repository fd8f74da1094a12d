package dev.hedgerow.console;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** The page of the console and its files. A file is read once, and stays in memory. */
public final class ConsoleFiles {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]+\\.([a-z0-9]+)");
    private static final Map<String, String> TYPES =
            Map.of(
                    "js", "text/javascript; charset=utf-8",
                    "css", "text/css; charset=utf-8",
                    "csv", "text/csv; charset=utf-8",
                    "pg", "text/plain; charset=utf-8",
                    "woff2", "font/woff2");

    /** Files with a fixed name. They name all others. */
    private static final List<String> ENTRIES =
            List.of("main.js", "main.css", "theme.js", "layout.js", "events.js");

    private static final int VERSION_DIGITS = 16;

    private final Map<String, ConsoleFile> files = new ConcurrentHashMap<>();
    private final String version = hash();
    private final String page =
            new String(bytes("page.html").orElseThrow(), StandardCharsets.UTF_8)
                    .replace("{version}", version);

    /**
     * A file for browsers.
     *
     * @param compressed with gzip; empty for fonts, which are compressed already
     */
    public record ConsoleFile(String type, byte[] content, Optional<byte[]> compressed) {}

    /**
     * The page of every view.
     *
     * @param nonce with which the policy of the response accepts the styles of the editor
     */
    public String page(String nonce) {
        return page.replace("{nonce}", nonce);
    }

    /**
     * A file of the page.
     *
     * @param of the version that the page names; an older page gets nothing, and loads again
     */
    public Optional<ConsoleFile> file(String of, String name) {
        if (!of.equals(version)) {
            return Optional.empty();
        }
        Optional<ConsoleFile> known = Optional.ofNullable(files.get(name));
        if (known.isPresent()) {
            return known;
        }
        Optional<ConsoleFile> found = read(name);
        found.ifPresent(file -> files.put(name, file));
        return found;
    }

    private static Optional<ConsoleFile> read(String name) {
        var parts = NAME.matcher(name);
        String type = parts.matches() ? TYPES.getOrDefault(parts.group(1), "") : "";
        if (type.isEmpty()) {
            return Optional.empty();
        }
        return bytes("files/" + name)
                .map(content ->
                        new ConsoleFile(
                                type,
                                content,
                                type.startsWith("text/")
                                        ? Optional.of(compressed(content))
                                        : Optional.empty()));
    }

    private static Optional<byte[]> bytes(String name) {
        try (InputStream stream = ConsoleFiles.class.getResourceAsStream(name)) {
            return stream == null ? Optional.empty() : Optional.of(stream.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash() {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            ENTRIES.forEach(name -> digest.update(bytes("files/" + name).orElseThrow()));
            return HexFormat.of().formatHex(digest.digest()).substring(0, VERSION_DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    private static byte[] compressed(byte[] content) {
        var bytes = new ByteArrayOutputStream(content.length / 3);
        try (var zip = new GZIPOutputStream(bytes)) {
            zip.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
