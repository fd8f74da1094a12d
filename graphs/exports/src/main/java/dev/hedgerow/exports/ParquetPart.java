package dev.hedgerow.exports;

import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ColumnWriter;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.DelegatingPositionOutputStream;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.PositionOutputStream;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Type.Repetition;
import org.apache.parquet.schema.Types;
import org.xerial.snappy.Snappy;

/**
 * A Parquet file of one row group, written by parquet-java below its Hadoop API. Every column is
 * optional. A list has the three levels of LogicalTypes.md with required elements, so its
 * definition level is 1 if it is empty, and 2 for an element.
 */
final class ParquetPart implements Part {
    private static final int DECIMAL_BYTES = 16;

    private final ParquetProperties properties;
    private final MessageType schema;
    private final ColumnChunkPageWriteStore pages;
    private final ColumnWriteStore store;
    private final ColumnWriter[] writers;
    private final PrimitiveTypeName[] physical;
    private final boolean[] isSet;
    private long rows;

    ParquetPart(List<Column> columns) {
        // The library would fill a dictionary for each column of distinct values, only to drop it.
        var builder = ParquetProperties.builder();
        columns.stream()
                .filter(Column::seldomRepeats)
                .forEach(each -> builder.withDictionaryEncoding(each.name(), false));
        properties = builder.build();
        schema =
                new MessageType(
                        "row",
                        columns.stream()
                                .map(each -> type(each.type(), Repetition.OPTIONAL, each.name()))
                                .toList());
        pages =
                ColumnChunkPageWriteStore.builder()
                        .withCompressorProvider(_ -> new SnappyPages())
                        .withSchema(schema)
                        .withAllocator(properties.getAllocator())
                        .build();
        store = properties.newColumnWriteStore(schema, pages);
        writers =
                schema.getColumns().stream()
                        .map(store::getColumnWriter)
                        .toArray(ColumnWriter[]::new);
        physical =
                schema.getColumns().stream()
                        .map(each -> each.getPrimitiveType().getPrimitiveTypeName())
                        .toArray(PrimitiveTypeName[]::new);
        isSet = new boolean[writers.length];
    }

    /** A UUID is a string, because Spark does not read Parquet's type for it. */
    private static Type type(ValueType type, Repetition repetition, String name) {
        BiFunction<PrimitiveTypeName, LogicalTypeAnnotation, Type> annotated =
                (physical, logical) ->
                        Types.primitive(physical, repetition).as(logical).named(name);
        Function<PrimitiveTypeName, Type> plain =
                physical -> Types.primitive(physical, repetition).named(name);
        return switch (type) {
            case Scalar.BOOL -> plain.apply(PrimitiveTypeName.BOOLEAN);
            case Scalar.I32 -> plain.apply(PrimitiveTypeName.INT32);
            case Scalar.I64 -> plain.apply(PrimitiveTypeName.INT64);
            case Scalar.F32 -> plain.apply(PrimitiveTypeName.FLOAT);
            case Scalar.F64 -> plain.apply(PrimitiveTypeName.DOUBLE);
            case Scalar.BLOB -> plain.apply(PrimitiveTypeName.BINARY);
            case Scalar.U32 ->
                    annotated.apply(
                            PrimitiveTypeName.INT32, LogicalTypeAnnotation.intType(32, false));
            case Scalar.U64 ->
                    annotated.apply(
                            PrimitiveTypeName.INT64, LogicalTypeAnnotation.intType(64, false));
            case Scalar.DATE ->
                    annotated.apply(PrimitiveTypeName.INT32, LogicalTypeAnnotation.dateType());
            case Scalar.DATE_TIME ->
                    annotated.apply(
                            PrimitiveTypeName.INT64,
                            LogicalTypeAnnotation.timestampType(
                                    true, LogicalTypeAnnotation.TimeUnit.MICROS));
            case Scalar.STRING, Scalar.UUID ->
                    annotated.apply(PrimitiveTypeName.BINARY, LogicalTypeAnnotation.stringType());
            case Scalar.JSON ->
                    annotated.apply(PrimitiveTypeName.BINARY, LogicalTypeAnnotation.jsonType());
            case ValueType.Enumeration _ -> type(Scalar.STRING, repetition, name);
            case ValueType.OpenMap _ -> type(Scalar.JSON, repetition, name);
            case ValueType.Decimal(int precision, int scale) ->
                    Types.primitive(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY, repetition)
                            .length(DECIMAL_BYTES)
                            .as(LogicalTypeAnnotation.decimalType(scale, precision))
                            .named(name);
            case ValueType.VectorOf _ -> type(new ValueType.ListOf(Scalar.F32), repetition, name);
            case ValueType.ListOf(ValueType element) ->
                    Types.list(repetition)
                            .element(type(element, Repetition.REQUIRED, "element"))
                            .named(name);
        };
    }

    private ColumnWriter writer(int column) {
        isSet[column] = true;
        return writers[column];
    }

