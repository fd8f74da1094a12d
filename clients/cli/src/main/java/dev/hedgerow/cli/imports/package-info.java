/** {@code hedgerow import}: infers a schema from files, creates the graph and loads them. */
@NullMarked
package dev.hedgerow.cli.imports;

import org.jspecify.annotations.NullMarked;
