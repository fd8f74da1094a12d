/**
 * Fixtures that run whole nodes in the process of a test. Each feature has a package below this
 * one.
 */
@NullMarked
package dev.hedgerow.server.live;

import org.jspecify.annotations.NullMarked;
