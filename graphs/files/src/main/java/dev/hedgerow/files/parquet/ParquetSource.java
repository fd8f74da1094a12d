package dev.hedgerow.files.parquet;

import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.Times;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a Parquet file on the caller's thread; see {@link Parquet}. */
// Thrift calls every field nullable; a missing one is reported as damage
@SuppressWarnings("NullAway")
public final class ParquetSource extends BatchSource {
    /** The length of the footer, and the magic number. */
    private static final int TAIL_BYTES = 8;

    /** The heap that a byte of the footer can take once it is decoded. */
    private static final int FOOTER_FACTOR = 24;

    private final String file;
    private final ResourceAccount memory;
    private final FileChannel channel;
    private final long bytes;
    private final FileMetaData footer;
    private final Field schema;
    private final MessageType physical;
    private final Iterator<RowGroup> groups;
    private final Map<ColumnDescriptor, ColumnPages> columns = new LinkedHashMap<>();
    private final RowAssembler assembler;
    private @Nullable RecordReader<RowAssembler> records;
    private long footerBytes;
    private long leftInGroup;
    private long number;

    /**
     * @param file the name that the user knows
     */
    public ParquetSource(Path path, String file, ResourceAccount memory, Times times) {
        this.file = file;
        this.memory = memory;
        try {
            channel = FileChannel.open(path);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot read " + file);
        }
        try {
            bytes = channel.size();
            footer = readFooter();
            schema = Field.root(footer.getSchema(), times);
            physical =
                    new MessageType(
                            "row", schema.children().stream().map(Field::physical).toList());
            groups = footer.getRow_groups().iterator();
            assembler = new RowAssembler(schema);
        } catch (IOException | RuntimeException e) {
            close();
            throw failed(e);
        }
    }

    private FileMetaData readFooter() throws IOException {
        long end = Math.max(0, channel.size() - TAIL_BYTES);
        byte[] tail = new FileBytes(channel, end).readNBytes(TAIL_BYTES);
        String text = new String(tail, StandardCharsets.ISO_8859_1);
        if (tail.length < TAIL_BYTES || !text.endsWith("PAR1")) {
            throw new IOException(
                    text.endsWith("PARE")
                            ? "it is encrypted"
                            : "it is truncated, or has another format");
        }
        int length = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN).getInt();
        if (length <= 0 || length > end) {
            throw new IOException("its footer is damaged");
        }
        memory.reserve((long) FOOTER_FACTOR * length);
        footerBytes = (long) FOOTER_FACTOR * length;
        FileMetaData read = new FileBytes(channel, end - length).next(new FileMetaData());
        if (read.isSetEncryption_algorithm()) {
            throw new IOException("it is encrypted");
        }
        return read;
    }

    List<String> columnNames() {
        return schema.children().stream().map(Field::name).toList();
    }

    /** See {@link Parquet#declaredTypes}. */
    public Map<String, String> declaredTypes() {
        var types = new LinkedHashMap<String, String>();
        try {
            for (Field column : schema.children()) {
                if (!column.isRepeated()) {
                    ParquetValue.declaredType(column)
                            .ifPresent(type -> types.put(column.name(), type));
                }
            }
        } catch (RuntimeException e) {
            throw failed(e);
        }
        return types;
    }

    /**
     * The decoders fail on damaged data in many ways, and only our own messages explain anything.
     */
    private HedgerowException failed(Exception cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof HedgerowException limit) {
                return HedgerowException.causedBy(
                        limit,
                        limit.failure(),
                        "Cannot read %s: %s".formatted(file, limit.getMessage()));
            }
        }
        boolean explains =
                cause instanceof IOException
                        || cause instanceof UncheckedIOException
                        || cause.getClass() == IllegalArgumentException.class;
        String problem =
                explains && cause.getMessage() != null ? cause.getMessage() : "it is damaged";
        String place = number == 0 ? "" : " after row %,d".formatted(number);
        return HedgerowException.causedBy(
                cause,
                Failure.ROWS_INVALID,
                "Cannot read %s as a Parquet file%s: %s".formatted(file, place, problem));
    }

    @Override
    public String name() {
        return file;
    }

    @Override
    public Optional<Part> nextPart() {
        long first = number + 1;
        try {
            while (!assembler.isFull() && (leftInGroup > 0 || groups.hasNext())) {
                if (leftInGroup <= 0) {
                    open(groups.next());
                } else {
                    var _ = Objects.requireNonNull(records).read();
                    leftInGroup--;
                    number++;
                }
            }
        } catch (RuntimeException e) {
            throw failed(e);
        }
        if (number < first) {
            return Optional.empty();
        }
        var values = new LinkedHashMap<String, RawVector>();
        assembler.take().forEach(vector -> values.put(vector.name(), vector));
        long[] rows = LongStream.rangeClosed(first, number).toArray();
        return Optional.of(
                new RowBatch(
                        file,
                        rows,
                        JsonObjects.TYPE,
                        values,
                        Optional.empty(),
                        List.of(),
                        List.of()));
    }

    private void open(RowGroup group) {
        releaseColumns();
        leftInGroup = group.getNum_rows();
        if (leftInGroup <= 0) {
            return;
        }
        List<ColumnDescriptor> leaves = physical.getColumns();
        for (int i = 0; i < leaves.size(); i++) {
            ColumnChunk chunk = group.getColumns().get(i);
            if (chunk.isSetFile_path() && !chunk.getFile_path().isEmpty()) {
                throw new IllegalArgumentException(
                        "its data is in other files, which is not supported: use the Parquet files that contain the data");
            }
            boolean isFlat = leaves.get(i).getMaxRepetitionLevel() == 0;
            long values = chunk.getMeta_data().getNum_values();
            if (isFlat ? values != leftInGroup : values < leftInGroup) {
                throw new IllegalArgumentException("its columns have different numbers of rows");
            }
            columns.put(
                    leaves.get(i),
                    new ColumnPages(channel, chunk.getMeta_data(), leaves.get(i), memory));
        }
        var pages =
                new PageReadStore() {
                    @Override
                    public PageReader getPageReader(ColumnDescriptor column) {
                        return Objects.requireNonNull(columns.get(column));
                    }

                    @Override
                    public long getRowCount() {
                        return group.getNum_rows();
                    }
                };
        records =
                new ColumnIOFactory(footer.getCreated_by())
                        .getColumnIO(physical)
                        .getRecordReader(pages, assembler);
    }

    private void releaseColumns() {
        records = null;
        columns.values().forEach(ColumnPages::close);
        columns.clear();
    }

    @Override
    public long bytesRead() {
        return footer.getNum_rows() <= number
                ? bytes
                : (long) ((double) bytes * number / footer.getNum_rows());
    }

    @Override
    public OptionalLong bytesTotal() {
        return OptionalLong.of(bytes);
    }

    @Override
    public void close() {
        releaseColumns();
        memory.release(footerBytes);
        footerBytes = 0;
        try {
            channel.close();
        } catch (IOException e) {
            throw failed(e);
        }
    }
}
