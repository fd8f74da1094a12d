package dev.hedgerow.tables;

import dev.hedgerow.core.access.Suspensions;
import dev.hedgerow.dynamodb.ApiAction;
import dev.hedgerow.dynamodb.Permission;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Access keys for tables. A signature can be verified only with the secret, so the store contains
 * the secrets and not their hashes. They are used for nothing else.
 *
 * <p>Every request needs a key, so found keys are cached until the store reports a change of any
 * key, on this server or another one. This server can learn late of a change, so {@link
 * #permission} compares again when the request reads.
 */
public final class TableKeys {
    private static final System.Logger LOG = System.getLogger(TableKeys.class.getName());
    private static final Subspace SERVICE = new Subspace(20, "service");
    static final String KEY = "key";
    private static final String ID = "AK";
    private static final int SECRET_BYTES = 30;

    /** The maximum number of cached keys. */
    private static final int KEPT_MAX = 1024;

    private final AtomicReference<KeyCache> kept;
    private final Store.LastModified modified;
    private final Store store;
    private final Environment environment;
    private final Ids ids;

    TableKeys(Store store, Environment environment) {
        this.store = store;
        this.environment = environment;
        this.ids = new Ids(environment);
        modified = store.lastModified(KeyRange.prefix(SERVICE, Tuple.of(KEY)));
        kept = new AtomicReference<>(new KeyCache(modified.stamp()));
    }

    /**
     * An access key for tables without its secret.
     *
     * @param id {@code AK…}, part of every signed request
     * @param name the holder, for messages and logs
     * @param tables table names, or prefixes that end with {@code *}; {@code *} alone means all
     *     tables
     * @param actions DynamoDB operations, or the groups {@code read}, {@code write} and {@code
     *     admin}
     * @param issuer the actor who created it
     * @param expires the end of its validity; empty for unlimited
     */
    public record TableKey(
            String id,
            String name,
            List<String> tables,
            List<String> actions,
            String issuer,
            Instant created,
            Optional<Instant> expires)
            implements Permission {
        /** All tables. */
        static final String ALL = "*";

        public TableKey {
            tables = List.copyOf(tables);
            actions = List.copyOf(actions);
        }

        @Override
        public String principal() {
            return "arn:aws:iam::000000000000:user/" + name;
        }

        @Override
        public boolean allows(ApiAction action, Optional<String> table) {
            return actions.stream().anyMatch(word -> TableActions.includes(word, action))
                    && tables.stream().anyMatch(pattern -> fits(pattern, table));
        }

        private static boolean fits(String pattern, Optional<String> table) {
            if (pattern.equals(ALL)) {
                return true;
            }
            if (pattern.endsWith(ALL)) {
                String prefix = pattern.substring(0, pattern.length() - 1);
                return table.filter(name -> name.startsWith(prefix)).isPresent();
            }
            return table.filter(pattern::equals).isPresent();
        }
    }

    /**
     * A key with its secret, which must not be logged.
     *
     * @param read the timestamp at which it was read
     */
    public record Secret(TableKey key, String secret, CommitTimestamp read) {
        @Override
        public String toString() {
            return key.toString();
        }
    }

    /** The valid key with its secret, to verify a signature. */
    public Optional<Secret> find(String id) {
        KeyCache cache = cache();
        Secret known = cache.keys().get(id);
        Optional<Secret> found = known == null ? stored(id, cache) : Optional.of(known);
        return found.filter(secret -> holds(secret.key()));
    }

    /** The same from the cache. An empty result does not mean that the key does not exist. */
    public Optional<Secret> known(String id) {
        return Optional.ofNullable(cache().keys().get(id)).filter(secret -> holds(secret.key()));
    }

    /** The permissions of a found key. They are valid until it is revoked, on any server. */
    public Permission permission(Secret found) {
        return new Permission() {
            @Override
            public String principal() {
                return found.key().principal();
            }

            @Override
            public boolean allows(ApiAction action, Optional<String> table) {
                return found.key().allows(action, table);
            }

            @Override
            public boolean isValid(Reader now) {
                if (now instanceof Transaction tx && !tx.isCurrent()) {
                    // its reader can be older than the revocation; otherwise a write needs only the
                    // group of its table
                    tx.addReadConflict(row(found.key().id()));
                }
                // most requests read nothing for this
                return !modified.stamp().isAfter(found.read())
                        || now.get(row(found.key().id()))
                                .filter(TableKeys::isSupported)
                                .isPresent();
            }
        };
    }

    private Optional<Secret> stored(String id, KeyCache cache) {
        try (var now = store.snapshot()) {
            Optional<Secret> found =
                    now.get(row(id))
                            .filter(TableKeys::isSupported)
                            .map(entry ->
                                    new Secret(
                                            decode(entry),
                                            entry.fields().string("secret"),
                                            now.stamp()));
            // a key that changes after this read makes the cache invalid
            if (cache.keys().size() < KEPT_MAX && !cache.since().isAfter(now.stamp())) {
                found.ifPresent(secret -> cache.keys().put(id, secret));
            }
            return found;
        }
    }

    /** The keys that were found since the last change of any key. */
    private KeyCache cache() {
        KeyCache cache = kept.get();
        CommitTimestamp changed = modified.stamp();
        if (!changed.isAfter(cache.since())) {
            return cache;
        }
        var next = new KeyCache(changed);
        return kept.compareAndSet(cache, next) ? next : kept.get();
    }

    /**
     * Keys that were read at or after a timestamp.
     *
     * @param since when a key was last changed
     */
    private record KeyCache(CommitTimestamp since, ConcurrentHashMap<String, Secret> keys) {
        KeyCache(CommitTimestamp since) {
            this(since, new ConcurrentHashMap<>());
        }
    }

    private boolean holds(TableKey key) {
        return key.expires().filter(end -> !environment.clock().instant().isBefore(end)).isEmpty();
    }

    String newId() {
        return ID + ids.body().toUpperCase(Locale.ROOT);
    }

    String newSecret() {
        var secret = new byte[SECRET_BYTES];
        environment.random().nextBytes(secret);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    void put(Transaction tx, String secret, TableKey key) {
        tx.put(
                row(key.id()),
                NamedFields.NONE
                        .with("secret", secret)
                        .with("name", key.name())
                        .with("tables", key.tables())
                        .with("actions", key.actions())
                        .with("issuer", key.issuer())
                        .with("created", key.created())
                        .with("expires", key.expires())
                        .tuple());
    }

    /** The keys after the id, in the order of creation. */
    List<TableKey> list(Optional<String> after, int limit) {
        KeyRange all = KeyRange.prefix(SERVICE, Tuple.of(KEY));
        KeyRange rest = after.map(id -> all.after(row(id))).orElse(all);
        try (var now = store.snapshot()) {
            return now.scan(rest, limit, Reader.Direction.ASCENDING).stream()
                    .map(TableKeys::decode)
                    .toList();
        }
    }

    Optional<TableKey> find(Reader reader, String id) {
        return reader.get(row(id)).map(TableKeys::decode);
    }

    void remove(Transaction tx, String id) {
        tx.delete(row(id));
    }

    private static Key row(String id) {
        return SERVICE.key(KEY, id);
    }

    private static TableKey decode(Reader.Entry entry) {
        NamedFields row = entry.fields();
        return new TableKey(
                entry.key().tuple().string(1),
                row.string("name"),
                row.strings("tables"),
                row.strings("actions"),
                row.string("issuer"),
                row.time("created"),
                row.findTime("expires"));
    }

    /** Clients get DynamoDB's error for an invalid key, so the log explains the reason. */
    private static boolean isSupported(Reader.Entry entry) {
        if (Suspensions.isSuspended(entry.fields())) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The access key {0} {1}",
                    entry.key().tuple().string(1),
                    Suspensions.ADVICE);
            return false;
        }
        Optional<String> restriction = entry.fields().unknownRestriction();
        restriction.ifPresent(name ->
                LOG.log(
                        System.Logger.Level.WARNING,
                        NamedFields.unsupported(
                                "The access key " + entry.key().tuple().string(1), name)));
        return restriction.isEmpty();
    }
}
