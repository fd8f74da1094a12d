/** Tables, progress bars and live steps on a TTY, and plain lines elsewhere. */
@NullMarked
package dev.hedgerow.cli.terminal;

import org.jspecify.annotations.NullMarked;
