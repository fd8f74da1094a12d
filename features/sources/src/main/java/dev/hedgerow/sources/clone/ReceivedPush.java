package dev.hedgerow.sources.clone;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Optional;

/**
 * What an origin remembers of a push, under its key, and under its branch while it is the last one.
 * It outlasts the branch, which a rule can merge and delete before the clone has the response.
 *
 * @param key the digest of the caller, its idempotency key and its request
 * @param patches the digest of the request's body
 * @param created tells the review's branch from a later one of that name
 * @param copy the commit with the rows that the clone has pushed, from which its next push starts;
 *     or {@link NamedFields#THIS_COMMIT}
 * @param side the branch that keeps {@code copy}, once others have changed the review's
 */
record ReceivedPush(
        String key,
        String patches,
        String review,
        CommitTimestamp created,
        CommitTimestamp copy,
        Optional<String> side) {
    private static final String NAME = "received-push";

    static KeyRange keys(GraphId graph) {
        return KeyRange.prefix(Clone.SPACE, Tuple.of(NAME, graph.value()));
    }

    static Optional<ReceivedPush> last(Reader reader, GraphId graph, String branch) {
        return find(reader, Clone.SPACE.key(NAME, graph.value(), "branch", branch));
    }

    static Optional<ReceivedPush> withKey(Reader reader, GraphId graph, String key) {
        return find(reader, Clone.SPACE.key(NAME, graph.value(), "key", key));
    }

    private static Optional<ReceivedPush> find(Reader reader, Key place) {
        return reader.get(place)
                .map(row -> NamedFields.of(row.tuple()))
                .map(row ->
                        new ReceivedPush(
                                row.string("key"),
                                row.string("patches"),
                                row.string("review"),
                                row.stamp("created"),
                                row.stamp("copy"),
                                row.find("side", String.class)));
    }

    void put(Transaction tx, GraphId graph, String branch) {
        NamedFields row =
                NamedFields.NONE
                        .with("key", key)
                        .with("patches", patches)
                        .with("review", review)
                        .with("created", created)
                        .with("copy", copy)
                        .with("side", side);
        row.put(tx, Clone.SPACE, Clone.SPACE.key(NAME, graph.value(), "branch", branch));
        row.put(tx, Clone.SPACE, Clone.SPACE.key(NAME, graph.value(), "key", key));
    }
}
