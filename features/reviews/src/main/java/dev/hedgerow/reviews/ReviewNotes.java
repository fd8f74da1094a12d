package dev.hedgerow.reviews;

import dev.hedgerow.api.Memory.Notice;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.Review.LeftOut;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.database.host.TextEraser;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

/**
 * The rows of what is left out of reviews, and of automatic merges, in subspace 20:
 *
 * <pre>
 * 'left-out' graph review time  actor, time, reason, rows, lines, digest of the request, commit
 * 'not-automatic' graph review  why the rule has not merged it
 * 'held' graph branch           who has returned, trimmed or rejected a review of the branch
 * 'merge-rule' graph branch     rows, deletions, both per hour, labels or null, who has set it,
 *                               (label, (property…))… to update, (type…) to attach
 * 'merge-usage' graph branch    (minute, rows, deletions)… of the last hour
 * 'merge-turn' graph branch     holder and end of the lease of {@link MergeTurns}
 * 'unread' graph branch time    review and kind of a decision that the agent has not been told
 * </pre>
 */
final class ReviewNotes {
    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final String LEFT_OUT = "left-out";
    private static final String NOT_AUTOMATIC = "not-automatic";
    private static final String HELD = "held";
    private static final String APPROVALS = "approvals";
    private static final String RULE = "merge-rule";
    private static final String USAGE = "merge-usage";
    private static final String TURN = "merge-turn";
    private static final String UNREAD = "unread";

    private static final List<String> KINDS =
            List.of(LEFT_OUT, NOT_AUTOMATIC, HELD, RULE, USAGE, APPROVALS, TURN, UNREAD);
    private static final int REFUSALS_MAX = 200;
    private static final int REASON = 2;
    private static final int LINES = 4;
    private static final String ERASED = "[erased]";

    private ReviewNotes() {}

    private static KeyRange keys(String kind, GraphId graph) {
        return KeyRange.prefix(SERVICE, Tuple.of(kind, graph.value()));
    }

    static List<KeyRange> keys(GraphId graph) {
        return KINDS.stream().map(kind -> keys(kind, graph)).toList();
    }

    static List<Graphs.Attachment> attachments() {
        // the users of another fleet are not those who have approved
        return KINDS.stream()
                .filter(kind -> !kind.equals(APPROVALS) && !kind.equals(TURN))
                .map(kind ->
                        new Graphs.Attachment(
                                kind,
                                graph -> SERVICE.key(kind, graph.value()),
                                row -> {
                                    var _ =
                                            switch (kind) {
                                                case LEFT_OUT -> leftOut(row);

                                                case RULE -> rule(row.tuple());
                                                case USAGE -> usage(row.tuple());

                                                default -> row.tuple().string(0);
                                            };
                                }))
                .toList();
    }

    /** The lines quote parts of values, which no search finds, so all of them go. */
    static long redact(TextEraser eraser, GraphId graph, Predicate<String> isErased) {
        return eraser.redact(Map.of(keys(LEFT_OUT, graph), List.of(LINES)), _ -> true)
                + eraser.redact(
                        Map.of(
                                keys(LEFT_OUT, graph),
                                List.of(REASON),
                                keys(NOT_AUTOMATIC, graph),
                                List.of(0)),
                        isErased);
    }

    static Key turn(GraphId graph, String branch) {
        return SERVICE.key(TURN, graph.value(), branch);
    }

    static void branchDeleted(Transaction tx, GraphId graph, String branch) {
        List.of(HELD, RULE, USAGE, TURN)
                .forEach(kind -> tx.delete(SERVICE.key(kind, graph.value(), branch)));
        tx.stream(unread(graph, branch)).forEach(row -> tx.delete(row.key()));
    }

