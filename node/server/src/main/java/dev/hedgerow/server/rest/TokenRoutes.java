package dev.hedgerow.server.rest;

import dev.hedgerow.api.Token;
import dev.hedgerow.api.Token.CreateToken;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.AccessTokens.AccessToken;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.TokenUseCases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** REST routes for access tokens, {@code /v1/tokens}. */
final class TokenRoutes {
    private final RestContext restContext;

    TokenRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/tenants", this::tenants),
                Route.post("/v1/tenants", this::createTenant),
                Route.post("/v1/tenants/{tenant}/tokens", this::admitToTenant),
                Route.get("/v1/tokens", this::list),
                Route.post("/v1/tokens", this::create),
                Route.get("/v1/tokens/self", this::self),
                Route.delete("/v1/tokens/{token}", this::revoke));
    }

    private TokenUseCases tokens() {
        return restContext.useCases().tokens();
    }

    private Reply create(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.ADMINISTER, "create tokens");
        CreateToken body = call.body(CreateToken.class);
        var requested =
                new TokenUseCases.TokenRequest(
                        body.name(),
                        body.right().map(TokenRoutes::right).orElse(AccessLevel.READ),
                        body.graphs(),
                        body.branches(),
                        body.queries(),
                        body.validSeconds().map(Duration::ofSeconds));
        return Reply.json(201, token(tokens().create(principal, requested, call.key())));
    }

    private static AccessLevel right(String word) {
        return switch (word) {
            case "read" -> AccessLevel.READ;
            case "write" -> AccessLevel.WRITE;
            case "administer" -> AccessLevel.ADMINISTER;
            default ->
                    throw Call.invalid(
                            "'%s' is not a right: expected read, write or administer"
                                    .formatted(word));
        };
    }

    private Reply list(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("limit", "after"));
        int limit = RestContext.limit(call);
        List<TokenUseCases.TokenDetails> tokens =
                tokens().list(principal, call.query("after"), limit);
        Optional<String> next =
                tokens.size() == limit
                        ? Optional.of(tokens.getLast().token().id())
                        : Optional.empty();
        return Reply.ok(new Token.Page(tokens.stream().map(TokenRoutes::token).toList(), next));
    }

    /** The permissions of the caller. */
    private Reply self(Call call) {
        Principal principal = restContext.anyCaller(call.allowQueryParameters());
        return Reply.ok(
                new Token.Self(
                        principal.actor(),
                        principal.tenant(),
                        ResponseFormats.word(principal.right()),
                        principal.scope().graphs().map(_ -> tokens().names(principal.scope())),
                        principal.scope().branches(),
                        principal.scope().queries().map(List::copyOf)));
    }

    private Reply tenants(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("limit", "after"));
        int limit = RestContext.limit(call);
        List<Token.Tenant> page =
                tokens().tenants(principal, call.query("after").orElse(""), limit).stream()
                        .map(TokenRoutes::tenant)
                        .toList();
        return Reply.ok(
                new Token.TenantPage(
                        page,
                        page.size() == limit
                                ? Optional.of(page.getLast().name())
                                : Optional.empty()));
    }

    private Reply createTenant(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.ADMINISTER, "create tenants");
        return Reply.json(
                201,
                tenant(
                        tokens().createTenant(
                                        principal,
                                        call.body(Token.CreateTenant.class).name(),
                                        call.key())));
    }

    private Reply admitToTenant(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        call.requireNoFields();
        return Reply.json(
                201,
                tenant(tokens().admitToTenant(principal, call.parameter("tenant"), call.key())));
    }

    private static Token.Tenant tenant(TokenUseCases.Tenant tenant) {
        return new Token.Tenant(tenant.name(), tenant.graphs(), tenant.secret());
    }

    private Reply revoke(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        var revokedToken = tokens().revoke(principal, call.parameter("token"), call.key());
        return Reply.ok(
                new Token.Revoked(
                        revokedToken.id(),
                        revokedToken.actor(),
                        Optional.of(revokedToken.unconfirmed()).filter(nodes -> !nodes.isEmpty())));
    }

    private static Token token(TokenUseCases.TokenDetails tokenDetails) {
        AccessToken token = tokenDetails.token();
        return new Token(
                token.id(),
                tokenDetails.secret(),
                token.actor(),
                token.tenant(),
                ResponseFormats.word(token.right()),
                token.scope().graphs().map(_ -> tokenDetails.graphs()),
                token.scope().branches(),
                token.scope().queries().map(List::copyOf),
                token.issuer(),
                ResponseFormats.time(token.created()),
                token.expires().map(ResponseFormats::time));
    }
}
