/** Tests of graphs, rows, Cypher and search on a whole server. */
@NullMarked
package dev.hedgerow.server.live.core;

import org.jspecify.annotations.NullMarked;
