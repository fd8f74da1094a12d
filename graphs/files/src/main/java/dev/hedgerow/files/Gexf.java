package dev.hedgerow.files;

import dev.hedgerow.files.text.GexfSource;
import dev.hedgerow.files.text.Input;
import java.io.InputStream;
import java.util.OptionalLong;

/**
 * GEXF 1.1 to 1.3 (gexf.net), the format of Gephi. Each node and edge becomes a row with its {@link
 * #PROPERTIES}, and with {@code id}, or {@code source} and {@code target}.
 *
 * <p>The properties are the declared attributes in their types, and the XML attributes such as
 * {@code label} and {@code weight}, with the prefix {@code gexf_} if the name is taken. The drawing
 * is in {@code viz_position_x} and so on. Spells, parents and values with times are lists of maps.
 */
public final class Gexf {
    public static final String PROPERTIES = "properties";

    /** A column of relationships without a direction. */
    public static final String UNDIRECTED = "undirected";

    private Gexf() {}

    /** Reads a stream, which the source closes. Neither DTDs nor external entities are read. */
    public static RowSource of(InputStream stream, String name) {
        return new GexfSource(new Input(stream, name, OptionalLong.empty()));
    }
}
