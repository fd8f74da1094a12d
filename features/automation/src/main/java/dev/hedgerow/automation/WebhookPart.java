package dev.hedgerow.automation;

import dev.hedgerow.core.event.EventType;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.egress.Secrets;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.State;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The webhooks that are limited to a graph. Their state is {@code ((webhook, announced commit)…)}.
 */
record WebhookPart(Operations operations, Outbox events, Secrets secrets, AllowedHosts hosts)
        implements GraphPart, GraphPart.State, GraphPart.Needs {
    @Override
    public String name() {
        return "webhooks";
    }

    @Override
    public List<KeyRange> keys(GraphId graph) {
        return List.of();
    }

    private static Stream<Webhook> webhooks(Reader reader, CatalogEntry graph) {
        return Webhook.all(reader, graph.tenant()).stream()
                .filter(each -> each.graph().equals(Optional.of(graph.id().value())));
    }

    /**
     * The cursor stays. If the restore has lost that commit, the next event names it as {@code
     * previous}, so a receiver that ignores {@code graph.restored} still cannot read on.
     */
    @Override
    public List<Omission> replaced(Transaction tx, CatalogEntry graph, GraphId successor) {
        webhooks(tx, graph).forEach(each -> each.of(successor).put(tx, each.announced(tx)));
        var restored =
                new CatalogEntry(
                        successor,
                        graph.tenant(),
                        graph.name(),
                        graph.created(),
                        graph.actor(),
                        graph.hidden());
        events.emit(
                tx,
                graph.tenant(),
                Optional.of(restored),
                EventType.GRAPH_RESTORED,
                Map.of("replaced", graph.id().value()));
        return List.of();
    }

    @Override
    public void remove(Transaction tx, CatalogEntry graph) {
        webhooks(tx, graph).forEach(each -> each.delete(tx));
    }

    @Override
    public Optional<String> needsAwake(Reader reader, CatalogEntry graph) {
        return webhooks(reader, graph)
                .filter(each -> each.branch().isPresent())
                .findAny()
                .map(_ -> "a webhook watches its commits");
    }

    @Override
    public Optional<State> state() {
        return Optional.of(this);
    }

    /** A queued delivery would end without its webhook. */
    @Override
    public boolean isBusy(Reader reader, CatalogEntry graph) {
        return webhooks(reader, graph).anyMatch(each -> operations.inFlight(reader, each.target()));
    }

    @Override
    public Tuple export(Reader reader, CatalogEntry graph) {
        return Tuple.ofAll(
                webhooks(reader, graph)
                        .map(each ->
                                Tuple.of(
                                        each.withSecrets(secrets::open)
                                                .rewrite(
                                                        reader.get(each.key())
                                                                .orElseThrow()
                                                                .value()),
                                        each.announced(reader).orElse(null)))
                        .toList());
    }

    @Override
    public Tuple accept(Reader reader, CatalogEntry graph, Tuple exported) {
        var sealed = new ArrayList<Tuple>();
        for (int i = 0; i < exported.size(); i++) {
            Webhook webhook = Webhook.decode(exported.tuple(i).bytes(0));
            if (Webhook.find(reader, graph.tenant(), webhook.name()).isPresent()
                    || Webhook.all(reader, graph.tenant()).size() + exported.size()
                            > Webhook.TENANT_MAX) {
                throw HedgerowException.of(
                        Failure.ALREADY_EXISTS,
                        "The destination cell already has a webhook '%s', or has reached its webhook limit: delete that webhook there (or any, if at the limit), and move the graph again"
                                .formatted(webhook.name()));
            }
            sealed.add(
                    Tuple.of(
                            webhook.withSecrets(secrets::seal).rewrite(exported.tuple(i).bytes(0)),
                            exported.tuple(i).get(1)));
        }
        return Tuple.ofAll(sealed);
    }

    @Override
    public void install(Transaction tx, CatalogEntry graph, Tuple accepted) {
        for (int i = 0; i < accepted.size(); i++) {
            Tuple row = accepted.tuple(i);
            Webhook webhook = Webhook.decode(row.bytes(0));
            webhook.put(tx, row.isNull(1) ? Optional.empty() : Optional.of(row.stamp(1)));
            // The exported row also contains the unknown fields.
            tx.put(webhook.key(), row.bytes(0));
        }
    }

    @Override
    public Optional<Needs> needs() {
        return Optional.of(this);
    }

    @Override
    public List<String> of(Reader reader, CatalogEntry graph) {
        return webhooks(reader, graph).map(Webhook::origin).toList();
    }

    @Override
    public Optional<String> lack(String origin) {
        URI url = URI.create(origin);
        return hosts.allows(
                        url.getHost(), url.getPort(), url.getScheme().equals("https") ? 443 : 80)
                ? Optional.empty()
                : Optional.of(url.getRawAuthority() + " in webhook-hosts");
    }
}
