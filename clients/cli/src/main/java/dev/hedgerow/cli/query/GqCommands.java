package dev.hedgerow.cli.query;

import dev.hedgerow.api.GraphQuery;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.client.StoredQueries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code gq run|store} for files in OmniGraph's query language. */
@Command(name = "gq", description = "Run or store the queries of a .gq file")
public final class GqCommands {
    private static final String EDITION = "The edition of the language; only 2 is supported";

    private final Session session;

    public GqCommands(Session session) {
        this.session = session;
    }

    @Command(name = "run", description = "Run one query of a .gq file")
    int run(
            @Parameters(index = "0", paramLabel = "GRAPH[@VIEW]") GraphAddress address,
            @Parameters(index = "1", paramLabel = "FILE") Path file,
            @Parameters(
                            index = "2",
                            arity = "0..1",
                            paramLabel = "NAME",
                            description = "The query, if the file has several")
                    Optional<String> name,
            @Option(names = "--edition", paramLabel = "N", required = true, description = EDITION)
                    int edition,
            @Option(
                            names = {"-p", "--parameter"},
                            paramLabel = "NAME=VALUE",
                            description = "A parameter; the value takes its declared type")
                    @Nullable List<String> parameters,
            @Option(
                            names = "--format",
                            paramLabel = "FORMAT",
                            defaultValue = "table",
                            description = "table, csv, jsonl or markdown")
                    ResultFormat format,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT",
                            description = "The message of the commit, if there is one")
                    Optional<String> message,
            @Option(names = "--timeout", paramLabel = "SECONDS", description = "Default: 10")
                    Optional<Double> timeout,
            @Option(names = "--max-rows", paramLabel = "N", description = "As for 'query'")
                    Optional<Integer> maxRows,
            @Option(names = "--wait", description = "First wait for the vectors of @embed")
                    boolean waitForVectors)
            throws IOException {
        var runner = new QueryRunner(session, format);
        var run =
                new GraphQuery.RunGq(
                        new GraphQuery.GqFile(InputFiles.text(file), edition),
                        name,
                        Optional.of(Arguments.typed(parameters)),
                        address.at(),
                        Optional.empty(),
                        Arguments.milliseconds(timeout),
                        runner.maxRows(maxRows),
                        message,
                        Optional.of(runner.id()),
                        Optional.of(waitForVectors));
        StoredQueries stored = session.node().graph(address.graph()).stored();
        return runner.run(() -> stored.run(run), () -> stored.rows(run));
    }

    @Command(
            name = "store",
            description = "Add all queries of a .gq file to a branch, as stored queries")
    int store(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Parameters(paramLabel = "FILE") Path file,
            @Option(names = "--edition", paramLabel = "N", required = true, description = EDITION)
                    int edition)
            throws IOException {
        GraphQuery.GraphQueries saved =
                session.node()
                        .graph(address.graph())
                        .stored()
                        .save(
                                address.branch(),
                                new GraphQuery.GqFile(InputFiles.text(file), edition));
        int count = saved.queries().size();
        return StoredCommands.printCommit(
                session,
                "Saved %d %s".formatted(count, count == 1 ? "query" : "queries"),
                address,
                saved);
    }
}
