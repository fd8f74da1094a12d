package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.database.host.TextEraser;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The rows of approvals and automatic merges, in subspace 20:
 *
 * <pre>
 * 'not-automatic' graph review  why the rule has not merged it
 * 'held' graph branch target    who has returned, trimmed or rejected which review of the branch
 * 'merge-rule' graph branch     the named fields of a {@link Rule}
 * 'merge-usage' graph branch    (minute, rows, deletions)… of the last hour
 * 'merge-turn' graph branch     holder and end of the lease of {@link MergeTurns}
 * 'proposed' graph branch       the last commit of a standing branch that has asked for a review
 * </pre>
 */
final class ReviewNotes {
    private static final Subspace SERVICE = new Subspace(20, "service");

    private static final String NOT_AUTOMATIC = "not-automatic";
    private static final String HELD = "held";
    private static final String APPROVALS = "approvals";
    private static final String RULE = "merge-rule";
    private static final String USAGE = "merge-usage";
    private static final String TURN = "merge-turn";
    private static final String PROPOSED = "proposed";

    private static final List<String> KINDS =
            List.of(NOT_AUTOMATIC, HELD, RULE, USAGE, APPROVALS, TURN, PROPOSED);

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
                                                case HELD -> Hold.of(row);
                                                case PROPOSED ->
                                                        NamedFields.of(row.tuple())
                                                                .get(
                                                                        "commit",
                                                                        CommitTimestamp.class);

                                                case RULE -> rule(row.tuple());
                                                case USAGE -> usage(row.tuple());

