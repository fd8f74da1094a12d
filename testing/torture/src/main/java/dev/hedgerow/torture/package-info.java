/**
 * Fault injection on real processes, in the style of Jepsen: runs a cluster of packaged servers,
 * injects process, network and disk faults, and checks the history that clients observed. {@link
 * dev.hedgerow.torture.Main} is {@code ./hedgerow torture}.
 */
@NullMarked
package dev.hedgerow.torture;

import org.jspecify.annotations.NullMarked;
