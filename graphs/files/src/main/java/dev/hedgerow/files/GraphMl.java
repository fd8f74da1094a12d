package dev.hedgerow.files;

import dev.hedgerow.files.text.GraphMlSource;
import dev.hedgerow.files.text.Input;
import java.io.InputStream;
import java.util.OptionalLong;

/**
 * GraphML (Brandes et al., "GraphML Progress Report", GD 2001). Each node and edge becomes a row of
 * text with the columns of Neptune's Gremlin CSV: {@code ~id}, {@code ~label}, {@code ~from},
 * {@code ~to} and {@code name:type}. Labels are those of APOC and TinkerPop.
 */
public final class GraphMl {
    /** A column of relationships without a direction. */
    public static final String UNDIRECTED = "~undirected";

    /** A column of elements whose nested XML, such as the drawing of yEd, is left out. */
    public static final String MARKUP = "~markup";

    private GraphMl() {}

    /** Reads a stream, which the source closes. Neither DTDs nor external entities are read. */
    public static RowSource of(InputStream stream, String name, OptionalLong bytesTotal) {
        return new GraphMlSource(new Input(stream, name, bytesTotal));
    }
}
