/** The commands for signing in, users, the policy and the audit log. */
@NullMarked
package dev.hedgerow.cli.access;

import org.jspecify.annotations.NullMarked;
