package dev.hedgerow.cli.command;

import static dev.hedgerow.cli.terminal.Table.column;

import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.History;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code tag create|list|delete}. */
@Command(name = "tag")
public final class TagCommands implements PlainCommand.Group {
    private final Session session;

    public TagCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("list", BranchEndpoints.LIST_TAGS)
                        .listing(
                                History.Tags::tags,
                                Table.with(
                                        column("TAG", History.Tag::name),
                                        column("COMMIT", History.Tag::commit),
                                        column(
                                                "CREATED",
                                                tag -> TextFormat.moment(tag.createdAt())),
                                        column("BY", History.Tag::actor),
                                        column("MESSAGE", History.Tag::message)),
                                "There are no tags."),
                PlainCommand.of("delete", BranchEndpoints.DELETE_TAG)
                        .saying(tag ->
                                "Deleted tag %s of %s, was %s"
                                        .formatted(tag.name(), tag.graph(), tag.commit())));
    }

    @Command(name = "create")
    int create(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress,
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT")
                    Optional<String> message) {

        return session.answer(
                session.server()
                        .graph(graphAddress.graph())
                        .createTag(new History.CreateTag(name, graphAddress.at(), message)),
                tag ->
                        session.print(
                                "Tagged %s of %s as %s"
                                        .formatted(tag.commit(), tag.graph(), tag.name())));
    }
}
