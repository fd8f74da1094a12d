/** Executes PartiQL statements as item reads, queries, scans and writes. */
@NullMarked
package dev.hedgerow.dynamodb.statement;

import org.jspecify.annotations.NullMarked;
