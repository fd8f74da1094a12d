/**
 * The DynamoDB API behind tokens and access keys. The keys are rows of subspace 20, beside the
 * tokens of {@code core}.
 */
@NullMarked
package dev.hedgerow.tables;

import org.jspecify.annotations.NullMarked;
