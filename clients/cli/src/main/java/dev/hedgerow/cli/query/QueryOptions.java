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
            paramLabel = "NAME=VALUE")
    private @Nullable List<String> parameters;

    @Option(names = "--format", paramLabel = "FORMAT")
    private ResultFormat format = ResultFormat.TABLE;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT")
    private Optional<String> message = Optional.empty();

    @Option(names = "--merge", paramLabel = "BRANCH")
    private Optional<String> merge = Optional.empty();

    @Option(names = "--min-commit", paramLabel = "COMMIT")
    private Optional<String> minCommit = Optional.empty();

    @Option(names = "--min-source-position", paramLabel = "LSN")
    private Optional<String> minSourcePosition = Optional.empty();

    @Option(names = "--timeout", paramLabel = "DURATION")
    private Optional<String> timeout = Optional.empty();

    @Option(names = "--max-rows", paramLabel = "N")
    private Optional<Integer> maxRows = Optional.empty();

    @Option(names = "--wait")
    private boolean waitForVectors;

    public ResultFormat format() {
        return format;
    }

    /** The request for a Cypher query. */
    public Query cypher(String text, GraphAddress address, QueryRunner runner) {
        if (waitForVectors) {
            throw UsageErrors.of("--wait applies only to queries in a .gq file");
        }
        if (parameters != null && !text.contains("$")) {
            throw UsageErrors.of(
                    "The query must use its parameters as $NAME, but has no '$'. A shell replaces $NAME in double quotes, so put the query in single quotes");
        }
        Query.Builder builder = Query.builder(text).parameters(Arguments.values(parameters));
        address.at().ifPresent(builder::at);
        minCommit.ifPresent(builder::minCommit);
        minSourcePosition.ifPresent(builder::minSourcePosition);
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
        if (merge.isPresent() || minSourcePosition.isPresent()) {
            throw UsageErrors.of(
                    (merge.isPresent() ? "--merge" : "--min-source-position")
                            + " applies only to Cypher queries");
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
