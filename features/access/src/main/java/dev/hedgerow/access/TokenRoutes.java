package dev.hedgerow.access;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.AccessEndpoints.OfTenant;
import dev.hedgerow.api.AccessEndpoints.OfToken;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Token;
import dev.hedgerow.api.Token.CreateToken;
import dev.hedgerow.core.AccessLevel;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Route;
import java.time.Duration;
import java.util.List;

/** REST routes for access tokens, {@code /v1/tokens}. */
final class TokenRoutes {
    private final TokenUseCases tokens;

    TokenRoutes(TokenUseCases tokens) {
        this.tokens = tokens;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(AccessEndpoints.LIST_TENANTS, this::tenants),
                Route.of(AccessEndpoints.CREATE_TENANT, this::createTenant)
                        .needs(Privilege.ADMINISTER, "create tenants")
                        .auditedByItself(),
                Route.of(AccessEndpoints.CREATE_TENANT_TOKEN, this::admitToTenant)
                        .needs(Privilege.ADMINISTER, "create tokens of other tenants")
                        .auditedByItself(),
                Route.of(AccessEndpoints.LIST_TOKENS, this::list)
                        .forPersonsAndAdministrators("list tokens"),
                Route.of(AccessEndpoints.CREATE_TOKEN, this::create)
                        .forPersonsAndAdministrators("create tokens")
                        .auditedByItself(),
                Route.of(AccessEndpoints.SHOW_OWN_TOKEN, (call, _) -> tokens.self(call.principal()))
                        .admittingLimitedTokens(),
                Route.of(AccessEndpoints.REVOKE_TOKEN, this::revoke)
                        .forPersonsAndAdministrators("revoke tokens")
                        .auditedByItself());
    }

    private Token create(Call call, CreateToken body) {
        var requested =
                new TokenUseCases.TokenRequest(
                        body.name(),
                        body.right().map(TokenRoutes::right).orElse(AccessLevel.READ),
                        body.graphs(),
                        body.branches(),
                        body.queries(),
                        body.validSeconds().map(Duration::ofSeconds),
                        body.ownerless().orElse(false));
        return tokens.create(call.principal(), requested, call.key());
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

    private Token.Page list(Call call, PageRequest page) {
        List<Token> found = tokens.list(call.principal(), page.after(), page.limit());
        return new Token.Page(found, page.next(found, Token::id));
    }

    private Token.TenantPage tenants(Call call, PageRequest page) {

        List<Token.Tenant> found =
                tokens.tenants(call.principal(), page.after().orElse(""), page.limit());
        return new Token.TenantPage(found, page.next(found, last -> last.name()));
    }

    private Token.Tenant createTenant(Call call, Token.CreateTenant body) {
        return tokens.createTenant(call.principal(), body.name(), call.key());
    }

    private Token.Tenant admitToTenant(Call call, OfTenant request) {
        return tokens.admitToTenant(call.principal(), request.tenant(), call.key());
    }

    private Token.Revoked revoke(Call call, OfToken request) {
        return tokens.revoke(call.principal(), request.token(), call.key());
    }
}
