package dev.hedgerow.cli.automation;

import static dev.hedgerow.cli.terminal.Table.column;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.AutomationEndpoints;
import dev.hedgerow.api.AutomationEndpoints.PutWebhookRequest;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code webhook}. */
@Command(name = "webhook")
public final class WebhookCommands implements PlainCommand.Group {
    private final Session session;

    public WebhookCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("list", AutomationEndpoints.LIST_WEBHOOKS).then(this::list),
                PlainCommand.of("test", AutomationEndpoints.TEST_WEBHOOK)
                        .then(started -> OperationCommands.watch(session, started.id())),
                PlainCommand.of("delete", AutomationEndpoints.DELETE_WEBHOOK)
                        .saying(webhook -> "Deleted the webhook " + webhook.name()));
    }

    private int list(Automation.Webhooks found) {
        session.warnOfSilent(found.silentCells());
        Function<List<Automation.Webhook>, Table> table =
                Table.with(
                        column("WEBHOOK", Automation.Webhook::name),
                        column("RECEIVER", Automation.Webhook::origin),
                        column("EVENTS", each -> String.join(", ", each.events())),
                        column("GRAPH", WebhookCommands::graph),
                        column(
                                "LAST OPERATION",
                                each -> OperationCommands.summary(each.lastOperation())));
        return session.answer(
                found.webhooks(), all -> session.table(table.apply(all), "There are no webhooks."));
    }

    @Command(name = "set")
    int set(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "URL") String url,
            @Option(names = "--events", paramLabel = "EVENT", required = true, split = ",")
                    List<String> events,
            @Option(names = "--graph", paramLabel = "GRAPH[@BRANCH]")
                    Optional<GraphAddress> graph) {
        var request =
                new Automation.PutWebhook(
                        url,
                        events,
                        graph.map(GraphAddress::graph),
                        graph.flatMap(GraphAddress::at));
        return session.answer(
                session.server()
                        .call(
                                AutomationEndpoints.PUT_WEBHOOK,
                                new PutWebhookRequest(name, request)),
                webhook -> session.print(webhook.secret().orElseThrow()));
    }

    private static String graph(Automation.Webhook webhook) {
        return webhook.graph()
                .map(graph -> new GraphAddress(graph, webhook.branch()).address())
                .orElse("all");
    }
}
