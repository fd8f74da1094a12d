/** The replicated log on Apache Ratis, which no other module uses. */
@NullMarked
package dev.hedgerow.raft;

import org.jspecify.annotations.NullMarked;
