/**
 * What is stored for items: the item, its index entries, its stream records, and the capacity they
 * use.
 */
@NullMarked
package dev.hedgerow.dynamodb.item;

import org.jspecify.annotations.NullMarked;
