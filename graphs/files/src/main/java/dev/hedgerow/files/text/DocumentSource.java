package dev.hedgerow.files.text;

import dev.hedgerow.files.Csv;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.Violation;
import java.util.Optional;

/**
 * The rows of one streamed document. Its first error ends it, because a parser cannot find the next
 * row.
 */
abstract class DocumentSource implements StreamSource {
    final Input input;
    private boolean isBroken;

    DocumentSource(Input input) {
        this.input = input;
    }

    abstract Optional<Row> read();

    @Override
    public Optional<Row> next() {
        if (isBroken) {
            return Optional.empty();
        }
        input.allow(Csv.MAX_RECORD_CHARACTERS);
        Optional<Row> row = read();
        isBroken = row.orElse(null) instanceof Row.BadRow;
        return row;
    }

    Optional<Row> bad(long line, String problem) {
        var place = new SourceLocation(name(), Math.max(1, line));
        return Optional.of(new Row.BadRow(place, new Violation(place.toString(), problem)));
    }

    @Override
    public boolean isBroken() {
        return isBroken;
    }

    @Override
    public Input input() {
        return input;
    }
}
