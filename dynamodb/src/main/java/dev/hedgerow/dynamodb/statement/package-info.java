/** Executes PartiQL statements. */
@NullMarked
package dev.hedgerow.dynamodb.statement;

import org.jspecify.annotations.NullMarked;
