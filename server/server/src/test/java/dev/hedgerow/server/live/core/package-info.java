/** Tests of graphs, rows, Cypher and search on a whole node. */
@NullMarked
package dev.hedgerow.server.live.core;

import org.jspecify.annotations.NullMarked;
