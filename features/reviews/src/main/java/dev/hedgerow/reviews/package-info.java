/**
 * Reviews, the counterpart of pull requests: their stored form, the preview of their merges, and
 * the stored queries that serve as checks.
 *
 * <p>Key {@code (review, graph, id)} in subspace 20; value {@code (from, into, message, author,
 * created, commit of from, state, ended by, ended, merge commit, title, returned by, returned,
 * return message, reason for closing, revised, first commit of into)}, with times in milliseconds
 * and null for what is not known. An open or returned review also has the key {@code (open-review,
 * graph, from, into)} with its id, so that two branches have at most one.
 *
 * <p>Key {@code (review-decision, graph, id, conflict)}; value {@code (digest of the conflict's
 * three values, choice, value or null, actor, time)}.
 *
 * <p>The queries of a graph are nodes of the type {@link dev.hedgerow.schema.Schema#QUERIES}.
 *
 * <p>Imports of files that the console uploads. The module {@code imports} makes the proposal, as
 * for {@code hedgerow import}.
 *
 * <p>The files of an import are in a directory below {@code uploads}, which the node empties when
 * it starts. The browser keeps its files too, and uploads them again to a node that does not have
 * them.
 */
@NullMarked
package dev.hedgerow.reviews;

import org.jspecify.annotations.NullMarked;
