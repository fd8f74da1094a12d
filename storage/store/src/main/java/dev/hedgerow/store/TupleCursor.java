package dev.hedgerow.store;

import org.jspecify.annotations.Nullable;

/**
 * Iterates over the elements of encoded tuples without boxing them. Reading an element as the wrong
 * type fails with {@code CORRUPT}.
 */
public final class TupleCursor {
    private static final byte[] NOTHING = {};

    private final TupleDecoder decoder = new TupleDecoder(NOTHING, 0, 0);
    private byte[] text = NOTHING;
    private int textFrom;
    private int textTo;

    /** Moves to the first element of the encoded tuple at the offset. */
    public void begin(byte[] bytes, int from, int to) {
        decoder.begin(bytes, from, to);
    }

    /** Whether the current tuple, which can be nested, has another element. */
    public boolean hasNext() {
        return decoder.hasNext() && decoder.in()[decoder.at()] != 0;
    }

    /** The offset of the next element. */
    public int at() {
        return decoder.at();
    }

    public void skip(int elements) {
        for (int i = 0; i < elements; i++) {
            decoder.skip(decoder.next());
        }
    }

    /** Skips the next element if it is null. Returns whether it was. */
    public boolean skipNull() {
        boolean isNull = decoder.hasNext() && decoder.in()[decoder.at()] == TupleEncoder.NULL;
        if (isNull) {
            decoder.advance(1);
        }
        return isNull;
    }

    /** Skips the start of a nested tuple. Its elements follow, then {@link #leave}. */
    public void enter() {
        expect(TupleEncoder.TUPLE, "a tuple");
    }

    /** Skips the end of a nested tuple. */
    public void leave() {
        expect((byte) 0, "the end of a tuple");
    }

    private void expect(byte tag, String requested) {
        byte next = decoder.next();
        if (next != tag) {
            throw TupleDecoder.unexpected(next, requested);
        }
    }

    public long number() {
        return decoder.number(decoder.next());
    }

    public double real() {
        expect(TupleEncoder.DOUBLE, "a double");
        return decoder.real();
    }

    public boolean bool() {
        byte tag = decoder.next();
        if (tag != TupleEncoder.TRUE && tag != TupleEncoder.FALSE) {
            throw TupleDecoder.unexpected(tag, "a boolean");
        }
        return tag == TupleEncoder.TRUE;
    }

    /** Reads a string, which {@link #textBytes} and the two text offsets then locate. */
    public void text() {
        expect(TupleEncoder.STRING, "a string");
        textFrom = decoder.at();
        boolean escaped = decoder.findEnd();
        textTo = decoder.at();
        text = decoder.in();
        if (escaped) {
            text = decoder.unescaped(textFrom, textTo);
            textFrom = 0;
            textTo = text.length;
        }
        decoder.advance(1);
    }

    /** The array with the UTF-8 bytes of the last string, which the caller must not modify. */
    public byte[] textBytes() {
        return text;
    }

    public int textFrom() {
        return textFrom;
    }

    public int textTo() {
        return textTo;
    }

    public @Nullable Object element() {
        return decoder.element(decoder.next());
    }
}
