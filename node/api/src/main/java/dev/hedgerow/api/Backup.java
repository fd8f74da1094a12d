package dev.hedgerow.api;

import java.time.Instant;

/** A backup on the node's machine, and the newest transaction in it. */
public record Backup(String folder, String commit, Instant at, long bytes) {}
