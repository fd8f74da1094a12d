/**
 * The physical read operators: scans, seeks, expands, filters, projections, hash aggregation,
 * sorting and correlated subqueries.
 */
@NullMarked
package dev.hedgerow.cypher.operator;

import org.jspecify.annotations.NullMarked;
