package dev.hedgerow.reviews;

import dev.hedgerow.core.Digests;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.event.EventType;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.reviews.StoredReview.Decision;
import dev.hedgerow.reviews.StoredReview.End;
import dev.hedgerow.reviews.StoredReview.Return;
import dev.hedgerow.reviews.StoredReview.State;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rows of reviews and their decisions. The caller has checked the access to the graph. */
final class ReviewStore {
    private static final Subspace SERVICE = new Subspace(20, "service");

    /** The maximum number of reviews that one page looks at. */
    private static final int SEARCHED_MAX = 10_000;

    private static final int SCANNED = 500;
    private static final int DIGEST_BYTES = 12;
    private static final int PART = 17;

    /** The positions of the free texts in the row of a review. */
    static final List<Integer> TEXTS = List.of(2, 10, 13, 14);

    private ReviewStore() {}

    /** Reviews, and the position of the next page; empty on the last one. */
    public record Found(List<StoredReview> reviews, Optional<String> next) {
        public Found {
            reviews = List.copyOf(reviews);
        }
    }

    public static Optional<StoredReview> find(Reader reader, GraphId graph, String id) {
        return reader.get(key(graph, id)).map(ReviewStore::decode);
    }

    /** The review of two branches that has not ended. */
    public static Optional<StoredReview> open(
            Reader reader, GraphId graph, String from, String into) {
        return reader.get(open(graph, from, into))
                .flatMap(entry -> find(reader, graph, entry.tuple().string(0)));
    }

    /**
     * The reviews before the given one, newest first.
     *
     * @param state empty for all
     */
    public static Found list(
            Reader reader,
            GraphId graph,
            Optional<State> state,
            Optional<String> before,
            int limit) {
        KeyRange all = changes(graph);
        KeyRange rest = before.map(id -> all.before(key(graph, id))).orElse(all);
        var found = new ArrayList<StoredReview>();
        for (int searched = 0; searched < SEARCHED_MAX; searched += SCANNED) {
            List<Reader.Entry> page = reader.scan(rest, SCANNED, Reader.Direction.DESCENDING);
            for (Reader.Entry entry : page) {
                StoredReview review = decode(entry);
                if (state.filter(wanted -> wanted != review.state()).isEmpty()) {
                    found.add(review);
                    if (found.size() == limit) {
                        return new Found(found, Optional.of(review.id()));
                    }
                }
            }
            if (page.size() < SCANNED) {
                return new Found(found, Optional.empty());
            }
            rest = all.before(page.getLast().key());
            if (searched + SCANNED >= SEARCHED_MAX) {
                return new Found(found, Optional.of(decode(page.getLast()).id()));
            }
        }
        return new Found(found, Optional.empty());
    }

    /** The range that every change of a review and its decisions writes, for a watch. */
    public static KeyRange changes(GraphId graph) {
        return KeyRange.prefix(SERVICE, Tuple.of("review", graph.value()));
    }

    /** The newest reviews with the commit that changed each of them last. */
    public static Map<String, CommitTimestamp> changed(Reader reader, GraphId graph) {
        var changed = new LinkedHashMap<String, CommitTimestamp>();
        for (Reader.Entry entry :
                reader.scan(changes(graph), SCANNED, Reader.Direction.DESCENDING)) {
            changed.put(entry.key().tuple().string(2), entry.stamp());
        }
        return changed;
    }

    /** Writes a review. A new state, or a request for another commit, is an event. */
    public static void put(Transaction tx, Events events, GraphId graph, StoredReview review) {
        announce(tx, events, graph, review);
        write(tx, graph, review);
    }

    private static void announce(
            Transaction tx, Events events, GraphId graph, StoredReview review) {
        if (find(tx, graph, review.id())
                .filter(old ->
                        old.state() == review.state() && old.commit().equals(review.commit()))
                .isEmpty()) {
            EventType type =
                    switch (review.state()) {
                        case OPEN -> EventType.REVIEW_OPENED;
                        case RETURNED -> EventType.REVIEW_RETURNED;
                        case MERGED -> EventType.REVIEW_MERGED;
                        case CLOSED -> EventType.REVIEW_CLOSED;
                    };
            events.emit(
                    tx,
                    graph,
                    type,
                    Map.of("review", review.id(), "from", review.from(), "into", review.into()));
        }
    }

    private static void write(Transaction tx, GraphId graph, StoredReview review) {
        Optional<End> end = review.end();
        Optional<Return> back = review.returned();
        Optional<CommitTimestamp> merge = end.flatMap(End::commit);
        Tuple row =
                Tuple.of(
                        review.from(),
                        review.into(),
                        review.message(),
                        review.author(),
                        review.created().toEpochMilli(),
                        stamped(review.commit()),
                        review.state().name(),
                        end.map(End::actor).orElse(null),
                        end.map(each -> each.at().toEpochMilli()).orElse(null),
                        merge.map(ReviewStore::stamped).orElse(null),
                        review.title(),
                        back.map(Return::actor).orElse(null),
                        back.map(each -> each.at().toEpochMilli()).orElse(null),
                        back.map(Return::message).orElse(null),
                        end.map(End::reason).orElse(null),
                        review.revised(),
                        review.intoCommit(),
                        review.part().map(ReviewStore::encode).orElse(null));
        if (review.commit().equals(StoredReview.THIS_COMMIT)
                || merge.equals(Optional.of(StoredReview.THIS_COMMIT))) {
            tx.putVersionstamped(SERVICE, key(graph, review.id()).tuple(), row);
        } else {
            tx.put(key(graph, review.id()), row);
        }
        Key open = open(graph, review.from(), review.into());
        if (review.state().isOpen()) {
            tx.put(open, Tuple.of(review.id()));
        } else {
            tx.delete(open);
        }
    }

