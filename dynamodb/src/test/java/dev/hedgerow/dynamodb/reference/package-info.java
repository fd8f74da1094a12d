/**
 * A simple model of one table, written from the documentation, for the comparison with the product.
 */
@NullMarked
package dev.hedgerow.dynamodb.reference;

import org.jspecify.annotations.NullMarked;
