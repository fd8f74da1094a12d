package dev.hedgerow.raft;

import dev.hedgerow.kernel.Platform;
import java.io.IOException;
import java.io.StringReader;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.UUID;

/**
 * The file {@code raft-meta}, in which Ratis keeps the term of this server and its vote in it. A
 * server that votes while its disk is full can lose the content: Ratis 3.3.0 moves the new file in
 * its place although the write has failed. Ratis does not start without it, and a server that has
 * forgotten its vote must not vote again in the same term.
 *
 * <p>So each start keeps a copy. If the file is damaged, the server continues in a term that is so
 * much higher than that of the copy that it cannot have voted in it.
 */
final class VoteFile {
    /** More terms than elections are possible in the life of a server. */
    static final long TERMS_SKIPPED = 1L << 32;

    private static final Logger LOG = System.getLogger(VoteFile.class.getName());
    private static final String TERM = "term";
    private static final String VOTE = "votedFor";

    private final Path file;
    private final Path copy;

    VoteFile(Path folder, UUID group) {
        file = folder.resolve(group.toString()).resolve("current").resolve("raft-meta");
        copy = folder.resolve("raft-meta-at-start");
    }

    /** Repairs the file if necessary. Ratis does not run. */
    void prepare() throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        String text = Files.readString(file);
        if (term(text).isEmpty()) {
            // without a copy, the damage happened after the first start, at which the term was 0
            long earlier = Files.exists(copy) ? term(Files.readString(copy)).orElseThrow() : 0;
            long next = Math.addExact(earlier, TERMS_SKIPPED);
            LOG.log(
                    Level.WARNING,
                    "The vote of this server was lost because its disk was full, so the cluster continues with term {0}",
                    Long.toString(next));
            text = "%s=%d\n%s=\n".formatted(TERM, next, VOTE);
            write(file, text);
        }
        write(copy, text);
    }

    /** Empty if the text is not complete. */
    private static OptionalLong term(String text) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(text));
        String term = properties.getProperty(TERM, "");
        boolean complete =
                text.endsWith("\n") && !term.isEmpty() && properties.getProperty(VOTE) != null;
        return complete ? OptionalLong.of(Long.parseLong(term)) : OptionalLong.empty();
    }

    private static void write(Path target, String text) throws IOException {
        write(target, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces a file atomically and durably. */
    static void write(Path target, byte[] content) throws IOException {
        Path fresh = target.resolveSibling(target.getFileName() + ".new");
        Files.write(
                fresh,
                content,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE,
                StandardOpenOption.DSYNC);
        Platform.rename(fresh, target);
        Platform.sync(target.resolveSibling("."));
    }
}
