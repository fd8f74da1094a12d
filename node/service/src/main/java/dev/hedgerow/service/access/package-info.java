/** Authorization and idempotent execution, which every use case goes through. */
@NullMarked
package dev.hedgerow.service.access;

import org.jspecify.annotations.NullMarked;
