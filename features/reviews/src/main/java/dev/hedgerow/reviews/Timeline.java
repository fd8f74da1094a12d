package dev.hedgerow.reviews;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.reviews.ReviewEvent.Kind;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The append-only events of one review. Only a redaction or an erasure edits them.
 *
 * <pre>
 * 'review-event' graph review id  a {@link ReviewEvent}
 * 'refusal' graph time            review and id of an event with refused changes
 * </pre>
 */
record Timeline(GraphId graph, String review) {
    private static final Subspace SERVICE = new Subspace(20, "service");
    static final String EVENTS = "review-event";
    static final String REFUSALS = "refusal";
    private static final int REFUSALS_MAX = 200;

    /** The newest commits, whose actors an event names. */
    private static final int COMMITS_MAX = 20;

    // The lengths at which events are refused. They are staggered, so that nobody can fill a
    // timeline to prevent a decision.
    private static final int FOR_AUTHORS_MAX = 500;
    private static final int FOR_COMMENTS_MAX = 1_500;
    private static final int FOR_DECISIONS_MAX = 2_000;

    static Timeline of(Graph graph, StoredReview review) {
        return new Timeline(graph.id(), review.id());
    }

    private KeyRange keys() {
        return KeyRange.below(SERVICE, Tuple.of(EVENTS, graph.value(), review));
    }

    private Key key(int id) {
        return SERVICE.key(EVENTS, graph.value(), review, id);
    }

    static ReviewEvent decode(Reader.Entry row) {
        return new ReviewEvent((int) row.key().tuple().number(3), NamedFields.of(row.tuple()));
    }

    Optional<ReviewEvent> find(Reader reader, int id) {
        return reader.get(key(id)).map(Timeline::decode);
    }

    /** The oldest first. They are read in pages, while the stream is consumed. */
    Stream<ReviewEvent> events(Reader reader) {
        return StreamSupport.stream(reader.stream(keys()).spliterator(), false)
                .map(Timeline::decode);
    }

    Optional<ReviewEvent> last(Reader reader, Predicate<ReviewEvent> matches) {
        return events(reader).filter(matches).reduce((_, later) -> later);
    }

    Optional<ReviewEvent> last(Reader reader) {
        return reader.scan(keys(), 1, Reader.Direction.DESCENDING).stream()
                .findFirst()
                .map(Timeline::decode);
    }

    /**
     * The last event that says which version an actor has read. No version from before their
     * leave-out counts, or it would hide the return of those rows.
     */
    Optional<ReviewEvent> lastReview(Reader reader, String actor) {
        return last(
                        reader,
                        each ->
                                each.actor().equals(actor)
                                        && (each.seen().isPresent()
                                                || each.kind() == Kind.LEFT_OUT))
                .filter(each -> each.seen().isPresent());
    }

    /**
     * Appends an event, and returns it with its id. One event stands for consecutive commits.
     *
     * @throws HedgerowException LIMIT_EXCEEDED
     */
    ReviewEvent append(Transaction tx, ReviewEvent event) {
        Optional<ReviewEvent> last = last(tx);
        if (event.kind() == Kind.COMMITS_ADDED
                && last.filter(each -> each.kind() == Kind.COMMITS_ADDED).isPresent()) {
            return last.orElseThrow();
        }
        int length = last.map(ReviewEvent::id).orElse(0);
        int max =
                switch (event.kind()) {
                    case COMMENT, RETITLED, CONFLICT_RESOLVED ->
                            event.isByReviewer() ? FOR_COMMENTS_MAX : FOR_AUTHORS_MAX;
                    case CHANGES_REQUESTED, LEFT_OUT, APPROVED -> FOR_DECISIONS_MAX;
                    case OPENED, COMMITS_ADDED, RESUBMITTED, REJECTED, CLOSED, MERGED, UNDONE ->
                            Integer.MAX_VALUE;
                };
        if (length >= max) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    ("The timeline of review %s is full (the limit is %,d events, and it has %,d): merge the"
                                    + " review, or close it and open another")
                            .formatted(review, max, length));
        }
        var appended = new ReviewEvent(length + 1, event.fields());
        put(tx, appended);
        if (event.kind().isRefusal() && event.count() > 0) {
            tx.put(
                    SERVICE.key(REFUSALS, graph.value(), tx.stamp(), review),
                    Tuple.of(review, appended.id()));
        }
        return appended;
    }

    void put(Transaction tx, ReviewEvent event) {
        event.fields().put(tx, SERVICE, key(event.id()));
    }

    /**
     * The event for commits since the last one. An ordinary review follows the head of its branch,
     * and commits do not know about reviews. So readers derive this event, and the next writer
     * appends it.
     */
    static Optional<ReviewEvent> unrecordedCommits(
            Reader reader, Graph graph, StoredReview review) {
        if (review.isStanding() || !review.state().isOpen()) {
            return Optional.empty();
        }
        Optional<ReviewEvent> last =
                of(graph, review).last(reader).filter(each -> each.kind() != Kind.COMMITS_ADDED);
        try {
            return last.flatMap(event ->
                    commitsAfter(event, graph.log(review.from(), Optional.empty(), COMMITS_MAX)));
        } catch (HedgerowException e) {
            if (e.failure() != Failure.BRANCH_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Optional<ReviewEvent> commitsAfter(ReviewEvent last, List<Commit> log) {
        List<Commit> added =
                log.stream().filter(commit -> commit.id().compareTo(last.stamp()) > 0).toList();
        String actors =
                added.reversed().stream()
                        .map(Commit::actor)
                        .distinct()
                        .collect(Collectors.joining(", "));
        return added.stream()
                .findFirst()
                .map(head ->
                        new ReviewEvent(
                                last.id() + 1,
                                ReviewEvent.of(Kind.COMMITS_ADDED, actors, head.id().instant())
                                        .fields()));
    }

    /** The new texts that the newest leave-outs and rejections of a graph have refused. */
    static List<String> refused(Store store, GraphId graph) {
        try (var now = store.snapshot()) {
            return refusals(now, graph, REFUSALS_MAX)
                    .map(Reader.Entry::tuple)
                    .flatMap(row ->
                            new Timeline(graph, row.string(0))
                                    .find(now, (int) row.number(1)).stream())
                    .flatMap(event -> event.fields().rows("quotes"))
                    .map(ChangeQuotes::decode)
                    .flatMap(ChangeQuotes::newText)
                    .toList();
        }
    }

    /** Changes whenever {@link #refused} does, except by an erasure. */
    static Optional<Key> lastRefusal(Store store, GraphId graph) {
        try (var now = store.snapshot()) {
            return refusals(now, graph, 1).map(Reader.Entry::key).findFirst();
        }
    }

    private static Stream<Reader.Entry> refusals(Reader reader, GraphId graph, int limit) {
        return reader
                .scan(
                        KeyRange.below(SERVICE, Tuple.of(REFUSALS, graph.value())),
                        limit,
                        Reader.Direction.DESCENDING)
                .stream();
    }
}
