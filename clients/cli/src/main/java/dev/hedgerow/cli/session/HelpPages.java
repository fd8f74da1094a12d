package dev.hedgerow.cli.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** The pages of {@code docs}, which the build packs into the jar. Their index lists them. */
public final class HelpPages {
    private static final Pattern LINK = Pattern.compile("]\\(([a-z0-9-]+)\\.md\\)");

    private HelpPages() {}

    /** The names of the pages, without {@code .md}, in the order of the index. */
    public static List<String> names() {
        return LINK.matcher(text("README"))
                .results()
                .map(link -> link.group(1))
                .distinct()
                .toList();
    }

    /** The Markdown of the page with one of the {@link #names}. */
    public static String text(String name) {
        try (InputStream page =
                HelpPages.class.getResourceAsStream("/dev/hedgerow/cli/" + name + ".md")) {
            return new String(Objects.requireNonNull(page, name).readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
