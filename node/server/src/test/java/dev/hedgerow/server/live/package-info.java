/** Tests of a complete node in this process, over HTTP. */
@NullMarked
package dev.hedgerow.server.live;

import org.jspecify.annotations.NullMarked;