    /**
     * Replaces the rules for automatic merges of a restored graph, and their hourly usage, with the
     * current ones. A rule is a right to merge, so a backup must not revive one. Holds are added.
     *
     * @param exists whether the restored graph has a branch
     * @return the branches with a rule that it lacks
     */
    static List<String> inherit(
            Transaction tx, GraphId replaced, GraphId restored, Predicate<String> exists) {
        for (String kind : List.of(RULE, USAGE)) {
            tx.stream(keys(kind, restored)).forEach(row -> tx.delete(row.key()));
        }
        var lost = new ArrayList<String>();
        for (String kind : List.of(RULE, USAGE, HELD)) {
            for (Reader.Entry row : tx.stream(keys(kind, replaced))) {
                String branch = row.key().tuple().string(2);
                if (exists.test(branch)) {
                    tx.put(SERVICE.key(kind, restored.value(), branch), row.value());
                } else if (kind.equals(RULE)) {
                    lost.add(branch);
                }
            }
        }
        return lost;
    }

    static KeyRange unread(GraphId graph, String branch) {
        return KeyRange.below(SERVICE, Tuple.of(UNREAD, graph.value(), branch));
    }

    /**
     * Records a decision for the agent of a standing branch. It refers to the texts of the review,
     * so that an erasure reaches them.
     */
    static void putUnread(Transaction tx, GraphId graph, StoredReview review, String kind) {
        if (review.isStanding()) {
            tx.put(
                    SERVICE.key(UNREAD, graph.value(), review.from(), tx.stamp()),
                    Tuple.of(review.id(), kind));
        }
    }

    /** Reads a row of {@link #unread}. */
    static Notice notice(Reader reader, GraphId graph, Reader.Entry unread) {
        String review = unread.tuple().string(0);
        String kind = unread.tuple().string(1);
        if (kind.equals(StandingBranches.RETURNED)) {
            StoredReview.Return back =
                    ReviewStore.find(reader, graph, review)
                            .flatMap(StoredReview::returned)
                            .orElseThrow();
            return new Notice(kind, review, back.actor(), back.message(), 0, List.of());
        }
        LeftOut left =
                leftOut(
                        reader.get(
                                        SERVICE.key(
                                                LEFT_OUT,
                                                graph.value(),
                                                review,
                                                unread.key().tuple().stamp(3)))
                                .orElseThrow());
        return new Notice(kind, review, left.actor(), left.reason(), left.rows(), left.changes());
    }

    /**
     * Records rows that this transaction takes out of a branch.
     *
     * @param request tells a repeated request from another one
     */
    static void putLeftOut(
            Transaction tx, GraphId graph, String review, LeftOut left, String request) {
        tx.putVersionstamped(
                SERVICE,
                Tuple.of(LEFT_OUT, graph.value(), review, tx.stamp()),
                Tuple.of(
                        left.actor(),
                        left.at().toEpochMilli(),
                        left.reason(),
                        left.rows(),
                        String.join("\n", left.changes()),
                        request,
                        Tuple.COMMIT_STAMP));
    }

    /** What an earlier request with this digest has left out. */
    static Optional<LeftOut> leftOut(Reader reader, GraphId graph, String review, String request) {
        return StreamSupport.stream(
                        reader.stream(
                                        KeyRange.below(
                                                SERVICE, Tuple.of(LEFT_OUT, graph.value(), review)))
                                .spliterator(),
                        false)
                .filter(row -> row.tuple().string(5).equals(request))
                .findFirst()
                .map(ReviewNotes::leftOut);
    }

    /** The lines of what was left out of the newest reviews of a graph, or rejected with them. */
    static List<String> refused(Store store, GraphId graph) {
        return refusals(store, graph).stream()
                .flatMap(row -> leftOut(row).changes().stream())
                .toList();
    }

    /** Changes whenever {@link #refused} does, except by an erasure. */
    static Optional<Key> lastRefusal(Store store, GraphId graph) {
        return refusals(store, graph).stream()
                .map(Reader.Entry::key)
                .max(Comparator.comparing(key -> key.tuple().stamp(3)));
    }

