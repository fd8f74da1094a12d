package dev.hedgerow.cli.query;

import dev.hedgerow.api.StoredQuery;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.client.StoredQueries;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code stored-query add|list|run|delete}. */
@Command(name = "stored-query")
public final class StoredCommands {
    private final Session session;

    public StoredCommands(Session session) {
        this.session = session;
    }

    @Command(name = "add")
    int add(
            @Parameters(index = "0", paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Parameters(index = "1", paramLabel = "NAME|FILE.gq") String name,
            @Parameters(index = "2", arity = "0..1", paramLabel = "CYPHER") Optional<String> cypher,
            @Option(
                            names = {"-t", "--type"},
                            paramLabel = "NAME=TYPE")
                    @Nullable List<String> types,
            @Option(
                            names = {"-p", "--parameter"},
                            paramLabel = "NAME=VALUE")
                    @Nullable List<String> parameters,
            @Option(names = "--mutation") boolean mutation,
            @Option(names = "--description", paramLabel = "TEXT") Optional<String> description,
            @Mixin GqOption gq)
            throws IOException {
        Optional<StoredQuery.GqFile> file = gq.file(name);
        if (file.isPresent()) {
            if (cypher.isPresent()
                    || types != null
                    || parameters != null
                    || mutation
                    || description.isPresent()) {
                throw UsageErrors.of(
                        "Only --edition can be used with a .gq file, which declares its own queries: omit the query text and the other query options");
            }
            return add(address, file.get());
        }
        String text =
                cypher.orElseThrow(() ->
                        UsageErrors.of(
                                "Missing query text: specify the Cypher after the query name"));
        var query =
                new StoredQuery.SaveStoredQuery(
                        text.equals("-") ? InputFiles.standard() : text,
                        Optional.of(defaults(parameters, Arguments.texts(types))),
                        Optional.of(Arguments.texts(types)),
                        Optional.of(mutation ? "mutation" : "saved"),
                        description);
        return printCommit(
                session,
                "Saved " + name,
                address,
                stored(address).add(address.branch(), name, query));
    }

    private int add(GraphAddress address, StoredQuery.GqFile file) {
        StoredQuery.Page saved = stored(address).add(address.branch(), file);
        int count = saved.queries().size();
        return printCommit(
                session,
                "Saved %d %s".formatted(count, count == 1 ? "query" : "queries"),
                address,
                saved);
    }

    private static Map<String, @Nullable Object> defaults(
            @Nullable List<String> parameters, Map<String, String> types) {
        Map<String, @Nullable Object> values = Arguments.values(parameters);
        Arguments.texts(parameters)
                .forEach((parameter, text) -> {
                    // a number must not lose digits before its type is known
                    if (types.getOrDefault(parameter, "").matches("(String|Decimal|enum).*")) {
                        values.put(parameter, Arguments.typed(text));
                    }
                });
        return values;
    }

    @Command(name = "list")
    int list(@Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress address) {
        StoredQuery.Page saved = stored(address).list(address.at());
        Table table = Table.of("NAME", "KIND", "PARAMETERS", "DESCRIPTION");
        saved.queries()
                .forEach(query ->
                        table.row(
                                query.name(),
                                query.kind(),
                                signature(query),
                                query.description().orElse("")));
        return session.answer(saved, _ -> session.table(table, "There are no stored queries."));
    }

    private static String signature(StoredQuery query) {
        return query.types().orElse(Map.of()).entrySet().stream()
                .map(each ->
                        each.getKey()
                                + ": "
                                + each.getValue()
                                + (query.parameters().containsKey(each.getKey())
                                        ? " = " + query.parameters().get(each.getKey())
                                        : ""))
                .collect(Collectors.joining(", "));
    }

    @Command(name = "run")
    int run(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress address,
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--defined-at", paramLabel = "VIEW") Optional<String> definedAt,
            @Option(
                            names = {"-p", "--parameter"},
                            paramLabel = "NAME=VALUE")
                    @Nullable List<String> parameters,
            @Option(names = "--format", paramLabel = "FORMAT", defaultValue = "table")
                    ResultFormat format,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT")
                    Optional<String> message,
            @Option(names = "--timeout", paramLabel = "DURATION") Optional<String> timeout,
            @Option(names = "--max-rows", paramLabel = "N") Optional<Integer> maxRows,
            @Option(names = "--wait") boolean waitForVectors,
            @Option(names = "--min-source-position", paramLabel = "LSN")
                    Optional<String> minSourcePosition)
            throws IOException {
        var runner = new QueryRunner(session, format);
        var run =
                new StoredQuery.RunStoredQuery(
                        Optional.of(Arguments.typed(parameters)),
                        address.at(),
                        definedAt,
                        Optional.empty(),
                        Arguments.milliseconds(timeout),
                        runner.maxRows(maxRows),
                        message,
                        Optional.of(runner.id()),
                        Optional.of(waitForVectors),
                        minSourcePosition);
        StoredQueries stored = stored(address);
        return runner.run(() -> stored.run(name, run), () -> stored.rows(name, run));
    }

    @Command(name = "delete")
    int delete(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Parameters(paramLabel = "NAME") String name) {
        return printCommit(
                session,
                "Deleted " + name,
                address,
                stored(address).delete(address.branch(), name));
    }

    /** Prints what a commit of queries did. */
    public static int printCommit(
            Session session, String what, GraphAddress address, StoredQuery.Page saved) {
        return session.answer(
                saved,
                _ ->
                        session.print(
                                "%s: %s@%s at %s"
                                        .formatted(
                                                what,
                                                saved.graph(),
                                                address.branch(),
                                                saved.commit())));
    }

    private StoredQueries stored(GraphAddress address) {
        return session.server().graph(address.graph()).storedQueries();
    }
}
