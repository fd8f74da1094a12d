/**
 * Full-text and vector indexes on Apache Lucene, for data that has many versions. The module knows
 * no graph: a version is a set of {@link dev.hedgerow.search.Documents}.
 *
 * <p>Lucene has the analyzers, the postings, BM25 and HNSW. This module decides which documents a
 * version sees. Segments are immutable and content-addressed, so all branches and commits share
 * them. Nothing is indexed at a commit: the first search of a version compares it with one that was
 * searched before. {@link dev.hedgerow.search.SearchIndexes} is the entry point.
 */
@NullMarked
package dev.hedgerow.search;

import org.jspecify.annotations.NullMarked;
