package dev.hedgerow.disk;

/**
 * A record with its key. The arrays must not be modified.
 *
 * @param key compared as unsigned bytes
 */
public record KeyedBytes(byte[] key, byte[] value) {}