    private static Object stamped(CommitTimestamp commit) {
        return commit.equals(StoredReview.THIS_COMMIT) ? Tuple.COMMIT_STAMP : commit;
    }

    /**
     * Opens a review, or updates the one that its branches have. Returns its id.
     *
     * @throws HedgerowException BRANCH_NOT_FOUND
     */
    public static String ask(Transaction tx, Events events, Graph graph, StoredReview request) {
        for (String branch : List.of(request.from(), request.into())) {
            // the read conflicts with a deletion, which closes the reviews of the branch
            if (graph.findBranch(tx, branch).isEmpty()) {
                throw HedgerowException.of(
                        Failure.BRANCH_NOT_FOUND, "The graph has no branch '%s'".formatted(branch));
            }
        }
        // The head is read here, because an older one could have rows that a reviewer has just
        // reverted.
        StoredReview asked =
                request.into().equals(Branch.MAIN)
                                && GraphSettings.standingFor(tx, graph.id(), request.from())
                                        .isPresent()
                        ? request.covering(MergeRequest.Part.upTo(graph.head(tx, request.from())))
                        : request;
        StoredReview review =
                open(tx, graph.id(), asked.from(), asked.into())
                        .map(known -> known.updatedBy(asked))
                        .orElse(asked);
        put(tx, events, graph.id(), review);
        return review.id();
    }

    /** Records the merge of a review that has not ended. */
    static void merged(Transaction tx, Events events, Graph graph, StoredReview review, End end) {
        put(tx, events, graph.id(), review.ended(State.MERGED, end));
        // a merge that the branch's own agent may make ends no hold
        if (graph.findBranch(tx, review.into())
                .filter(into -> into.rules().isProtected())
                .isPresent()) {
            ReviewNotes.hold(tx, graph.id(), review.from(), Optional.empty());
        }
    }

    static boolean hasOpenFrom(Reader reader, GraphId graph, String branch) {
        return !reader.scan(
                        KeyRange.below(SERVICE, Tuple.of("open-review", graph.value(), branch)),
                        1,
                        Reader.Direction.ASCENDING)
                .isEmpty();
    }

    static Set<String> underReview(Reader reader, GraphId graph) {
        var branches = new HashSet<String>();
        for (Reader.Entry entry :
                reader.stream(KeyRange.below(SERVICE, Tuple.of("open-review", graph.value())))) {
            Tuple key = entry.key().tuple();
            branches.addAll(List.of(key.string(2), key.string(3)));
        }
        return branches;
    }

    /** The ids of the open reviews from and into a branch. */
    static List<String> openOf(Reader reader, GraphId graph, String branch) {
        var ids = new ArrayList<String>();
        for (Reader.Entry entry :
                reader.stream(KeyRange.below(SERVICE, Tuple.of("open-review", graph.value())))) {
            Tuple key = entry.key().tuple();
            if (key.string(2).equals(branch) || key.string(3).equals(branch)) {
                ids.add(entry.tuple().string(0));
            }
        }
        return ids;
    }

    /** Closes the reviews from and into a branch. */
    public static void closeAll(
            Transaction tx, Events events, GraphId graph, String branch, End end) {
        openOf(tx, graph, branch)
                .forEach(id ->
                        find(tx, graph, id)
                                .ifPresent(review ->
                                        put(tx, events, graph, review.ended(State.CLOSED, end))));
    }

    /** The decisions about conflicts, by the id of the conflict. */
    public static Map<String, Decision> decisions(Reader reader, GraphId graph, String review) {
        var decisions = new LinkedHashMap<String, Decision>();
        // A decision can have a value of any size, so their number does not bound their memory.
        try (var memory = new MemoryReservation()) {
            for (Reader.Entry entry : reader.stream(decisions(graph, review))) {
                String conflict = entry.key().tuple().string(3);
                Decision decision = DecisionCodec.decode(conflict, entry.tuple());
                memory.accept(
                        HeapSize.of(conflict)
                                + HeapSize.of(decision.digest())
                                + HeapSize.of(decision.choice()));
                decisions.put(conflict, decision);
            }
        }
        return decisions;
    }

    /** The decisions in the form that a merge takes. */
    public static Map<String, Resolution> resolutions(Map<String, Decision> decisions) {
        var resolutions = new LinkedHashMap<String, Resolution>();
        decisions.forEach((conflict, decision) ->
                resolutions.put(
                        conflict, new Resolution.Decision(decision.digest(), decision.choice())));
        return resolutions;
    }

