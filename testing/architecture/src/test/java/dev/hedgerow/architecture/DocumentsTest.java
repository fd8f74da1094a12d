package dev.hedgerow.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the sizes of the entry pages, and the links of all Markdown files. */
final class DocumentsTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```|`[^`\n]*`");
    private static final Pattern RELATIVE_LINK =
            Pattern.compile("]\\((?![a-z]+:)([^)#\\s]*)#?([^)\\s]*)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

    @Test
    void readmeHasAtMost900Words() throws IOException {
        String readme = Files.readString(Repository.file("README.md"));

        assertThat(readme.strip().split("\\s+", -1).length).isLessThanOrEqualTo(900);
    }

    @Test
    void architectureHasAtMost300Lines() throws IOException {
        assertThat(Files.readAllLines(Repository.file("ARCHITECTURE.md")).size())
                .isLessThanOrEqualTo(300);
    }

    @Test
    void relativeLinksLeadToFilesAndHeadings() throws IOException {
        List<Path> pages = Checkout.files(".md");
        var dead = new ArrayList<String>();
        for (Path page : pages) {
            deadLinks(page).forEach(link -> dead.add(page + ": " + link));
        }

        assertThat(pages).contains(Repository.file("docs/README.md"));
        assertThat(dead).isEmpty();
    }

    @Test
    void missingFileOrHeadingIsADeadLink(@TempDir Path directory) throws IOException {
        Path page =
                Files.writeString(
                        directory.resolve("a.md"),
                        """
                        # Two `words`, here
                        [ok](a.md#two-words-here) [ok](https://example.com) `[code](x)`
                        [file](b.md) [heading](#other)
                        """);

        assertThat(deadLinks(page)).containsExactly("](b.md)", "](#other)");
    }

    private static List<String> deadLinks(Path page) throws IOException {
        var dead = new ArrayList<String>();
        String prose = CODE.matcher(Files.readString(page)).replaceAll("");
        for (MatchResult link : RELATIVE_LINK.matcher(prose).results().toList()) {
            Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            String anchor = link.group(2);
            if (!Files.exists(target) || (!anchor.isEmpty() && !anchors(target).contains(anchor))) {
                dead.add(link.group());
            }
        }
        return dead;
    }

    /** The anchors that GitHub gives to the headings of a page. */
    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(Files.readString(page))
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(title -> title.replaceAll("[^\\w -]", "").replace(' ', '-'))
                .toList();
    }
}
