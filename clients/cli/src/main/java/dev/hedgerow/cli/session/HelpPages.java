package dev.hedgerow.cli.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The pages of {@code docs} for users, which the build packs into the jar. Their index lists them.
 */
public final class HelpPages {
    private static final Pattern LINK = Pattern.compile("]\\(((?:[a-z-]+/)*([a-z0-9-]+)\\.md)\\)");

    private HelpPages() {}

    /** The names of the pages, without directory and {@code .md}, in the order of the index. */
    public static List<String> names() {
        return List.copyOf(pathsByName().keySet());
    }

    /** The Markdown of the page with one of the {@link #names}. */
    public static String text(String name) {
        return read(Objects.requireNonNull(pathsByName().get(name), name));
    }

    private static Map<String, String> pathsByName() {
        var paths = new LinkedHashMap<String, String>();
        LINK.matcher(read("README.md"))
                .results()
                .forEach(link -> paths.put(link.group(2), link.group(1)));
        return paths;
    }

    static String read(String path) {
        try (InputStream page = HelpPages.class.getResourceAsStream("/dev/hedgerow/cli/" + path)) {
            return new String(Objects.requireNonNull(page, path).readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
