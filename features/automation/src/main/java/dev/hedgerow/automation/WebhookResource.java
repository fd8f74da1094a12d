package dev.hedgerow.automation;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.AutomationEndpoints;
import dev.hedgerow.api.AutomationEndpoints.OfWebhook;
import dev.hedgerow.api.AutomationEndpoints.PutWebhookRequest;
import dev.hedgerow.api.Operation;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.event.EventType;
import dev.hedgerow.core.operation.OperationViews;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.egress.Secrets;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.store.Reader;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The webhooks of a tenant. They outlive the token that created them, so they need the right to
 * administer.
 */
record WebhookResource(Core core) {
    private static final String CHANGE_WEBHOOK = "change a webhook";
    private static final String DELETE_WEBHOOK = "delete a webhook";
    private static final String TEST_WEBHOOK = "test a webhook";

    private static final int URL_MAX = 2_000;
    private static final int KEY_BYTES = 32;

    List<Route> routes() {
        return List.of(
                Route.of(AutomationEndpoints.LIST_WEBHOOKS, (call, _) -> list(call)),
                Route.of(AutomationEndpoints.PUT_WEBHOOK, this::put)
                        .needs(Privilege.ADMINISTER, CHANGE_WEBHOOK)
                        .announced(PutWebhookRequest.class, WebhookResource::details),
                Route.of(AutomationEndpoints.DELETE_WEBHOOK, this::delete)
                        .needs(Privilege.ADMINISTER, DELETE_WEBHOOK),
                Route.of(AutomationEndpoints.TEST_WEBHOOK, this::test)
                        .needs(Privilege.ADMINISTER, TEST_WEBHOOK));
    }

    /** The URL can contain a secret. */
    private static String details(PutWebhookRequest request) {
        return "%s of %s"
                .formatted(request.body().events(), request.body().graph().orElse("all graphs"));
    }

    private Automation.Webhooks list(Call call) {
        core.authorizer().checkTenant(call.principal(), Privilege.ADMINISTER, "list webhooks");
        try (var now = core.store().snapshot()) {
            return new Automation.Webhooks(
                    Webhook.all(now, call.principal().tenant()).stream()
                            .map(each -> view(each, Optional.empty()))
                            .toList(),
                    Optional.empty());
        }
    }

    /**
     * Creates or replaces a webhook, with a new secret. Queued deliveries use the new URL and
     * secret.
     */
    private Automation.Webhook put(Call call, PutWebhookRequest request) {
        Principal principal = call.principal();
        String name = request.name();
        Automation.PutWebhook body = request.body();
        core.authorizer().checkTenant(principal, Privilege.ADMINISTER, CHANGE_WEBHOOK);
        Names.require("webhook", name);
        String url = body.url();
        String origin = allowedOrigin(url);
        List<EventType> events = body.events().stream().map(EventType::of).distinct().toList();
        Optional<Graph> graph =
                body.graph()
                        .map(each ->
                                core.authorizer()
                                        .graph(principal, Privilege.READ, "read a graph", each));
        Optional<String> branch = branch(principal, body, events);
        Optional<CommitTimestamp> head = branch.map(each -> graph.orElseThrow().head(each));
        var random = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(random);
        String key = Base64.getEncoder().encodeToString(random);
        Secrets secrets = core.egress().secrets();
        Webhook made =
                core.store()
                        .transact(tx -> {
                            Optional<Webhook> old = Webhook.find(tx, principal.tenant(), name);
                            Names.requireAtMost(
                                    Webhook.all(tx, principal.tenant()).size()
                                            + (old.isEmpty() ? 1 : 0),
                                    Webhook.TENANT_MAX,
                                    "The tenant has reached its limit of %d webhooks; delete one");
                            var webhook =
                                    new Webhook(
                                            old.map(Webhook::id)
                                                    .orElseGet(new Ids(core.environment())::body),
                                            principal.tenant(),
                                            name,
                                            origin,
                                            secrets.seal(url),
                                            secrets.seal(key),
                                            events,
                                            graph.map(each -> each.id().value()),
                                            branch);
                            // This read conflicts with a move of the graph.
                            graph.ifPresent(each -> core.graphs().entry(tx, each.id()));
                            webhook.put(tx, head);
                            return webhook;
                        });
        return view(made, Optional.of("whsec_" + key));
    }

