/** The clock and the threads of the real machine, behind {@code Environment.system()}. */
@NullMarked
package dev.hedgerow.kernel.system;

import org.jspecify.annotations.NullMarked;
