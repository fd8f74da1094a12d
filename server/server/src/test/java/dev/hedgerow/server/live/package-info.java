/**
 * Fixtures that run whole servers in the process of a test. Each feature has a package below this
 * one.
 */
@NullMarked
package dev.hedgerow.server.live;

import org.jspecify.annotations.NullMarked;
