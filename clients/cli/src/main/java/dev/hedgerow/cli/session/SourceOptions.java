package dev.hedgerow.cli.session;

import dev.hedgerow.api.Source;

/** The options that the commands {@code source} and {@code apply} share. */
public final class SourceOptions {
    public static final String FILE = "source.json";
    public static final String PASSWORD = "HEDGEROW_SOURCE_PASSWORD";

    private SourceOptions() {}

    /** Parses the value of {@code --where}. */
    public static Source.Filter filter(String text) {
        String[] pair = text.split("=", 2);
        if (pair.length < 2) {
            throw UsageErrors.of("--where must be COLUMN=VALUE, got '%s'".formatted(text));
        }
        return new Source.Filter(pair[0], pair[1]);
    }
}
