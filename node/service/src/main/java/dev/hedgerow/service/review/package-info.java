/**
 * Reviews, the counterpart of pull requests: their stored form, the preview of their merges, and
 * the stored queries that serve as checks.
 *
 * <p>Key {@code (review, graph, id)} in the subspace of this module; value {@code (from, into,
 * message, author, created, commit of from, state, ended by, ended, merge commit, title, returned
 * by, returned, return message, reason for closing)}, with times in milliseconds and null for what
 * is not known. An open or returned review also has the key {@code (open-review, graph, from,
 * into)} with its id, so that two branches have at most one.
 *
 * <p>Key {@code (review-decision, graph, id, conflict)}; value {@code (digest of the conflict's
 * three values, choice, value or null, actor, time)}.
 *
 * <p>The queries of a graph are nodes of the type {@link dev.hedgerow.schema.Schema#QUERIES}.
 */
@NullMarked
package dev.hedgerow.service.review;

import org.jspecify.annotations.NullMarked;
