package dev.hedgerow.files;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes rows as {@link JsonLines}, which can be loaded again. Values are raw, as {@link Row}
 * describes them. Not thread-safe.
 */
public final class RowWriter implements AutoCloseable {
    private static final JsonFactory FACTORY = JsonFactory.builder().rootValueSeparator("").build();

    private final String name;
    private final JsonGenerator generator;
    private long rows;

    /**
     * Writes to a stream, which the writer closes.
     *
     * @param name the name of the stream in errors
     */
    public RowWriter(OutputStream stream, String name) {
        this.name = name;
        this.generator = FACTORY.createGenerator(ObjectWriteContext.empty(), stream);
        generator.configure(StreamWriteFeature.AUTO_CLOSE_CONTENT, false);
    }

    /**
     * Writes a node or relationship row as one line.
     *
     * @throws HedgerowException {@code INPUT_OUTPUT} when the stream fails
     */
    public void write(Row row) {
        var json = JsonRows.write(row);
        try {
            write(json);
            generator.writeRaw('\n');
            rows++;
        } catch (JacksonException e) {
            throw failed(e);
        }
    }

    /** A raw value as JSON. */
    public static String json(Object value) {
        var bytes = new ByteArrayOutputStream();
        try (var writer = new RowWriter(bytes, "JSON")) {
            writer.write(value);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** The number of written rows. */
    public long rows() {
        return rows;
    }

    @Override
    public void close() {
        try {
            generator.close();
        } catch (JacksonException e) {
            throw failed(e);
        }
    }

    private void write(@Nullable Object value) {
        switch (value) {
            case null -> generator.writeNull();
            case String text -> generator.writeString(text);
            case JsonTree tree -> write(tree.root());
            case Boolean bool -> generator.writeBoolean(bool);
            case Integer number -> generator.writeNumber(number);
            case Long number -> generator.writeNumber(number);
            case BigInteger number -> generator.writeNumber(number);
            case Float number -> generator.writeNumber(number);
            case Double number -> generator.writeNumber(number);
            case BigDecimal number -> generator.writeNumber(number);
            case List<?> list -> {
                generator.writeStartArray();
                list.forEach(this::write);
                generator.writeEndArray();
            }
            case Map<?, ?> map -> {
                generator.writeStartObject();
                map.forEach((key, member) -> {
                    generator.writeName((String) key);
                    write(member);
                });
                generator.writeEndObject();
            }
            case Object other ->
                    throw new IllegalStateException("Unsupported value type: " + other.getClass());
        }
    }

    private HedgerowException failed(JacksonException cause) {
        return HedgerowException.causedBy(
                cause,
                Failure.INPUT_OUTPUT,
                "Cannot write " + name + ": " + cause.getOriginalMessage());
    }
}
