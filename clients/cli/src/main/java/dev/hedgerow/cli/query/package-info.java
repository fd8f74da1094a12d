/** Cypher queries on the command line: formats of results, cancellation, and the shell. */
@NullMarked
package dev.hedgerow.cli.query;

import org.jspecify.annotations.NullMarked;
