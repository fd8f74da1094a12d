package dev.hedgerow.core.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.CellLink.Method;
import dev.hedgerow.cells.FanOut;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.ReadCache;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The rows of tokens, users and policies, which only the control cell stores. A server of another
 * cell keeps those that it has used, and follows the log of revocations. If it cannot do so for the
 * grace period, it refuses them. That bounds the time of a revocation.
 */
final class TokenCache {
    /** The longest grace period. The log is kept twice as long. */
    public static final Duration GRACE_MAX = Duration.ofHours(24);

    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final KeyRange LOG = KeyRange.below(SERVICE, Tuple.of("revoked"));

    private static final int PAGE = 10_000;

    /** Callers with invented tokens must not take all connections to the control cell. */
    private static final int MISSES_MAX = 64;

    private static final Duration CONFIRMATION = Duration.ofSeconds(5);
    private static final Method<byte[], Row> READ =
            new Method<>("token.read", byte[].class, Row.class);
    private static final Method<CommitTimestamp, Revocations> FOLLOW =
            new Method<>("token.follow", CommitTimestamp.class, Revocations.class);
    private static final String SYNC = "token.sync";
    private final Store store;
    private final CellLink link;
    private final Duration grace;
    private final Environment environment;
    private final ReadCache<Key, Optional<Decoded>> stored;
    private final Cache<Key, Decoded> rows =
            Caffeine.newBuilder()
                    .maximumWeight(CacheBudget.TOKENS.bytes())
                    .weigher((Key key, Decoded row) ->
                            CacheBudget.weight(key.bytes().length + 2 * heapBytes(row.tuple)))
                    .executor(Runnable::run)
                    .build();
    private final Semaphore misses = new Semaphore(MISSES_MAX);
    private final ReentrantLock lock = new ReentrantLock();
    private volatile CommitTimestamp position = CommitTimestamp.ZERO;
    private volatile Deadline trusted;

    /** No revocation that this cache has applied is later. Guarded by the lock. */
    private CommitTimestamp revoked = CommitTimestamp.ZERO;

    /** A row, with the token in it once a request has used that. */
    private static final class Decoded {
        private final Tuple tuple;
        private volatile @Nullable AccessToken token;

        Decoded(Tuple tuple) {
            this.tuple = tuple;
        }

        AccessToken token() {
            AccessToken known = token;
            if (known == null) {
                known = AccessToken.decodeForUse(tuple);
                token = known;
            }
            return known;
        }
    }

    private record Row(Optional<byte[]> value, CommitTimestamp at) {}

    /**
     * @param all whether every cached row must go
     */
    private record Revocations(List<byte[]> keys, boolean all, CommitTimestamp upTo) {}

    TokenCache(Store store, CellLink link, Duration grace, Environment environment) {
        this.store = store;
        this.stored = new ReadCache<>(store);
        this.link = link;
        this.grace = grace;
        this.environment = environment;
        this.trusted = environment.clock().deadline(Duration.ZERO);
        if (link.isControl()) {
            link.serve(READ, this::read);
            link.serve(FOLLOW, this::since);
        } else {
            link.onSuccession(this::forget);
            link.serve(
                    SYNC,
                    request -> {
                        follow();
                        return request;
                    });
        }
    }

    private static long heapBytes(Tuple row) {
        return 40
                + row.elements().stream()
                        .mapToLong(each ->
                                each instanceof Tuple nested
                                        ? heapBytes(nested)
                                        : HeapSize.of(each))
                        .sum();
    }

    /** Rows and positions of a former store of the control cell mean nothing in its successor. */
    private void forget() {
        lock.lock();
        try {
            rows.invalidateAll();
            position = CommitTimestamp.ZERO;
            trusted = environment.clock().deadline(Duration.ZERO);
        } finally {
            lock.unlock();
        }
    }

    private Row read(byte[] encoded) {
        Tuple key = Tuple.decode(encoded);
        try (var now = store.snapshot()) {
            return new Row(
                    now.get(Key.of(SERVICE, key))
                            .filter(_ ->
                                    List.of(
                                                    "access",
                                                    "user",
                                                    "policy",
                                                    "policy-rules",
                                                    "oidc-issuer")
                                            .contains(key.string(0)))
                            .map(Reader.Entry::value)
                            // caches must know that a tenant has no policy
                            .or(() ->
                                    Optional.of(Tuple.of().encode())
                                            .filter(_ -> key.string(0).equals("policy"))),
                    now.stamp());
        }
    }

    private Revocations since(CommitTimestamp seen) {
        try (var now = store.snapshot()) {
            List<Reader.Entry> page =
                    now.scan(
                            LOG.after(SERVICE.key("revoked", seen.next())),
                            PAGE,
                            Reader.Direction.ASCENDING);
            List<Tuple> keys = page.stream().map(entry -> entry.key().tuple().tuple(2)).toList();
            // a restored control cell has lost tokens without a revocation
            boolean isLost = seen.isAfter(now.stamp()) || keys.contains(Tuple.of());
            return new Revocations(
                    keys.stream().map(Tuple::encode).toList(),
                    page.size() == PAGE || isLost,
                    now.stamp());
        }
    }

