/** Annotations that say what the Java type of a record component does not. */
@NullMarked
package dev.hedgerow.api.schema;

import org.jspecify.annotations.NullMarked;
