package dev.hedgerow.tables;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.core.AccessTokens;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.IdempotentExecutor;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.store.Reader;
import dev.hedgerow.tables.TableKeys.TableKey;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Creates, lists and revokes access keys for the DynamoDB API. */
final class KeyUseCases {
    private static final int PARTS_MAX = 100;
    private static final Pattern NAME = Pattern.compile("[\\w+=,.@-]{1,64}");
    private static final Pattern TABLE = Pattern.compile("[a-zA-Z0-9_.-]{0,255}\\*?");
    private static final System.Logger LOG = System.getLogger(KeyUseCases.class.getName());

    private final Core core;
    private final Authorizer authorizer;
    private final IdempotentExecutor idempotentExecutor;
    private final TableKeys keys;

    KeyUseCases(
            Core core,
            Authorizer authorizer,
            IdempotentExecutor idempotentExecutor,
            TableKeys keys) {
        this.core = core;
        this.authorizer = authorizer;
        this.idempotentExecutor = idempotentExecutor;
        this.keys = keys;
    }

    /**
     * A request to create an access key.
     *
     * @param name of the holder, with the characters that AWS allows
     * @param tables names, or prefixes that end with {@code *}; none for an empty list
     * @param actions of DynamoDB, or {@code read}, {@code write}, {@code admin}; none for an empty
     *     list
     */
    public record KeyRequest(
            String name, List<String> tables, List<String> actions, Optional<Duration> valid) {
        public KeyRequest {
            tables = List.copyOf(tables);
            actions = List.copyOf(actions);
        }
    }

    /**
     * Creates a key. A repeated request with the same idempotency key gets the result without the
     * secret.
     */
    public AccessKey create(Principal principal, KeyRequest requested, Optional<String> key) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "create access keys");
        TableKey made = checked(principal, requested);
        String secret = keys.newSecret();
        IdempotentExecutor.IdempotentResult idempotentResult =
                idempotentExecutor.execute(
                        principal,
                        key,
                        "create key " + requested,
                        tx -> {
                            keys.put(tx, secret, made);
                            return made.id();
                        });
        if (idempotentResult.replayed()) {
            try (var now = core.store().snapshot()) {
                return shown(require(now, idempotentResult.text()), Optional.empty());
            }
        }
        LOG.log(
                Level.INFO,
                "access key {0} for {1} created by {2}: {3} on {4}",
                made.id(),
                made.name(),
                principal.actor(),
                made.actions(),
                made.tables());
        return shown(made, Optional.of(secret));
    }

    private TableKey checked(Principal principal, KeyRequest requested) {
        if (!NAME.matcher(requested.name()).matches()) {
            throw invalid("The name of a key has 1 to 64 letters, digits or any of +=,.@_-");
        }
        if (requested.tables().size() > PARTS_MAX || requested.actions().size() > PARTS_MAX) {
            throw invalid("A key names at most %d tables and actions".formatted(PARTS_MAX));
        }
        for (String table : requested.tables()) {
            if (table.isEmpty() || !TABLE.matcher(table).matches()) {
                throw invalid(
                        "'%s' is not a table name: expected a name, or a prefix and a *"
                                .formatted(table));
            }
        }
        requested.actions().forEach(KeyUseCases::checkAction);
        requested
                .valid()
                .filter(time -> !time.isPositive() || time.compareTo(AccessTokens.VALID_MAX) > 0)
                .ifPresent(time -> {
                    throw invalid(
                            "A key is valid for 1 second to %d days, or without a limit"
                                    .formatted(AccessTokens.VALID_MAX.toDays()));
                });
        Instant now = core.environment().clock().instant();
        return new TableKey(
                keys.newId(),
                requested.name(),
                requested.tables(),
                requested.actions(),
                principal.actor(),
                now,
                requested.valid().map(now::plus));
    }

    private static void checkAction(String action) {
        if (!TableActions.isKnown(action)) {
            String meant =
                    SpellingSuggester.word(action, TableActions.words())
                            .map("; did you mean `%s`?"::formatted)
                            .orElse("");
            throw invalid(
                    "'%s' is not an action: expected read, write, admin or one of DynamoDB's%s"
                            .formatted(action, meant));
        }
    }

    /** The keys after the id, oldest first. */
    public List<AccessKey> list(Principal principal, Optional<String> after, int limit) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "list access keys");
        return keys.list(after, limit).stream().map(key -> shown(key, Optional.empty())).toList();
    }

    /** Revokes the key and returns its name. The next request with it is refused. */
    public String revoke(Principal principal, String id, Optional<String> key) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "revoke access keys");
        String name = removed(principal, id, key);
        LOG.log(Level.INFO, "access key {0} of {1} revoked by {2}", id, name, principal.actor());
        return name;
    }

    private String removed(Principal principal, String id, Optional<String> key) {
        return idempotentExecutor
                .execute(
                        principal,
                        key,
                        "revoke key " + id,
                        tx -> {
                            TableKey found = require(tx, id);
                            keys.remove(tx, id);
                            return found.name();
                        })
                .text();
    }

    private static AccessKey shown(TableKey key, Optional<String> secret) {
        return new AccessKey(
                key.id(),
                secret,
                key.name(),
                key.tables(),
                key.actions(),
                key.issuer(),
                ResponseFormats.time(key.created()),
                key.expires().map(ResponseFormats::time));
    }

    private TableKey require(Reader reader, String id) {
        return keys.find(reader, id)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "There is no access key %s; list them to see their ids"
                                        .formatted(id)));
    }

    private static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }
}
