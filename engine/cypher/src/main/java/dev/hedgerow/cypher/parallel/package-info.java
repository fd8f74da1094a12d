/**
 * Morsel-driven parallelism (Leis et al., SIGMOD 2014): idle CPUs run the steps after a scan on
 * parts of its rows. The results keep the order of the scan, so an answer does not depend on the
 * load of the node.
 */
@NullMarked
package dev.hedgerow.cypher.parallel;

import org.jspecify.annotations.NullMarked;
