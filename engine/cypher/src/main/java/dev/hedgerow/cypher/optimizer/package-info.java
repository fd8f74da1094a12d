/**
 * The query optimizer, which works on the syntax tree. {@link
 * dev.hedgerow.cypher.optimizer.PredicatePushdown} and {@link
 * dev.hedgerow.cypher.optimizer.MatchGroup} rewrite clauses, a {@link
 * dev.hedgerow.cypher.optimizer.QueryGraph} describes consecutive {@code MATCH} clauses, {@link
 * dev.hedgerow.cypher.optimizer.Cardinalities} estimates its rows, and {@link
 * dev.hedgerow.cypher.optimizer.JoinOrder} returns the cheapest sequence of {@link
 * dev.hedgerow.cypher.optimizer.Move}s. Estimates decide only about speed.
 */
@NullMarked
package dev.hedgerow.cypher.optimizer;

import org.jspecify.annotations.NullMarked;
