package dev.hedgerow.columns;

import dev.hedgerow.columns.vector.VectorFill;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.schema.Schema;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Fills the computed vectors of the store into versions. They arrive without commits, so a version
 * of a commit is replaced by one with more vectors. Thread-safe.
 */
public final class VersionVectors {
    private final VersionReader reader;
    private volatile Function<Optional<String>, Optional<String>> models = _ -> Optional.empty();
    private volatile BiConsumer<GraphId, ViewAddress> listener = (_, _) -> {};

    VersionVectors(VersionReader reader) {
        this.reader = reader;
    }

    /**
     * Sets the models of the server, before the first version is read. Without them, versions have
     * no computed vectors.
     *
     * @param ids gives the id of the model with a name, or of the default one; empty if the server
     *     does not have it
     * @param onMissing is told about each new version that lacks vectors; it must not block
     */
    public void use(
            Function<Optional<String>, Optional<String>> ids,
            BiConsumer<GraphId, ViewAddress> onMissing) {
        models = ids;
        listener = onMissing;
    }

    /** Whether a schema has a vector that the server computes. */
    public static boolean isNeeded(Schema schema) {
        return !schema.embedded().isEmpty();
    }

    /** Whether a version has every vector that a view has for its texts. */
    boolean isCurrent(GraphVersion version, GraphView view) {
        return isCurrent(version, view::vectorGeneration);
    }

    /** Whether a version has all its computed vectors, so that the store need not be read. */
    boolean isComplete(GraphVersion version) {
        return isCurrent(version, () -> Long.MAX_VALUE);
    }

    @SuppressWarnings("ReferenceEquality") // equal tables would be compared value by value
    private static boolean isCurrent(GraphVersion version, LongSupplier generation) {
        VectorFill fill = version.fill();
        return fill == null
                ? !isNeeded(version.schema())
                : fill.tables() == version.tables()
                        && (fill.gaps().isEmpty() || fill.generation() >= generation.getAsLong());
    }

    /**
     * The version with all vectors of the view. It moves to a file if they need too much memory.
     */
    GraphVersion filled(Graph graph, ViewAddress at, GraphVersion version, GraphView view) {
        if (isCurrent(version, view)) {
            return version;
        }
        GraphVersion filled =
                filled(
                        version,
                        view,
                        (base, fill) -> reader.withGrownColumns(graph, base, fill.tables()));
        if (!filled.missingVectors().isEmpty()) {
            listener.accept(graph.id(), at instanceof ViewAddress.Head ? at : view.address());
        }
        return filled;
    }

    /** The same for the result of an uncommitted merge, which never moves to a file. */
    MergedVersion filled(Graph graph, String into, MergedVersion merged) {
        if (!isNeeded(merged.result().schema())) {
            return merged;
        }
        try (GraphView view = graph.view(new ViewAddress.Head(into))) {
            GraphVersion result =
                    filled(merged.result(), view, (base, fill) -> base.with(fill.tables()));
            return new MergedVersion(merged.base(), result, merged.preview(), merged.bytes());
        }
    }

    private GraphVersion filled(
            GraphVersion first,
            GraphView view,
            BiFunction<GraphVersion, VectorFill, GraphVersion> next) {
        GraphVersion version = first;
        VectorFill fill;
        do {
            fill = VectorFill.of(version.tables(), version.fill(), view, models);
            GraphVersion grown = next.apply(version, fill);
            version = grown.withFill(fill.in(grown.tables()));
        } while (fill.isPartial());
        return version;
    }
}
