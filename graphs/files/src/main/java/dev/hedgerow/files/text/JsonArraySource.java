package dev.hedgerow.files.text;

import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The objects of a JSON array. */
public final class JsonArraySource extends DocumentSource {
    private @Nullable JsonParser parser;

    public JsonArraySource(Input input) {
        super(input);
    }

    @Override
    Optional<Row> read() {
        try {
            if (parser == null) {
                parser = JsonTreeParser.open(input);
                if (parser.nextToken() != JsonToken.START_ARRAY) {
                    return bad(1, "the file is not a JSON array");
                }
            }
            JsonToken token = parser.nextToken();
            var place = new SourceLocation(name(), parser.currentTokenLocation().getLineNr());
            if (token == null || token == JsonToken.END_ARRAY) {
                return parser.nextToken() == null
                        ? Optional.empty()
                        : bad(place.line(), "something follows the JSON array");
            }
            return Optional.of(
                    switch (JsonTreeParser.object(place, parser)) {
                        case JsonTreeParser.Parsed object ->
                                JsonObjects.node(place, object.members());
                        case JsonTreeParser.Refused refused ->
                                new Row.BadRow(place, refused.violation());
                    });
        } catch (JacksonException e) {
            return bad(
                    e.getLocation() == null ? 1 : e.getLocation().getLineNr(),
                    "the JSON array cannot be read: " + JsonTreeParser.sentence(e));
        }
    }
}
