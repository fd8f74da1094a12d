package dev.hedgerow.bolt.session;

import dev.hedgerow.core.cypher.Databases.Database;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A bookmark is {@code hedgerow:COMMIT:GRAPH:BRANCH}. Drivers send each to every database, so those
 * of other branches are left out.
 */
final class Bookmarks {
    private static final String PREFIX = "hedgerow:";

    private Bookmarks() {}

    static String of(Database database, CommitTimestamp commit) {
        return PREFIX + commit + ":" + branch(database);
    }

    private static String branch(Database database) {
        return database.graph().id().value() + ":" + database.at();
    }

    /**
     * The newest commit that bookmarks name for a database.
     *
     * @throws HedgerowException INVALID_REQUEST for a text that is no bookmark
     */
    static Optional<CommitTimestamp> newest(List<String> bookmarks, Database database) {
        Optional<CommitTimestamp> newest = Optional.empty();
        for (String bookmark : bookmarks) {
            String[] parts = bookmark.split(":", 3);
            CommitTimestamp commit =
                    (bookmark.startsWith(PREFIX) && parts.length == 3
                                    ? CommitTimestamp.parse(parts[1])
                                    : Optional.<CommitTimestamp>empty())
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.INVALID_REQUEST,
                                            "Invalid bookmark '%.100s': it was not issued by Hedgerow. Retry without it."
                                                    .formatted(bookmark),
                                            Map.of("detail", "InvalidBookmark")));
            if (parts[2].equals(branch(database))) {
                newest = Optional.of(newest.orElse(commit).max(commit));
            }
        }
        return newest;
    }
}
