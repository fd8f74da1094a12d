package dev.hedgerow.cli.admin;

import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Instance;
import dev.hedgerow.api.Volume;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for the servers of the fleet. */
@Command(name = "instance")
public final class InstanceCommands {
    private final Session session;

    public InstanceCommands(Session session) {
        this.session = session;
    }

    @Command(name = "list")
    int list(@Option(names = "--provider") boolean ofProvider) {
        if (ofProvider) {
            return session.answer(session.server().call(FleetEndpoints.SHOW_PROVIDER), this::print);
        }
        List<Instance.Page> pages =
                session.server().pages(FleetEndpoints.LIST_INSTANCES, page -> page);
        List<Instance> instances =
                pages.stream().flatMap(page -> page.instances().stream()).toList();
        pages.stream()
                .flatMap(page -> page.silentCells().orElse(List.of()).stream())
                .distinct()
                .forEach(cell ->
                        session.terminal()
                                .err()
                                .printf(
                                        "The cell %s does not answer, so its instances are missing; add --provider to ask the provider instead%n",
                                        cell));
        Table table =
                Table.of(
                        "INSTANCE",
                        "STATE",
                        "ADDRESS",
                        "ZONE",
                        "TIER",
                        "HEARTBEAT",
                        "VOLUMES",
                        "LAST OPERATION");
        for (Instance instance : instances) {
            table.row(
                    instance.id(),
                    instance.state(),
                    instance.address(),
                    instance.zone(),
                    instance.tier(),
                    TextFormat.moment(instance.heartbeatAt()),
                    String.join(", ", instance.volumes()),
                    OperationCommands.summary(instance.lastOperation()));
        }
        return session.answer(instances, i -> session.table(table, "There are no instances."));
    }

    private void print(Volume.Provider provider) {
        Table table = Table.of("INSTANCE", "STATE", "ZONE", "HANDLE", "VOLUMES", "LAST OPERATION");
        provider.instances()
                .forEach(each ->
                        table.row(
                                each.id(),
                                each.state(),
                                each.zone(),
                                each.handle(),
                                String.join(", ", each.volumes()),
                                OperationCommands.summary(each.lastOperation())));
        session.table(table, "No instance runs with --on-volume.");
        provider.problems().forEach(session::print);
    }

    @Command(name = "replace")
    int replace(
            @Parameters(paramLabel = "INSTANCE") String instance,
            @Option(names = "--with", paramLabel = "INSTANCE") Optional<String> spare) {
        return OperationCommands.watch(
                session,
                session.server()
                        .call(
                                FleetEndpoints.START_PROVIDER_TASK,
                                Volume.ProviderTask.replace(instance, spare))
                        .id());
    }
}
