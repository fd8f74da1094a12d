package dev.hedgerow.cli.command;

import dev.hedgerow.api.Release;
import dev.hedgerow.api.Release.Freshness;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphClient;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code release list|show|promote|rollback|follow}. */
@Command(name = "release")
public final class ReleaseCommands {
    private final Session session;

    public ReleaseCommands(Session session) {
        this.session = session;
    }

    @Command(name = "list")
    int list(
            @Parameters(arity = "0..1", paramLabel = "GRAPH[@BRANCH]")
                    Optional<GraphAddress> view) {
        Map<String, Freshness> found = new LinkedHashMap<>();
        view.ifPresentOrElse(
                address ->
                        found.put(
                                address.address(),
                                session.server()
                                        .graph(address.graph())
                                        .release(address.branch())
                                        .freshness()),
                () ->
                        session.server().graphs().all().stream()
                                .filter(graph -> graph.freshness().isPresent())
                                .sorted(
                                        Comparator.comparingLong(
                                                graph -> -graph.freshness().orElseThrow().lagMs()))
                                .forEach(graph ->
                                        found.put(graph.name(), graph.freshness().orElseThrow())));
        return view.isPresent()
                ? session.answer(found.values().iterator().next(), _ -> printFreshness(found))
                : session.answer(found, this::printFreshness);
    }

    private void printFreshness(Map<String, Freshness> graphs) {
        Table table = Table.of("GRAPH", "STATE", "VISIBLE", "HEAD", ">BEHIND", ">LAG");
        graphs.forEach((name, freshness) ->
                table.row(
                        name,
                        freshness.state(),
                        freshness.visible(),
                        freshness.head(),
                        TextFormat.count(freshness.commits()),
                        TextFormat.duration(Duration.ofMillis(freshness.lagMs()))));
        session.table(table, "There are no graphs.");
    }

    @Command(name = "show")
    int show(@Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address) {
        return answer(session.server().graph(address.graph()).release(address.branch()));
    }

    @Command(name = "promote")
    int promote(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Option(names = "--commit", paramLabel = "COMMIT") Optional<String> commit,
            @Option(names = "--reason", paramLabel = "TEXT") Optional<String> reason,
            @Option(names = "--lock-token", paramLabel = "TOKEN") Optional<String> token) {
        return answer(graph(address, token).promote(address.branch(), commit, reason));
    }

    @Command(name = "rollback")
    int rollback(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Option(names = "--lock-token", paramLabel = "TOKEN") Optional<String> token) {
        return answer(graph(address, token).rollback(address.branch()));
    }

    @Command(name = "follow")
    int follow(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Option(names = "--lock-token", paramLabel = "TOKEN") Optional<String> token) {
        return answer(graph(address, token).follow(address.branch()));
    }

    private GraphClient graph(GraphAddress address, Optional<String> token) {
        GraphClient graph = session.server().graph(address.graph());
        return token.map(graph::withLockToken).orElse(graph);
    }

    private int answer(Release status) {
        return session.answer(status, this::print);
    }

    private void print(Release status) {
        Table table = Table.of("GRAPH", status.graph() + "@" + status.branch());
        table.row("readers see", status.freshness().visible());
        table.row("freshness", GraphStatusFormat.freshness(status.freshness()));
        table.row(
                "release",
                status.release()
                        .map(release ->
                                "pinned by %s on %s"
                                        .formatted(
                                                release.actor(),
                                                TextFormat.moment(release.since())))
                        .orElse("none: readers follow the newest commit"));
        status.release()
                .flatMap(Release.Pinned::previous)
                .ifPresent(previous -> table.row("previous release", previous));
        status.release()
                .flatMap(Release.Pinned::reason)
                .ifPresent(reason -> table.row("reason", reason));
        table.print(session.terminal());
    }
}
