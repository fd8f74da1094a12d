/**
 * What changes during the life of a member: its address, its key and its release.
 *
 * <p>Rows in subspace 25, and files in the directory {@code cluster}:
 *
 * <pre>
 * ("key", server)   the oldest generation of its certificate that members accept; 0 without a row
 * ("format")      the format that members write; 1 without a row
 * addresses.json  the members that have moved
 * format.json     the format that a release needs to open this directory
 * </pre>
 */
@NullMarked
package dev.hedgerow.cluster.upkeep;

import org.jspecify.annotations.NullMarked;
