/** Changed rows as people read them: captions, values and word diffs. */
@NullMarked
package dev.hedgerow.core.change;

import org.jspecify.annotations.NullMarked;
