/** The memory of agents, through its tools. */
@NullMarked
package dev.hedgerow.server.live.memory;

import org.jspecify.annotations.NullMarked;
