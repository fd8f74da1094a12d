/** Tests of proposals for files. */
@NullMarked
package dev.hedgerow.imports;

import org.jspecify.annotations.NullMarked;
