package dev.hedgerow.search.index;

import dev.hedgerow.search.Documents;
import dev.hedgerow.search.segment.Fingerprint;
import dev.hedgerow.search.segment.Segment;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.List;

/**
 * The documents of one block of entities. Versions that share the block hash it once. Immutable.
 */
final class Block {
    static final int DOCUMENT_BYTES = 28;
    private static final int SOURCE_BYTES = 64;

    /** Weak, because the values of an evicted version must not stay in memory for an index. */
    private final List<WeakReference<Object>> sources;

    private final long[] entities;
    private final long[] fingerprints;
    private final int[] weights;

    Block(Documents documents, long name, Fingerprint.Hasher hasher) {
        sources = documents.sources(name).stream().map(WeakReference::new).toList();
        long[] all = documents.entities(name);
        var kept = new long[all.length];
        var hashes = new long[2 * all.length];
        var bytes = new int[all.length];
        int size = 0;
        for (long entity : all) {
            bytes[size] = hasher.read(entity);
            if (bytes[size] > 0) {
                Fingerprint fingerprint = hasher.take();
                hashes[2 * size] = fingerprint.high();
                hashes[2 * size + 1] = fingerprint.low();
                kept[size++] = entity;
            }
        }
        entities = Arrays.copyOf(kept, size);
        fingerprints = Arrays.copyOf(hashes, 2 * size);
        weights = Arrays.copyOf(bytes, size);
    }

    boolean comesFrom(List<Object> others) {
        boolean isSame = others.size() == sources.size();
        for (int i = 0; isSame && i < others.size(); i++) {
            isSame = sources.get(i).refersTo(others.get(i));
        }
        return isSame;
    }

    int size() {
        return entities.length;
    }

    long entity(int position) {
        return entities[position];
    }

    int weight(int position) {
        return weights[position];
    }

    /** The document that a segment has for a position, or -1. */
    int findIn(Segment segment, int position) {
        return segment.find(fingerprints[2 * position], fingerprints[2 * position + 1]);
    }

    long bytes() {
        return (long) DOCUMENT_BYTES * size() + (long) SOURCE_BYTES * (2 + sources.size());
    }
}
