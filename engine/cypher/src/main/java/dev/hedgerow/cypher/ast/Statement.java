package dev.hedgerow.cypher.ast;

/** What a text says: a query, or a command that changes the schema or the catalog. */
public sealed interface Statement permits Query, Definition {}
