package dev.hedgerow.cli.query;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.StoredQuery;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.UsageErrors;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code query}, and the requests that they make. */
public final class QueryOptions {
    @Option(
            names = {"-p", "--parameter"},
            paramLabel = "NAME=VALUE",
            description = "A parameter: JSON, or else a string; in .gq, of its declared type")
    private @Nullable List<String> parameters;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "table, csv, jsonl or markdown")
    private ResultFormat format = ResultFormat.TABLE;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "The message of the commit, if there is one")
    private Optional<String> message = Optional.empty();

    @Option(
            names = "--merge",
            paramLabel = "BRANCH",
            description = "Cypher only: query the state after a merge of this branch")
    private Optional<String> merge = Optional.empty();

    @Option(
            names = "--min-commit",
            paramLabel = "COMMIT",
            description = "Fail when the answer cannot contain this commit")
    private Optional<String> minCommit = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Cancel the query after this time; default: 10")
    private Optional<String> timeout = Optional.empty();

    @Option(
            names = "--max-rows",
            paramLabel = "N",
            description = "Default: 40 on a terminal, 10,000 elsewhere, all as csv or jsonl")
    private Optional<Integer> maxRows = Optional.empty();

    @Option(names = "--wait", description = ".gq only: first wait for the vectors of @embed")
    private boolean waitForVectors;

    public ResultFormat format() {
        return format;
    }

    /** The request for a Cypher query. */
    public Query cypher(String text, GraphAddress address, QueryRunner runner) {
        if (waitForVectors) {
            throw UsageErrors.of("--wait is for the queries of a .gq file: leave it out");
        }
        Query.Builder builder = Query.builder(text).parameters(Arguments.values(parameters));
        address.at().ifPresent(builder::at);
        minCommit.ifPresent(builder::minCommit);
        Arguments.milliseconds(timeout).map(Duration::ofMillis).ifPresent(builder::timeout);
        runner.maxRows(maxRows).ifPresent(builder::maxRows);
        message.ifPresent(builder::message);
        merge.ifPresent(builder::merge);
        return builder.id(runner.id()).build();
    }

    /** The request for a query of a file; without a name, for its only one. */
    public StoredQuery.RunGq gq(
            StoredQuery.GqFile file,
            Optional<String> name,
            GraphAddress address,
            QueryRunner runner) {
        if (merge.isPresent()) {
            throw UsageErrors.of("--merge is for Cypher: leave it out");
        }
        return new StoredQuery.RunGq(
                file,
                name,
                Optional.of(Arguments.typed(parameters)),
                address.at(),
                minCommit,
                Arguments.milliseconds(timeout),
                runner.maxRows(maxRows),
                message,
                Optional.of(runner.id()),
                Optional.of(waitForVectors));
    }
}
