package dev.hedgerow.cli.automation;

import dev.hedgerow.api.Automation;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code webhook}. */
@Command(
        name = "webhook",
        description = "Set, list, test and delete webhooks for failures, reviews and commits")
public final class WebhookCommands {
    private final Session session;

    public WebhookCommands(Session session) {
        this.session = session;
    }

    @Command(name = "set", description = "Create or replace a webhook, and print its new secret")
    int set(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "URL") String url,
            @Option(
                            names = "--events",
                            paramLabel = "EVENT",
                            required = true,
                            split = ",",
                            description =
                                    "operation.failed, source.failed, instance.replaced, graph.stale, branch.committed, review.opened, review.returned, review.merged or review.closed")
                    List<String> events,
            @Option(
                            names = "--graph",
                            paramLabel = "GRAPH[@BRANCH]",
                            description = "Default: all graphs; branch.committed needs one")
                    Optional<GraphAddress> graph) {
        var request =
                new Automation.PutWebhook(
                        url,
                        events,
                        graph.map(GraphAddress::graph),
                        graph.flatMap(GraphAddress::at));
        return session.answer(
                session.node().automations().putWebhook(name, request),
                webhook -> session.print(webhook.secret().orElseThrow()));
    }

    @Command(name = "list", description = "List the webhooks and their last deliveries")
    int list() {
        List<Automation.Webhook> webhooks = session.node().automations().webhooks();
        Table table = Table.of("WEBHOOK", "RECEIVER", "EVENTS", "GRAPH", "LAST OPERATION");
        for (Automation.Webhook each : webhooks) {
            table.row(
                    each.name(),
                    each.origin(),
                    String.join(", ", each.events()),
                    each.graph()
                            .map(graph -> new GraphAddress(graph, each.branch()).address())
                            .orElse("all"),
                    OperationCommands.summary(each.lastOperation()));
        }
        return session.answer(webhooks, _ -> session.table(table, "There are no webhooks."));
    }

    @Command(name = "test", description = "Send the event webhook.test, and follow its delivery")
    int test(@Parameters(paramLabel = "NAME") String name) {
        return OperationCommands.watch(
                session, session.node().automations().testWebhook(name).id());
    }

    @Command(name = "delete", description = "Delete a webhook")
    int delete(@Parameters(paramLabel = "NAME") String name) {
        return session.answer(
                session.node().automations().deleteWebhook(name),
                _ -> session.print("Deleted the webhook " + name));
    }
}
