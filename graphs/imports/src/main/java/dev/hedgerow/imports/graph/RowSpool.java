package dev.hedgerow.imports.graph;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.imports.ConvertedBytes;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The nodes or the relationships of an open graph in a temporary file, between a proposal and its
 * load. A record is {@code [length][file][line][ids][names][properties]}: the entity's id and those
 * of its ends, its labels or its type, and its properties in their stored form.
 */
final class RowSpool implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int UUID_BYTES = 16;

    /** The memory of properties, beside their stored form. */
    private static final int PROPERTIES_BYTES = 32;

    private final Path path;
    private final boolean isOfNodes;
    private final OutputStream out;

    RowSpool(Path path, boolean isOfNodes) throws IOException {
        this.path = path;
        this.isOfNodes = isOfNodes;
        out = new BufferedOutputStream(ConvertedBytes.create(path), BUFFER_BYTES);
    }

    /**
     * @param names of at most 255 bytes each
     */
    void add(int file, long line, List<UUID> ids, List<String> names, byte[] properties)
            throws IOException {
        int room = 2 * Integer.BYTES + Long.BYTES + UUID_BYTES * ids.size() + 1;
        for (String name : names) {
            room += 1 + 3 * name.length();
        }
        var head = ByteBuffer.allocate(room).putInt(0).putInt(file).putLong(line);
        for (UUID id : ids) {
            head.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        }
        head.put((byte) names.size());
        for (String name : names) {
            byte[] utf8 = name.getBytes(UTF_8);
            head.put((byte) utf8.length).put(utf8);
        }
        head.putInt(0, head.position() - Integer.BYTES + properties.length);
        out.write(head.array(), 0, head.position());
        out.write(properties);
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    /** Opens the rows for a load, after {@link #close}. */
    Supplier<RowSource> rows(List<String> files) {
        return () -> new Source(path, isOfNodes, files);
    }

    private static final class Source extends BatchSource {
        private final Path path;
        private final boolean isOfNodes;
        private final List<String> files;
        private final long bytes;
        private final long[] lines = new long[RowBatch.ROWS];
        private @Nullable DataInputStream in;
        private @Nullable ByteBuffer peeked;
        private long read;

        Source(Path path, boolean isOfNodes, List<String> files) {
            this.path = path;
            this.isOfNodes = isOfNodes;
            this.files = files;
            bytes = path.toFile().length();
        }

        @Override
        public String name() {
            return isOfNodes ? "nodes" : "relationships";
        }

        private @Nullable ByteBuffer peek() {
            if (peeked == null && read < bytes) {
                try {
                    in =
                            in == null
                                    ? new DataInputStream(
                                            new BufferedInputStream(
                                                    Files.newInputStream(path), BUFFER_BYTES))
                                    : in;
                    var record = new byte[in.readInt()];
                    in.readFully(record);
                    read += Integer.BYTES + record.length;
                    peeked = ByteBuffer.wrap(record);
                } catch (IOException e) {
                    throw failed(e);
                }
            }
            return peeked;
        }

        @Override
        public Optional<Part> nextPart() {
            ByteBuffer next = peek();
            if (next == null) {
                return Optional.empty();
            }
            int file = next.getInt(0);
            long end = read + RowBatch.BYTES;
            var id = new RawVector("id");
            var names = new RawVector(isOfNodes ? "labels" : "type");
            var properties = new RawVector("properties");
            List<RawVector> from = isOfNodes ? List.of() : List.of(new RawVector("from"));
            List<RawVector> to = isOfNodes ? List.of() : List.of(new RawVector("to"));
            for (;
                    next != null
                            && next.getInt(0) == file
                            && id.size() < lines.length
                            && (read < end || id.size() == 0);
                    next = peek()) {
                lines[id.size()] = next.position(Integer.BYTES).getLong();
                id.add(uuid(next));
                if (!isOfNodes) {
                    from.getFirst().add(uuid(next));
                    to.getFirst().add(uuid(next));
                }
                List<String> all = names(next);
                names.add(isOfNodes ? all : all.getFirst());
                int length = next.remaining();
                properties.addObject(properties(bytes(next, length)), PROPERTIES_BYTES + length);
                peeked = null;
            }
            return Optional.of(
                    new RowBatch(
                            files.get(file),
                            Arrays.copyOf(lines, id.size()),
                            isOfNodes ? OpenRow.NODE : OpenRow.RELATIONSHIP,
                            new TreeMap<>(
                                    Map.of(
                                            id.name(),
                                            id,
                                            names.name(),
                                            names,
                                            properties.name(),
                                            properties)),
                            Optional.empty(),
                            from,
                            to));
        }

        private static byte[] bytes(ByteBuffer record, int length) {
            var bytes = new byte[length];
            record.get(bytes);
            return bytes;
        }

        private static UUID uuid(ByteBuffer record) {
            return new UUID(record.getLong(), record.getLong());
        }

        private static List<String> names(ByteBuffer record) {
            var names = new ArrayList<String>();
            for (int left = record.get(); left > 0; left--) {
                int length = Byte.toUnsignedInt(record.get());
                names.add(new String(bytes(record, length), UTF_8));
            }
            return names;
        }

        @Override
        public long bytesRead() {
            return read;
        }

        @Override
        public OptionalLong bytesTotal() {
            return OptionalLong.of(bytes);
        }

        @Override
        public void close() {
            try {
                if (in != null) {
                    in.close();
                }
            } catch (IOException e) {
                throw failed(e);
            }
        }

        private static HedgerowException failed(IOException e) {
            return HedgerowException.ofFile(
                    e, "Cannot read the import's temporary file of converted rows");
        }
    }

    /** The properties with this stored form; no bytes are none. */
    static OpenValues.ByName properties(byte[] encoded) {
        return encoded.length == 0 ? OpenValues.ByName.EMPTY : new OpenValues.Encoded(encoded);
    }
}
