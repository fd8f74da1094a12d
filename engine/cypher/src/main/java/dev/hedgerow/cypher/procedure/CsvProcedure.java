package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.CsvSource;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.MapValue;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** The rows of {@code LOAD CSV}, which are read while the query needs them. */
public final class CsvProcedure implements Call.Cursor {
    public static final String NAME = "load csv";

    private final Call call;
    private final CsvSource.Records records;
    private final @Nullable List<@Nullable String> header;
    private @Nullable List<@Nullable String> next;
    private long line;

    private CsvProcedure(Call call, CsvSource.Records records) {
        this.call = call;
        this.records = records;
        this.header = call.get(Boolean.class, 1) ? read() : null;
        this.next = read();
    }

    public static Procedure of(CsvSource source) {
        return Procedure.reading(
                NAME
                        + "(url: STRING, headers: BOOLEAN, delimiter: STRING) YIELD row: ANY, line: INTEGER, file: STRING",
                "",
                call -> {
                    CsvSource.Records records =
                            source.open(
                                    call.get(String.class, 0),
                                    call.get(String.class, 2).charAt(0),
                                    call.budget().forStorage());
                    call.execution().onEnd(records::close);
                    call.stream(new CsvProcedure(call, records));
                });
    }

    /** Closes the file before its end. */
    @Override
    public void close() {
        records.close();
    }

    private @Nullable List<@Nullable String> read() {
        line++;
        return records.next();
    }

    @Override
    public boolean hasNext() {
        return next != null;
    }

    @Override
    public List<@Nullable Object> next() {
        if (next == null) {
            throw new NoSuchElementException();
        }
        Object row = header == null ? ListValue.of(next, call.budget()) : named(header, next);
        call.reserve(ValueSizes.of(row));
        List<@Nullable Object> result = Arrays.asList(row, line, call.value(0));
        next = read();
        return result;
    }

    /** A missing field is null, and one without a name is left out. */
    private MapValue named(List<@Nullable String> names, List<@Nullable String> fields) {
        var row = new MapValue();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            if (name != null) {
                row.put(name, i < fields.size() ? fields.get(i) : null, call.budget());
            }
        }
        return row;
    }
}
