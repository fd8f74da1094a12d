package dev.hedgerow.columns;

/**
 * How the versions came about, since the start of the process.
 *
 * @param cached versions in memory now
 * @param scanned versions for which the whole graph was read from the store
 * @param derived versions for which only changed rows were read
 */
public record VersionStatistics(int cached, long scanned, long derived) {}
