/** Durable operations as a resource, and the {@link Actions} that users can queue by name. */
@NullMarked
package dev.hedgerow.core.operation;

import org.jspecify.annotations.NullMarked;
