/** Annotations that add to the OpenAPI schemas which are generated from the records. */
@NullMarked
package dev.hedgerow.api.schema;

import org.jspecify.annotations.NullMarked;