    /** Deletes a row, and logs that for the caches. */
    public static void revoke(Transaction tx, Key key) {
        tx.delete(key);
        log(tx, key.tuple());
    }

    /** Writes a row, and logs that for the caches. */
    static void replace(Transaction tx, Key key, Tuple value) {
        tx.put(key, value);
        log(tx, key.tuple());
    }

    /** Makes all servers read their tokens again. */
    public static void invalidate(Transaction tx) {
        log(tx, Tuple.of());
    }

    private static void log(Transaction tx, Tuple key) {
        tx.putVersionstamped(SERVICE, Tuple.of("revoked", Tuple.COMMIT_STAMP, key), Tuple.of());
    }

    /**
     * @throws HedgerowException UNAVAILABLE without the control cell, for an uncached row or after
     *     the grace period
     */
    public Optional<Tuple> get(Key key) {
        return find(key).map(row -> row.tuple);
    }

    /** {@link #get} with {@link AccessToken#decodeForUse}. */
    Optional<AccessToken> token(Key key) {
        return find(key).map(Decoded::token);
    }

    /** {@link #token(Key)} at the timestamp of a reader, if this cell has the tokens. */
    Optional<AccessToken> token(Reader reader, Key key) {
        if (!link.isControl()) {
            return token(key);
        }
        return (reader instanceof Store.Snapshot snapshot
                        ? stored.get(snapshot, key, now -> decoded(now, key))
                        : decoded(reader, key))
                .map(Decoded::token);
    }

    private static Optional<Decoded> decoded(Reader reader, Key key) {
        return reader.get(key).map(row -> new Decoded(row.tuple()));
    }

    private Optional<Decoded> find(Key key) {
        link.removal()
                .ifPresent(removed -> {
                    throw removed;
                });
        if (link.isControl()) {
            return stored.get(key, now -> decoded(now, key));
        }

        Decoded cached = trusted.passed(environment.clock()) ? null : rows.getIfPresent(key);
        if (cached != null) {
            return Optional.of(cached);
        }
        if (!misses.tryAcquire()) {
            throw HedgerowException.of(
                    Failure.OVERLOADED, "This server is checking too many new tokens; try again");
        }
        try {
            return fetch(key);
        } catch (HedgerowException e) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "The token cannot be checked: this server has not cached it, or has had no contact with"
                            + " the control cell for longer than the setting 'token-cache-grace' allows. Try again later. "
                            + e.getMessage());
        } finally {
            misses.release();
        }
    }

    private Optional<Decoded> fetch(Key key) {
        if (trusted.passed(environment.clock())) {
            follow();
        }
        long generation = link.controlGeneration();
        Row row = link.call(Cell.CONTROL, READ, key.tuple().encode());
        Optional<Decoded> value = row.value().map(Tuple::decode).map(Decoded::new);
        lock.lock();
        try {
            // otherwise its revocation may have passed already
            if (!revoked.isAfter(row.at()) && generation == link.controlGeneration()) {
                value.ifPresent(found -> rows.put(key, found));
            }
        } finally {
            lock.unlock();
        }
        return value;
    }

    /** Applies the revocations since the last call, and begins a new grace period. */
    public void follow() {
        if (link.isControl()) {
            return;
        }
        Deadline next = environment.clock().deadline(grace);
        long generation = link.controlGeneration();
        Revocations news = link.call(Cell.CONTROL, FOLLOW, position);
        lock.lock();
        try {
            if (generation != link.controlGeneration()) {
                // the cache is cleared, and the next miss follows again
                return;
            }
            news.keys().forEach(key -> rows.invalidate(Key.of(SERVICE, Tuple.decode(key))));
            boolean dropsAll = news.all() || trusted.passed(environment.clock());
            if (dropsAll) {
                rows.invalidateAll();
            }
            if (news.all() || news.upTo().isAfter(position)) {
                position = news.upTo();
            }
            if (dropsAll || !news.keys().isEmpty()) {
                revoked = position;
            }
            trusted = next;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Makes the servers of all other cells {@link #follow} now, and returns those that have not
     * confirmed it.
     */
    public List<String> confirm() {
        trim();
        var members =
                link.refresh().peers().stream()
                        .filter(peer -> peer.number() != Cell.CONTROL)
                        .flatMap(peer ->
                                peer.members().stream().map(member -> Map.entry(peer, member)))
                        .toList();
        return FanOut.ask(
                        environment.threads(),
                        members,
                        server ->
                                link.call(
                                        server.getKey(),
                                        server.getValue(),
                                        SYNC,
                                        new byte[0],
                                        CONFIRMATION))
                .failures()
                .keySet()
                .stream()
                .map(server ->
                        "%s of %s".formatted(server.getValue().instance(), server.getKey().name()))
                .toList();
    }

    private void trim() {
        Instant before = store.expiryTime().minus(GRACE_MAX.multipliedBy(2));
        store.transact(tx -> {
            tx.snapshot().scan(LOG, PAGE, Reader.Direction.ASCENDING).stream()
                    .takeWhile(entry -> entry.stamp().instant().isBefore(before))
                    .forEach(entry -> tx.delete(entry.key()));
            return before;
        });
    }
}
