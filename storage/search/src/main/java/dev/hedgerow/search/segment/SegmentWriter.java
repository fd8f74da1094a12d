package dev.hedgerow.search.segment;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.Documents;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.Metric;
import dev.hedgerow.search.text.Analyzers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.lucene.codecs.Codec;
import org.apache.lucene.codecs.FilterCodec;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsFormat;
import org.apache.lucene.codecs.perfield.PerFieldKnnVectorsFormat;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.NoMergeScheduler;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.MMapDirectory;
import org.apache.lucene.store.NoLockFactory;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Indexes entities into one new segment, on the calling thread. */
public final class SegmentWriter {
    /**
     * Lucene would begin a second segment when its buffer is full; callers bound the content
     * instead.
     */
    private static final int BUFFER_MEGABYTES = 2_000;

    private SegmentWriter() {}

    /**
     * @param entities at least one; each has a value for the index
     * @param folder an empty one; null for a segment in memory
     */
    public static Segment write(
            IndexDefinition definition,
            Documents documents,
            long[] entities,
            @Nullable Path folder,
            ResourceAccount account)
            throws IOException {
        Directory directory =
                folder == null
                        ? new ByteBuffersDirectory(NoLockFactory.INSTANCE)
                        : directory(folder);
        try (var writer = new IndexWriter(directory, configuration(definition, folder != null))) {
            var hasher = new Fingerprint.Hasher(definition, documents);
            long weight = 0;
            for (long entity : entities) {
                account.checkpoint();
                weight += hasher.read(entity);
                List<Field> fields = fields(definition, documents, entity);
                fields.add(field(hasher.take()));
                writer.addDocument(fields);
            }
            writer.setLiveCommitData(Map.of(Segment.WEIGHT, Long.toString(weight)).entrySet());
            writer.commit();
        }
        return Segment.open(directory, folder, definition, account);
    }

    /** It holds no resource of its own. Each folder has one writer, once. */
    public static Directory directory(Path folder) throws IOException {
        return new MMapDirectory(folder, NoLockFactory.INSTANCE);
    }

    private static IndexWriterConfig configuration(IndexDefinition definition, boolean isInFiles) {
        IndexWriterConfig configuration =
                switch (definition.content()) {
                    case IndexDefinition.Text(String analyzer) ->
                            new IndexWriterConfig(Analyzers.named(analyzer));
                    case IndexDefinition.Vectors vectors ->
                            new IndexWriterConfig().setCodec(new VectorCodec(vectors));
                };
        return configuration
                .setOpenMode(IndexWriterConfig.OpenMode.CREATE)
                .setMergePolicy(NoMergePolicy.INSTANCE)
                .setMergeScheduler(NoMergeScheduler.INSTANCE)
                .setRAMBufferSizeMB(BUFFER_MEGABYTES)
                .setUseCompoundFile(isInFiles)
                .setCommitOnClose(false);
    }

    private static Field field(Fingerprint fingerprint) {
        ByteBuffer bytes =
                ByteBuffer.allocate(Fingerprint.BYTES)
                        .putLong(fingerprint.high())
                        .putLong(fingerprint.low());
        return new BinaryDocValuesField(Segment.FINGERPRINT, new BytesRef(bytes.array()));
    }

    private static List<Field> fields(
            IndexDefinition definition, Documents documents, long entity) {
        var fields = new ArrayList<Field>();
        if (definition.content() instanceof IndexDefinition.Vectors vectors) {
            float[] vector = Objects.requireNonNull(documents.vector(entity));
            fields.add(
                    new KnnFloatVectorField(
                            Segment.VECTOR,
                            indexed(vectors.metric(), vector),
                            similarity(vectors.metric())));
            return fields;
        }
        for (int property = 0; property < definition.properties().size(); property++) {
            for (String text : documents.texts(entity, property)) {
                fields.add(
                        new TextField(definition.properties().get(property), text, Field.Store.NO));
            }
        }
        return fields;
    }

    /** The vector as segments have it. The cosine of unit vectors is only a dot product. */
    public static float[] indexed(Metric metric, float[] vector) {
        if (metric != Metric.COSINE) {
            return vector;
        }
        double squares = 0;
        for (float each : vector) {
            squares += (double) each * each;
        }
        double length = Math.sqrt(squares);
        var unit = new float[vector.length];
        for (int i = 0; i < unit.length; i++) {
            unit[i] = (float) (vector[i] / length);
        }
        return unit;
    }

    private static VectorSimilarityFunction similarity(Metric metric) {
        return switch (metric) {
            case COSINE -> VectorSimilarityFunction.DOT_PRODUCT;
            case L2 -> VectorSimilarityFunction.EUCLIDEAN;
            case DOT -> VectorSimilarityFunction.MAXIMUM_INNER_PRODUCT;
        };
    }

    /**
     * The default codec with the index's parameters of HNSW, and without a limit of 1,024
     * dimensions.
     */
    private static final class VectorCodec extends FilterCodec {
        private final IndexDefinition.Vectors vectors;

        VectorCodec(IndexDefinition.Vectors vectors) {
            super(Codec.getDefault().getName(), Codec.getDefault());
            this.vectors = vectors;
        }

        @Override
        public KnnVectorsFormat knnVectorsFormat() {
            return new PerFieldKnnVectorsFormat() {
                @Override
                public KnnVectorsFormat getKnnVectorsFormatForField(String field) {
                    return new Lucene99HnswVectorsFormat(vectors.m(), vectors.efConstruction());
                }

                @Override
                public int getMaxDimensions(String field) {
                    return vectors.dimensions();
                }
            };
        }
    }
}
