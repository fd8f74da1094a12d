package dev.hedgerow.server.status;

import java.util.List;

/** Checks whether the node can accept requests. It is called often and must be fast. */
@FunctionalInterface
public interface Readiness {
    /** The results of all checks. */
    List<Check> checks();

    /**
     * The result of one check.
     *
     * @param detail the problem; empty when there is none
     */
    record Check(String name, boolean ok, String detail) {
        public static Check passed(String name) {
            return new Check(name, true, "");
        }
    }
}
