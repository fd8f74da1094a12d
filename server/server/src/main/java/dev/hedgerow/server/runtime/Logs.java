package dev.hedgerow.server.runtime;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InlineThread;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.logging.ConsoleHandler;
import java.util.logging.FileHandler;
import java.util.logging.Filter;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import tools.jackson.databind.json.JsonMapper;

/** Configures logging: warnings go to the console, everything to rotated files. */
public final class Logs {
    private static final int FILE_BYTES = 10 << 20;
    private static final int FILES = 5;

    /** The loggers of the consensus library. The field keeps their level. */
    private static final Logger CONSENSUS = Logger.getLogger("org.apache.ratis");

    private Logs() {}

    /** Writes log lines to files in the directory, which must exist. */
    public static void begin(Path folder, ServerConfiguration.LogOptions requested) {
        LogManager.getLogManager().reset();
        Logger root = Logger.getLogger("");
        Level least = level(requested.level());
        var console = new ConsoleHandler();
        console.setLevel(Level.WARNING);
        add(
                root,
                console,
                entry ->
                        entry.getLevel().equals(Level.SEVERE)
                                || !String.valueOf(entry.getLoggerName())
                                        .startsWith(CONSENSUS.getName()),
                requested);
        try {
            var files =
                    new FileHandler(
                            folder.resolve("server-%g.log").toString(), FILE_BYTES, FILES, true);
            files.setLevel(least);
            add(root, files, _ -> true, requested);
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "Cannot write logs to "
                            + folder
                            + ": check its permissions and the free disk space");
        }
        root.setLevel(Level.INFO);
        // it reports each failed request to a server that is stopped
        CONSENSUS.setLevel(least.equals(Level.FINE) ? Level.INFO : Level.WARNING);
        Logger.getLogger("dev.hedgerow").setLevel(least);
    }

    private static Level level(String word) {
        return switch (word) {
            case "error" -> Level.SEVERE;
            case "warning" -> Level.WARNING;
            case "debug" -> Level.FINE;
            default -> Level.INFO;
        };
    }

    private static void add(
            Logger root, Handler handler, Filter filter, ServerConfiguration.LogOptions requested) {
        handler.setFormatter(requested.json() ? new JsonLine() : new OneLine());
        handler.setFilter(entry -> {
            // The handler writes to a file or a pipe, which can stall.
            InlineThread.offload();
            return filter.isLoggable(entry);
        });
        root.addHandler(handler);
    }

    /** The name of a level: {@code error}, {@code warning}, {@code info}, {@code debug}. */
    private static String word(Level level) {
        if (level.intValue() >= Level.SEVERE.intValue()) {
            return "error";
        }
        if (level.intValue() >= Level.WARNING.intValue()) {
            return "warning";
        }
        return level.intValue() >= Level.INFO.intValue() ? "info" : "debug";
    }

    /**
     * Log lines as text: {@code 2026-01-31T12:00:00.123Z WARNING logger message}, then the
     * exception.
     */
    static final class OneLine extends Formatter {
        @Override
        public String format(LogRecord entry) {
            var line =
                    new StringBuilder()
                            .append(entry.getInstant())
                            .append(' ')
                            .append(word(entry.getLevel()).toUpperCase(Locale.ROOT))
                            .append(' ')
                            .append(entry.getLoggerName())
                            .append(' ')
                            .append(formatMessage(entry));
            for (Throwable cause = entry.getThrown(); cause != null; cause = cause.getCause()) {
                line.append(" | ").append(cause);
            }
            return line.toString().replace('\n', ' ') + '\n';
        }
    }

    /**
     * Log lines as JSON: {@code {"time", "level", "logger", "message", "error", "at"}}. {@code
     * error} has the exception and its causes, {@code at} the place where it was thrown. If the
     * only parameter of a message is a map, its entries are further fields.
     */
    static final class JsonLine extends Formatter {
        private static final JsonMapper JSON = JsonMapper.shared();
        private static final int FRAMES = 20;

        @Override
        public String format(LogRecord entry) {
            var line = JSON.createObjectNode();
            line.put("time", entry.getInstant().toString());
            line.put("level", word(entry.getLevel()));
            line.put("logger", entry.getLoggerName());
            Object[] given = entry.getParameters();
            if (given != null && given.length == 1 && given[0] instanceof Map<?, ?> fields) {
                line.put("message", entry.getMessage().replace(" {0}", ""));
                fields.forEach((name, value) -> line.putPOJO(String.valueOf(name), value));
            } else {
                line.put("message", formatMessage(entry));
            }
            if (entry.getThrown() != null) {
                var causes = line.putArray("error");
                for (Throwable cause = entry.getThrown(); cause != null; cause = cause.getCause()) {
                    causes.add(cause.toString());
                }
                var at = line.putArray("at");
                var frames = entry.getThrown().getStackTrace();
                for (int i = 0; i < Math.min(FRAMES, frames.length); i++) {
                    at.add(frames[i].toString());
                }
            }
            return line.toString() + '\n';
        }
    }
}
