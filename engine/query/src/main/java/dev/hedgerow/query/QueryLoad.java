package dev.hedgerow.query;

import java.time.Duration;

/**
 * The load of queries and imports.
 *
 * @param bytes the working memory in use
 * @param spilled the bytes in temporary files
 * @param share the maximum working memory of one token
 * @param waiting the number of jobs that wait for a CPU slot
 * @param stalled how long jobs have waited without any of them getting a slot
 */
public record QueryLoad(long bytes, long spilled, long share, int waiting, Duration stalled) {}
