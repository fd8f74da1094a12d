/** Tests of tasks, schedules and webhooks on a whole node. */
@NullMarked
package dev.hedgerow.server.live.automation;

import org.jspecify.annotations.NullMarked;
