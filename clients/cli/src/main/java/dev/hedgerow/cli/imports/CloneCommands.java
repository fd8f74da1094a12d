package dev.hedgerow.cli.imports;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.exports.Manifest;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code clone}, {@code pull}, {@code push} and {@code publish}. */
public final class CloneCommands {
    private final Session session;

    public CloneCommands(Session session) {
        this.session = session;
    }

    @Command(name = "clone")
    int cloneGraph(
            @Parameters(index = "0", paramLabel = "ADDRESS") String address,
            @Parameters(index = "1", arity = "0..1", paramLabel = "NAME") Optional<String> name,
            @Option(names = "--depth", paramLabel = "N") Optional<Integer> depth,
            @Option(names = "--follow") boolean follow) {
        var request =
                new Source.CloneGraph(
                        absolute(address), name, depth, Optional.of(follow), token(address));
        return report("Cloned", progress -> session.server().cloneGraph(request, progress));
    }

    @Command(name = "pull")
    int pull(
            @Parameters(paramLabel = "GRAPH") String graph,
            @Option(names = "--reset") boolean reset,
            @Option(names = "--from", paramLabel = "ADDRESS") Optional<String> from) {
        Source source = session.server().call(SourceEndpoints.SHOW_SOURCE, new OfGraph(graph));
        // A login expires, so it must not replace the token that a replica has.
        boolean hasOwn = source.mode().equals("replica") && from.isEmpty() && password().isEmpty();
        var request =
                new Source.PullGraph(
                        Optional.of(reset),
                        from.map(CloneCommands::absolute),
                        hasOwn ? Optional.empty() : token(from.orElse(source.address())));
        return report("Pulled", progress -> session.server().pull(graph, request, progress));
    }

    @Command(name = "push")
    int push(
            @Parameters(paramLabel = "GRAPH@BRANCH") GraphAddress address,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT")
                    Optional<String> message,
            @Option(names = "--as", paramLabel = "BRANCH") Optional<String> name,
            @Option(names = "--replace") boolean replace) {
        String origin =
                session.server()
                        .call(SourceEndpoints.SHOW_SOURCE, new OfGraph(address.graph()))
                        .address();
        var request =
                new Source.PushBranch(
                        address.branch(), message, name, Optional.of(replace), token(origin));
        Source.Pushed pushed;
        try (var bar = new ProgressBar(session.terminal(), session.environment().clock())) {
            pushed = session.server().push(address.graph(), request, bar::show);
        }
        return session.answer(
                pushed,
                _ ->
                        session.print(
                                "Pushed %s to %s. Review %s is %s: %s"
                                        .formatted(
                                                TextFormat.plural(pushed.rows(), "row"),
                                                pushed.branch(),
                                                pushed.review(),
                                                pushed.state(),
                                                pushed.url())));
    }

    @Command(name = "publish")
    int publish(
            @Parameters(index = "0", paramLabel = "GRAPH") String graph,
            @Parameters(index = "1", paramLabel = "LOCATION") String location,
            @Option(names = "--every", paramLabel = "DURATION") Optional<String> every,
            @Option(names = "--replace") boolean replace) {
        var body =
                new ArchiveEndpoints.Publish(
                        absolute(location),
                        every.map(text -> OptionUnits.duration(text).toMillis()),
                        Optional.of(replace));
        int code =
                OperationCommands.watch(
                        session,
                        session.server()
                                .call(
                                        ArchiveEndpoints.PUBLISH_GRAPH,
                                        new ArchiveEndpoints.PublishRequest(graph, body))
                                .id());
        every.filter(_ -> !session.json())
                .ifPresent(time ->
                        session.print(
                                "A schedule publishes to %s every %s: see %s"
                                        .formatted(
                                                body.to(),
                                                time,
                                                session.quotedCommand("publication list", graph))));
        return code;
    }

    static String absolute(String address) {
        return address.contains("://") || address.startsWith("/")
                ? address
                : Path.of(address).toAbsolutePath().normalize().toString();
    }

    private Optional<String> password() {
        return session.variable("HEDGEROW_SOURCE_PASSWORD").filter(text -> !text.isEmpty());
    }

    private Optional<String> token(String address) {
        return address.matches("https?://.*") && !address.endsWith("/" + Manifest.FILE)
                ? session.credentialFor(address, password())
                : Optional.empty();
    }

    private int report(String verb, Function<Consumer<Operation.Progress>, Source.Pulled> work) {
        Source.Pulled pulled;
        try (var bar = new ProgressBar(session.terminal(), session.environment().clock())) {
            pulled = work.apply(bar::show);
        }
        session.warn(pulled.warnings());
        return session.answer(
                pulled,
                _ -> {
                    session.print(
                            pulled.commits() == 0 && !pulled.snapshot()
                                    ? "%s is up to date at the origin's %s"
                                            .formatted(pulled.graph(), pulled.origin())
                                    : "%s %s at the origin's %s, from %s%s (%s): %s"
                                            .formatted(
                                                    verb,
                                                    pulled.graph(),
                                                    pulled.origin(),
                                                    pulled.snapshot() ? "a snapshot and " : "",
                                                    TextFormat.plural(pulled.commits(), "commit"),
                                                    TextFormat.bytes(pulled.bytes()),
                                                    CellFormat.changes(pulled.counts())));
                    pulled.notes().forEach(session::print);
                });
    }
}
