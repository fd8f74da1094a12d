/** Tests of a node's start, files, metrics and traces on a whole node. */
@NullMarked
package dev.hedgerow.server.live.runtime;

import org.jspecify.annotations.NullMarked;
