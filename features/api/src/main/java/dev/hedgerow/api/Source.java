package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import dev.hedgerow.kernel.Violation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A database or directory that some types on a graph's main branch are synchronized with.
 *
 * @param mode {@code clone} and {@code replica} have another graph as their source, and a replica
 *     pulls by itself
 * @param state stale while a snapshot is pending; behind while the log is late or cannot be read;
 *     lost after the graph was deleted or restored, until the source is added again or removed
 * @param behind since when and why it is not fresh
 * @param failure the last failure, even if the source has recovered. The code {@code
 *     migration_required} asks for the action {@code migrate}, and {@code confirmation_required}
 *     for {@code confirm}.
 * @param operation the id of the latest rebuild or promotion
 * @param types the types that the source owns
 * @param warnings what endangers the source, its graph or its database, and what to do
 * @param leftOut the columns that the graph does not receive, as {@code schema.table.column}
 * @param skipped rows that are left out, by table and key
 * @param history the last 100 times in which it was not fresh, oldest first
 * @param verification the result of the last one
 * @param mapping the table mapping; only in a response about one source
 */
public record Source(
        String graph,
        String address,
        @Constraint(oneOf = {"follow", "refresh", "clone", "replica"}) String mode,
        @Constraint(oneOf = {"fresh", "stale", "behind", "paused", "lost"}) String state,
        Optional<Period> behind,
        Optional<Filter> where,
        long quietMs,
        long limitMs,
        boolean allowProtected,
        Optional<Log> log,
        Optional<Fault> failure,
        Optional<String> operation,
        List<String> types,
        List<String> notes,
        List<String> warnings,
        List<String> leftOut,
        List<String> skipped,
        List<Period> history,
        Optional<Verification> verification,
        Optional<List<Map<String, Object>>> mapping) {
    /** Sources by the name of their graph. {@code next} is the position of the next page. */
    @SchemaName("SourcePage")
    public record Page(List<Source> sources, Optional<String> next) implements Paged {}

    /** A time in which a graph was behind its source. It has no end while it lasts. */
    @SchemaName("SourcePeriod")
    public record Period(Instant since, Optional<Instant> until, String reason) {
        public Period with(String otherReason) {
            return new Period(since, until, otherReason);
        }
    }

    /**
     * How far an answer from main is behind the graph's source.
     *
     * @param state that of the source; also {@code behind} if a release hides its commits
     * @param position the answer has every transaction before this position of the log. Absent if
     *     no log continues the graph
     * @param lagMs how long changes have been missing; 0 while it is fresh, which allows the log to
     *     be 5 seconds late
     * @param reason why it is not fresh
     */
    @SchemaName("SourceFreshness")
    public record Freshness(
            @Constraint(oneOf = {"fresh", "stale", "behind", "paused", "lost"}) String state,
            Optional<String> position,
            long lagMs,
            Optional<String> reason) {}

    /** Restricts every table that has the column to the rows with this value. */
    @SchemaName("SourceFilter")
    public record Filter(String column, String value) {}

    /**
     * The change log of a followed source.
     *
     * @param slot the log subscription, shared by the sources with the same address; in PostgreSQL
     *     the name of the replication slot
     * @param position main has every transaction before it
     * @param retainedBytes the size of the log that the database retains for the slot
     */
    @SchemaName("SourceLog")
    public record Log(String slot, Optional<String> position, long retainedBytes) {}

    /** A failure of a source, with the rows that break a rule. */
    @SchemaName("SourceFailure")
    public record Fault(Instant at, String code, String detail, List<Violation> rows) {}

    /**
     * A comparison of a graph with one snapshot of its source.
     *
     * @param differences by type, the rows that the repair has inserted, updated and deleted; empty
     *     if the graph was equal
     */
    @SchemaName("SourceVerification")
    public record Verification(Instant at, Map<String, Counts> differences) {}

    /**
     * A new password for all sources of a connection.
     *
     * @param address that of the sources; its parameters do not matter
     * @param password stored encrypted, and never returned
     */
    @SchemaName("ChangeSourcePassword")
    public record ChangePassword(String address, String password) {
        @Override
        public String toString() {
            return address;
        }
    }

    /** The graphs whose sources share an address and its password. */
    @SchemaName("SourceConnection")
    public record Connection(String address, List<String> graphs) {}

    /**
     * What a source reads.
     *
     * @param address {@code postgresql://USER@HOST/DATABASE}, {@code
     *     jdbc:DRIVER://USER@HOST:PORT/DATABASE}, {@code dynamodb://TABLE}, {@code
     *     s3://BUCKET/PREFIX}, or a directory of the server
     * @param password the database password; stored encrypted, and never returned. Default: that of
     *     the other sources with this address
     * @param mode whether to follow the change log or refresh from snapshots; default: {@code
     *     follow} for PostgreSQL and DynamoDB
     * @param tables names or patterns such as {@code public.*}. Default: all
     * @param mapping an edited mapping from a plan, instead of {@code tables}
     */
    @SchemaName("SourceUpstream")
    public record Upstream(
            String address,
            Optional<String> password,
            @Constraint(oneOf = {"follow", "refresh"}) Optional<String> mode,
            Optional<List<String>> tables,
            Optional<List<Map<String, Object>>> mapping,
            Optional<Filter> where) {
        @Override
        public String toString() {
            return address;
        }
    }

    /**
     * What a source would become.
     *
     * @param schema the proposed schema; absent if there are problems
     * @param notes guesses and omissions
     */
    @SchemaName("SourcePlan")
    public record Plan(
            String mode,
            List<Map<String, Object>> mapping,
            Optional<String> schema,
            List<String> notes,
            List<Violation> problems) {}

    /**
     * A request to give a graph a source.
     *
     * @param quietMs how long the source must be idle before a refresh or promotion. Default: 5
     *     seconds
     * @param limitMs the maximum delay of a refresh or promotion. Default: a minute
     * @param allowProtected whether it may commit to a protected main
     * @param replace whether it replaces a source, and the rows of existing types. The filter, the
     *     mapping and the mode stay unless {@code upstream} has others
     * @param allRows whether a replacement drops the filter, or a new source has none although
     *     other sources of its database have one
     * @param confirm whether a replacement may give the graph tables, columns or rows that it did
     *     not receive. Without it, the request fails with {@code confirmation_required} and lists
     *     them
     */
    public record AddSource(
            Upstream upstream,
            Optional<Long> quietMs,
            Optional<Long> limitMs,
            Optional<Boolean> allowProtected,
            Optional<Boolean> replace,
            Optional<Boolean> allRows,
            Optional<Boolean> confirm) {}

    /** A request to control a source. */
    public record ChangeSource(
            @Constraint(
                            oneOf = {
                                "touch", "pause", "resume", "skip", "rebuild", "migrate", "confirm",
                                "verify"
                            })
                    String action) {}

    /** The graph that no longer has a source. */
    @SchemaName("RemovedSource")
    public record Removed(String graph) {}

    /**
     * A request to clone a graph.
     *
     * @param address {@code https://SERVER/GRAPH}, or a publication or export: {@code
     *     https://HOST/PATH/manifest.json}, {@code s3://BUCKET/PREFIX}, or a directory of the
     *     server
     * @param name the name of the clone; default: the origin's name
     * @param depth from a server, the number of commits to replay after the snapshot. Default:
     *     1,000
     * @param follow whether the server keeps pulling
     * @param token an access token for the origin's server; stored, encrypted, only with {@code
     *     follow}
     */
    public record CloneGraph(
            String address,
            Optional<String> name,
            @Constraint(min = 0, max = 1_000) Optional<Integer> depth,
            Optional<Boolean> follow,
            Optional<String> token) {
        @Override
        public String toString() {
            return List.of(address, name, depth, follow).toString();
        }
    }

    /**
     * A request to pull.
     *
     * @param reset whether to tag the current state and take a snapshot, whatever history the
     *     origin has
     * @param address the new address of the origin
     * @param token an access token for the origin's server. If an administrator gives one to a
     *     replica, it replaces the stored one.
     */
    public record PullGraph(
            Optional<Boolean> reset, Optional<String> address, Optional<String> token) {
        @Override
        public String toString() {
            return List.of(reset, address).toString();
        }
    }

    /**
     * The result of a clone or pull.
     *
     * @param origin the origin's commit that main now has
     * @param commits the number of the origin's commits that were replayed
     * @param snapshot whether all rows were downloaded
     * @param bytes the size of all downloads
     * @param notes what the caller should know, such as the branches that delay an erasure
     * @param warnings that the clone is too large to query, and what to do
     */
    public record Pulled(
            String graph,
            String origin,
            long commits,
            boolean snapshot,
            Map<String, Counts> counts,
            long bytes,
            List<String> notes,
            Optional<List<String>> warnings) {
        public Pulled withWarning(Optional<String> warning) {
            return new Pulled(
                    graph, origin, commits, snapshot, counts, bytes, notes, warning.map(List::of));
        }
    }

    /**
     * A request to push.
     *
     * @param message the message for the review. Default: those of the local commits
     * @param name the name of the branch in the origin. Default: the local one
     * @param replace whether to close the review, delete its branch with what others have committed
     *     there, and start over
     * @param token an access token for the origin's server; never stored
     */
    public record PushBranch(
            String branch,
            @Constraint(max = 2000) Optional<String> message,
            Optional<String> name,
            Optional<Boolean> replace,
            Optional<String> token) {
        @Override
        public String toString() {
            return List.of(branch, name, replace).toString();
        }
    }

    /**
     * The origin's review after a push.
     *
     * @param branch its name in the origin
     * @param state {@code merged} if a rule has merged it at once
     * @param url its page in the origin's console
     * @param rows the number of changes that this push has sent
     */
    public record Pushed(String branch, String review, String state, String url, long rows) {}

    /**
     * The origin's response to a push.
     *
     * @param state that of the review; {@code merged} if a rule has merged it at once
     * @param commit the {@code base} of the next push. It is absent if the review had ended, so
     *     that nothing was written.
     */
    @SchemaName("ReceivedPush")
    public record Received(
            String review,
            @Constraint(oneOf = {"open", "changes_requested", "merged", "closed"}) String state,
            Optional<String> commit) {}
}
