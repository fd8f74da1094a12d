package dev.hedgerow.dynamodb.vector;

import dev.hedgerow.dynamodb.schema.VectorSchema.Distance;
import java.util.Arrays;
import java.util.Comparator;

/**
 * The scores of vectors compared with one vector. Numbers have 32 bits, as in the index, and sums
 * 64 bits. A score stays in the range of 32-bit numbers.
 */
record Similarity(Distance distance, float[] origin) {
    /** The cosine distance of opposite vectors. */
    private static final double OPPOSITE = 2;

    double score(float[] vector) {
        double score =
                switch (distance) {
                    case COSINE -> cosine(vector);
                    case DOT_PRODUCT -> product(origin, vector);
                    case EUCLIDEAN -> euclidean(vector);
                };
        return Math.clamp(score, -Float.MAX_VALUE, Float.MAX_VALUE);
    }

    /** Orders scores from the best one. */
    Comparator<Double> order() {
        return distance == Distance.DOT_PRODUCT
                ? Comparator.reverseOrder()
                : Comparator.naturalOrder();
    }

    private static double product(float[] a, float[] b) {
        double sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += (double) a[i] * b[i];
        }
        return sum;
    }

    private double cosine(float[] vector) {
        double lengths = product(origin, origin) * product(vector, vector);
        if (lengths == 0) {
            return 1;
        }
        if (Arrays.equals(origin, vector)) {
            return 0;
        }
        return Math.clamp(1 - product(origin, vector) / Math.sqrt(lengths), 0, OPPOSITE);
    }

    private double euclidean(float[] vector) {
        double sum = 0;
        for (int i = 0; i < vector.length; i++) {
            double difference = (double) origin[i] - vector[i];
            sum += difference * difference;
        }
        return Math.sqrt(sum);
    }
}
