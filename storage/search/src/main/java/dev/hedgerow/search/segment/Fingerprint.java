package dev.hedgerow.search.segment;

import dev.hedgerow.search.Documents;
import dev.hedgerow.search.IndexDefinition;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * The address of a document: 128 bits of the SHA-256 of its id and its indexed values. The hash is
 * cryptographic because a collision would let the writer of one branch change the results of
 * another.
 */
public record Fingerprint(long high, long low) {
    static final int BYTES = 2 * Long.BYTES;

    /** Computes fingerprints. One thread uses it. */
    public static final class Hasher {
        /** What Lucene needs for a document besides its values. */
        private static final int DOCUMENT_BYTES = 64;

        private final IndexDefinition definition;
        private final Documents documents;
        private final MessageDigest digest;
        private final ByteBuffer number = ByteBuffer.allocate(Integer.BYTES);

        public Hasher(IndexDefinition definition, Documents documents) {
            this.definition = definition;
            this.documents = documents;
            try {
                digest = MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("SHA-256 is not available", e);
            }
        }

        /**
         * Reads an entity.
         *
         * @return the bytes of its document; 0 if it has no value for the index, and so no {@link
         *     #take}
         */
        public int read(long entity) {
            digest.reset();
            int bytes =
                    definition.content() instanceof IndexDefinition.Vectors vectors
                            ? vector(vectors, entity)
                            : texts(entity);
            if (bytes > 0) {
                var _ = add(documents.id(entity));
            }
            return bytes == 0 ? 0 : DOCUMENT_BYTES + bytes;
        }

        /** The fingerprint of the entity that was read last. */
        public Fingerprint take() {
            ByteBuffer hash = ByteBuffer.wrap(digest.digest());
            return new Fingerprint(hash.getLong(), hash.getLong());
        }

        private int vector(IndexDefinition.Vectors content, long entity) {
            float[] vector = documents.vector(entity);
            if (vector == null || !content.accepts(vector)) {
                return 0;
            }
            var bytes =
                    ByteBuffer.allocate(Float.BYTES * vector.length).order(ByteOrder.LITTLE_ENDIAN);
            bytes.asFloatBuffer().put(vector);
            digest.update(bytes);
            return bytes.capacity();
        }

        private int texts(long entity) {
            int bytes = 0;
            for (int property = 0; property < definition.properties().size(); property++) {
                List<String> texts = documents.texts(entity, property);
                add(texts.size());
                for (String text : texts) {
                    bytes += 1 + add(text);
                }
            }
            return bytes;
        }

        private int add(String text) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            add(utf8.length);
            digest.update(utf8);
            return utf8.length;
        }

        private void add(int value) {
            digest.update(number.clear().putInt(value).flip());
        }
    }
}
