package dev.hedgerow.kernel;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.random.RandomGenerator;

/**
 * A secret key of SipHash-2-4 (Aumasson and Bernstein, INDOCRYPT 2012). SipHash is a pseudorandom
 * function: a caller who chooses values and sees their hashes can neither compute the key nor
 * predict another hash.
 *
 * @param low the first 8 bytes of the key, little-endian
 */
public record HashKey(long low, long high) {
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    public static HashKey random(RandomGenerator random) {
        return new HashKey(random.nextLong(), random.nextLong());
    }

    /** An independent key for each purpose. Its hashes say nothing about this key. */
    public HashKey derived(long purpose) {
        return new HashKey(hash(purpose, 0), hash(purpose, 1));
    }

    /** The hash of 8 bytes, little-endian. */
    public long hash(long word) {
        var state = new State(low, high);
        state.compress(word);
        return state.finish(0, Long.BYTES);
    }

    /** The hash of 16 bytes. */
    public long hash(long first, long second) {
        var state = new State(low, high);
        state.compress(first);
        state.compress(second);
        return state.finish(0, 2 * Long.BYTES);
    }

    /** The hash of the bytes from an index up to another, exclusive. */
    public long hash(byte[] bytes, int from, int to) {
        var state = new State(low, high);
        int at = from;
        for (; to - at >= Long.BYTES; at += Long.BYTES) {
            state.compress((long) WORDS.get(bytes, at));
        }
        long rest = 0;
        for (int i = to - 1; i >= at; i--) {
            rest = (rest << Byte.SIZE) | Byte.toUnsignedLong(bytes[i]);
        }
        return state.finish(rest, to - from);
    }

    /** The text omits the key, so that no log or message can show it. */
    @Override
    public String toString() {
        return "HashKey";
    }

    private static final class State {
        private long v0;
        private long v1;
        private long v2;
        private long v3;

        State(long low, long high) {
            v0 = low ^ 0x736f6d6570736575L;
            v1 = high ^ 0x646f72616e646f6dL;
            v2 = low ^ 0x6c7967656e657261L;
            v3 = high ^ 0x7465646279746573L;
        }

        void compress(long word) {
            v3 ^= word;
            rounds(2);
            v0 ^= word;
        }

        long finish(long rest, int length) {
            compress(((long) length << 56) | rest);
            v2 ^= 0xff;
            rounds(4);
            return v0 ^ v1 ^ v2 ^ v3;
        }

        private void rounds(int count) {
            for (int i = 0; i < count; i++) {
                v0 += v1;
                v2 += v3;
                v1 = Long.rotateLeft(v1, 13) ^ v0;
                v3 = Long.rotateLeft(v3, 16) ^ v2;
                v0 = Long.rotateLeft(v0, 32) + v3;
                v2 += v1;
                v1 = Long.rotateLeft(v1, 17) ^ v2;
                v3 = Long.rotateLeft(v3, 21) ^ v0;
                v2 = Long.rotateLeft(v2, 32);
            }
        }
    }
}
