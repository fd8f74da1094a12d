package dev.hedgerow.reviews;

import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.event.EventType;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.database.host.TextEraser;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.reviews.ReviewEvent.Kind;
import dev.hedgerow.reviews.StoredReview.Decision;
import dev.hedgerow.reviews.StoredReview.End;
import dev.hedgerow.reviews.StoredReview.State;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rows of reviews and their decisions. The caller has checked the access to the graph. */
final class ReviewStore {
    private static final Subspace SERVICE = new Subspace(20, "service");

    /** The maximum number of reviews that one page looks at. */
    private static final int SEARCHED_MAX = 10_000;

    private static final int SCANNED = 500;
    private static final int DIGEST_BYTES = 12;
    private static final String COUNTER = "review-counter";

    private ReviewStore() {}

    /** Reviews, and the position of the next page; empty on the last one. */
    public record Found(List<StoredReview> reviews, Optional<String> next) {
        public Found {
            reviews = List.copyOf(reviews);
        }
    }

    public static Optional<StoredReview> find(Reader reader, GraphId graph, String id) {
        return isId(id) ? reader.get(key(graph, id)).map(ReviewStore::decode) : Optional.empty();
    }

    private static boolean isId(String text) {
        return text.matches("[1-9][0-9]{0,14}");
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
        if (before.filter(id -> !isId(id)).isPresent()) {
            throw Call.invalid(
                    "'after' must be the number of a review, got '%.40s'"
                            .formatted(before.orElseThrow()));
        }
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
            changed.put(id(entry), entry.stamp());
        }
        return changed;
    }

    /** Writes a review, and appends the events that explain the change. */
    static void put(
            Transaction tx, Events events, Graph graph, StoredReview review, ReviewEvent... added) {
        find(tx, graph.id(), review.id())
                .flatMap(old -> Timeline.unrecordedCommits(tx, graph, old))
                .ifPresent(event -> append(tx, events, graph.id(), review, event));
        put(tx, events, graph.id(), review, added);
    }

    private static void put(
            Transaction tx,
            Events events,
            GraphId graph,
            StoredReview review,
            ReviewEvent... added) {
        announce(tx, events, graph, review);
        write(tx, graph, review);
        if (!review.state().isOpen()) {
            review.authors()
                    .forEach(author ->
                            new FeedbackInbox(graph, author).reviewEnded(tx, review.id()));
        }
        for (ReviewEvent event : added) {
            append(tx, events, graph, review, event);
        }
    }

    private static void append(
            Transaction tx, Events events, GraphId graph, StoredReview review, ReviewEvent added) {
        ReviewEvent event = new Timeline(graph, review.id()).append(tx, added);
        if (event.kind().isRefusal()) {
            ReviewNotes.hold(tx, graph, review, event.actor());
        }
        review.authors()
                .filter(author -> event.isFeedback() && !event.actor().equals(author))
                .forEach(author -> new FeedbackInbox(graph, author).add(tx, review, event));
        if (event.kind() == Kind.COMMENT || event.kind() == Kind.LEFT_OUT) {
            events.emit(
                    tx,
                    graph,
                    event.kind() == Kind.COMMENT
                            ? EventType.REVIEW_COMMENTED
                            : EventType.REVIEW_TRIMMED,
                    Map.of(
                            "review",
                            review.id(),
                            "from",
                            review.from(),
                            "into",
                            review.into(),
                            "event",
                            Integer.toString(event.id())));
        }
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
                        case CHANGES_REQUESTED -> EventType.REVIEW_CHANGES_REQUESTED;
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
        NamedFields row =
                NamedFields.NONE
                        .with("from", review.from())
                        .with("into", review.into())
                        .with("title", review.title())
                        .with("description", review.description())
                        .with("author", review.author())
                        .with("submitter", review.submitter())
                        .with("created", review.created())
                        .with("commit", review.commit())
                        .with("intoCommit", review.intoCommit())
                        .with("revised", review.revised())
                        .with("state", review.state())
                        .with("endedBy", end.map(End::actor).orElse(null))
                        .with("endedAt", end.map(End::at).orElse(null))
                        .with("merge", end.flatMap(End::commit).orElse(null));
        row.with("without", review.part().map(part -> StoredKeys.encode(part.without())))
                .appliedTo(tx, key(graph, review.id()))
                .put(tx, SERVICE, key(graph, review.id()));
        Key open = open(graph, review.from(), review.into());
        if (review.state().isOpen()) {
            tx.put(open, Tuple.of(review.id()));
        } else if (tx.get(open)
                .filter(entry -> entry.tuple().string(0).equals(review.id()))
                .isPresent()) {
            tx.delete(open);
        }
    }

    /** Takes the next number of a graph's reviews. */
    static String nextId(Transaction tx, GraphId graph) {
        long next = lastId(tx, graph) + 1;
        tx.put(SERVICE.key(COUNTER, graph.value(), "last"), Tuple.of(next));
        return Long.toString(next);
    }

    private static long lastId(Reader reader, GraphId graph) {
        return reader.get(SERVICE.key(COUNTER, graph.value(), "last"))
                .map(row -> row.tuple().number(0))
                .orElse(0L);
    }

    /** A restore must not give a number that people have seen to another review. */
    static void inheritIds(Transaction tx, GraphId replaced, GraphId restored) {
        tx.put(
                SERVICE.key(COUNTER, restored.value(), "last"),
                Tuple.of(Math.max(lastId(tx, replaced), lastId(tx, restored))));
    }

    /**
     * Stores a new review.
     *
     * @param undoes the review whose merge it undoes
     */
    static void create(
            Transaction tx,
            Events events,
            Graph graph,
            StoredReview review,
            Optional<String> undoes) {
        Optional<String> parent =
                graph.findBranch(tx.snapshot(), review.from())
                        .flatMap(Branch::parent)
                        .filter(name -> !name.equals(review.into()) && !name.equals(Branch.MAIN));
        Optional<String> refused =
                Stream.concat(Stream.of(review.from()), parent.stream())
                        .flatMap(branch ->
                                ReviewNotes.holdOf(tx, graph.id(), branch, review.into()).stream())
                        .map(ReviewNotes.Hold::review)
                        .findFirst();
        put(
                tx,
                events,
                graph.id(),
                review,
                ReviewEvent.of(Kind.OPENED, review.submitter(), review.created())
                        .withSeen(new ReviewEvent.Version(review.commit(), review.intoCommit()))
                        .relatedTo(undoes)
                        .after(refused));
    }

    /** Stores a new review of a standing branch, in the name of its agent. Returns its id. */
    static String createStanding(
            Transaction tx,
            Events events,
            Graph graph,
            String branch,
            ReviewEvent.Version version,
            Instant now) {
        Optional<String> agent = GraphSettings.standingFor(tx, graph.id(), branch);
        var review =
                StoredReview.opened(
                        nextId(tx, graph.id()),
                        graph,
                        branch,
                        Branch.MAIN,
                        StoredReview.defaultTitle(branch, agent),
                        "",
                        agent.orElseThrow(),
                        now);
        create(
                tx,
                events,
                graph,
                review.covering(MergeRequest.Part.upTo(version.from())).boundTo(version.into()),
                Optional.empty());
        return review.id();
    }

    /** Records the merge of a review that has not ended. */
    static void merged(Transaction tx, Events events, Graph graph, StoredReview review, End end) {
        ReviewEvent event = ReviewEvent.of(Kind.MERGED, end.actor(), end.at()).byReviewer(true);
        put(
                tx,
                events,
                graph,
                review.ended(State.MERGED, end),
                end.commit().map(event::withCommit).orElse(event));
        ReviewNotes.release(
                tx,
                graph.id(),
                review,
                graph.findBranch(tx, review.into())
                        .filter(into -> into.rules().isProtected())
                        .isPresent());
        Timeline.of(graph, review)
                .find(tx, 1)
                .flatMap(ReviewEvent::related)
                .filter(_ -> end.commit().isPresent())
                .flatMap(id -> find(tx, graph.id(), id))
                .ifPresent(undone ->
                        put(
                                tx,
                                events,
                                graph,
                                undone,
                                ReviewEvent.of(Kind.UNDONE, end.actor(), end.at())
                                        .relatedTo(Optional.of(review.id()))));
        if (ReviewNotes.hasNewerProposal(tx, graph.id(), review)) {
            var next =
                    new ReviewEvent.Version(
                            graph.head(review.from()),
                            end.commit().orElseGet(() -> graph.head(review.into())));
            var _ = createStanding(tx, events, graph, review.from(), next, end.at());
        }
    }

    static boolean hasOpen(Reader reader, GraphId graph, String from, String into) {
        return reader.get(open(graph, from, into)).isPresent();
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
                                        put(
                                                tx,
                                                events,
                                                graph,
                                                review.ended(State.CLOSED, end),
                                                ReviewEvent.of(Kind.CLOSED, end.actor(), end.at())
                                                        .withText(
                                                                "The branch %s was deleted."
                                                                        .formatted(branch)))));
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
                        conflict,
                        new Resolution.Decision(
                                decision.digest(), decision.choice(), decision.actor())));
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
        return Stream.of(
                        "review",
                        "open-review",
                        COUNTER,
                        Timeline.EVENTS,
                        Timeline.REFUSALS,
                        FeedbackInbox.ROWS,
                        "review-decision")
                .map(kind -> KeyRange.prefix(SERVICE, Tuple.of(kind, graph.value())))
                .toList();
    }

    /** The reviews of a graph and their decisions, for its dump. */
    public static List<Graphs.Attachment> attachments() {
        return List.of(
                attachment("review", ReviewStore::decode),
                attachment(COUNTER, row -> row.tuple().number(0)),
                attachment(Timeline.EVENTS, row -> Timeline.decode(row).view("")),
                attachment(Timeline.REFUSALS, row -> row.tuple().string(0) + row.tuple().number(1)),
                attachment(FeedbackInbox.ROWS, FeedbackInbox::decode),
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
        return SERVICE.key("review", graph.value(), Long.parseLong(id));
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

    /** Erases the texts of reviews and their events. Returns the number of edited versions. */
    static long redact(TextEraser eraser, GraphId graph, Predicate<String> isErased) {
        return redact(
                eraser,
                changes(graph),
                KeyRange.prefix(SERVICE, Tuple.of(Timeline.EVENTS, graph.value())),
                isErased);
    }

    /** Erases all texts in the reviews of the tokens that are bound to an erased memory scope. */
    static long redactScope(
            Reader reader, TextEraser eraser, GraphId graph, Predicate<String> isErased) {
        long count = 0;
        for (Reader.Entry row : reader.stream(changes(graph))) {
            if (Actors.scopeDigest(decode(row).author()).filter(isErased).isPresent()) {
                count +=
                        redact(
                                eraser,
                                KeyRange.single(row.key()),
                                KeyRange.below(
                                        SERVICE, Tuple.of(Timeline.EVENTS, graph.value(), id(row))),
                                text -> !text.isEmpty());
            }
        }
        return count;
    }

    private static long redact(
            TextEraser eraser, KeyRange reviews, KeyRange events, Predicate<String> isErased) {
        return eraser.rewrite(
                        reviews,
                        row ->
                                NamedFields.of(row)
                                        .erased("title", isErased)
                                        .erased("description", isErased)
                                        .tuple())
                + eraser.rewrite(events, row -> ReviewEvent.erased(row, isErased));
    }

    private static String id(Reader.Entry review) {
        return Long.toString(review.key().tuple().number(2));
    }

    private static StoredReview decode(Reader.Entry entry) {
        var row = NamedFields.of(entry.tuple());
        CommitTimestamp commit = row.get("commit", CommitTimestamp.class);
        return new StoredReview(
                id(entry),
                row.string("from"),
                row.string("into"),
                row.string("title"),
                row.string("description"),
                row.string("author"),
                row.time("created"),
                commit,
                row.get("intoCommit", CommitTimestamp.class),
                row.get("revised", Boolean.class),
                State.valueOf(row.string("state")),
                row.string("submitter"),
                row.find("endedBy", String.class)
                        .map(actor ->
                                new End(
                                        actor,
                                        row.time("endedAt"),
                                        row.find("merge", CommitTimestamp.class))),
                row.find("without", Tuple.class)
                        .map(StoredKeys::decode)
                        .map(keys -> new MergeRequest.Part(commit, keys)));
    }
}
