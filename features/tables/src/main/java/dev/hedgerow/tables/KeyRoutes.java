package dev.hedgerow.tables;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.api.AccessKey.CreateKey;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.api.TableEndpoints.OfKey;
import dev.hedgerow.core.AccessLevel;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.Route;
import dev.hedgerow.tables.TableKeys.TableKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** REST routes for access keys of the DynamoDB API, {@code /v1/keys}. */
final class KeyRoutes {
    private final KeyUseCases keys;

    KeyRoutes(KeyUseCases keys) {
        this.keys = keys;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(TableEndpoints.LIST_KEYS, this::list),
                Route.of(TableEndpoints.CREATE_KEY, this::create)
                        .needs(AccessLevel.ADMINISTER, "create access keys"),
                Route.of(TableEndpoints.REVOKE_KEY, this::revoke));
    }

    private AccessKey create(Call call, CreateKey body) {
        var requested =
                KeyUseCases.KeyRequest.of(
                        body.name(),
                        body.tables(),
                        body.actions(),
                        body.validSeconds().map(Duration::ofSeconds));
        KeyUseCases.KeyDetails made = keys.create(call.principal(), requested, call.key());
        return key(made.key(), made.secret());
    }

    private AccessKey.Page list(Call call, PageRequest page) {
        int limit = page.limit();
        List<TableKey> found = keys.list(call.principal(), page.after(), limit);
        Optional<String> next = page.next(found, last -> last.id());
        return new AccessKey.Page(
                found.stream().map(key -> key(key, Optional.empty())).toList(), next);
    }

    private AccessKey.Revoked revoke(Call call, OfKey request) {
        String id = request.key();
        String name = keys.revoke(call.principal(), id, call.key());
        return new AccessKey.Revoked(id, name);
    }

    private static AccessKey key(TableKey key, Optional<String> secret) {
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
}
