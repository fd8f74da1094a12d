package dev.hedgerow.core.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;

/**
 * The stored policies. A request reads only the small row with the digest, by which the grants of
 * its user are cached.
 */
public final class Policies {
    private static final Subspace SERVICE = new Subspace(20, "service");

    /** For each of the two caches. */
    private static final long CACHE_BYTES = CacheBudget.POLICIES.bytes() / 2;

    private final Cache<String, Parsed> parsed =
            Caffeine.newBuilder()
                    .maximumWeight(CACHE_BYTES)
                    .<String, Parsed>weigher((_, each) -> each.bytes())
                    .executor(Runnable::run)
                    .build();
    private final Cache<Holder, List<Grant>> grants =
            Caffeine.newBuilder()
                    .maximumWeight(CACHE_BYTES)
                    .<Holder, List<Grant>>weigher((holder, all) ->
                            CacheBudget.weight(
                                    200
                                            + HeapSize.of(holder.groups())
                                            + all.stream().mapToLong(Policies::heapBytes).sum()))
                    .executor(Runnable::run)
                    .build();

    private record Parsed(
            String digest, Policy policy, int bytes, Optional<String> unknownRestriction) {}

    private record Holder(String digest, String user, List<String> groups) {}

    /**
     * A policy as it was applied.
     *
     * @param version 0 before the first
     */
    public record Stored(long version, String text, Policy policy) {}

    Policies() {}

    public static Stored read(Reader reader, String tenant) {
        return reader.get(SERVICE.key("policy-text", tenant))
                .map(Reader.Entry::fields)
                .map(row ->
                        new Stored(
                                row.number("version"),
                                row.string("text"),
                                parse(
                                                reader.get(SERVICE.key("policy-rules", tenant))
                                                        .orElseThrow()
                                                        .tuple())
                                        .policy()))
                .orElse(new Stored(0, "", Policy.NONE));
    }

    public static void put(Transaction tx, String tenant, Stored next) {
        String json = JsonMapper.shared().writeValueAsString(next.policy());
        String digest = HexFormat.of().formatHex(Digests.sha256(json));
        NamedFields.NONE
                .with("version", next.version())
                .with("text", next.text())
                .update(tx, SERVICE.key("policy-text", tenant));
        // The rules are compiled from the text, so new ones replace them with all their
        // restrictions.
        TokenCache.replace(
                tx,
                SERVICE.key("policy-rules", tenant),
                NamedFields.NONE.with("digest", digest).with("rules", json).tuple());
        TokenCache.replace(tx, SERVICE.key("policy", tenant), Tuple.of(digest));
    }

    private static Parsed parse(Tuple stored) {
        var row = NamedFields.of(stored);
        Policy policy = JsonMapper.shared().readValue(row.string("rules"), Policy.class);
        long bytes =
                HeapSize.of(policy.groups())
                        + policy.rules().stream()
                                .mapToLong(
                                        rule -> HeapSize.of(rule.group()) + heapBytes(rule.grant()))
                                .sum();
        return new Parsed(
                row.string("digest"), policy, CacheBudget.weight(bytes), row.unknownRestriction());
    }

    private static long heapBytes(Grant grant) {
        return 100
                + HeapSize.of(
                        List.of(grant.rule(), grant.graphs(), grant.branches(), grant.queries()));
    }

    private static Optional<String> digest(Function<Key, Optional<Tuple>> read, String tenant) {
        return read.apply(SERVICE.key("policy", tenant))
                .filter(row -> row.size() > 0)
                .map(row -> row.string(0));
    }

    /** The rules can be newer than the digest. */
    private Parsed parsed(Function<Key, Optional<Tuple>> read, String tenant, String digest) {
        Parsed policy =
                Optional.ofNullable(parsed.getIfPresent(digest))
                        .orElseGet(() ->
                                parse(
                                        read.apply(SERVICE.key("policy-rules", tenant))
                                                .orElseThrow()));
        policy.unknownRestriction()
                .ifPresent(name -> {
                    throw HedgerowException.of(
                            Failure.FORBIDDEN,
                            NamedFields.unsupported(
                                    "The access policy of the tenant " + tenant, name));
                });
        parsed.put(policy.digest(), policy);
        return policy;
    }

    Policy present(Function<Key, Optional<Tuple>> read, String tenant) {
        return digest(read, tenant)
                .map(each -> parsed(read, tenant, each).policy())
                .orElse(Policy.NONE);
    }

    List<Grant> grants(
            Function<Key, Optional<Tuple>> read, String tenant, String user, List<String> groups) {
        Optional<String> digest = digest(read, tenant);
        List<Grant> known =
                digest.isEmpty()
                        ? List.of()
                        : grants.getIfPresent(new Holder(digest.get(), user, groups));
        if (known != null) {
            return known;
        }
        Parsed policy = parsed(read, tenant, digest.orElseThrow());
        return grants.get(
                new Holder(policy.digest(), user, groups),
                _ -> policy.policy().grants(user, groups));
    }
}
