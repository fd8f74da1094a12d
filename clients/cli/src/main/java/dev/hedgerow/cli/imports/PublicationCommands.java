package dev.hedgerow.cli.imports;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.ArchiveEndpoints.Publication;
import dev.hedgerow.cli.command.Confirmation;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code publication}. */
@Command(name = "publication")
public final class PublicationCommands implements PlainCommand.Group {
    private final Session session;

    public PublicationCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("list", ArchiveEndpoints.LIST_PUBLICATIONS)
                        .listing(
                                ArchiveEndpoints.Publications::publications,
                                PublicationCommands::table,
                                "The graph has no publications."));
    }

    private static Table table(List<Publication> publications) {
        Table table = Table.of("LOCATION", "COMMIT", "EVERY");
        publications.forEach(each ->
                table.row(
                        each.location(),
                        each.commit()
                                .or(() -> each.withdrawn().map("withdrawn: "::concat))
                                .orElse("none yet"),
                        each.everyMs().map(ms -> "%,d s".formatted(ms / 1000)).orElse("")));
        return table;
    }

    @Command(name = "remove")
    int remove(
            @Parameters(index = "0", paramLabel = "GRAPH") String graph,
            @Parameters(index = "1", paramLabel = "LOCATION") String location,
            @Option(names = "--yes") boolean yes)
            throws IOException {
        if (!yes
                && !Confirmation.given(
                        session,
                        location,
                        "its schedule, but only the files that the graph has published")) {
            return 1;
        }
        var request =
                new ArchiveEndpoints.RemovePublicationRequest(
                        graph, CloneCommands.absolute(location));
        return OperationCommands.watch(
                session, session.server().call(ArchiveEndpoints.REMOVE_PUBLICATION, request).id());
    }
}
