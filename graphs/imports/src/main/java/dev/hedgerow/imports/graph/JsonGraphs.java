package dev.hedgerow.imports.graph;

import dev.hedgerow.files.Compression;
import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.imports.format.FileFormat;
import dev.hedgerow.imports.format.ForeignFormats;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The node-link JSON of NetworkX and D3. */
public final class JsonGraphs {

    private static final String NODES = "nodes";
    private static final Set<String> ARRAYS = Set.of(NODES, "links", "edges");

    private static final Pattern EMPTY =
            Pattern.compile("\"nodes\":\\s*\\[\\s*],\\s*\"(links|edges)\":\\s*\\[\\s*]");

    private JsonGraphs() {}

    /** Whether the first element of an array of nodes or links is in the top level of the file. */
    public static boolean isNodeLink(Path file) {
        try (RowSource source =
                JsonObjects.ofMembers(Compression.open(file), file.toString(), ARRAYS)) {
            return source.next().orElse(null) instanceof Row.NodeRow
                    || EMPTY.matcher(FileFormat.head(file)).find();
        }
    }

    /**
     * A link names its ends by their ids or names. Numbers are positions in the array, unless the
     * nodes have numbers as ids.
     */
    public static void nodeLink(List<GraphFile> files, GraphSink sink) {
        for (GraphFile file : files) {
            Function<InputStream, RowSource> format =
                    bytes -> JsonObjects.ofMembers(bytes, file.name(), ARRAYS);
            var first = new HashMap<Boolean, Map<String, @Nullable Object>>();
            var hasNumbers = new AtomicBoolean();
            file.rows(
                    format,
                    row -> {
                        first.putIfAbsent(row.type().equals(NODES), row.values());
                        if (row.type().equals(NODES) && row.values().get("id") instanceof Long) {
                            hasNumbers.set(true);
                        }
                    });
            Map<String, @Nullable Object> node = first.getOrDefault(true, Map.of());
            Map<String, @Nullable Object> link = first.getOrDefault(false, Map.of());
            List<String> ends =
                    link.containsKey("from") && !link.containsKey("source")
                            ? List.of("from", "to")
                            : List.of("source", "target");
            String key =
                    Stream.of("id", "key", "name").filter(node::containsKey).findFirst().orElse("");
            boolean isByPosition =
                    key.isEmpty()
                            || link.isEmpty()
                            || (link.get(ends.getFirst()) instanceof Long
                                    && !(node.get(key) instanceof Long || hasNumbers.get()));
            requireLinks(file, node.containsKey("data") && key.isEmpty(), link);
            if (!key.isEmpty() || node.isEmpty()) {
                sink.key(key.isEmpty() ? "id" : key);
            }
            var position = new AtomicLong();
            sink.begin(file)
                    .rows(
                            format,
                            row -> {
                                var element = new Members(row.values());
                                if (row.type().equals(NODES)) {
                                    sink.node(
                                            isByPosition
                                                    ? GraphSink.scoped(
                                                            file.name(), position.getAndIncrement())
                                                    : id(file, element, key),
                                            List.of(GraphSink.NODE),
                                            row.values());
                                } else {
                                    sink.relationship(
                                            id(file, element, ends.getFirst()),
                                            GraphSink.EDGE,
                                            id(file, element, ends.getLast()),
                                            element.without(ends.getFirst(), ends.getLast()));
                                }
                            });
        }
    }

    private static void requireLinks(
            GraphFile file, boolean isCytoscape, Map<String, @Nullable Object> link) {
        if (isCytoscape) {
            throw ForeignFormats.unsupported(
                    file.path(), "Cytoscape JSON: export the network as GraphML");
        }
        // its relationships can be in a member of any other name
        if (link.isEmpty()
                && !FileFormat.head(file.path())
                        .matches("(?s).*\"(links|edges)\":\\s*\\[\\s*].*")) {
            throw file.invalid(
                    1,
                    "the JSON has 'nodes' without 'links' or 'edges': give its relationships one of these names, as NetworkX's node_link_data does. For nodes alone, write their array to a file, for example with jq .nodes");
        }
    }

    /** NetworkX has any JSON value as an id, and tells 1 from "1". */
    private static String id(GraphFile file, Members element, String name) {
        Object id = element.values().get(name);
        if (id == null) {
            throw new IllegalArgumentException("expected a value for '%s'".formatted(name));
        }
        return GraphSink.scoped(file.name(), id instanceof Long ? id : RowWriter.json(id));
    }
}
