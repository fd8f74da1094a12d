package dev.hedgerow.imports.column;

import java.util.Optional;
import java.util.OptionalLong;

/** A map from 64-bit hashes to strings, which are appended to {@link Slots}. */
public final class TextMap {
    private static final int FIRST_SLOTS = 1 << 8;
    private static final int PER_SLOT = Long.SIZE / Character.SIZE;

    private final LongMap offsets = new LongMap();

    /** For each string, its length and its characters. */
    private Slots texts = new Slots(FIRST_SLOTS);

    private long end;

    public void put(long hash, String text) {
        long after = end + 1 + Math.ceilDiv(text.length(), PER_SLOT);
        if (after > texts.length()) {
            var more = new Slots(2 * after);
            for (long slot = 0; slot < end; slot++) {
                more.set(slot, texts.get(slot));
            }
            texts.discard();
            texts = more;
        }
        texts.set(end, text.length());
        for (int i = 0; i < text.length(); i++) {
            long slot = end + 1 + i / PER_SLOT;
            texts.set(slot, texts.get(slot) | (long) text.charAt(i) << shift(i));
        }
        var _ = offsets.put(hash, end);
        end = after;
    }

    public Optional<String> get(long hash) {
        OptionalLong offset = offsets.get(hash);
        if (offset.isEmpty()) {
            return Optional.empty();
        }
        var text = new char[(int) texts.get(offset.getAsLong())];
        for (int i = 0; i < text.length; i++) {
            text[i] = (char) (texts.get(offset.getAsLong() + 1 + i / PER_SLOT) >>> shift(i));
        }
        return Optional.of(new String(text));
    }

    private static int shift(int character) {
        return character % PER_SLOT * Character.SIZE;
    }
}
