/**
 * What every test can use: its tier, its seed, the scale of its random cases, and repository paths.
 *
 * <p>Tests run in three nested tiers. A test without an annotation belongs to the first, {@code
 * ./hedgerow test}, and needs only a JDK. {@link SystemTier} adds processes, browsers and real
 * clients, and {@link LongTier} adds the long runs of {@code --all}. The sub-package {@code runner}
 * schedules the tests and reports on them.
 *
 * <p>This module depends on no other, so that the tests of {@code kernel} can use it too.
 */
@NullMarked
package dev.hedgerow.harness;

import org.jspecify.annotations.NullMarked;