                                                default -> row.fields().string("reason");
                                            };
                                }))
                .toList();
    }

    static long redact(TextEraser eraser, GraphId graph, Predicate<String> isErased) {
        return eraser.redact(Map.of(keys(NOT_AUTOMATIC, graph), List.of("reason")), isErased);
    }

    static Key turn(GraphId graph, String branch) {
        return SERVICE.key(TURN, graph.value(), branch);
    }

    static void branchDeleted(Transaction tx, GraphId graph, String branch) {
        // A hold stays, or deleting and recreating a branch would end it.
        List.of(PROPOSED, RULE, USAGE, TURN)
                .forEach(kind -> tx.delete(SERVICE.key(kind, graph.value(), branch)));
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
        for (Reader.Entry row : tx.stream(keys(HELD, replaced))) {
            Tuple key = row.key().tuple();
            tx.put(SERVICE.key(HELD, restored.value(), key.string(2), key.string(3)), row.value());
        }
        for (String kind : List.of(RULE, USAGE)) {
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

    /** Records that a commit asks for a review. */
    static void putProposed(Transaction tx, GraphId graph, String branch, CommitTimestamp commit) {
        NamedFields.NONE
                .with("commit", commit)
                .put(tx, SERVICE, SERVICE.key(PROPOSED, graph.value(), branch));
    }

    /** Whether a standing branch has proposed a commit that its review does not cover. */
    static boolean isBehind(Reader reader, GraphId graph, StoredReview review) {
        return review.isStanding()
                && reader.get(SERVICE.key(PROPOSED, graph.value(), review.from()))
                        .filter(row ->
                                NamedFields.of(row.tuple())
                                                .get("commit", CommitTimestamp.class)
                                                .compareTo(review.commit())
                                        > 0)
                        .isPresent();
    }

    /**
     * {@link #isBehind} for a decision. Only a "no" conflicts with writes, so a busy agent cannot
     * starve it.
     */
    static boolean hasNewerProposal(Transaction tx, GraphId graph, StoredReview review) {
        return isBehind(tx.snapshot(), graph, review) || isBehind(tx, graph, review);
    }

    static Optional<String> notAutomatic(Reader reader, GraphId graph, String review) {
        return reader.get(SERVICE.key(NOT_AUTOMATIC, graph.value(), review))
                .map(row -> row.fields().string("reason"));
    }

    static void putNotAutomatic(
            Transaction tx, GraphId graph, String review, Optional<String> reason) {
        put(
                tx,
                NOT_AUTOMATIC,
                graph,
                review,
                reason.map(each -> NamedFields.NONE.with("reason", each).tuple()));
    }

    /** A refusal, which keeps rules from merging any branch of the same name. */
    record Hold(String actor, String review) {
        static Hold of(Reader.Entry row) {
            return new Hold(row.fields().string("actor"), row.fields().string("review"));
        }
    }

    private static KeyRange holds(GraphId graph, String branch) {
        return KeyRange.below(SERVICE, Tuple.of(HELD, graph.value(), branch));
    }

    /** The hold from a review into this target, or else from any other. */
    static Optional<Hold> holdOf(Reader reader, GraphId graph, String branch, String into) {
        return reader.get(SERVICE.key(HELD, graph.value(), branch, into))
                .or(() ->
                        reader.scan(holds(graph, branch), 1, Reader.Direction.ASCENDING).stream()
                                .findFirst())
                .map(Hold::of);
    }

    static void hold(Transaction tx, GraphId graph, StoredReview review, String actor) {
        NamedFields.NONE
                .with("actor", actor)
                .with("review", review.id())
                .update(tx, SERVICE.key(HELD, graph.value(), review.from(), review.into()));
    }

    /**
     * Ends holds after a merge. One that the branch's own agent may make ends none for other
     * targets.
     */
    static void release(Transaction tx, GraphId graph, StoredReview review, boolean isProtected) {
        if (isProtected) {
            tx.stream(holds(graph, review.from())).forEach(row -> tx.delete(row.key()));
        } else {
            tx.delete(SERVICE.key(HELD, graph.value(), review.from(), review.into()));
        }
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
     * @param unknownRestriction set by a newer release; the rule then merges nothing
     */
    record Rule(
            Amount perReview,
            Amount perHour,
            Optional<List<String>> labels,
            Map<String, List<String>> updates,
            List<String> attach,
            String actor,
            Optional<String> unknownRestriction) {}

    static Optional<Rule> rule(Reader reader, GraphId graph, String branch) {
        return reader.get(SERVICE.key(RULE, graph.value(), branch)).map(row -> rule(row.tuple()));
    }

    static Map<String, Rule> rules(Reader reader, GraphId graph) {
        return GraphSettings.all(reader, RULE, graph, ReviewNotes::rule);
    }

    static void putRule(Transaction tx, GraphId graph, String branch, Optional<Rule> rule) {
        Key key = SERVICE.key(RULE, graph.value(), branch);
        rule.ifPresentOrElse(each -> encode(each).update(tx, key), () -> tx.delete(key));
    }

    private static NamedFields encode(Rule rule) {
        List<Tuple> updates =
                rule.updates().entrySet().stream()
                        .map(each ->
                                NamedFields.NONE
                                        .with("label", each.getKey())
                                        .with("properties", each.getValue())
                                        .tuple())
                        .toList();
        return NamedFields.NONE
                .with("rows", rule.perReview().rows())
                .with("deletions", rule.perReview().deletions())
                .with("rowsPerHour", rule.perHour().rows())
                .with("deletionsPerHour", rule.perHour().deletions())
                .with("labels", rule.labels())
                .with("updates", updates)
                .with("attach", rule.attach())
                .with("actor", rule.actor());
    }

    private static Rule rule(Tuple stored) {
        var row = NamedFields.of(stored);
        var updates = new TreeMap<String, List<String>>();
        row.rows("updates")
                .forEach(each -> updates.put(each.string("label"), each.strings("properties")));
        return new Rule(
                new Amount(row.number("rows"), row.number("deletions")),
                new Amount(row.number("rowsPerHour"), row.number("deletionsPerHour")),
                row.findStrings("labels"),
                updates,
                row.strings("attach"),
                row.string("actor"),
                row.unknownRestriction());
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
