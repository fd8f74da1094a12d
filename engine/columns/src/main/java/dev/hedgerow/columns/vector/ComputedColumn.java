package dev.hedgerow.columns.vector;

import dev.hedgerow.columns.table.Column;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import java.util.List;
import java.util.function.IntFunction;

/**
 * A column of computed vectors in one version of a typed or open graph, and the texts of its rows.
 *
 * @param type the number of a typed graph's type, since several relationship types can have one
 *     name; else 0
 * @param chunks of the table. A sparse column can have fewer.
 * @param sources for a chunk, objects that are identical in two versions only if its texts are
 *     equal
 * @param texts for any row of these chunks, the text that needs a vector, or the empty one
 */
public record ComputedColumn(
        int type,
        EmbeddedProperty property,
        Column vectors,
        int chunks,
        IntFunction<List<Object>> sources,
        IntFunction<String> texts) {
    ComputedColumn with(Column other) {
        return new ComputedColumn(type, property, other, chunks, sources, texts);
    }

    /** Whether another version has the same texts and vectors in a chunk. It reads no file. */
    @SuppressWarnings("ReferenceEquality") // versions share chunks by reference
    boolean shares(ComputedColumn other, int chunk) {
        List<Object> own = sources.apply(chunk);
        List<Object> theirs = other.sources.apply(chunk);
        for (int i = 0; i < own.size(); i++) {
            if (own.get(i) != theirs.get(i)) {
                return false;
            }
        }
        return vectors.source(chunk) == other.vectors.source(chunk);
    }
}
