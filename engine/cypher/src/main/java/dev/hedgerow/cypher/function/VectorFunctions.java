package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.VectorValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Similarity of embeddings, from 0 to 1. Lists of numbers are accepted as vectors. */
final class VectorFunctions {
    private VectorFunctions() {}

    static void register(FunctionLibrary.Registry registry) {
        registry.add(
                "vector.similarity.cosine(a: VECTOR | LIST, b: VECTOR | LIST): FLOAT",
                "(1 + cosine) / 2, from 0 to 1; null for a zero vector.",
                (context, a) -> cosine(elements(context, a[0]), elements(context, a[1])));
        registry.add(
                "vector.similarity.euclidean(a: VECTOR | LIST, b: VECTOR | LIST): FLOAT",
                "1 / (1 + squared distance), from 0 to 1.",
                (context, a) -> euclidean(elements(context, a[0]), elements(context, a[1])));
    }

    private static double[] elements(CallContext context, @Nullable Object value) {
        if (value instanceof VectorValue vector) {
            var elements = new double[vector.dimensions()];
            for (int i = 0; i < elements.length; i++) {
                elements[i] = vector.get(i);
            }
            return elements;
        }
        if (value instanceof List<?> list) {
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
        return 1 / (1 + distance);
    }
}
