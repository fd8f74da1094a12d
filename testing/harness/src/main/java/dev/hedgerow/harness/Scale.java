package dev.hedgerow.harness;

/**
 * Scales the number of seeds, random cases and kills. The property {@code scale} is 0.1 by default
 * and 1 in {@code --all}; a larger one makes a soak test.
 */
public final class Scale {
    private static final double FACTOR = Double.parseDouble(System.getProperty("scale", "0.1"));

    private Scale() {}

    /** Scales a count, rounding up. */
    public static int of(int count) {
        return of(count, 1);
    }

    /** Scales a count, but not below the minimum that the test needs to be meaningful. */
    public static int of(int count, int minimum) {
        return Math.max(minimum, (int) Math.ceil(count * FACTOR));
    }
}
