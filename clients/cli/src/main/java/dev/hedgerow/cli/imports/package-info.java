/** The command {@code import}, which makes a graph of files. */
@NullMarked
package dev.hedgerow.cli.imports;

import org.jspecify.annotations.NullMarked;
