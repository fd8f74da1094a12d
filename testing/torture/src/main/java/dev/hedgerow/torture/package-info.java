/**
 * Runs a cluster of packaged nodes, causes faults of processes, networks and disks, and checks that
 * its clients saw one history. {@link dev.hedgerow.torture.Main} is {@code ./hedgerow torture}.
 */
@NullMarked
package dev.hedgerow.torture;

import org.jspecify.annotations.NullMarked;
