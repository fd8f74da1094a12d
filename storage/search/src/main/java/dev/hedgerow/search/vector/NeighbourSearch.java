package dev.hedgerow.search.vector;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.Documents;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.Metric;
import dev.hedgerow.search.Population;
import dev.hedgerow.search.Searcher;
import dev.hedgerow.search.index.IndexVersion;
import dev.hedgerow.search.segment.Mask;
import dev.hedgerow.search.segment.Segment;
import dev.hedgerow.search.segment.SegmentWriter;
import dev.hedgerow.search.segment.TopHits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.lucene.search.AcceptDocs;
import org.apache.lucene.search.DocAndFloatFeatureBuffer;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TopKnnCollector;
import org.apache.lucene.search.VectorScorer;
import org.apache.lucene.search.knn.KnnSearchStrategy;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/**
 * One search for nearest vectors. Segments only propose candidates. Each is scored again from the
 * value of the version, so a score does not depend on the segment, the CPU or the tail.
 */
public final class NeighbourSearch {
    /** The least candidates of HNSW in each segment. */
    private static final int BEAM_MIN = 100;

    /** HNSW compares about so many vectors for each candidate. */
    private static final int VISITS_PER_CANDIDATE = 20;

    /** More than the relative error of Lucene's sums in single precision. */
    private static final float ROUNDING = 1e-4f;

    private static final int VECTORS_PER_CHECKPOINT = 256;

    /** Visits filtered vectors too. Skipping them (ACORN) is faster, and loses recall. */
    private static final KnnSearchStrategy UNFILTERED = new KnnSearchStrategy.Hnsw(0);

    private final IndexDefinition.Vectors content;
    private final float[] target;
    private final Documents documents;
    private final @Nullable Population among;
    private final TopHits top;
    private final ResourceAccount account;
    private boolean isExact = true;
    private int steps;

    /**
     * @param among null for all entities
     */
    public NeighbourSearch(
            IndexDefinition.Vectors content,
            float[] target,
            Documents documents,
            @Nullable Population among,
            TopHits top,
            ResourceAccount account) {
        this.content = content;
        this.target = target;
        this.documents = documents;
        this.among = among;
        this.top = top;
        this.account = account;
    }

    /** Compares every vector. */
    public Searcher.Neighbours scanAll() {
        return scan(
                Arrays.stream(documents.blocks())
                        .flatMap(block -> Arrays.stream(documents.entities(block))));
    }

    /** Compares the vectors of some entities, and ends the search. */
    public Searcher.Neighbours scan(LongStream entities) {
        entities.filter(entity -> among == null || among.contains(entity)).forEach(this::offer);
        return new Searcher.Neighbours(top.sorted(), isExact);
    }

    public Searcher.Neighbours search(IndexVersion version, boolean needsExact) {
        List<Accepted> segments = version.segments().stream().map(this::accepted).toList();
        boolean isSmall = segments.stream().mapToLong(Accepted::cost).sum() <= Searcher.EXACT_MAX;
        float[] indexed = SegmentWriter.indexed(content.metric(), target);
        long beam = Math.max(BEAM_MIN, 2L * top.limit());
        try {
            for (Accepted segment : segments) {
                if (needsExact
                        || isSmall
                        || segment.cost() <= VISITS_PER_CANDIDATE * beam
                        || !traverse(segment, indexed, (int) beam)) {
                    compareAll(segment, indexed);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return scan(version.tail());
    }

    private Accepted accepted(Mask mask) {
        if (among == null) {
            return new Accepted(mask, mask.live(), mask.size());
        }
        account.checkpoint();
        FixedBitSet bits = mask.live().clone();
        for (int document = 0; document < bits.length(); document++) {
            if (bits.get(document) && !among.contains(mask.entity(document))) {
                bits.clear(document);
            }
        }
        return new Accepted(mask, bits, bits.cardinality());
    }

    /** Returns false if HNSW would cost more than a scan, or finds too few. */
    private boolean traverse(Accepted segment, float[] indexed, int beam) throws IOException {
        var collector =
                new TopKnnCollector(beam, segment.cost(), UNFILTERED) {
                    @Override
                    public boolean collect(int document, float similarity) {
                        step();
                        return super.collect(document, similarity);
                    }
                };
        segment.mask
                .segment()
                .reader()
                .searchNearestVectors(Segment.VECTOR, indexed, collector, segment);
        if (collector.earlyTerminated() || collector.numCollected() < beam) {
            return false;
        }
        isExact = false;
        for (ScoreDoc candidate : collector.topDocs().scoreDocs) {
            propose(segment.mask, candidate.doc, candidate.score);
        }
        return true;
    }

    private void compareAll(Accepted segment, float[] indexed) throws IOException {
        VectorScorer scorer =
                segment.mask
                        .segment()
                        .reader()
                        .getFloatVectorValues(Segment.VECTOR)
                        .scorer(indexed);
        // Lucene scores a batch where its vectors are mapped, but copies a single one.
        VectorScorer.Bulk batches = scorer.bulk(segment.iterator());
        var batch = new DocAndFloatFeatureBuffer();
        do {
            var _ = batches.nextDocsAndScores(DocIdSetIterator.NO_MORE_DOCS, null, batch);
            for (int i = 0; i < batch.size; i++) {
                step();
                propose(segment.mask, batch.docs[i], batch.features[i]);
            }
        } while (batch.size > 0);
    }

    /** The error of a dot product has no such bound, because its terms can cancel. */
    private void propose(Mask mask, int document, float rough) {
        float error = ROUNDING * (content.metric() == Metric.COSINE ? 1 : rough) + Float.MIN_NORMAL;
        if (content.metric() == Metric.DOT || rough + error >= top.threshold()) {
            offer(mask.entity(document));
        }
    }

    private void offer(long entity) {
        step();
        float[] vector = documents.vector(entity);
        if (vector != null && content.accepts(vector)) {
            top.offer(entity, content.metric().score(target, vector));
        }
    }

    private void step() {
        if (++steps % VECTORS_PER_CHECKPOINT == 0) {
            account.checkpoint();
        }
    }

    /** The live documents of a segment that pass the filter. */
    private static final class Accepted extends AcceptDocs {
        private final Mask mask;
        private final FixedBitSet documents;
        private final int size;

        Accepted(Mask mask, FixedBitSet documents, int size) {
            this.mask = mask;
            this.documents = documents;
            this.size = size;
        }

        @Override
        public @Nullable Bits bits() {
            return size == documents.length() ? null : documents;
        }

        @Override
        public DocIdSetIterator iterator() {
            return new BitSetIterator(documents, size);
        }

        @Override
        public int cost() {
            return size;
        }
    }
}
