package dev.hedgerow.bench;

import java.io.PrintStream;
import java.util.Locale;

/** Prints the results of benchmarks, one on each line. */
public record Report(PrintStream out) {
    @SuppressWarnings("AnnotateFormatMethod") // all formats are constants of this class
    public void line(String format, Object... values) {
        out.println("  " + String.format(Locale.ROOT, format, values));
    }

    /** Prints what the benchmark does now, without a measurement. */
    @SuppressWarnings("AnnotateFormatMethod") // all formats are constants of this class
    public void doing(String format, Object... values) {
        out.println("  … " + String.format(Locale.ROOT, format, values));
    }
}