    /**
     * A digest of what a reviewer has seen besides the commit.
     *
     * @param changes {@link Effect#changes}
     */
    public static String digest(Map<String, Decision> decisions, String changes) {
        Tuple all =
                Tuple.ofAll(
                        new TreeMap<>(decisions)
                                .values().stream()
                                        .map(each ->
                                                Tuple.of(
                                                        each.conflict(),
                                                        DecisionCodec.encode(each)))
                                        .toList());
        return HexFormat.of()
                .formatHex(
                        Digests.sha256(HexFormat.of().formatHex(all.encode()) + changes),
                        0,
                        DIGEST_BYTES);
    }

    public static void put(Transaction tx, GraphId graph, String review, Decision decision) {
        tx.put(decision(graph, review, decision.conflict()), DecisionCodec.encode(decision));
    }

    /** Withdraws a decision. */
    public static void delete(Transaction tx, GraphId graph, String review, String conflict) {
        tx.delete(decision(graph, review, conflict));
    }

    /** The keys of a graph's reviews, of its open ones, and of their decisions. */
    public static List<KeyRange> keys(GraphId graph) {
        return Stream.of("review", "open-review", "review-decision")
                .map(kind -> KeyRange.prefix(SERVICE, Tuple.of(kind, graph.value())))
                .toList();
    }

    /** The reviews of a graph and their decisions, for its dump. */
    public static List<Graphs.Attachment> attachments() {
        return List.of(
                attachment("review", ReviewStore::decode),
                attachment("open-review", row -> row.tuple().string(0)),
                attachment(
                        "review-decision",
                        row -> DecisionCodec.decode(row.key().tuple().string(3), row.tuple())));
    }

    private static Graphs.Attachment attachment(String kind, Function<Reader.Entry, ?> decoder) {
        return new Graphs.Attachment(
                kind,
                graph -> SERVICE.key(kind, graph.value()),
                row -> {
                    var _ = decoder.apply(row);
                });
    }

    private static Key key(GraphId graph, String id) {
        return SERVICE.key("review", graph.value(), id);
    }

    private static Key open(GraphId graph, String from, String into) {
        return SERVICE.key("open-review", graph.value(), from, into);
    }

    private static Key decision(GraphId graph, String review, String conflict) {
        return SERVICE.key("review-decision", graph.value(), review, conflict);
    }

    private static KeyRange decisions(GraphId graph, String review) {
        return KeyRange.below(SERVICE, Tuple.of("review-decision", graph.value(), review));
    }

    private static StoredReview decode(Reader.Entry entry) {
        Tuple row = entry.tuple();
        Optional<End> end =
                row.isNull(7)
                        ? Optional.empty()
                        : Optional.of(
                                new End(
                                        row.string(7),
                                        Instant.ofEpochMilli(row.number(8)),
                                        row.isNull(9)
                                                ? Optional.empty()
                                                : Optional.of(row.stamp(9)),
                                        row.string(14)));
        Optional<Return> back =
                row.isNull(11)
                        ? Optional.empty()
                        : Optional.of(
                                new Return(
                                        row.string(11),
                                        Instant.ofEpochMilli(row.number(12)),
                                        row.string(13)));
        return new StoredReview(
                entry.key().tuple().string(2),
                row.string(0),
                row.string(1),
                row.string(10),
                row.string(2),
                row.string(3),
                Instant.ofEpochMilli(row.number(4)),
                row.stamp(5),
                // an older row lacks it, and the commit of the source is from before the opening
                row.stamp(row.size() > 16 ? 16 : 5),
                row.bool(15),
                State.valueOf(row.string(6)),
                back,
                end,
                row.size() <= PART || row.isNull(PART)
                        ? Optional.empty()
                        : Optional.of(
                                new MergeRequest.Part(row.stamp(5), without(row.tuple(PART)))));
    }

    /** The rows that are left out: {@code (type, key)} of a node, and with both ends of an edge. */
    private static Tuple encode(MergeRequest.Part part) {
        return Tuple.ofAll(
                part.without().stream()
                        .map(key ->
                                switch (key) {
                                    case EntityKey.NodeKey node ->
                                            Tuple.of(node.type(), Tuple.ofAll(node.key()));
                                    case EntityKey.EdgeKey edge ->
                                            Tuple.of(
                                                    edge.type(),
                                                    Tuple.ofAll(edge.key()),
                                                    Tuple.ofAll(edge.from()),
                                                    Tuple.ofAll(edge.to()));
                                })
                        .toList());
    }

    private static Set<EntityKey> without(Tuple rows) {
        var keys = new LinkedHashSet<EntityKey>();
        for (int i = 0; i < rows.size(); i++) {
            Tuple row = rows.tuple(i);
            keys.add(
                    row.size() == 2
                            ? new EntityKey.NodeKey(row.string(0), values(row, 1))
                            : new EntityKey.EdgeKey(
                                    row.string(0), values(row, 2), values(row, 3), values(row, 1)));
        }
        return keys;
    }

    private static List<Object> values(Tuple row, int place) {
        return row.tuple(place).elements().stream().<Object>map(Objects::requireNonNull).toList();
    }
}