    private static List<Reader.Entry> refusals(Store store, GraphId graph) {
        try (var now = store.snapshot()) {
            return now.scan(keys(LEFT_OUT, graph), REFUSALS_MAX, Reader.Direction.DESCENDING);
        }
    }

    /** The oldest first. */
    static List<LeftOut> leftOut(Reader reader, GraphId graph, String review) {
        var all = new ArrayList<LeftOut>();
        reader.stream(KeyRange.below(SERVICE, Tuple.of(LEFT_OUT, graph.value(), review)))
                .forEach(row -> all.add(leftOut(row)));
        return all;
    }

    private static LeftOut leftOut(Reader.Entry entry) {
        Tuple row = entry.tuple();
        return new LeftOut(
                row.string(0),
                Instant.ofEpochMilli(row.number(1)),
                row.stamp(6).toString(),
                row.string(REASON),
                row.number(3),
                row.string(LINES).equals(ERASED) ? List.of() : row.string(LINES).lines().toList());
    }

    static Optional<String> notAutomatic(Reader reader, GraphId graph, String review) {
        return text(reader, NOT_AUTOMATIC, graph, review);
    }

    static void putNotAutomatic(
            Transaction tx, GraphId graph, String review, Optional<String> reason) {
        put(tx, NOT_AUTOMATIC, graph, review, reason.map(Tuple::of));
    }

    /** Who keeps the reviews of a branch from being merged automatically. */
    static Optional<String> holder(Reader reader, GraphId graph, String branch) {
        return text(reader, HELD, graph, branch);
    }

    static void hold(Transaction tx, GraphId graph, String branch, Optional<String> actor) {
        put(tx, HELD, graph, branch, actor.map(Tuple::of));
    }

    private static Optional<String> text(Reader reader, String kind, GraphId graph, String name) {
        return reader.get(SERVICE.key(kind, graph.value(), name)).map(row -> row.tuple().string(0));
    }

    private static void put(
            Transaction tx, String kind, GraphId graph, String name, Optional<Tuple> value) {
        Key key = SERVICE.key(kind, graph.value(), name);
        value.ifPresentOrElse(row -> tx.put(key, row), () -> tx.delete(key));
    }

    /** Keeps the approvals that a merge had: grants and protection can change later. */
    static void putMerged(
            Transaction tx, GraphId graph, String review, int needed, List<String> users) {
        tx.put(
                SERVICE.key(APPROVALS, graph.value(), review, "merged"),
                Tuple.of(needed, Tuple.ofAll(users)));
    }

    static Optional<Review.Approvals> merged(Reader reader, GraphId graph, String review) {
        return reader.get(SERVICE.key(APPROVALS, graph.value(), review, "merged"))
                .map(Reader.Entry::tuple)
                .map(row ->
                        new Review.Approvals(
                                (int) row.number(0),
                                row.tuple(1).elements().stream().map(String::valueOf).toList(),
                                row.tuple(1).size() < row.number(0)));
    }

    /** Numbers of changed rows, and of the deleted ones among them. */
    record Amount(long rows, long deletions) {}

    /**
     * A rule for automatic merges.
     *
     * @param updates by label or relationship type, the properties that may change
     * @param attach the types of relationships that may end at an existing node
     * @param actor who has set it
     */
    record Rule(
            Amount perReview,
            Amount perHour,
            Optional<List<String>> labels,
            Map<String, List<String>> updates,
            List<String> attach,
            String actor) {}

    static Optional<Rule> rule(Reader reader, GraphId graph, String branch) {
        return reader.get(SERVICE.key(RULE, graph.value(), branch)).map(row -> rule(row.tuple()));
    }

    static Map<String, Rule> rules(Reader reader, GraphId graph) {
        return GraphSettings.all(reader, RULE, graph, ReviewNotes::rule);
    }

