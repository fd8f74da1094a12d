package dev.hedgerow.api;

import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A person or service that signs in. The policy gives it its grants.
 *
 * @param issuer the URL of the identity provider; absent for a user with a password
 * @param groups the groups that the provider reported last
 * @param signedInAt the time of the last sign-in, accurate to a day
 * @param suspended present if the user has come from a backup, and is not resumed yet
 */
public record User(
        String id,
        String name,
        Optional<String> issuer,
        List<String> groups,
        boolean disabled,
        Instant createdAt,
        Optional<Instant> signedInAt,
        Optional<Boolean> suspended) {
    /** A page of users, ordered by name. {@code next} is the position of the next page. */
    @SchemaName("UserPage")
    public record Page(List<User> users, Optional<String> next) implements Paged {}

    /**
     * A request to create a user.
     *
     * @param name the user name: 1 to 64 characters from a-z, 0-9, '.', '_' and '-'. It can never
     *     be reused.
     * @param password the password, 8 to 1,024 characters
     */
    public record CreateUser(String name, String password) {
        @Override
        public String toString() {
            return "CreateUser[%s]".formatted(name);
        }
    }

    /**
     * A request to change a user.
     *
     * @param password a new password; setting it revokes the user's sessions and tokens
     * @param disabled true revokes all sessions and tokens of the user, and rejects sign-ins
     */
    public record ChangeUser(Optional<String> password, Optional<Boolean> disabled) {
        @Override
        public String toString() {
            return "ChangeUser[%s, %s]".formatted(password.isPresent(), disabled);
        }
    }

    /** A request to change the caller's password. */
    public record ChangePassword(String current, String password) {
        @Override
        public String toString() {
            return "ChangePassword[]";
        }
    }

    /**
     * A user after a change.
     *
     * @param id the id by which the audit log finds its entries, also after its deletion
     * @param unconfirmed servers that did not confirm the change. It holds for them after {@code
     *     token-cache-grace} at the latest.
     */
    @SchemaName("ChangedUser")
    public record Changed(String name, String id, Optional<List<String>> unconfirmed) {}
}
