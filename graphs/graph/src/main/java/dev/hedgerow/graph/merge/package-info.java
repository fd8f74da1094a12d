/** Three-way merges of rows and schemas, of any size. */
@NullMarked
package dev.hedgerow.graph.merge;

import org.jspecify.annotations.NullMarked;
