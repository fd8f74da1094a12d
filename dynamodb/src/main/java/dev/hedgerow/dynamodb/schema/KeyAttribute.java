package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.dynamodb.value.Type;

/**
 * An attribute that is part of a key.
 *
 * @param type S, N or B
 */
public record KeyAttribute(String name, Type type) {}
