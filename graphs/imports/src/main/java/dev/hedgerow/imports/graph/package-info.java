/**
 * Readers of the formats that describe a graph, and not tables. Each streams its files into a
 * {@link dev.hedgerow.imports.graph.GraphSink}, which writes the rows of an open graph. The first
 * error ends an import, and names file and line.
 */
@NullMarked
package dev.hedgerow.imports.graph;

import org.jspecify.annotations.NullMarked;
