/** The key layout and codecs of a graph, and copy-on-write reads of a branch over its ancestors. */
@NullMarked
package dev.hedgerow.graph.storage;

import org.jspecify.annotations.NullMarked;