    static void putRule(Transaction tx, GraphId graph, String branch, Optional<Rule> rule) {
        put(
                tx,
                RULE,
                graph,
                branch,
                rule.map(each ->
                        Tuple.of(
                                each.perReview().rows(),
                                each.perReview().deletions(),
                                each.perHour().rows(),
                                each.perHour().deletions(),
                                each.labels().map(Tuple::ofAll).orElse(null),
                                each.actor(),
                                Tuple.ofAll(
                                        each.updates().entrySet().stream()
                                                .map(of ->
                                                        Tuple.of(
                                                                of.getKey(),
                                                                Tuple.ofAll(of.getValue())))
                                                .toList()),
                                Tuple.ofAll(each.attach()))));
    }

    /** An older row ends after the actor, and allows neither updates nor attachments. */
    private static Rule rule(Tuple row) {
        var updates = new TreeMap<String, List<String>>();
        Tuple byLabel = row.size() > 6 ? row.tuple(6) : Tuple.of();
        for (int i = 0; i < byLabel.size(); i++) {
            updates.put(byLabel.tuple(i).string(0), names(byLabel.tuple(i).tuple(1)));
        }
        return new Rule(
                new Amount(row.number(0), row.number(1)),
                new Amount(row.number(2), row.number(3)),
                row.isNull(4) ? Optional.empty() : Optional.of(names(row.tuple(4))),
                updates,
                row.size() > 7 ? names(row.tuple(7)) : List.of(),
                row.string(5));
    }

    private static List<String> names(Tuple names) {
        return names.elements().stream().map(String::valueOf).toList();
    }

    /**
     * Adds a merge to those of the last hour, which are counted by the minute. Returns their sum.
     */
    static Amount use(Transaction tx, GraphId graph, String branch, Amount merged, Instant now) {
        Key key = SERVICE.key(USAGE, graph.value(), branch);
        NavigableMap<Long, Amount> minutes =
                usage(tx.get(key).map(Reader.Entry::tuple).orElse(Tuple.of()));
        long minute = now.getEpochSecond() / 60;
        minutes.headMap(minute - 60).clear();
        BinaryOperator<Amount> sum =
                (one, other) ->
                        new Amount(one.rows() + other.rows(), one.deletions() + other.deletions());
        minutes.merge(minute, merged, sum);
        tx.put(
                key,
                Tuple.ofAll(
                        minutes.entrySet().stream()
                                .map(each ->
                                        Tuple.of(
                                                each.getKey(),
                                                each.getValue().rows(),
                                                each.getValue().deletions()))
                                .toList()));
        return minutes.values().stream().reduce(sum).orElseThrow();
    }

    private static NavigableMap<Long, Amount> usage(Tuple row) {
        var minutes = new TreeMap<Long, Amount>();
        IntStream.range(0, row.size())
                .mapToObj(row::tuple)
                .forEach(each ->
                        minutes.put(each.number(0), new Amount(each.number(1), each.number(2))));
        return minutes;
    }

    /**
     * What a user has approved.
     *
     * @param commit the head of the source branch
     * @param decisions their digest
     */
    record Approval(String user, CommitTimestamp commit, String decisions) {}

    static List<Approval> approvals(Reader reader, GraphId graph, String review) {
        return reader.get(SERVICE.key(APPROVALS, graph.value(), review))
                .map(row -> approvals(row.tuple()))
                .orElse(List.of());
    }

    private static List<Approval> approvals(Tuple row) {
        return IntStream.range(0, row.size())
                .mapToObj(row::tuple)
                .map(each -> new Approval(each.string(0), each.stamp(1), each.string(2)))
                .toList();
    }

    static void putApprovals(Transaction tx, GraphId graph, String review, List<Approval> all) {
        put(
                tx,
                APPROVALS,
                graph,
                review,
                Optional.of(
                                Tuple.ofAll(
                                        all.stream()
                                                .map(each ->
                                                        Tuple.of(
                                                                each.user(),
                                                                each.commit(),
                                                                each.decisions()))
                                                .toList()))
                        .filter(row -> row.size() > 0));
    }
}
