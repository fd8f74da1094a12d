package dev.hedgerow.search.text;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.Population;
import dev.hedgerow.search.TextQuery;
import dev.hedgerow.search.segment.Mask;
import dev.hedgerow.search.segment.MaskedReader;
import dev.hedgerow.search.segment.TopHits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.search.CollectorManager;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Scorable;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.SimpleCollector;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the live documents of some segments, and skips blocks that cannot reach the top (block-max
 * MaxScore).
 */
public record TextRanker(List<Mask> segments, ResourceAccount account) {
    private static final int DOCUMENTS_PER_CHECKPOINT = 1_024;

    /**
     * @param among null for all entities
     */
    public void rank(TextQuery query, @Nullable Population among, TopHits top) {
        // the reader is not closed, because that would close the segments
        try (var compiler = new QueryCompiler(query, account)) {
            var reader =
                    new MultiReader(
                            segments.stream()
                                    .map(mask -> new MaskedReader(mask, account))
                                    .toArray(IndexReader[]::new));
            var searcher = new IndexSearcher(reader);
            searcher.setQueryCache(null);
            if (query.syntax() instanceof TextQuery.Lucene && query.text().contains("\"")) {
                // a phrase can read many positions without a match
                searcher.setTimeout(() -> {
                    account.checkpoint();
                    return false;
                });
            }
            CollectorManager<Collector, TopHits> collector = new Collector(among, top, account);
            var _ = compiler.use(reader, compiled -> searcher.search(compiled, collector));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its own manager, because a search has one thread. */
    private static final class Collector extends SimpleCollector
            implements CollectorManager<Collector, TopHits> {
        private final @Nullable Population among;
        private final TopHits top;
        private final ResourceAccount account;
        private @Nullable Mask mask;
        private @Nullable Scorable scorer;
        private float announced;
        private int steps;

        Collector(@Nullable Population among, TopHits top, ResourceAccount account) {
            this.among = among;
            this.top = top;
            this.account = account;
        }

        @Override
        public Collector newCollector() {
            return this;
        }

        @Override
        public TopHits reduce(Collection<Collector> collectors) {
            return top;
        }

        @Override
        public ScoreMode scoreMode() {
            return ScoreMode.TOP_SCORES;
        }

        @Override
        protected void doSetNextReader(LeafReaderContext context) {
            mask = ((MaskedReader) context.reader()).mask();
        }

        @Override
        public void setScorer(Scorable next) throws IOException {
            scorer = next;
            announced = 0;
            announce(next);
        }

        @Override
        public void collect(int document) throws IOException {
            if (++steps % DOCUMENTS_PER_CHECKPOINT == 0) {
                account.checkpoint();
            }
            Scorable current = Objects.requireNonNull(scorer);
            float score = current.score();
            if (!Float.isFinite(score)) {
                throw QueryCompiler.excessiveBoost();
            }
            if (score >= top.threshold()) {
                long entity = Objects.requireNonNull(mask).entity(document);
                if (among == null || among.contains(entity)) {
                    top.offer(entity, score);
                    announce(current);
                }
            }
        }

        /** A document with the same score can still win by its key. */
        private void announce(Scorable current) throws IOException {
            if (top.threshold() > announced) {
                announced = top.threshold();
                current.setMinCompetitiveScore(announced);
            }
        }
    }
}
