/** Tests of clusters whose servers are packaged. Their processes, networks and disks fail. */
@NullMarked
package dev.hedgerow.acceptance.cluster;

import org.jspecify.annotations.NullMarked;
