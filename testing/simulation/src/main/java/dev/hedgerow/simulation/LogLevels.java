package dev.hedgerow.simulation;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Sets the threshold of a logger, for which {@link System.Logger} has no method. */
final class LogLevels {
    /** Strong references: the JDK drops an unused logger together with its level. */
    private static final Set<Logger> CONFIGURED = ConcurrentHashMap.newKeySet();

    private LogLevels() {}

    /** Discards messages below the level, in the named logger and its descendants. */
    static void set(String name, System.Logger.Level least) {
        Logger logger = Logger.getLogger(name);
        logger.setLevel(Level.parse(Integer.toString(least.getSeverity())));
        CONFIGURED.add(logger);
    }
}
