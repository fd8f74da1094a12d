package dev.hedgerow.database;

import dev.hedgerow.database.host.RowSearch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A hybrid {@linkplain Session#search(Search) search}. Immutable: each method returns a copy. */
public final class Search {
    private final String text;
    private final int limit;
    private final RowSearch.VectorSource source;
    private final RowSearch.Weights weights;
    private final List<String> types;

    private Search(
            String text,
            int limit,
            RowSearch.VectorSource source,
            RowSearch.Weights weights,
            List<String> types) {
        this.text = text;
        this.limit = limit;
        this.source = source;
        this.weights = weights;
        this.types = types;
    }

    /**
     * Returns a search of all types, with equal weights.
     *
     * @param text the words to find; empty to search only by a {@link #vector}
     * @param limit the maximum number of hits, at least 1
     */
    public static Search of(String text, int limit) {
        return new Search(
                text,
                limit,
                new RowSearch.VectorSource(List.of(), Optional.empty()),
                new RowSearch.Weights(1, 1),
                List.of());
    }

    /** Uses this query vector instead of the embedding of the text. */
    public Search vector(float... vector) {
        List<Double> coordinates =
                IntStream.range(0, vector.length).mapToObj(i -> (double) vector[i]).toList();
        return new Search(
                text,
                limit,
                new RowSearch.VectorSource(coordinates, source.model()),
                weights,
                types);
    }

    /** Names the model that embeds the text for vector properties without {@code @embed}. */
    public Search model(String name) {
        return new Search(
                text,
                limit,
                new RowSearch.VectorSource(source.vector(), Optional.of(name)),
                weights,
                types);
    }

    /**
     * Weights the two rankings in their fusion. A weight of 0 omits that ranking.
     *
     * @throws DatabaseException INVALID_REQUEST if a weight is negative or not finite, or both are
     *     0
     */
    public Search weights(double fullText, double vector) {
        if (fullText < 0
                || vector < 0
                || fullText + vector == 0
                || !Double.isFinite(fullText + vector)) {
            throw new DatabaseException(
                    ErrorCode.INVALID_REQUEST,
                    "Search weights must be finite, non-negative and not both 0, got %s and %s"
                            .formatted(fullText, vector));
        }
        return new Search(text, limit, source, new RowSearch.Weights(fullText, vector), types);
    }

    /** Restricts the hits to these types or labels. */
    public Search types(String... names) {
        return new Search(text, limit, source, weights, List.of(names));
    }

    RowSearch.RankRequest request(Duration timeout) {
        if (text.isBlank() && source.vector().isEmpty()) {
            throw new DatabaseException(
                    ErrorCode.INVALID_REQUEST, "Cannot search without text or a vector");
        }
        return new RowSearch.RankRequest(text, source, weights, types, limit, true, timeout);
    }
}
