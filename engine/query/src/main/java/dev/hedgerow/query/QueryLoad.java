package dev.hedgerow.query;

import java.time.Duration;

/**
 * The load of queries and imports.
 *
 * @param bytes the working memory in use
 * @param spilled the bytes in temporary files
 * @param share the most working memory of one token
 * @param waiting for a CPU slot
 * @param stalled for how long some have waited without any getting a slot
 */
public record QueryLoad(long bytes, long spilled, long share, int waiting, Duration stalled) {}
