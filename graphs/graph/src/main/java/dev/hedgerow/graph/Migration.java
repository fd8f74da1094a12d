package dev.hedgerow.graph;

/**
 * A numbered step that a branch gets at most once, like a row of Flyway's schema history table.
 *
 * @param file the name of its file
 * @param checksum of its text
 */
public record Migration(long number, String file, String checksum) {}
