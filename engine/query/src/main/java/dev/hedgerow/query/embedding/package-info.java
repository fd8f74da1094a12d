/**
 * Computes the vectors of {@code @embed}, and of indexes with the option {@code embed}, in the
 * background.
 *
 * <p>A vector is a function of its text and its model, so the graph stores it under the hash of the
 * text, outside of branches and commits, and versions fill it in. The only truth is that a version
 * has a text without a vector. {@code EmbeddingQueue} notices that after writes and reads, and
 * enqueues the durable {@code EmbedOperation}, which runs {@code EmbeddingRun}s until none is left.
 */
@NullMarked
package dev.hedgerow.query.embedding;

import org.jspecify.annotations.NullMarked;
