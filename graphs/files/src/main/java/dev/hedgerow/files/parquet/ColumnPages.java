package dev.hedgerow.files.parquet;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.zip.CRC32;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.jspecify.annotations.Nullable;

/**
 * The pages of one column chunk. It holds the dictionary and one data page, and reserves their
 * memory before it allocates it. It reads until it has all values, because old writers declare a
 * wrong size of the chunk.
 */
// Thrift calls every field nullable; a missing one is reported as damage
@SuppressWarnings("NullAway")
final class ColumnPages implements PageReader {
    /** About the bytes of a decoded entry of a dictionary, without its data. */
    private static final int ENTRY_BYTES = 40;

    private final FileBytes file;
    private final ColumnMetaData chunk;
    private final ColumnDescriptor column;
    private final ResourceAccount memory;
    private @Nullable PageHeader peeked;
    private long values;
    private long dictionaryBytes;
    private long pageBytes;

    ColumnPages(
            FileChannel channel,
            ColumnMetaData chunk,
            ColumnDescriptor column,
            ResourceAccount memory) {
        long dictionary = chunk.getDictionary_page_offset();
        long data = chunk.getData_page_offset();
        this.file =
                new FileBytes(
                        channel,
                        dictionary > 0 && (dictionary < data || data == 0) ? dictionary : data);
        this.chunk = chunk;
        this.column = column;
        this.memory = memory;
    }

    @Override
    public long getTotalValueCount() {
        return chunk.getNum_values();
    }

    @Override
    public @Nullable DictionaryPage readDictionaryPage() {
        try {
            PageHeader header = file.next(new PageHeader());
            if (header.getType() != PageType.DICTIONARY_PAGE) {
                peeked = header;
                return null;
            }
            int entries = header.getDictionary_page_header().getNum_values();
            reserve((long) entries * ENTRY_BYTES);
            byte[] plain =
                    PageCodec.decompress(
                            chunk.getCodec(),
                            stored(header),
                            0,
                            header.getUncompressed_page_size());
            release(header.getCompressed_page_size());
            dictionaryBytes = pageBytes;
            pageBytes = 0;
            return new DictionaryPage(BytesInput.from(plain), entries, Encoding.PLAIN);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public @Nullable DataPage readPage() {
        try {
            while (values < chunk.getNum_values()) {
                release(pageBytes);
                PageHeader header = peeked == null ? file.next(new PageHeader()) : peeked;
                peeked = null;
                byte[] stored = stored(header);
                DataPage page =
                        switch (header.getType()) {
                            case DATA_PAGE -> version1(header, stored);
                            case DATA_PAGE_V2 -> version2(header, stored);
                            case INDEX_PAGE -> null;
                            case DICTIONARY_PAGE ->
                                    throw new IOException(
                                            "it has a second dictionary, so the file is damaged");
                        };
                release(stored.length);
                if (page != null && page.getValueCount() > 0) {
                    values += page.getValueCount();
                    return page;
                }
            }
            return null;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** The bytes of a page as they are stored. Also reserves the decompressed ones. */
    private byte[] stored(PageHeader header) throws IOException {
        int packed = header.getCompressed_page_size();
        int plain = header.getUncompressed_page_size();
        reserve(packed < 0 || plain < 0 ? -1 : (long) packed + plain);
        byte[] stored = file.next(header.getCompressed_page_size());
        if (header.isSetCrc()) {
            var crc = new CRC32();
            crc.update(stored);
            if ((int) crc.getValue() != header.getCrc()) {
                throw new IOException(
                        "a page has a wrong checksum, so the file is damaged; copy or export it again");
            }
        }
        return stored;
    }

    private DataPage version1(PageHeader header, byte[] stored) throws IOException {
        DataPageHeader data = header.getData_page_header();
        byte[] plain =
                PageCodec.decompress(
                        chunk.getCodec(), stored, 0, header.getUncompressed_page_size());
        var decoders = new DecoderMemory(plain, this::reserve);
        checkStart(
                decoders.levels(
                        data.getRepetition_level_encoding(),
                        column.getMaxRepetitionLevel(),
                        data.getNum_values()));
        decoders.levels(
                data.getDefinition_level_encoding(),
                column.getMaxDefinitionLevel(),
                data.getNum_values());
        decoders.values(data.getEncoding());
        return new DataPageV1(
                BytesInput.from(plain),
                data.getNum_values(),
                plain.length,
                null,
                Encoding.valueOf(data.getRepetition_level_encoding().name()),
                Encoding.valueOf(data.getDefinition_level_encoding().name()),
                Encoding.valueOf(data.getEncoding().name()));
    }

    private DataPage version2(PageHeader header, byte[] stored) throws IOException {
        DataPageHeaderV2 data = header.getData_page_header_v2();
        int repetitions = data.getRepetition_levels_byte_length();
        int definitions = data.getDefinition_levels_byte_length();
        var levels = new DecoderMemory(stored, this::reserve);
        checkStart(
                levels.runs(
                        repetitions,
                        BytesUtils.getWidthFromMaxInt(column.getMaxRepetitionLevel())));
        levels.runs(definitions, BytesUtils.getWidthFromMaxInt(column.getMaxDefinitionLevel()));
        int offset = repetitions + definitions;
        byte[] plain =
                PageCodec.decompress(
                        data.isIs_compressed() ? chunk.getCodec() : CompressionCodec.UNCOMPRESSED,
                        stored,
                        offset,
                        header.getUncompressed_page_size() - offset);
        new DecoderMemory(plain, this::reserve).values(data.getEncoding());
        return DataPageV2.uncompressed(
                data.getNum_rows(),
                data.getNum_nulls(),
                data.getNum_values(),
                BytesInput.from(Arrays.copyOfRange(stored, 0, repetitions)),
                BytesInput.from(Arrays.copyOfRange(stored, repetitions, offset)),
                Encoding.valueOf(data.getEncoding().name()),
                BytesInput.from(plain),
                null);
    }

    private void checkStart(int repetitionLevel) throws IOException {
        if (values == 0 && repetitionLevel != 0) {
            throw new IOException("it begins in the middle of a row, so the file is damaged");
        }
    }

    private void reserve(long bytes) {
        if (bytes < 0) {
            throw failed(new IOException("a page has a negative size, so the file is damaged"));
        }
        try {
            memory.reserve(bytes);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.LIMIT_EXCEEDED && e.failure() != Failure.REQUEST_TOO_LARGE) {
                throw e;
            }
            throw HedgerowException.causedBy(
                    e,
                    e.failure(),
                    "a page of column '%s' needs %,d MiB, more memory than is left. Write the file with smaller row groups, such as to_parquet(…, row_group_size=50) for long strings, or %s"
                            .formatted(
                                    String.join(".", column.getPath()),
                                    Math.ceilDiv(pageBytes + bytes, 1 << 20),
                                    HeapBudget.advice(
                                            Math.max(pageBytes + bytes, HeapBudget.buffer(2)),
                                            HeapBudget.buffer(2))));
        }
        pageBytes += bytes;
    }

    private void release(long bytes) {
        memory.release(bytes);
        pageBytes -= bytes;
    }

    /** Releases the memory of the chunk. */
    void close() {
        memory.release(dictionaryBytes + pageBytes);
        dictionaryBytes = 0;
        pageBytes = 0;
    }

    private UncheckedIOException failed(IOException cause) {
        String problem = cause.getMessage() == null ? "a page is damaged" : cause.getMessage();
        return new UncheckedIOException(
                "column '%s': %s".formatted(String.join(".", column.getPath()), problem), cause);
    }
}
