/** The command {@code export}. */
@NullMarked
package dev.hedgerow.cli.export;

import org.jspecify.annotations.NullMarked;
