/** Cypher on the command line: output formats, cancellation, and the interactive shell. */
@NullMarked
package dev.hedgerow.cli.query;

import org.jspecify.annotations.NullMarked;
