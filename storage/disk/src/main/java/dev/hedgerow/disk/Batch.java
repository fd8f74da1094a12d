package dev.hedgerow.disk;

import java.util.ArrayList;
import java.util.List;

/** Writes that are applied atomically and in order. */
public final class Batch {
    /** The change of one key, or of the range that begins with it. */
    public sealed interface Write {
        byte[] key();
    }

    /** One key with its new value. */
    public record Put(byte[] key, byte[] value) implements Write {}

    /** The deletion of a key, which may not exist. */
    public record Delete(byte[] key) implements Write {}

    /** The deletion of all keys from one up to, but without, {@code end}. */
    public record DeleteRange(byte[] key, byte[] end) implements Write {}

    private final List<Write> writes = new ArrayList<>();

    public void put(byte[] key, byte[] value) {
        writes.add(new Put(key, value));
    }

    public void delete(byte[] key) {
        writes.add(new Delete(key));
    }

    public void add(Write write) {
        writes.add(write);
    }

    public List<Write> writes() {
        return writes;
    }

    public int size() {
        return writes.size();
    }
}
