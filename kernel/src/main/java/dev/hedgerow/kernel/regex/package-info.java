/** Translates regular expressions from the syntax of {@code java.util.regex} to that of RE2. */
@NullMarked
package dev.hedgerow.kernel.regex;

import org.jspecify.annotations.NullMarked;
