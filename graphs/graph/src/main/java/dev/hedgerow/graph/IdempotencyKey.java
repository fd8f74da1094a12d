package dev.hedgerow.graph;

import java.time.Instant;

/**
 * A key under which a write executes at most once: a repeated request with the same key gets the
 * first result.
 *
 * @param text 1 to 255 characters, chosen by the caller
 * @param born the time of the key or of the request; the key is valid for 24 h
 */
public record IdempotencyKey(String text, Instant born) {}
