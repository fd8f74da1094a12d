/** Analysis, query syntax, BM25 ranking and highlighting. */
@NullMarked
package dev.hedgerow.search.text;

import org.jspecify.annotations.NullMarked;
