package dev.hedgerow.archives;

import dev.hedgerow.egress.ArchiveKeys;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.egress.Location;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The objects in one directory of the archive location. They are compressed, then encrypted if the
 * server has keys, and read back before they count as written.
 */
record ArchiveFiles(ArchiveKeys keys, String directory, Location location) {
    /** Has an empty object {@code ID-WRITER} for each key that has written to the location. */
    private static final String KEYS = "keys";

    private static final int BYTES_MAX = 64 << 20;

    ArchiveFiles(Egress.Archive archive, String directory) {
        this(archive.keys(), directory, archive.open(directory));
    }

    /**
     * Keeps a server that has lost its key file, or has the wrong one, from writing plaintext or
     * objects that no other server reads. Returns the ids of the keys that have written.
     *
     * @throws HedgerowException WRONG_STATE if there are some, and the server has none of them
     */
    static Set<String> requireKey(Egress.Archive archive) {
        var markers = new ArchiveFiles(archive, KEYS);

        Set<String> used =
                markers.names().stream()
                        .map(ArchiveKeys::keyOf)
                        .flatMap(Optional::stream)
                        .collect(Collectors.toCollection(TreeSet::new));
        if (!used.isEmpty() && Collections.disjoint(used, archive.keys().ids())) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    ("The archive is encrypted, and this server has none of its keys (%s): restart it with"
                                    + " the right archive-key-file. Only if the keys are lost on all servers, delete %s; a"
                                    + " server without a key then writes plaintext")
                            .formatted(String.join(", ", used), markers.location));
        }
        return used;
    }

    /**
     * {@link #requireKey}, and records the current key.
     *
     * @param writer keeps concurrent writers from writing the same object
     */
    static void beginWrite(Egress.Archive archive, String writer) {
        Set<String> used = requireKey(archive);
        archive.keys()
                .current()
                .filter(id -> !used.contains(id))
                .ifPresent(id -> archive.open(KEYS).write(id + "-" + writer, new byte[0]));
    }

    /** A new, mutable set. */
    Set<String> names() {
        return location.list().stream()
                .map(Location.File::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The sizes of the objects by name, in a new, mutable map. */
    Map<String, Long> sizes() {
        var sizes = new TreeMap<String, Long>();
        location.list().forEach(file -> sizes.put(file.name(), file.bytes()));
        return sizes;
    }

    /** Returns the size of the object. */
    long write(String name, byte[] content) {
        var packed = new ByteArrayOutputStream();
        try (var out = new FastGzip(packed)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return writeUncompressed(name, packed.toByteArray());
    }

    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    long writeUncompressed(String name, byte[] content) {
        byte[] object = keys.seal(directory + "/" + name, content);
        location.write(name, object);
        if (!Arrays.equals(object, download(name))) {
            // a later backup would take it for a chunk that it need not upload
            location.delete(name);
            throw damaged(name);
        }
        return object.length;
    }

    /**
     * @throws HedgerowException WRONG_STATE without its key; CORRUPT; those of {@link Location}
     */
    byte[] readUncompressed(String name) {
        byte[] object = download(name);
        Optional<String> key = ArchiveKeys.keyOf(object);
        if (keys.reads(key)) {
            return keys.open(directory + "/" + name, object).orElseThrow(() -> damaged(name));
        }
        // the first byte of gzip, or of a manifest
        if (key.isEmpty() && (object.length == 0 || (object[0] != 0x1f && object[0] != '{'))) {
            throw damaged(name);
        }
        throw HedgerowException.of(
                Failure.WRONG_STATE,
                "The object %s/%s %s"
                        .formatted(
                                location,
                                name,
                                key.map(id ->
                                                "is encrypted with the key "
                                                        + id
                                                        + ": add that key to the archive-key-file, and restart")
                                        .orElse(
                                                "is not encrypted. If it was written before encryption was enabled, restart with"
                                                        + " --archive-plaintext")));
    }

    private byte[] download(String name) {
        try (InputStream in = location.read(name)) {
            return in.readNBytes(BYTES_MAX);
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.UNAVAILABLE,
                    "The download of %s/%s was interrupted; try again".formatted(location, name));
        }
    }

    byte[] read(String name, String sha256) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(readUncompressed(name)))) {
            byte[] content = in.readNBytes(BYTES_MAX);
            if (!sha256(content).equals(sha256)) {
                throw damaged(name);
            }
            return content;
        } catch (IOException _) {
            throw damaged(name);
        }
    }

    HedgerowException damaged(String name) {
        return HedgerowException.of(
                Failure.CORRUPT,
                ("The object %s/%s is damaged or missing: put an earlier version of it back, or"
                                + " restore another backup")
                        .formatted(location, name));
    }

    static String sha256(byte[] content) {
        return HexFormat.of().formatHex(Digests.sha256().digest(content));
    }
}
