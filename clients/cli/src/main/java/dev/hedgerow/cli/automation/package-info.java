/** Commands for scripts and unattended work: schedules, webhooks and the materialization lock. */
@NullMarked
package dev.hedgerow.cli.automation;

import org.jspecify.annotations.NullMarked;
