/** Encodes ids and commit timestamps as strings. */
@NullMarked
package dev.hedgerow.kernel.text;

import org.jspecify.annotations.NullMarked;
