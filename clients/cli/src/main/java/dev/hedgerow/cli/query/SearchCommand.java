package dev.hedgerow.cli.query;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Styled;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code search}. */
@Command
public final class SearchCommand {
    private static final long WAIT_MS = 300_000;

    private final Session session;

    public SearchCommand(Session session) {
        this.session = session;
    }

    @Command(name = "search")
    int search(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress,
            @Parameters(paramLabel = "WORDS") String words,
            @Option(
                            names = {"-t", "--type"},
                            paramLabel = "TYPE")
                    @Nullable List<String> types,
            @Option(
                            names = {"-n", "--limit"},
                            paramLabel = "N")
                    Optional<Integer> limit,
            @Option(names = "--wait") boolean wait,
            @Option(names = "--vector", split = ",", paramLabel = "X")
                    @Nullable List<Double> vector,
            @Option(names = "--model", paramLabel = "NAME") Optional<String> model,
            @Option(names = "--text-weight", paramLabel = "X") Optional<Double> textWeight,
            @Option(names = "--vector-weight", paramLabel = "X") Optional<Double> vectorWeight) {
        var request =
                new FindResult.SearchRequest(
                        Optional.of(words),
                        graphAddress.at(),
                        Optional.ofNullable(types),
                        limit,
                        Optional.ofNullable(vector),
                        model,
                        textWeight,
                        vectorWeight,
                        Optional.of(wait),
                        wait ? Optional.of(WAIT_MS) : Optional.empty());
        return session.answer(
                session.server().graph(graphAddress.graph()).search(request), this::print);
    }

    private void print(FindResult.SearchResult result) {
        int rank = 0;
        for (FindResult.Hit hit : result.hits()) {
            String ranks =
                    Stream.of(
                                    hit.textRank().map(each -> "words #" + each),
                                    hit.vectorRank().map(each -> "meaning #" + each))
                            .flatMap(Optional::stream)
                            .collect(Collectors.joining(", "));
            session.print(
                    Styled.of("%2d. %s  ".formatted(++rank, printable(name(hit))))
                            .then(session.terminal().faint(ranks)));
            hit.passage().ifPresent(passage -> session.print(highlighted(passage)));
        }
        String missing =
                result.missingVectors() == 0
                        ? ""
                        : "; %s without a vector yet"
                                .formatted(TextFormat.plural(result.missingVectors(), "row"));
        session.print(
                session.terminal()
                        .faint(
                                "%s at %s%s"
                                        .formatted(
                                                TextFormat.plural(result.hits().size(), "hit"),
                                                result.commit(),
                                                missing)));
        result.warnings().forEach(each -> session.print(session.terminal().faint(each)));
    }

    private static String name(FindResult.Hit hit) {
        return hit.node()
                .map(node ->
                        node.caption()
                                .orElseGet(() -> node.type() + " " + CellFormat.text(node.key())))
                .or(() ->
                        hit.edge()
                                .map(edge ->
                                        "%s %s → %s"
                                                .formatted(
                                                        edge.type(),
                                                        CellFormat.text(edge.from().orElse(null)),
                                                        CellFormat.text(edge.to().orElse(null)))))
                .orElseThrow();
    }

    private Styled highlighted(FindResult.Passage passage) {
        String text = printable(passage.text());
        Styled line = Styled.of("    ");
        int done = text.length() - text.stripLeading().length();
        for (List<Long> match : passage.matches()) {
            int from = Math.clamp(match.getFirst(), done, text.length());
            int to = Math.clamp(match.getLast(), from, text.length());
            line =
                    line.then(text.substring(done, from))
                            .then(session.terminal().bold(text.substring(from, to)));
            done = to;
        }
        return line.then(text.substring(done).stripTrailing());
    }

    /** Prose reads better with spaces than with escapes, and keeps its offsets. */
    private static String printable(String text) {
        return text.replaceAll("\\p{Cc}", " ");
    }
}
