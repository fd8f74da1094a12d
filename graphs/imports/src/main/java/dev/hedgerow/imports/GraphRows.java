package dev.hedgerow.imports;

import dev.hedgerow.files.RowSource;
import dev.hedgerow.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the files of a {@link GraphFormat} become: an open graph.
 *
 * @param format its name for people
 * @param labels the number of nodes that have each
 * @param types the number of relationships that have each
 * @param notes what the graph keeps differently from the files
 * @param sources opens the rows for a load
 * @param key the property by which the format identifies nodes, if it has stable ids
 */
public record GraphRows(
        String format,
        long nodes,
        long relationships,
        Map<String, Long> labels,
        Map<String, Long> types,
        List<String> notes,
        Optional<String> key,
        Schema schema,
        Supplier<List<RowSource>> sources) {}
