/** Tests of tasks, schedules and webhooks on a whole server. */
@NullMarked
package dev.hedgerow.server.live.automation;

import org.jspecify.annotations.NullMarked;
