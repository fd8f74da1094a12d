package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Instance;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import picocli.CommandLine.Command;

/** The command {@code instance list}, which shows the nodes of the fleet. */
@Command(name = "instance", description = "List the running servers")
public final class InstanceCommands {
    private final Session session;

    public InstanceCommands(Session session) {
        this.session = session;
    }

    @Command(name = "list", description = "List the instances with their states and volumes")
    int list() {
        List<Instance> instances = session.node().fleet().instances();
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
}
