package dev.hedgerow.tables;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.api.AccessKey.CreateKey;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.api.TableEndpoints.OfKey;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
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
record KeyResource(Core core, TableKeys keys) {
    private static final String CREATE_ACCESS_KEYS = "create access keys";
    private static final String REVOKE_ACCESS_KEYS = "revoke access keys";

    private static final int PARTS_MAX = 100;
    private static final Pattern NAME = Pattern.compile("[\\w+=,.@-]{1,64}");
    private static final Pattern TABLE = Pattern.compile("[a-zA-Z0-9_.-]{0,255}\\*?");
    private static final System.Logger LOG = System.getLogger(KeyResource.class.getName());

    List<Route> routes() {
        return List.of(
                Route.of(TableEndpoints.LIST_KEYS, this::list),
                Route.of(TableEndpoints.CREATE_KEY, this::create)
                        .needs(Privilege.ADMINISTER, CREATE_ACCESS_KEYS)
                        .announced(
                                CreateKey.class,
                                request ->
                                        "%s, to %s the tables %s"
                                                .formatted(
                                                        request.name(),
                                                        actions(request),
                                                        tables(request))),
                Route.of(TableEndpoints.REVOKE_KEY, this::revoke)
                        .needs(Privilege.ADMINISTER, REVOKE_ACCESS_KEYS));
    }

    private static List<String> tables(CreateKey request) {
        return request.tables().orElse(List.of(TableKey.ALL));
    }

    private static List<String> actions(CreateKey request) {
        return request.actions().orElse(List.of(TableActions.READ));
    }

    /**
     * Creates a key. A repeated request with the same idempotency key gets the result without the
     * secret.
     */
    private AccessKey create(Call call, CreateKey requested) {
        Principal principal = call.principal();
        core.authorizer().checkOperator(principal, Privilege.ADMINISTER, CREATE_ACCESS_KEYS);
        TableKey made = checked(principal, requested);
        String secret = keys.newSecret();
        var result =
                core.once()
                        .execute(
                                call,
                                "create key " + requested,
                                tx -> {
                                    keys.put(tx, secret, made);
                                    return made.id();
                                });
        if (result.replayed()) {
            try (var now = core.store().snapshot()) {
                return shown(require(now, result.text()), Optional.empty());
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

    private TableKey checked(Principal principal, CreateKey requested) {
        Optional<Duration> valid = requested.validSeconds().map(Duration::ofSeconds);
        if (!NAME.matcher(requested.name()).matches()) {
            throw Call.invalid(
                    "An access key name must be 1 to 64 letters, digits or any of +=,.@_-");
        }
        if (tables(requested).size() > PARTS_MAX || actions(requested).size() > PARTS_MAX) {
            throw Call.invalid(
                    "An access key must list at most %d tables and %d actions, got %d and %d"
                            .formatted(
                                    PARTS_MAX,
                                    PARTS_MAX,
                                    tables(requested).size(),
                                    actions(requested).size()));
        }
        for (String table : tables(requested)) {
            if (table.isEmpty() || !TABLE.matcher(table).matches()) {
                throw Call.invalid(
                        "Invalid table name '%s': expected a name, or a prefix followed by *"
                                .formatted(table));
            }
        }
        actions(requested).forEach(KeyResource::checkAction);
        valid.filter(time -> !time.isPositive() || time.compareTo(AccessTokens.VALID_MAX) > 0)
                .ifPresent(time -> {
                    throw Call.invalid(
                            "An access key's lifetime must be between 1 second and %d days, or unlimited"
                                    .formatted(AccessTokens.VALID_MAX.toDays()));
                });
        Instant now = core.environment().clock().instant();
        return new TableKey(
                keys.newId(),
                requested.name(),
                tables(requested),
                actions(requested),
                principal.actor(),
                now,
                valid.map(now::plus));
    }

    private static void checkAction(String action) {
        if (!TableActions.isKnown(action)) {
            String meant =
                    SpellingSuggester.word(action, TableActions.words())
                            .map("; did you mean `%s`?"::formatted)
                            .orElse("");
            throw Call.invalid(
                    "Unknown action '%s': expected read, write, admin or a DynamoDB action%s"
                            .formatted(action, meant));
        }
    }

    private AccessKey.Page list(Call call, PageRequest page) {
        core.authorizer().checkOperator(call.principal(), Privilege.ADMINISTER, "list access keys");
        List<AccessKey> found =
                keys.list(page.after(), page.limit()).stream()
                        .map(key -> shown(key, Optional.empty()))
                        .toList();
        return new AccessKey.Page(found, page.next(found, AccessKey::id));
    }

    /** Revokes a key. The next request with it is rejected. */
    private AccessKey.Revoked revoke(Call call, OfKey request) {
        core.authorizer().checkOperator(call.principal(), Privilege.ADMINISTER, REVOKE_ACCESS_KEYS);
        String id = request.key();
        var name =
                core.once()
                        .execute(
                                call,
                                "revoke key " + id,
                                tx -> {
                                    TableKey found = require(tx, id);
                                    keys.remove(tx, id);
                                    return found.name();
                                });
        LOG.log(
                Level.INFO,
                "access key {0} of {1} revoked by {2}",
                id,
                name.text(),
                call.principal().actor());
        return new AccessKey.Revoked(id, name.text());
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
                                "There is no access key %s; 'hedgerow table key list' shows the ids"
                                        .formatted(id)));
    }
}
