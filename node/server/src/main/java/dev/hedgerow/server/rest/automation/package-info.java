/** REST routes for dependent operations, schedules and webhooks. */
@NullMarked
package dev.hedgerow.server.rest.automation;

import org.jspecify.annotations.NullMarked;
