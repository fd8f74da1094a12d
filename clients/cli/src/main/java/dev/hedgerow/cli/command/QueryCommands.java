package dev.hedgerow.cli.command;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.StoredQuery;
import dev.hedgerow.cli.query.CypherShell;
import dev.hedgerow.cli.query.GqOption;
import dev.hedgerow.cli.query.QueryOptions;
import dev.hedgerow.cli.query.QueryRunner;
import dev.hedgerow.cli.query.ResultFormat;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.kernel.ShellWords;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands {@code query} and {@code shell}. */
@Command
public final class QueryCommands {
    private final Session session;

    public QueryCommands(Session session) {
        this.session = session;
    }

    @Command(name = "query")
    int query(
            @Parameters(index = "0", paramLabel = "GRAPH[@VIEW]") GraphAddress address,
            @Parameters(index = "1", paramLabel = "CYPHER|FILE.gq") String source,
            @Parameters(index = "2", arity = "0..1", paramLabel = "NAME") Optional<String> name,
            @Mixin GqOption gq,
            @Mixin QueryOptions options)
            throws IOException {
        Optional<StoredQuery.GqFile> file = gq.file(source);
        var runner = new QueryRunner(session, options.format());
        var graph = session.server().graph(address.graph());
        if (file.isPresent()) {
            StoredQuery.RunGq run = options.gq(file.get(), name, address, runner);
            return runner.run(
                    () -> graph.storedQueries().run(run), () -> graph.storedQueries().rows(run));
        }
        if (name.isPresent()) {
            throw UsageErrors.of(
                    "Unexpected argument '%s' after the query: put the whole query in quotes"
                            .formatted(name.get()));
        }
        if (source.matches("\\S+") && !source.equals("-") && new File(source).isFile()) {
            throw UsageErrors.of(
                    "The query must be Cypher, got the file %s. To run its query: %s < %s"
                            .formatted(
                                    source,
                                    session.command("query", address.address(), "-"),
                                    ShellWords.quoted(source)));
        }
        Query query =
                options.cypher(
                        source.equals("-") ? InputFiles.standard() : source, address, runner);
        return runner.run(address.graph(), query);
    }

    @Command(name = "shell")
    @SuppressWarnings("SystemConsoleNull") // it is null again since JDK 25
    int shell(@Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress)
            throws IOException {
        var graph = session.server().graph(graphAddress.graph());
        Path history = session.home().resolve(".hedgerow/history");
        var shell =
                new CypherShell(
                        graphAddress.address(),
                        graph.schema(graphAddress.at()),
                        history,
                        text -> {
                            var runner = new QueryRunner(session, ResultFormat.TABLE);
                            Query query =
                                    Query.builder(text)
                                            .at(graphAddress.branch())
                                            .id(runner.id())
                                            .build();
                            var _ = runner.print(graphAddress.graph(), query);
                            session.terminal().out().flush();
                        },
                        failure -> session.print(String.valueOf(failure.getMessage())));
        Console console = System.console();
        if (console != null && console.isTerminal()) {
            shell.interact();
        } else {
            var _ = shell.run(InputFiles.standard(), session.terminal().err()::println);
        }
        return 0;
    }
}
