package dev.hedgerow.search;

import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.index.Indexes;
import dev.hedgerow.search.segment.TopHits;
import dev.hedgerow.search.text.Highlighter;
import dev.hedgerow.search.text.TextRanker;
import dev.hedgerow.search.vector.NeighbourSearch;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Searches one index at one version, for one query. Hits come best first, and equal scores in the
 * order of their keys. A score depends on nothing but the version and the query.
 *
 * <p>All methods can fail as the account does, and with LIMIT_EXCEEDED if the index alone needs
 * more memory than all may use.
 */
public final class Searcher {
    /** A vector search among at most so many entities is exact. */
    public static final int EXACT_MAX = 10_000;

    /** So few vectors are compared without a look at the index. */
    private static final int DIRECT_MAX = 1_000;

    private final Indexes indexes;
    private final Indexes.Key key;
    private final Documents documents;
    private final ResourceAccount account;

    Searcher(Indexes indexes, Indexes.Key key, Documents documents, ResourceAccount account) {
        this.indexes = indexes;
        this.key = key;
        this.documents = documents;
        this.account = account;
    }

    /**
     * The best matches by BM25 (Robertson and Zaragoza, 2009). It waits if many texts are not
     * indexed yet; that work goes on after its deadline.
     *
     * @param among null for all entities
     * @throws TextQuery.Invalid for a wrong or too large query
     */
    public List<Hit> text(TextQuery query, int limit, @Nullable Population among) {
        return indexes.read(
                key,
                documents,
                account,
                null,
                version ->
                        top(
                                limit,
                                top -> {
                                    new TextRanker(version.segments(), account)
                                            .rank(query, among, top);
                                    return top.sorted();
                                }));
    }

    /**
     * Neighbours with exact scores.
     *
     * @param isExact false if HNSW chose them, so that nearer ones can be missing
     */
    public record Neighbours(List<Hit> hits, boolean isExact) {}

    /**
     * The nearest vectors. It waits for no index, and returns as many as the limit if so many
     * exist.
     *
     * @param target one that the definition accepts
     * @param among null for all entities
     */
    public Neighbours nearest(
            float[] target, int limit, @Nullable Population among, boolean needsExact) {
        var content = (IndexDefinition.Vectors) key.definition().content();
        Function<TopHits, NeighbourSearch> begin =
                top -> new NeighbourSearch(content, target, documents, among, top, account);
        if (among != null && (among.size() <= DIRECT_MAX || !key.definition().isDeclared())) {
            return top(
                    limit,
                    top -> begin.apply(top).scan(among.stream().filter(documents::contains)));
        }
        if (!key.definition().isDeclared()) {
            return top(limit, top -> begin.apply(top).scanAll());
        }
        return indexes.read(
                key,
                documents,
                account,
                null,
                version -> top(limit, top -> begin.apply(top).search(version, needsExact)));
    }

    private <T> T top(int limit, Function<TopHits, T> search) {
        try (var top = new TopHits(limit, documents, account)) {
            return search.apply(top);
        }
    }

    /** The distance of an entity that {@link #nearest} has returned. */
    public double distance(float[] target, long entity) {
        Metric metric = ((IndexDefinition.Vectors) key.definition().content()).metric();
        return (float) metric.distance(target, Objects.requireNonNull(documents.vector(entity)));
    }

    /** The dimension of the first vector in the property; 0 if it has none. */
    public int anyDimension() {
        for (long block : documents.blocks()) {
            account.checkpoint();
            for (long entity : documents.entities(block)) {
                float[] vector = documents.vector(entity);
                if (vector != null) {
                    return vector.length;
                }
            }
        }
        return 0;
    }

    /**
     * The best passage of an entity; empty if none of its texts matches.
     *
     * @throws TextQuery.Invalid for a wrong or too large query
     */
    public Optional<Passage> highlight(TextQuery query, long entity) {
        return documents.contains(entity)
                ? Highlighter.best(
                        key.definition(),
                        query,
                        property -> documents.texts(entity, property),
                        account)
                : Optional.empty();
    }

    /**
     * Returns when the background has nothing left to do for this version.
     *
     * @throws HedgerowException also the failure of that work; DEADLINE_EXCEEDED after the time
     */
    public void await(Duration max) {
        var _ = indexes.read(key, documents, account, max, _ -> true);
    }
}
