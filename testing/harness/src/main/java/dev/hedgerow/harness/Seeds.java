package dev.hedgerow.harness;

import java.util.SplittableRandom;
import java.util.stream.LongStream;

/**
 * Seeds for randomized tests. They are fixed unless {@code -Dseed=new} asks for new ones, as {@code
 * --all} does. {@code -Dseed=N} replays a failure.
 */
public final class Seeds {
    private static final String PROPERTY = "seed";
    private static final String NEW = "new";
    private static final long FIXED = 20261121;

    private Seeds() {}

    /** The seed of one test, which is also printed. */
    public static long next() {
        long seed = first(FIXED);
        System.out.println("seed " + seed);
        return seed;
    }

    /** Consecutive seeds for a simulation, or only the one that is replayed. */
    public static long[] range(int count) {
        long first = first(0);
        int length = isReplay() ? 1 : count;
        System.out.printf("seeds %d to %d%n", first, first + length - 1);
        return LongStream.range(first, first + length).toArray();
    }

    private static boolean isReplay() {
        return !System.getProperty(PROPERTY, NEW).equals(NEW);
    }

    private static long first(long fixed) {
        return switch (System.getProperty(PROPERTY)) {
            case null -> fixed;
            case NEW -> new SplittableRandom().nextInt(1 << 30);
            case String seed -> Long.parseLong(seed);
        };
    }
}
