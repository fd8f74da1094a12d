package dev.hedgerow.server.rest;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.api.AccessKey.CreateKey;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.KeyUseCases;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.TableKeys.TableKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** REST routes for access keys of the DynamoDB API, {@code /v1/keys}. */
final class KeyRoutes {
    private final RestContext restContext;

    KeyRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/keys", this::list),
                Route.post("/v1/keys", this::create),
                Route.delete("/v1/keys/{key}", this::revoke));
    }

    private KeyUseCases keys() {
        return restContext.useCases().keys();
    }

    private Reply create(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.ADMINISTER, "create access keys");
        CreateKey body = call.body(CreateKey.class);
        var requested =
                KeyUseCases.KeyRequest.of(
                        body.name(),
                        body.tables(),
                        body.actions(),
                        body.validSeconds().map(Duration::ofSeconds));
        KeyUseCases.KeyDetails made = keys().create(principal, requested, call.key());
        return Reply.json(201, key(made.key(), made.secret()));
    }

    private Reply list(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("limit", "after"));
        int limit = RestContext.limit(call);
        List<TableKey> keys = keys().list(principal, call.query("after"), limit);
        Optional<String> next =
                keys.size() == limit ? Optional.of(keys.getLast().id()) : Optional.empty();
        return Reply.ok(
                new AccessKey.Page(
                        keys.stream().map(key -> key(key, Optional.empty())).toList(), next));
    }

    private Reply revoke(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        String id = call.parameter("key");
        String name = keys().revoke(principal, id, call.key());
        return Reply.ok(new AccessKey.Revoked(id, name));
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
