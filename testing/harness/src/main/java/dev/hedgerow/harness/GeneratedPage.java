package dev.hedgerow.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A page of the repository that a test generates from the code. */
public final class GeneratedPage {
    private GeneratedPage() {}

    /**
     * Fails unless the checked-in page has this content. The content is then written to the
     * module's {@code target} directory, and the failure names the command that updates the page.
     *
     * @param page relative to the root, such as {@code docs/functions.md}
     */
    public static void assertCurrent(String page, String content) throws IOException {
        Path checkedIn = Repository.file(page);
        if (Files.exists(checkedIn) && Files.readString(checkedIn).equals(content)) {
            return;
        }
        Path fresh = Path.of("target").resolve(checkedIn.getFileName()).toAbsolutePath();
        Files.writeString(fresh, content);
        throw new AssertionError(
                "%s differs from the code. Update it with: cp %s %s"
                        .formatted(page, Repository.root().relativize(fresh), page));
    }
}
