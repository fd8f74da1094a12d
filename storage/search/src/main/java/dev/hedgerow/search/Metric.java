package dev.hedgerow.search;

import java.util.Locale;

/** How vectors are compared. Sums have double precision, and results single precision. */
public enum Metric {
    /** The distance is 1 − cos, and the score (1 + cos) / 2. */
    COSINE,
    /** The distance is the squared Euclidean one, and the score 1 / (1 + distance). */
    L2,
    /** The distance is 1 − the dot product, and the score (1 + dot product) / 2. */
    DOT;

    /** Whether all coordinates are finite, and for the cosine, not all are zero. */
    public boolean accepts(float[] vector) {
        boolean hasDirection = false;
        for (float each : vector) {
            if (!Float.isFinite(each)) {
                return false;
            }
            hasDirection |= each != 0;
        }
        return hasDirection || this != COSINE;
    }

    /** Of two accepted vectors with the same dimension. */
    public double distance(float[] left, float[] right) {
        double product = 0;
        double first = 0;
        double second = 0;
        if (this == L2) {
            for (int i = 0; i < left.length; i++) {
                double difference = (double) left[i] - right[i];
                product += difference * difference;
            }
            return product;
        }
        for (int i = 0; i < left.length; i++) {
            product += (double) left[i] * right[i];
            first += (double) left[i] * left[i];
            second += (double) right[i] * right[i];
        }
        return this == DOT
                ? 1 - product
                : Math.clamp(1 - product / Math.sqrt(first * second), 0, 2);
    }

    /** The similarity as Neo4j scales it: greater is nearer. */
    public float score(float[] left, float[] right) {
        double distance = distance(left, right);
        return (float) (this == L2 ? 1 / (1 + distance) : 1 - distance / 2);
    }

    /** The word of the schema language. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
