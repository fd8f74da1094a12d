/**
 * {@code CALL { … } IN TRANSACTIONS}: a query that commits several times.
 *
 * <p>The numbers of entities are valid in one version only, and a plan runs on one version. So such
 * a query is split into ordinary queries, each of which is a transaction: the clauses before the
 * subquery, the subquery for one batch of rows, and the clauses after it. Rows pass from one to the
 * next as a parameter, with element ids in place of entities.
 */
@NullMarked
package dev.hedgerow.cypher.batch;

import org.jspecify.annotations.NullMarked;
