package dev.hedgerow.cli.terminal;

import dev.hedgerow.kernel.Platform;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.Properties;

/**
 * The standard streams of a command, and whether they are terminals.
 *
 * @param outWidth columns of the standard output, 0 when it is no terminal
 * @param errWidth columns of the standard error, 0 when it is no terminal
 */
public record Terminal(
        InputStream in, Output out, Output err, int outWidth, int errWidth, boolean colour) {
    private static final int NARROWEST = 40;

    /**
     * This process's streams. The launcher knows which of them are terminals, and says how wide
     * they are with the properties {@code hedgerow.out} and {@code hedgerow.err}.
     */
    public static Terminal system(Properties properties, Map<String, String> environment) {
        return new Terminal(
                System.in,
                Output.to(new FileOutputStream(FileDescriptor.out)),
                Output.to(System.err),
                width(properties.getProperty("hedgerow.out", "")),
                width(properties.getProperty("hedgerow.err", "")),
                environment.getOrDefault("NO_COLOR", "").isEmpty()
                        && !environment
                                .getOrDefault("TERM", Platform.IS_WINDOWS ? "" : "dumb")
                                .equals("dumb"));
    }

    /** Streams that are not terminals, such as files. */
    public static Terminal plain(OutputStream out, PrintStream err) {
        return new Terminal(
                InputStream.nullInputStream(), Output.to(out), Output.to(err), 0, 0, false);
    }

    private static int width(String text) {
        try {
            return text.isEmpty() ? 0 : Math.max(NARROWEST, Integer.parseInt(text));
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /**
     * Fails if printed text could not be written, for example because the disk is full. Commands
     * with long output call it at intervals, so that they end early.
     *
     * @throws OutputClosed if the program that reads the output has ended
     */
    public void check() throws IOException {
        out.check();
    }

    /** Whether the output is a terminal. */
    public boolean live() {
        return outWidth > 0;
    }

    /** Whether progress can be drawn. */
    public boolean liveErr() {
        return errWidth > 0;
    }

    /** The text in bold, where it can be shown. */
    public Styled bold(String text) {
        return styled(1, text);
    }

    /** The text faint, where it can be shown. */
    public Styled faint(String text) {
        return styled(2, text);
    }

    private Styled styled(int rendition, String text) {
        Styled plain = Styled.of(text);
        return outWidth > 0 && colour
                ? new Styled("\u001b[" + rendition + "m" + plain + "\u001b[0m")
                : plain;
    }
}
