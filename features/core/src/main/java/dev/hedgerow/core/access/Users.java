package dev.hedgerow.core.access;

import dev.hedgerow.kernel.Digests;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rows of users, in the control cell. A name is unique among the users and tokens of a tenant,
 * and is never used again.
 */
public final class Users {
    private static final Subspace SERVICE = new Subspace(20, "service");

    /**
     * How long the provider's groups count for the tokens and approvals of a user who does not sign
     * in.
     */
    private static final Duration GROUPS_VALID = Duration.ofDays(30);

    private Users() {}

    /**
     * A person or a service.
     *
     * @param id {@code us_…}
     * @param issuer of the provider that knows the user; empty for one with a password
     * @param groups that the provider has named last
     * @param signedIn the last time, to a day
     * @param notBefore older JWTs are not valid
     */
    public record User(
            String id,
            String name,
            Optional<String> issuer,
            List<String> groups,
            Instant created,
            Optional<Instant> signedIn,
            boolean isDisabled,
            Instant notBefore) {
        List<String> groupsAt(Instant now) {
            return signedIn.filter(last -> last.plus(GROUPS_VALID).isAfter(now)).isPresent()
                    ? groups
                    : List.of();
        }

        public User signedIn(Instant now, List<String> named) {
            return new User(
                    id, name, issuer, named, created, Optional.of(now), isDisabled, notBefore);
        }

        /** After the removal of the provider, neither its groups nor its earlier JWTs count. */
        public User withoutProvider(Instant now) {
            return new User(id, name, issuer, List.of(), created, signedIn, isDisabled, now);
        }

        public User disabled(boolean is, Instant now) {
            return is == isDisabled
                    ? this
                    : new User(id, name, issuer, groups, created, signedIn, is, now);
        }
    }

    static Key key(String tenant, String name) {
        return SERVICE.key("user", tenant, name);
    }

    /** It has no name, so it outlasts the deletion of the user. */
    private static Key taken(String tenant, String name) {
        return SERVICE.key("user-taken", tenant, Digests.sha256(name.toLowerCase(Locale.ROOT)));
    }

    /** Whether the user has come from a backup, and is not resumed yet. */
    public static boolean isSuspended(Reader reader, String tenant, String name) {
        return reader.get(key(tenant, name))
                .filter(row -> Suspensions.isSuspended(row.fields()))
                .isPresent();
    }

    public static Optional<User> find(Reader reader, String tenant, String name) {
        return reader.get(key(tenant, name)).map(row -> decode(row.tuple()));
    }

    /** Empty after the deletion of the user. */
    public static Optional<String> name(Reader reader, String id) {
        return reader.get(SERVICE.key("user-id", id)).map(row -> row.tuple().string(0));
    }

    public static boolean isTaken(Reader reader, String tenant, String name) {
        return reader.get(taken(tenant, name)).isPresent();
    }

    /** Ordered by name. */
    public static List<User> list(Reader reader, String tenant, String after, int limit) {
        return reader
                .scan(
                        KeyRange.below(SERVICE, Tuple.of("user", tenant)).after(key(tenant, after)),
                        limit,
                        Reader.Direction.ASCENDING)
                .stream()
                .map(row -> decode(row.tuple()))
                .toList();
    }

    public static void put(Transaction tx, String tenant, User user) {
        Tuple row =
                NamedFields.NONE
                        .with("id", user.id())
                        .with("name", user.name())
                        .with("issuer", user.issuer())
                        .with("groups", user.groups())
                        .with("created", user.created())
                        .with("signedIn", user.signedIn())
                        .withFlag("disabled", user.isDisabled())
                        .with("notBefore", user.notBefore())
                        .appliedTo(tx, key(tenant, user.name()))
                        .tuple();
        TokenCache.replace(tx, key(tenant, user.name()), row);
        tx.put(taken(tenant, user.name()), Tuple.of());
        tx.put(SERVICE.key("user-id", user.id()), Tuple.of(user.name()));
    }

    public static void delete(Transaction tx, String tenant, User user) {
        TokenCache.revoke(tx, key(tenant, user.name()));
        tx.delete(SERVICE.key("user-id", user.id()));
    }

    /** The row with the tenant whose users an issuer can sign in. */
    public static Key ofIssuer(String issuer) {
        return SERVICE.key("oidc-issuer", Digests.sha256(issuer));
    }

    public static void removeIssuer(Transaction tx, String issuer) {
        TokenCache.revoke(tx, ofIssuer(issuer));
    }

    /** Whether a provider of the tenant could give the user another JWT. */
    static boolean hasProvider(Function<Key, Optional<Tuple>> read, String tenant, User user) {
        return !user.isDisabled()
                && user.issuer()
                        .flatMap(issuer -> read.apply(ofIssuer(issuer)))
                        .filter(row -> row.string(0).equals(tenant))
                        .isPresent();
    }

    static User decode(Tuple stored) {
        var row = NamedFields.of(stored);
        return new User(
                row.string("id"),
                row.string("name"),
                row.find("issuer", String.class),
                row.strings("groups"),
                row.time("created"),
                row.findTime("signedIn"),
                row.flag("disabled"),
                row.time("notBefore"));
    }
}
