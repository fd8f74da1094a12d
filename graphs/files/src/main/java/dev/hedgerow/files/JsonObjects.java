package dev.hedgerow.files;

import dev.hedgerow.files.text.Input;
import dev.hedgerow.files.text.JsonArraySource;
import dev.hedgerow.files.text.JsonLinesSource;
import dev.hedgerow.files.text.JsonTreeParser;
import dev.hedgerow.kernel.Violation;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * JSON Lines whose objects are plain records, as other programs write them. Each becomes a node row
 * of the type {@link #TYPE} with the members as values.
 */
public final class JsonObjects {
    public static final String TYPE = "Row";

    private JsonObjects() {}

    /** Reads a stream, which the source closes; {@code name} appears in places. */
    public static RowSource of(InputStream stream, String name, OptionalLong bytesTotal) {
        return new JsonLinesSource(new Input(stream, name, bytesTotal), JsonObjects::row);
    }

    /** Reads a stream with one JSON array of such objects. */
    public static RowSource ofArray(InputStream stream, String name, OptionalLong bytesTotal) {
        return new JsonArraySource(new Input(stream, name, bytesTotal), Set.of());
    }

    /**
     * Reads a stream with one JSON object. The rows are the objects in some of its arrays, whose
     * names are their types.
     */
    public static RowSource ofMembers(InputStream stream, String name, Set<String> arrays) {
        return new JsonArraySource(new Input(stream, name, OptionalLong.empty()), arrays);
    }

    private static Row row(SourceLocation place, String line) {
        return switch (JsonTreeParser.parse(place, line, false)) {
            case JsonTreeParser.Parsed object -> node(place, object.members());
            case JsonTreeParser.Refused(Violation violation) ->
                    new Row.BadRow(
                            place,
                            new Violation(
                                    place.toString(),
                                    violation.problem(),
                                    "write one valid object on each line, as in {\"id\": 1, \"size\": null}"));
        };
    }

    /** A row of a table, whose type only its reader knows. */
    public static Row.NodeRow node(SourceLocation place, Map<String, @Nullable Object> values) {
        return new Row.NodeRow(
                place, RowOperation.DEFAULT, TYPE, Optional.empty(), Optional.empty(), values);
    }
}
