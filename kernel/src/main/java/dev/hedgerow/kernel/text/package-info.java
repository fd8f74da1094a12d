/** The text form of ids. */
@NullMarked
package dev.hedgerow.kernel.text;

import org.jspecify.annotations.NullMarked;
