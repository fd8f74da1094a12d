/** Authorization and idempotent execution, through which every use case passes. */
@NullMarked
package dev.hedgerow.service.access;

import org.jspecify.annotations.NullMarked;
