/**
 * Runs operations: workers that claim them, renew their leases, and take over from instances that
 * are gone.
 */
@NullMarked
package dev.hedgerow.operations.runner;

import org.jspecify.annotations.NullMarked;
