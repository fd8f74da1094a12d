/** Recognizes and opens the formats of files, and interprets the headers of graph databases. */
@NullMarked
package dev.hedgerow.imports.format;

import org.jspecify.annotations.NullMarked;
