package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Volume.Placement;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code placement show}, which shows the volume of a graph. */
@Command(name = "placement", description = "Show where a graph is stored")
public final class PlacementCommands {
    private final Session session;

    public PlacementCommands(Session session) {
        this.session = session;
    }

    @Command(name = "show", description = "Show the volume of a graph")
    int show(@Parameters(paramLabel = "GRAPH") GraphAddress graphAddress) {
        Placement placement = session.node().fleet().placement(graphAddress.graph());
        return session.answer(
                placement,
                p -> {
                    Table table =
                            Table.of("GRAPH", "VOLUME", "INSTANCE", "STATE", ">EPOCH", "ROUTE");
                    table.row(
                            p.name().isEmpty() ? p.graph() : p.name(),
                            p.volume(),
                            p.instance().orElse(""),
                            p.state(),
                            Long.toString(p.epoch()),
                            p.route().orElse(""));
                    table.print(session.terminal());
                });
    }
}
