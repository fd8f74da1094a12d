package dev.hedgerow.core.access;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;

/**
 * The tokens, users and access keys of a restored store, which can have been revoked after its
 * backup. Their rows have a mark until an administrator resumes them. The mark is a {@linkplain
 * NamedFields#RESTRICTION restriction}, so code that does not know it rejects the credential too.
 */
public final class Suspensions {
    /** The end of the error for a suspended credential. */
    public static final String ADVICE =
            "is suspended, because the server was restored from a backup. An administrator can resume it with 'hedgerow auth resume', using the new token in the file 'token' in the server's data directory";

    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final String MARK = NamedFields.RESTRICTION + "suspended";
    private static final int ENTRY_BYTES = 600;
    private static final int AT_ONCE = 1_000;

    private Suspensions() {}

    /** What can be suspended. */
    public enum Kind {
        TOKEN("access"),
        USER("user"),
        KEY("key");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }
    }

    /** A suspended credential, and its row. */
    public record Suspended(
            Kind kind, String tenant, String id, String name, Instant created, Key row) {}

    public static boolean isSuspended(NamedFields row) {
        return row.flag(MARK);
    }

    public static boolean isSuspended(Reader reader, AccessToken token) {
        return AccessTokens.row(reader, token.tenant(), token.id())
                .map(NamedFields::of)
                .filter(Suspensions::isSuspended)
                .isPresent();
    }

    /** Also ends all sessions. Nothing else may use the store yet; after a crash, call it again. */
    public static void suspendAll(Store store) {
        forEach(
                store,
                "session",
                (tx, session) -> {
                    tx.delete(SERVICE.key("access", session.tuple().bytes(0)));
                    tx.delete(session.key());
                });
        for (Kind kind : Kind.values()) {
            forEach(
                    store,
                    kind.prefix,
                    (tx, row) -> tx.put(row.key(), row.fields().withFlag(MARK, true).tuple()));
        }
    }

    /** Changes the rows with a prefix, in as many transactions as it takes. */
    static void forEach(Store store, String prefix, BiConsumer<Transaction, Reader.Entry> change) {
        KeyRange rest = rows(prefix);
        while (true) {
            KeyRange range = rest;
            List<Reader.Entry> changed =
                    store.transact(tx -> {
                        List<Reader.Entry> page =
                                tx.scan(range, AT_ONCE, Reader.Direction.ASCENDING);
                        page.forEach(row -> change.accept(tx, row));
                        return page;
                    });
            if (changed.size() < AT_ONCE) {
                return;
            }
            rest = range.after(changed.getLast().key());
        }
    }

    private static KeyRange rows(String prefix) {
        return KeyRange.prefix(SERVICE, Tuple.of(prefix));
    }

    /** The suspended credentials of all tenants. The current account pays for the list's memory. */
    public static List<Suspended> list(Reader reader) {
        var found = new ArrayList<Suspended>();
        for (Kind kind : Kind.values()) {
            for (Reader.Entry row : reader.stream(rows(kind.prefix))) {
                if (isSuspended(row.fields())) {
                    ResourceAccount.current().reserve(ENTRY_BYTES);
                    found.add(describe(kind, row));
                }
            }
        }
        return found;
    }

    private static Suspended describe(Kind kind, Reader.Entry row) {
        NamedFields fields = row.fields();
        Tuple key = row.key().tuple();
        Instant created = fields.time("created");
        return switch (kind) {
            case TOKEN -> {
                AccessToken token = AccessToken.decode(row.tuple());
                yield new Suspended(
                        kind, token.tenant(), token.id(), token.actor(), created, row.key());
            }
            case USER ->
                    new Suspended(
                            kind,
                            key.string(1),
                            fields.string("id"),
                            fields.string("name"),
                            created,
                            row.key());
            case KEY ->
                    new Suspended(
                            kind,
                            AccessTokens.TENANT,
                            key.string(1),
                            fields.string("name"),
                            created,
                            row.key());
        };
    }

    /** Resumes credentials. One that was revoked since it was listed stays revoked. */
    public static void resume(Store store, List<Suspended> all) {
        all.stream()
                .gather(Gatherers.windowFixed(AT_ONCE))
                .forEach(batch ->
                        store.transact(tx -> {
                            batch.forEach(each -> resume(tx, each.row()));
                            return batch;
                        }));
    }

    private static void resume(Transaction tx, Key key) {
        tx.get(key)
                .ifPresent(row ->
                        TokenCache.replace(tx, key, row.fields().withFlag(MARK, false).tuple()));
    }
}
