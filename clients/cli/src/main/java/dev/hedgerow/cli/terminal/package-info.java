/** Tables, progress bars and live steps on a terminal, and plain lines elsewhere. */
@NullMarked
package dev.hedgerow.cli.terminal;

import org.jspecify.annotations.NullMarked;
