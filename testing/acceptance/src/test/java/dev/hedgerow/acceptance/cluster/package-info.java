/** Tests of clusters whose nodes are packaged. Their processes, networks and disks fail. */
@NullMarked
package dev.hedgerow.acceptance.cluster;

import org.jspecify.annotations.NullMarked;
