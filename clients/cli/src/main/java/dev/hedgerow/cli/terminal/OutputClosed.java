package dev.hedgerow.cli.terminal;

import java.io.IOException;

/** The program that reads the output has ended, for example {@code head}. */
public final class OutputClosed extends IOException {
    private static final long serialVersionUID = 1L;

    OutputClosed() {
        super("The output pipe was closed");
    }
}
