package dev.hedgerow.search.segment;

import java.util.Objects;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/**
 * A segment as one version sees it: the documents whose entity exists with the same values, the
 * numbers of these entities, and their statistics. Immutable; a changed mask shares its other
 * pages.
 */
public final class Mask {
    private static final int SHIFT = 10;
    private static final int PAGE = 1 << SHIFT;

    private final Segment segment;
    private final FixedBitSet live;
    private final long[] @Nullable [] entities;

    /** By field, the live documents with a token in it. */
    private final int[] documents;

    /** By field, the tokens of live documents. */
    private final long[] tokens;

    private int size;

    /** Made on demand. Threads may race, because they compute the same. */
    private volatile int @Nullable [] masked;

    /** A mask without live documents. */
    public Mask(Segment segment) {
        this.segment = segment;
        live = new FixedBitSet(segment.size());
        entities = new long[Math.ceilDiv(segment.size(), PAGE)][];
        documents = new int[segment.fields().size()];
        tokens = new long[documents.length];
    }

    private Mask(Mask old) {
        segment = old.segment;
        live = old.live.clone();
        entities = old.entities.clone();
        documents = old.documents.clone();
        tokens = old.tokens.clone();
        size = old.size;
    }

    public Segment segment() {
        return segment;
    }

    /** The number of live documents. */
    public int size() {
        return size;
    }

    /** About the bytes of the live documents. */
    public long weight() {
        return segment.weight() * size / segment.size();
    }

    /** Not to be changed. */
    public FixedBitSet live() {
        return live;
    }

    /** The entity of a live document. */
    public long entity(int document) {
        return Objects.requireNonNull(entities[document >>> SHIFT])[document & (PAGE - 1)];
    }

    public LongStream entities() {
        return IntStream.range(0, segment.size()).filter(live::get).mapToLong(this::entity);
    }

    /** The other documents, sorted. */
    int[] masked() {
        int[] known = masked;
        if (known == null) {
            known = IntStream.range(0, segment.size()).filter(each -> !live.get(each)).toArray();
            masked = known;
        }
        return known;
    }

    int documents(int field) {
        return documents[field];
    }

    long tokens(int field) {
        return tokens[field];
    }

    /** Visits each part that versions can share, with its bytes. */
    public void measure(ObjLongConsumer<Object> visitor) {
        visitor.accept(segment, segment.bytes());
        visitor.accept(this, segment.size() / 8 + 4L * Math.min(size, segment.size() - size));
        for (long[] page : entities) {
            if (page != null) {
                visitor.accept(page, 8L * page.length);
            }
        }
    }

    /** Collects changes, and copies what they touch. */
    public static final class Editor {
        private final Mask old;
        private Mask mask;

        public Editor(Mask old) {
            this.old = old;
            mask = old;
        }

        public Segment segment() {
            return old.segment;
        }

        /** Makes a masked document live. */
        @SuppressWarnings("ReferenceEquality")
        public void show(int document, long entity) {
            count(document, 1);
            mask.live.set(document);
            int number = document >>> SHIFT;
            long[] page = mask.entities[number];
            if (page == null) {
                page = new long[Math.min(PAGE, segment().size() - number * PAGE)];
            } else if (page[document & (PAGE - 1)] == entity) {
                return;
            } else if (page == old.entities[number]) {
                page = page.clone();
            }
            page[document & (PAGE - 1)] = entity;
            mask.entities[number] = page;
        }

        /** Masks a document. Returns false if it was masked before. */
        public boolean hide(int document) {
            if (!mask.live.get(document)) {
                return false;
            }
            count(document, -1);
            mask.live.clear(document);
            return true;
        }

        @SuppressWarnings("ReferenceEquality")
        private void count(int document, int sign) {
            mask = mask == old ? new Mask(old) : mask;
            mask.size += sign;
            for (int field = 0; field < mask.documents.length; field++) {
                int length = segment().length(field, document);
                mask.documents[field] += length > 0 ? sign : 0;
                mask.tokens[field] += (long) sign * length;
            }
        }

        /** The editor cannot be used afterwards. */
        public Mask build() {
            return mask;
        }
    }
}
