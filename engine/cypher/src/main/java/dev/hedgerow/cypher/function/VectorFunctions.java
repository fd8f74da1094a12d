package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.value.Lists;
import dev.hedgerow.kernel.VectorValue;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Similarity of embeddings, from 0 to 1. Lists of numbers are accepted as vectors. */
final class VectorFunctions {
    private static final int DIMENSIONS_MAX = 1 << 16;

    private VectorFunctions() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "vector.similarity.cosine(a: VECTOR | LIST, b: VECTOR | LIST): FLOAT",
                "(1 + cosine) / 2, from 0 to 1; null for a zero vector.",
                (context, a) ->
                        cosine(elements(context, a[0]), elements(context, a[1]))
                                        instanceof Double value
                                ? (Object) single(value)
                                : null);
        registry.add(
                "vector.similarity.euclidean(a: VECTOR | LIST, b: VECTOR | LIST): FLOAT",
                "1 / (1 + squared distance), from 0 to 1.",
                (context, a) -> euclidean(elements(context, a[0]), elements(context, a[1])));
        registry.add(
                "vector(values: LIST | STRING, dimensions: INTEGER, type: FLOAT32): VECTOR",
                "A vector from a list of numbers, or from its string form.",
                VectorFunctions::vector);
        registry.add(
                "vector_dimension_count(vector: VECTOR): INTEGER",
                "The number of coordinates.",
                (_, a) ->
                        (long)
                                Arguments.require(VectorValue.class, "vector_dimension_count", a[0])
                                        .dimensions());
        registry.add(
                "vector_distance(a: VECTOR, b: VECTOR, metric: KEYWORD): FLOAT",
                "By EUCLIDEAN, EUCLIDEAN_SQUARED, MANHATTAN, COSINE, DOT or HAMMING.",
                (context, a) -> distance(elements(context, a[0]), elements(context, a[1]), a[2]));
        registry.add(
                "vector_norm(vector: VECTOR, metric: KEYWORD): FLOAT",
                "The EUCLIDEAN or MANHATTAN distance from the origin.",
                (context, a) -> {
                    double[] vector = elements(context, a[0]);
                    return distance(vector, new double[vector.length], a[1]);
                });
    }

    private enum Metric {
        EUCLIDEAN,
        EUCLIDEAN_SQUARED,
        MANHATTAN,
        COSINE,
        DOT,
        HAMMING
    }

    private static Object vector(CallContext context, @Nullable Object[] arguments) {
        long dimensions = Arguments.integer("vector", arguments[1]);
        if (!"FLOAT32".equals(arguments[2])) {
            throw Arguments.refusal("vector", arguments[2]);
        }
        double[] elements =
                arguments[0] instanceof String text
                        ? parsed(text.strip())
                        : elements(context, arguments[0]);
        var coordinates = new float[elements.length];
        boolean valid = elements.length == dimensions && dimensions > 0;
        for (int i = 0; i < elements.length; i++) {
            coordinates[i] = (float) elements[i];
            valid &= Float.isFinite(coordinates[i]);
        }
        if (!valid) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "vector() needs a non-empty list of exactly %d finite numbers."
                            .formatted(dimensions));
        }
        return new VectorValue(coordinates);
    }

    private static double[] parsed(String text) {
        if (!text.startsWith("[") || !text.endsWith("]")) {
            throw Arguments.refusal("vector", text);
        }
        return Arrays.stream(text.substring(1, text.length() - 1).split(",", DIMENSIONS_MAX))
                .mapToDouble(Double::parseDouble)
                .toArray();
    }

    /** In single precision, like the coordinates. */
    private static @Nullable Object distance(double[] left, double[] right, @Nullable Object name) {
        Metric metric = Arguments.keyword(Metric.class, "vector_distance", name);
        checkDimensions(left, right);
        if (metric == Metric.COSINE) {
            return cosine(left, right) instanceof Double similarity
                    ? (Object) single(2 - 2 * similarity)
                    : null;
        }
        double sum = 0;
        for (int i = 0; i < left.length; i++) {
            double difference = Math.abs(left[i] - right[i]);
            sum +=
                    switch (metric) {
                        case MANHATTAN -> difference;
                        case HAMMING -> Math.signum(difference);
                        case DOT -> -left[i] * right[i];
                        default -> difference * difference;
                    };
        }
        return single(metric == Metric.EUCLIDEAN ? Math.sqrt(sum) : sum);
    }

    private static double single(double value) {
        return (float) value;
    }

    private static double[] elements(CallContext context, @Nullable Object value) {
        if (value instanceof VectorValue vector) {
            var elements = new double[vector.dimensions()];
            for (int i = 0; i < elements.length; i++) {
                elements[i] = vector.get(i);
            }
            return elements;
        }
        if (Lists.view(value) instanceof List<?> list) {
            context.budget().admit(8L * list.size());
            var elements = new double[list.size()];
            for (int i = 0; i < elements.length; i++) {
                elements[i] = Arguments.real("vector.similarity", list.get(i));
            }
            return elements;
        }
        throw Arguments.refusal("vector.similarity", value);
    }

    private static void checkDimensions(double[] left, double[] right) {
        if (left.length != right.length || left.length == 0) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "Vectors of %d and %d dimensions cannot be compared."
                            .formatted(left.length, right.length));
        }
    }

    /** (1 + cosine) / 2; null for a vector of zeros, which has no direction. */
    private static @Nullable Object cosine(double[] left, double[] right) {
        checkDimensions(left, right);
        double product = 0;
        double first = 0;
        double second = 0;
        for (int i = 0; i < left.length; i++) {
            product += left[i] * right[i];
            first += left[i] * left[i];
            second += right[i] * right[i];
        }
        double length = Math.sqrt(first) * Math.sqrt(second);
        return length == 0 ? null : (Object) ((1 + product / length) / 2);
    }

    /** 1 / (1 + squared distance). */
    private static Object euclidean(double[] left, double[] right) {
        checkDimensions(left, right);
        double distance = 0;
        for (int i = 0; i < left.length; i++) {
            distance += (left[i] - right[i]) * (left[i] - right[i]);
        }
        return single(1 / (1 + distance));
    }
}
