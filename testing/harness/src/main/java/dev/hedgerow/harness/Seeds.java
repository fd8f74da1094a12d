package dev.hedgerow.harness;

import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

/**
 * Seeds for randomized tests. They are fixed unless {@code -Dseed=new} asks for new ones, as {@code
 * --all} does. {@code -Dseed=N} replays a failure.
 */
public final class Seeds {
    /**
     * The system property from which new seeds are derived, so that a resumed run draws the same
     * ones. The runner gives each class its own value. Without it, new seeds are unpredictable.
     */
    public static final String SOURCE = "seed.source";

    private static final String PROPERTY = "seed";
    private static final String NEW = "new";
    private static final long FIXED = 20261121;
    private static final Map<String, Random> GENERATORS = new ConcurrentHashMap<>();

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
            case NEW -> generator().nextInt(1 << 30);
            case String seed -> Long.parseLong(seed);
        };
    }

    private static Random generator() {
        String source = System.getProperty(SOURCE);
        return source == null
                ? new Random()
                : GENERATORS.computeIfAbsent(source, _ -> new Random(source.hashCode()));
    }
}
