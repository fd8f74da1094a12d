package dev.hedgerow.dynamodb.wire;

import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;

/** Writes the JSON body of a response. */
public final class JsonOutput {
    private static final int ROOM = 1024;

    /** The maximum initial size of the buffer. */
    private static final int ROOM_MAX = 1 << 20;

    private JsonOutput() {}

    /** Writes an object with the members that the function writes. */
    public static byte[] object(Consumer<JsonGenerator> members) {
        return object(0, members);
    }

    /**
     * The same for a response with items.
     *
     * @param itemBytes the approximate size of the items
     */
    public static byte[] object(long itemBytes, Consumer<JsonGenerator> members) {
        var bytes = new ByteArrayOutputStream(ROOM + (int) Math.min(itemBytes, ROOM_MAX));
        try (JsonGenerator out =
                JsonInput.FACTORY.createGenerator(
                        ObjectWriteContext.empty(), bytes, JsonEncoding.UTF8)) {
            out.writeStartObject();
            members.accept(out);
            out.writeEndObject();
        }
        return bytes.toByteArray();
    }
}
