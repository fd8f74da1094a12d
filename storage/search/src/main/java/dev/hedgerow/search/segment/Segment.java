package dev.hedgerow.search.segment;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.IndexDefinition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.store.Directory;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/**
 * An immutable Lucene segment, with a hash table from fingerprints to its documents. Thread-safe.
 * It is reference-counted, because its files are mapped: it begins with one reference.
 */
public final class Segment {
    /** No property has a null character in its name. */
    static final String FINGERPRINT = "\0fingerprint";

    /** The field of the vectors. */
    public static final String VECTOR = "vector";

    /** The key of {@link #weight} in the data of the commit. */
    static final String WEIGHT = "weight";

    /** About what the readers of a segment need. */
    private static final int READER_BYTES = 8_192;

    private final DirectoryReader commit;
    private final LeafReader reader;
    private final @Nullable Path folder;
    private final List<String> fields;
    private final long weight;
    private final long bytes;

    /** Two numbers for each document. */
    private final long[] fingerprints;

    /** Open addressing with linear probing; a slot has its document plus one. */
    private final int[] slots;

    /** By field and document, the number of tokens. Lucene's norms have it only rounded. */
    private final int[][] lengths;

    private Segment(
            DirectoryReader commit,
            @Nullable Path folder,
            List<String> fields,
            ResourceAccount account)
            throws IOException {
        this.commit = commit;
        this.folder = folder;
        this.fields = fields;
        if (commit.leaves().size() != 1) {
            throw new CorruptIndexException("expected exactly one segment", String.valueOf(folder));
        }
        reader = commit.leaves().getFirst().reader();
        reader.checkIntegrity();
        weight = Long.parseLong(commit.getIndexCommit().getUserData().getOrDefault(WEIGHT, "0"));
        fingerprints = new long[2 * size()];
        slots = new int[Integer.highestOneBit(3 * size())];
        readFingerprints();
        lengths = new int[fields.size()][size()];
        for (int field = 0; field < fields.size(); field++) {
            readLengths(field, account);
        }
        long content = 0;
        for (String file : folder == null ? commit.directory().listAll() : new String[0]) {
            content += commit.directory().fileLength(file);
        }
        bytes =
                READER_BYTES
                        + content
                        + 4L * slots.length
                        + (Fingerprint.BYTES + 4L * fields.size()) * size();
    }

    /**
     * Opens a segment, and verifies its checksums.
     *
     * @param folder that of the directory; null if it is in memory
     */
    public static Segment open(
            Directory directory,
            @Nullable Path folder,
            IndexDefinition definition,
            ResourceAccount account)
            throws IOException {
        DirectoryReader commit = DirectoryReader.open(directory);
        try {
            boolean hasTexts = definition.content() instanceof IndexDefinition.Text;
            return new Segment(
                    commit, folder, hasTexts ? definition.properties() : List.of(), account);
        } catch (IOException | RuntimeException e) {
            commit.close();
            throw e;
        }
    }

    private void readFingerprints() throws IOException {
        BinaryDocValues values = DocValues.getBinary(reader, FINGERPRINT);
        for (int document = values.nextDoc();
                document != DocIdSetIterator.NO_MORE_DOCS;
                document = values.nextDoc()) {
            BytesRef value = values.binaryValue();
            ByteBuffer.wrap(value.bytes, value.offset, value.length)
                    .asLongBuffer()
                    .get(fingerprints, 2 * document, 2);
            int slot = (int) fingerprints[2 * document] & (slots.length - 1);
            while (slots[slot] != 0) {
                slot = (slot + 1) & (slots.length - 1);
            }
            slots[slot] = document + 1;
        }
    }

    private void readLengths(int field, ResourceAccount account) throws IOException {
        TermsEnum terms = Terms.getTerms(reader, fields.get(field)).iterator();
        PostingsEnum postings = null;
        while (terms.next() != null) {
            account.checkpoint();
            postings = terms.postings(postings, PostingsEnum.FREQS);
            while (postings.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                lengths[field][postings.docID()] += postings.freq();
            }
        }
    }

    /** The document with a fingerprint, or -1. */
    public int find(long high, long low) {
        for (int slot = (int) high & (slots.length - 1);
                slots[slot] != 0;
                slot = (slot + 1) & (slots.length - 1)) {
            int document = slots[slot] - 1;
            if (fingerprints[2 * document] == high && fingerprints[2 * document + 1] == low) {
                return document;
            }
        }
        return -1;
    }

    /** The number of documents. */
    public int size() {
        return reader.maxDoc();
    }

    /** The bytes of the documents that it was built from. */
    public long weight() {
        return weight;
    }

    /** Approximate bytes in the heap. */
    public long bytes() {
        return bytes;
    }

    public @Nullable Path folder() {
        return folder;
    }

    /** Needs a reference. */
    public LeafReader reader() {
        return reader;
    }

    List<String> fields() {
        return fields;
    }

    int length(int field, int document) {
        return lengths[field][document];
    }

    /** Takes a reference, unless the last one is gone. */
    public boolean tryRetain() {
        return commit.tryIncRef();
    }

    public void release() {
        try {
            commit.decRef();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