    private static Optional<String> branch(
            Principal principal, Automation.PutWebhook request, List<EventType> events) {
        if (events.isEmpty()) {
            throw Call.invalid("A webhook needs at least one event");
        }
        for (EventType type : events) {
            if (type.isOfFleet()
                    && (request.graph().isPresent()
                            || !principal.tenant().equals(AccessTokens.TENANT))) {
                throw Call.invalid(
                        ("Cannot subscribe to the event %s: the webhook must belong to the operator and must not"
                                        + " be limited to a graph")
                                .formatted(type.word()));
            }
        }
        boolean commits = events.contains(EventType.BRANCH_COMMITTED);
        if (commits ? request.graph().isEmpty() : request.branch().isPresent()) {
            throw Call.invalid(
                    commits
                            ? "A webhook for the event branch.committed must specify a graph"
                            : "A webhook can specify a branch only if it subscribes to the event branch.committed");
        }
        return commits ? Optional.of(request.branch().orElse(Branch.MAIN)) : Optional.empty();
    }

    private String allowedOrigin(String text) {
        try {
            var url = new URI(text);
            if (text.length() <= URL_MAX
                    && text.matches("https?://.*")
                    && url.getHost() != null
                    && url.getUserInfo() == null) {
                var _ = core.egress().webhookHosts().resolve(url);
                return url.getScheme() + "://" + url.getRawAuthority();
            }
        } catch (URISyntaxException _) {
            // The failure is reported below, without the URL.
        } catch (UnknownHostException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_REQUEST,
                    "Cannot resolve the webhook's host: " + e.getMessage());
        }
        throw Call.invalid(
                ("A webhook URL must begin with http:// or https://, contain no credentials, and be at"
                                + " most %d characters long")
                        .formatted(URL_MAX));
    }

    /** Queues the event {@code webhook.test}. */
    private Operation test(Call call, OfWebhook request) {
        core.authorizer().checkTenant(call.principal(), Privilege.ADMINISTER, TEST_WEBHOOK);
        return core.operationResource()
                .start(
                        call,
                        "test webhook " + request.name(),
                        tx -> {
                            Webhook webhook = webhook(tx, call.principal(), request.name());
                            return new Outbox(core)
                                    .send(tx, webhook, Optional.empty(), "webhook.test", Map.of());
                        });
    }

    private Automation.Webhook delete(Call call, OfWebhook request) {
        core.authorizer().checkTenant(call.principal(), Privilege.ADMINISTER, DELETE_WEBHOOK);
        Webhook deleted =
                core.store()
                        .transact(tx -> {
                            Webhook webhook = webhook(tx, call.principal(), request.name());
                            webhook.delete(tx);
                            return webhook;
                        });
        return view(deleted, Optional.empty());
    }

    private static Webhook webhook(Reader reader, Principal principal, String name) {
        Names.require("webhook", name);
        return Webhook.find(reader, principal.tenant(), name)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND, "There is no webhook '%s'".formatted(name)));
    }

    private Automation.Webhook view(Webhook webhook, Optional<String> secret) {
        return new Automation.Webhook(
                webhook.name(),
                webhook.origin(),
                webhook.events().stream().map(EventType::word).toList(),
                webhook.graph().map(id -> core.authorizer().name(new GraphId(id)).orElse(id)),
                webhook.branch(),
                secret,
                core.operations().latest(webhook.target()).map(OperationViews::withoutSteps));
    }
}
