package dev.hedgerow.files.text;

import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The objects of a JSON array, or of the arrays in a JSON object. */
public final class JsonArraySource extends DocumentSource {
    private @Nullable JsonParser parser;

    private final Set<String> members;
    private String type = JsonObjects.TYPE;

    /**
     * @param members the arrays to read, which give the rows their types; none if the document is
     *     an array
     */
    public JsonArraySource(Input input, Set<String> members) {
        super(input);
        this.members = members;
    }

    @Override
    Optional<Row> read() {
        try {
            if (parser == null) {
                parser = JsonTreeParser.open(input);
                if (parser.nextToken()
                        != (members.isEmpty() ? JsonToken.START_ARRAY : JsonToken.START_OBJECT)) {
                    return bad(
                            1,
                            "the file is not a JSON " + (members.isEmpty() ? "array" : "object"));
                }
            }
            JsonToken token = members.isEmpty() ? parser.nextToken() : nextElement(parser);
            var place = new SourceLocation(name(), parser.currentTokenLocation().getLineNr());
            if (token == null || token == JsonToken.END_ARRAY) {
                return parser.nextToken() == null
                        ? Optional.empty()
                        : bad(
                                place.line(),
                                "unexpected content after the JSON "
                                        + (members.isEmpty() ? "array" : "object"));
            }
            return Optional.of(
                    switch (JsonTreeParser.object(place, parser)) {
                        case JsonTreeParser.Parsed object ->
                                new Row.NodeRow(
                                        place,
                                        RowOperation.DEFAULT,
                                        type,
                                        Optional.empty(),
                                        Optional.empty(),
                                        object.members());
                        case JsonTreeParser.Refused refused ->
                                new Row.BadRow(place, refused.violation());
                    });
        } catch (JacksonException e) {
            return bad(
                    e.getLocation() == null ? 1 : e.getLocation().getLineNr(),
                    "the JSON array cannot be read: " + JsonTreeParser.sentence(e));
        }
    }

    /** The first token of the next element of a wanted array; null at the end of the object. */
    private @Nullable JsonToken nextElement(JsonParser json) {
        for (JsonToken token = json.nextToken();
                !json.streamReadContext().inRoot();
                token = json.nextToken()) {
            if (token == JsonToken.PROPERTY_NAME) {
                type = json.currentName();
                if (json.nextToken() != JsonToken.START_ARRAY || !members.contains(type)) {
                    json.skipChildren();
                }
            } else if (token != JsonToken.END_ARRAY) {
                return token;
            }
        }
        return null;
    }
}
