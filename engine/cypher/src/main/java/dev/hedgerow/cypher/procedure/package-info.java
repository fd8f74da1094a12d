/**
 * The built-in procedures: table-valued functions for {@code CALL}. They have the names, arguments
 * and columns of Neo4j's and APOC's, and are written from the documentation of these.
 *
 * <p>A procedure runs inside its query: it uses the query's budget and writer. {@code SHOW}, {@code
 * LOAD CSV} and {@code IN TRANSACTIONS} are rewritten to procedures whose names have a space.
 */
@NullMarked
package dev.hedgerow.cypher.procedure;

import org.jspecify.annotations.NullMarked;
