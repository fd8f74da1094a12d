package dev.hedgerow.cli.command;

import dev.hedgerow.api.History;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code tag create|list|delete}. */
@Command(name = "tag", description = "Give commits permanent names")
public final class TagCommands {
    private final Session session;

    public TagCommands(Session session) {
        this.session = session;
    }

    @Command(
            name = "create",
            description = "Name a commit, and keep it readable",
            footer = {
                "",
                "Example:",
                "  hedgerow tag create shop v1",
                "  hedgerow query shop@v1 'MATCH (n) RETURN count(n)'"
            })
    int create(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress,
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--at",
                            paramLabel = "VIEW",
                            description = "A branch, a commit or a time; default: main")
                    Optional<String> at,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT")
                    Optional<String> message) {
        if (at.isPresent() && graphAddress.at().isPresent()) {
            throw UsageErrors.of("Give either GRAPH@VIEW or --at");
        }
        return session.answer(
                session.node()
                        .graph(graphAddress.graph())
                        .createTag(new History.CreateTag(name, at.or(graphAddress::at), message)),
                tag ->
                        session.print(
                                "Tagged %s of %s as %s"
                                        .formatted(tag.commit(), tag.graph(), tag.name())));
    }

    @Command(name = "list", description = "List the tags of a graph")
    int list(@Parameters(paramLabel = "GRAPH") GraphAddress graphAddress) {
        List<History.Tag> tags = session.node().graph(graphAddress.graph()).tags();
        Table table = Table.of("TAG", "COMMIT", "CREATED", "BY", "MESSAGE");
        for (History.Tag tag : tags) {
            table.row(
                    tag.name(),
                    tag.commit(),
                    TextFormat.moment(tag.createdAt()),
                    tag.actor(),
                    tag.message());
        }
        return session.answer(tags, _ -> session.table(table, "There are no tags."));
    }

    @Command(name = "delete", description = "Delete a tag; its commit then follows the retention")
    int delete(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "NAME") String name) {
        return session.answer(
                session.node().graph(graphAddress.graph()).deleteTag(name),
                tag ->
                        session.print(
                                "Deleted tag %s of %s, was %s"
                                        .formatted(name, tag.graph(), tag.commit())));
    }
}
