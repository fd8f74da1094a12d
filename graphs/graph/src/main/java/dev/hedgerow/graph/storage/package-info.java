/** Keys and codecs of everything a graph stores, and reads of a branch over its ancestors. */
@NullMarked
package dev.hedgerow.graph.storage;

import org.jspecify.annotations.NullMarked;