    @Override
    public void bool(int column, boolean value) {
        writer(column).write(value, 0, 1);
    }

    @Override
    public void number(int column, long value) {
        writeInteger(column, value, 0, 1);
    }

    @Override
    public void real(int column, double value) {
        writeReal(column, value, 0, 1);
    }

    @Override
    public void text(int column, byte[] utf8, int from, int to) {
        writer(column).write(Binary.fromReusedByteArray(utf8, from, to - from), 0, 1);
    }

    @Override
    public void value(int column, Object value) {
        write(column, value, 0, 1);
    }

    private void write(int column, Object value, int repetition, int definition) {
        ColumnWriter writer = writer(column);
        switch (value) {
            case Boolean flag -> writer.write(flag.booleanValue(), repetition, definition);
            case Double number -> writeReal(column, number, repetition, definition);
            case BigDecimal number -> writer.write(decimal(number), repetition, definition);
            case Number number -> writeInteger(column, number.longValue(), repetition, definition);
            case LocalDate date -> writeInteger(column, date.toEpochDay(), repetition, definition);
            case Instant time ->
                    writeInteger(
                            column,
                            ChronoUnit.MICROS.between(Instant.EPOCH, time),
                            repetition,
                            definition);
            case Blob(byte[] bytes) ->
                    writer.write(Binary.fromConstantByteArray(bytes), repetition, definition);
            case VectorValue(float[] components, _) -> {
                for (int i = 0; i < components.length; i++) {
                    writer.write(components[i], i == 0 ? repetition : definition, definition + 1);
                }
            }
            case List<?> list when list.isEmpty() -> writer.writeNull(repetition, definition);
            case List<?> list -> {
                for (int i = 0; i < list.size(); i++) {
                    write(column, list.get(i), i == 0 ? repetition : definition, definition + 1);
                }
            }
            default ->
                    writer.write(
                            Binary.fromConstantByteArray(
                                    Column.text(value).getBytes(StandardCharsets.UTF_8)),
                            repetition,
                            definition);
        }
    }

    private void writeInteger(int column, long value, int repetition, int definition) {
        if (physical[column] == PrimitiveTypeName.INT32) {
            writer(column).write((int) value, repetition, definition);
        } else {
            writer(column).write(value, repetition, definition);
        }
    }

    private void writeReal(int column, double value, int repetition, int definition) {
        if (physical[column] == PrimitiveTypeName.FLOAT) {
            writer(column).write((float) value, repetition, definition);
        } else {
            writer(column).write(value, repetition, definition);
        }
    }

    private static Binary decimal(BigDecimal number) {
        BigInteger unscaled = number.unscaledValue();
        return Binary.fromConstantByteArray(
                ByteBuffer.allocate(DECIMAL_BYTES)
                        .putLong(unscaled.shiftRight(Long.SIZE).longValue())
                        .putLong(unscaled.longValue())
                        .array());
    }

    @Override
    public void endRow() {
        for (int i = 0; i < writers.length; i++) {
            if (!isSet[i]) {
                writers[i].writeNull(0, 0);
            }
            isSet[i] = false;
        }
        store.endRecord();
        rows++;
    }

    @Override
    public byte[] finish() throws IOException {
        var file = new MemoryFile();
        try (pages;
                store;
                var writer =
                        new ParquetFileWriter(
                                file,
                                schema,
                                ParquetFileWriter.Mode.CREATE,
                                0,
                                0,
                                properties.getColumnIndexTruncateLength(),
                                properties.getColumnIndexTruncateLength(),
                                true)) {
            writer.start();
            if (rows > 0) {
                writer.startBlock(rows);
                store.flush();
                pages.flushToFileWriter(writer);
                writer.endBlock();
            }
            writer.end(Map.of());
        }
        return file.bytes.toByteArray();
    }

    /** The library's own codecs need Hadoop. */
    private static final class SnappyPages implements CompressionCodecFactory.BytesInputCompressor {
        @Override
        public BytesInput compress(BytesInput page) throws IOException {
            var plain = new ByteArrayOutputStream(Math.toIntExact(page.size()));
            page.writeAllTo(plain);
            return BytesInput.from(Snappy.compress(plain.toByteArray()));
        }

        @Override
        public CompressionCodecName getCodecName() {
            return CompressionCodecName.SNAPPY;
        }

        @Override
        public void release() {}
    }

    private static final class MemoryFile implements OutputFile {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public PositionOutputStream create(long blockSize) {
            return new DelegatingPositionOutputStream(bytes) {
                @Override
                public long getPos() {
                    return bytes.size();
                }
            };
        }

        @Override
        public PositionOutputStream createOrOverwrite(long blockSize) {
            return create(blockSize);
        }

        @Override
        public boolean supportsBlockSize() {
            return false;
        }

        @Override
        public long defaultBlockSize() {
            return 0;
        }
    }
}
