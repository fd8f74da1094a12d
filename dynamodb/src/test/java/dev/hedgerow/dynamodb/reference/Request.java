package dev.hedgerow.dynamodb.reference;

import java.util.function.Supplier;

/** A request with the expectation of the model, which is computed when the request is sent. */
record Request(String operation, String json, Supplier<Expected> run) {}
