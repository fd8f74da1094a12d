package dev.hedgerow.reviews;

import dev.hedgerow.api.Review;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The feedback that an author has not answered. Its rows refer to events, so that redactions and
 * erasures need not know them.
 *
 * <pre>
 * 'feedback' graph author review event  branch, whether it asks for an answer, unanswered scopes
 * </pre>
 */
record FeedbackInbox(GraphId graph, String author) {
    private static final Subspace SERVICE = new Subspace(20, "service");
    static final String ROWS = "feedback";

    /** Further feedback displaces the oldest, which stays in its timeline. */
    private static final int ITEMS_MAX = 200;

    /** Of one response. The others follow once these are answered. */
    private static final int SHOWN_MAX = 20;

    /**
     * @param isRequest whether an open review waits for the answer; else it reports a decision
     */
    record Item(String review, int event, String branch, boolean isRequest, List<String> scopes) {
        boolean concerns(Predicate<String> isVisible) {
            return scopes.stream().anyMatch(isVisible);
        }
    }

    private Key key(Item item) {
        return SERVICE.key(
                ROWS, graph.value(), author, Long.parseLong(item.review()), item.event());
    }

    static Item decode(Reader.Entry row) {
        Tuple key = row.key().tuple();
        var fields = NamedFields.of(row.tuple());
        return new Item(
                Long.toString(key.number(3)),
                (int) key.number(4),
                fields.string("branch"),
                fields.get("isRequest", Boolean.class),
                fields.strings("scopes"));
    }

    private void put(Transaction tx, Item item, List<String> scopes) {
        if (scopes.isEmpty()) {
            tx.delete(key(item));
        } else {
            NamedFields.NONE
                    .with("branch", item.branch())
                    .with("isRequest", item.isRequest())
                    .with("scopes", scopes)
                    .put(tx, SERVICE, key(item));
        }
    }

    /** Ordered by review and event. */
    List<Item> items(Reader reader) {
        return reader
                .scan(
                        KeyRange.below(SERVICE, Tuple.of(ROWS, graph.value(), author)),
                        ITEMS_MAX,
                        Reader.Direction.ASCENDING)
                .stream()
                .map(FeedbackInbox::decode)
                .toList();
    }

    void add(Transaction tx, StoredReview review, ReviewEvent event) {
        List<Item> all = items(tx);
        if (all.size() == ITEMS_MAX) {
            tx.delete(
                    key(
                            all.stream()
                                    .filter(item -> !item.isRequest())
                                    .findFirst()
                                    .orElse(all.getFirst())));
        }
        boolean isRequest = review.state().isOpen() && event.kind() != ReviewEvent.Kind.LEFT_OUT;
        List<String> scopes = scopes(tx, review, event);
        put(tx, new Item(review.id(), event.id(), review.from(), isRequest, scopes), scopes);
    }

    /**
     * Feedback on a review without facts concerns those that it had. If they are unknown after its
     * end, nobody gets a comment.
     */
    private List<String> scopes(Reader reader, StoredReview review, ReviewEvent event) {
        if (!review.isStanding()) {
            return List.of(ReviewEvent.EVERYWHERE);
        }
        return new Timeline(graph, review.id())
                .last(reader, each -> !each.scopes().isEmpty())
                .map(ReviewEvent::scopes)
                .orElse(
                        review.state().isOpen() || event.kind().isRefusal()
                                ? List.of(ReviewEvent.EVERYWHERE)
                                : List.of());
    }

    /** The items for one response: requests before reports, and then the oldest first. */
    List<Item> shown(Reader reader, Predicate<Item> matches) {
        return items(reader).stream()
                .filter(matches)
                .sorted(Comparator.comparing(item -> !item.isRequest()))
                .limit(SHOWN_MAX)
                .toList();
    }

    List<Review.Event> view(Reader reader, List<Item> items, Predicate<String> isVisible) {
        return items.stream()
                .flatMap(item ->
                        new Timeline(graph, item.review())
                                        .find(reader, item.event())
                                        .map(event -> event.view(item.review(), isVisible))
                                        .stream())
                .toList();
    }

    /**
     * Asking for a merge answers its review, and the decisions about earlier ones of the branch.
     */
    void resubmitted(Transaction tx, StoredReview review) {
        answer(
                tx,
                item ->
                        item.branch().equals(review.from())
                                && (item.review().equals(review.id()) || !item.isRequest()));
    }

    /** A request for changes ends with its review. A comment can be advice for later, and stays. */
    void reviewEnded(Transaction tx, String review) {
        for (Item item : items(tx)) {
            if (item.isRequest() && item.review().equals(review)) {
                boolean stays =
                        new Timeline(graph, review)
                                .find(tx, item.event())
                                .filter(event -> event.kind() == ReviewEvent.Kind.COMMENT)
                                .isPresent();
                put(
                        tx,
                        new Item(review, item.event(), item.branch(), false, item.scopes()),
                        stays ? item.scopes() : List.of());
            }
        }
    }

    void answer(Transaction tx, Predicate<Item> matches) {
        answer(tx, matches, _ -> true);
    }

    /** Marks items as answered in some scopes. The other scopes still get them. */
    void answer(Transaction tx, Predicate<Item> matches, Predicate<String> inScope) {
        items(tx).stream()
                .filter(matches)
                .forEach(item ->
                        put(tx, item, item.scopes().stream().filter(inScope.negate()).toList()));
    }
}
