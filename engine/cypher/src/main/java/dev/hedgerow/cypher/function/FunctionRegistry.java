package dev.hedgerow.cypher.function;

/** Adds functions of one category. */
public interface FunctionRegistry {
    /**
     * @param signature in the notation of {@link Signature}
     */
    void add(String signature, String description, ScalarFunction.Body body);
}
