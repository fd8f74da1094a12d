package dev.hedgerow.automation;

import dev.hedgerow.core.event.EventType;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.StoredJson;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.json.JsonMapper;

/**
 * The row of a webhook.
 *
 * @param id stays when the webhook is replaced, but not when it is deleted and created again
 * @param origin scheme, host and port; the rest of a URL can be a credential
 * @param graph an id; empty for all graphs of the tenant
 * @param branch whose commits it announces
 */
record Webhook(
        String id,
        String tenant,
        String name,
        String origin,
        String sealedUrl,
        String sealedKey,
        List<EventType> events,
        Optional<String> graph,
        Optional<String> branch) {
    public static final int TENANT_MAX = 100;

    private static final Subspace SPACE = new Subspace(28, "webhooks");
    private static final int ROW = 1;
    private static final int CURSOR = 2;

    static final KeyRange CURSORS = KeyRange.below(SPACE, Tuple.of(CURSOR));

    public Webhook {
        events = List.copyOf(events);
    }

    public static List<Webhook> all(Reader reader, String tenant) {
        return reader
                .scan(
                        KeyRange.below(SPACE, Tuple.of(ROW, tenant)),
                        TENANT_MAX,
                        Reader.Direction.ASCENDING)
                .stream()
                .map(Webhook::decode)
                .toList();
    }

    public static Optional<Webhook> find(Reader reader, String tenant, String name) {
        return reader.get(SPACE.key(ROW, tenant, name)).map(Webhook::decode);
    }

    private static Webhook decode(Reader.Entry entry) {
        return decode(entry.value());
    }

    public static Webhook decode(byte[] row) {
        return JsonMapper.shared().readValue(row, Webhook.class);
    }

    Key key() {
        return SPACE.key(ROW, tenant, name);
    }

    /** Encodes this webhook with the unknown fields of a stored one. */
    byte[] rewrite(byte[] stored) {
        return StoredJson.rewrite(stored, encode(), row -> decode(row).encode());
    }

    private byte[] encode() {
        return JsonMapper.shared().writeValueAsBytes(this);
    }

    /** With URL and key decrypted or encrypted, on the way to another cell. */
    public Webhook withSecrets(UnaryOperator<String> cipher) {
        return new Webhook(
                id,
                tenant,
                name,
                origin,
                cipher.apply(sealedUrl),
                cipher.apply(sealedKey),
                events,
                graph,
                branch);
    }

    /** Whoever follows commits must also learn that a restore has lost some. */
    boolean receives(EventType type) {
        return events.contains(type)
                || (type == EventType.GRAPH_RESTORED
                        && events.contains(EventType.BRANCH_COMMITTED));
    }

    /** The same webhook for another graph. */
    Webhook of(GraphId other) {
        return new Webhook(
                id,
                tenant,
                name,
                origin,
                sealedUrl,
                sealedKey,
                events,
                Optional.of(other.value()),
                branch);
    }

    /** The last commit that it has announced. */
    public Optional<CommitTimestamp> announced(Reader reader) {
        return reader.get(cursor()).map(row -> row.tuple().stamp(0));
    }

    /** Deliveries hold it exclusively, so they arrive in order. */
    static Target target(String id) {
        return Target.exclusive("webhook", id);
    }

    public Target target() {
        return target(id);
    }

    Key cursor() {
        return SPACE.key(CURSOR, tenant, name);
    }

    /**
     * @param head of its branch, if it has one
     */
    public void put(Transaction tx, Optional<CommitTimestamp> head) {
        boolean continues =
                find(tx, tenant, name)
                        .filter(old -> old.graph.equals(graph) && old.branch.equals(branch))
                        .isPresent();
        StoredJson.update(tx, key(), encode(), row -> decode(row).encode());
        if (!continues) {
            head.ifPresentOrElse(
                    commit -> tx.put(cursor(), Tuple.of(commit)), () -> tx.delete(cursor()));
        }
    }

    /** Its queued deliveries end without a request. */
    public void delete(Transaction tx) {
        tx.delete(SPACE.key(ROW, tenant, name));
        tx.delete(cursor());
    }
}
