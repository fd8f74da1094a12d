package dev.hedgerow.harness.runner;

/**
 * What a worker runs at a time.
 *
 * @param selector the qualified name of a class, with an optional {@code #method}
 */
record Task(Suite suite, String selector) {
    static String simpleName(String selector) {
        return selector.substring(selector.lastIndexOf('.') + 1);
    }

    String className() {
        return selector.split("#", -1)[0];
    }
}
