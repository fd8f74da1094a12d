package dev.hedgerow.dynamodb.wire;

import java.io.StringWriter;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;

/** The parts of a request that error messages repeat. */
public final class RequestEcho {
    private static final int CHARS_MAX = 2000;

    private RequestEcho() {}

    /** The JSON of a member of the body, without spaces. The body was read before. */
    public static String json(byte[] body, String member) {
        var text = new StringWriter();
        try (JsonParser parser = JsonInput.FACTORY.createParser(ObjectReadContext.empty(), body);
                JsonGenerator out =
                        JsonInput.FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean found = parser.currentName().equals(member);
                parser.nextToken();
                if (found) {
                    out.copyCurrentStructure(parser);
                    break;
                }
                parser.skipChildren();
            }
        }
        return shortened(text.toString());
    }

    /** Limits the size of a part. */
    public static String shortened(String text) {
        return text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX);
    }
}
