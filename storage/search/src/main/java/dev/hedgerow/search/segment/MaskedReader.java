package dev.hedgerow.search.segment;

import dev.hedgerow.kernel.ResourceAccount;
import java.io.IOException;
import org.apache.lucene.index.FilterLeafReader;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.TermState;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.IOBooleanSupplier;
import org.apache.lucene.util.automaton.CompiledAutomaton;
import org.jspecify.annotations.Nullable;

/**
 * Reads a segment as if its masked documents had never been indexed. Lucene's own deletions still
 * count in its statistics, so scores and the expansions of fuzzy terms would depend on other
 * versions. One search uses it.
 *
 * <p>Statistics that BM25 does not read are only consistent with the others, as Lucene demands.
 */
public final class MaskedReader extends FilterLeafReader {
    private static final int TERMS_PER_CHECKPOINT = 256;

    /** Seeking a posting costs about as much as reading so many in order. */
    private static final int SEEK_COST = 4;

    private final Mask mask;
    private final boolean isComplete;
    private final ResourceAccount account;
    private int steps;

    public MaskedReader(Mask mask, ResourceAccount account) {
        super(mask.segment().reader());
        this.mask = mask;
        this.isComplete = mask.size() == mask.segment().size();
        this.account = account;
    }

    public Mask mask() {
        return mask;
    }

    @Override
    public @Nullable Bits getLiveDocs() {
        return isComplete ? null : mask.live().asReadOnlyBits();
    }

    @Override
    public int numDocs() {
        return mask.size();
    }

    @Override
    public @Nullable CacheHelper getCoreCacheHelper() {
        return null;
    }

    @Override
    public @Nullable CacheHelper getReaderCacheHelper() {
        return null;
    }

    @Override
    public @Nullable Terms terms(String name) throws IOException {
        int field = mask.segment().fields().indexOf(name);
        if (field < 0 || mask.documents(field) == 0) {
            return null;
        }
        return new FilterTerms(in.terms(name)) {
            @Override
            public TermsEnum iterator() throws IOException {
                return new LiveTerms(in.iterator());
            }

            @Override
            public TermsEnum intersect(CompiledAutomaton automaton, @Nullable BytesRef start)
                    throws IOException {
                return new LiveTerms(in.intersect(automaton, start));
            }

            @Override
            public int getDocCount() {
                return mask.documents(field);
            }

            @Override
            public long getSumTotalTermFreq() {
                return mask.tokens(field);
            }

            @Override
            public long getSumDocFreq() {
                return mask.tokens(field);
            }
        };
    }

    /** The terms that a live document has. */
    private final class LiveTerms extends FilterTermsEnum {
        private static final int UNKNOWN = -1;

        private @Nullable PostingsEnum reused;
        private int frequency = UNKNOWN;

        LiveTerms(TermsEnum all) {
            super(all);
        }

        @Override
        public @Nullable BytesRef next() throws IOException {
            BytesRef term = in.next();
            while (term != null && !isLive()) {
                term = in.next();
            }
            return term;
        }

        @Override
        public SeekStatus seekCeil(BytesRef term) throws IOException {
            SeekStatus status = in.seekCeil(term);
            if (status == SeekStatus.END || isLive()) {
                return status;
            }
            return next() == null ? SeekStatus.END : SeekStatus.NOT_FOUND;
        }

        @Override
        public boolean seekExact(BytesRef term) throws IOException {
            return in.seekExact(term) && isLive();
        }

        @Override
        public @Nullable IOBooleanSupplier prepareSeekExact(BytesRef term) throws IOException {
            IOBooleanSupplier seek = in.prepareSeekExact(term);
            return seek == null ? null : () -> seek.get() && isLive();
        }

        @Override
        public void seekExact(BytesRef term, TermState state) throws IOException {
            frequency = UNKNOWN;
            in.seekExact(term, state);
        }

        /** Is called once for each term that is reached. */
        private boolean isLive() throws IOException {
            frequency = UNKNOWN;
            if (++steps % TERMS_PER_CHECKPOINT == 0) {
                account.checkpoint();
            }
            if (in.docFreq() > maxDoc() - numDocs()) {
                return true;
            }
            PostingsEnum postings = postings();
            while (postings.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                if (mask.live().get(postings.docID())) {
                    return true;
                }
            }
            return false;
        }

        private PostingsEnum postings() throws IOException {
            reused = in.postings(reused, PostingsEnum.NONE);
            return reused;
        }

        @Override
        public int docFreq() throws IOException {
            if (frequency == UNKNOWN) {
                int dead = maxDoc() - numDocs();
                frequency =
                        isComplete
                                ? in.docFreq()
                                : dead < in.docFreq() / SEEK_COST
                                        ? in.docFreq() - countMasked()
                                        : countLive();
            }
            return frequency;
        }

        private int countMasked() throws IOException {
            PostingsEnum postings = postings();
            int count = 0;
            for (int document : mask.masked()) {
                if (postings.docID() < document
                        && postings.advance(document) == DocIdSetIterator.NO_MORE_DOCS) {
                    break;
                }
                count += postings.docID() == document ? 1 : 0;
            }
            return count;
        }

        private int countLive() throws IOException {
            PostingsEnum postings = postings();
            int count = 0;
            while (postings.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                count += mask.live().get(postings.docID()) ? 1 : 0;
            }
            return count;
        }

        @Override
        public long totalTermFreq() throws IOException {
            return docFreq();
        }
    }
}
