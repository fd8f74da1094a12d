/**
 * Reviews, the counterpart of pull requests: their stored form, their merges, and the checks that
 * merges and promotions have to pass.
 *
 * <p>Key {@code (review, graph, id)} in subspace 20; the value has {@code NamedFields}. {@code
 * Timeline} stores its events. An open or returned review also has the key {@code (open-review,
 * graph, from, into)} with its id, so that two branches have at most one.
 *
 * <p>Key {@code (review-decision, graph, id, conflict)}; its fields are digest (of the conflict's
 * three values), choice, value, actor and at.
 *
 * <p>{@link dev.hedgerow.reviews.StandingBranches} has the overview of the branches of agents,
 * whose reviews cover only a part of them.
 */
@NullMarked
package dev.hedgerow.reviews;

import org.jspecify.annotations.NullMarked;
