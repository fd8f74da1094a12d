package dev.hedgerow.tables;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.api.AccessKey.CreateKey;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.api.TableEndpoints.OfKey;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Route;
import dev.hedgerow.tables.TableKeys.TableKey;
import java.time.Duration;
import java.util.List;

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
                        .needs(Privilege.ADMINISTER, "create access keys")
                        .announced(
                                CreateKey.class,
                                request ->
                                        "%s, to %s the tables %s"
                                                .formatted(
                                                        request.name(),
                                                        request.actions()
                                                                .orElse(List.of(TableActions.READ)),
                                                        request.tables()
                                                                .orElse(List.of(TableKey.ALL)))),
                Route.of(TableEndpoints.REVOKE_KEY, this::revoke)
                        .needs(Privilege.ADMINISTER, "revoke access keys"));
    }

    private AccessKey create(Call call, CreateKey body) {
        var requested =
                new KeyUseCases.KeyRequest(
                        body.name(),
                        body.tables().orElse(List.of(TableKey.ALL)),
                        body.actions().orElse(List.of(TableActions.READ)),
                        body.validSeconds().map(Duration::ofSeconds));
        return keys.create(call.principal(), requested, call.key());
    }

    private AccessKey.Page list(Call call, PageRequest page) {
        List<AccessKey> found = keys.list(call.principal(), page.after(), page.limit());
        return new AccessKey.Page(found, page.next(found, AccessKey::id));
    }

    private AccessKey.Revoked revoke(Call call, OfKey request) {
        String id = request.key();
        String name = keys.revoke(call.principal(), id, call.key());
        return new AccessKey.Revoked(id, name);
    }
}
