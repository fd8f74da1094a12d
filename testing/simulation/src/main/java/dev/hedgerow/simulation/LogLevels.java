package dev.hedgerow.simulation;

import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Sets the threshold of a logger, for which {@link System.Logger} has no method. */
final class LogLevels {
    private LogLevels() {}

    /** Discards the messages of the named logger and its descendants while the work runs. */
    static <T> T silenced(String name, Supplier<T> work) {
        Logger logger = Logger.getLogger(name);
        Level before = logger.getLevel();
        logger.setLevel(Level.OFF);
        try {
            return work.get();
        } finally {
            logger.setLevel(before);
        }
    }
}
