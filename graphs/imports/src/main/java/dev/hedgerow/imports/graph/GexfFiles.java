package dev.hedgerow.imports.graph;

import dev.hedgerow.files.Gexf;
import java.util.List;
import java.util.Objects;

/** The files of Gephi, and of NetworkX's {@code write_gexf}. */
public final class GexfFiles {
    private GexfFiles() {}

    public static void read(List<GraphFile> files, GraphSink sink) {
        sink.key("id");
        for (GraphFile file : files) {
            sink.begin(file)
                    .rows(
                            bytes -> Gexf.of(bytes, file.name()),
                            row -> add(file, new Members(row.values()), sink));
        }
    }

    private static void add(GraphFile file, Members element, GraphSink sink) {
        Members properties = element.object(Gexf.PROPERTIES);
        if (element.values().containsKey("id")) {
            sink.node(
                    GraphSink.scoped(file.name(), element.text("id")),
                    List.of(GraphSink.NODE),
                    properties.values());
            return;
        }
        if (Objects.equals(element.values().get(Gexf.UNDIRECTED), true)) {
            sink.note("An undirected relationship is stored once, so match it with -[]-.");
        }
        sink.relationship(
                GraphSink.scoped(file.name(), element.text("source")),
                GraphSink.EDGE,
                GraphSink.scoped(file.name(), element.text("target")),
                properties.values());
    }
}
