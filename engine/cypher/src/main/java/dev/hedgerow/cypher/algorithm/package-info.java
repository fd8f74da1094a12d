/**
 * Graph algorithms. Those for whole graphs run on a {@link dev.hedgerow.cypher.algorithm.CsrGraph},
 * a copy of the chosen topology with dense node numbers. All run on the thread of their query,
 * reserve memory before they allocate, and count their steps against its deadline.
 */
@NullMarked
package dev.hedgerow.cypher.algorithm;

import org.jspecify.annotations.NullMarked;
