package dev.hedgerow.cli.command;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.HiddenProperties;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.client.ClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code hide} and {@code unhide}. */
@Command
public final class HideCommands {
    private final Session session;

    /** The results of the graphs for which the request succeeded. */
    record Answers(List<HiddenProperties> graphs) {}

    public HideCommands(Session session) {
        this.session = session;
    }

    @Command(name = "hide")
    int hide(
            @Parameters(index = "0", paramLabel = "PATTERN") String pattern,
            @Parameters(index = "1..*", paramLabel = "PROPERTY") @Nullable List<String> properties,
            @Option(names = "--dry-run") boolean isDryRun) {
        return properties == null
                ? each(
                        pattern,
                        graph ->
                                session.server()
                                        .call(
                                                AccessEndpoints.SHOW_HIDDEN_PROPERTIES,
                                                new OfGraph(graph)),
                        false)
                : change(
                        pattern,
                        new HiddenProperties.Change(
                                Optional.of(properties), Optional.empty(), Optional.of(isDryRun)));
    }

    @Command(name = "unhide")
    int unhide(
            @Parameters(index = "0", paramLabel = "PATTERN") String pattern,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "PROPERTY")
                    List<String> properties,
            @Option(names = "--dry-run") boolean isDryRun) {
        return change(
                pattern,
                new HiddenProperties.Change(
                        Optional.empty(), Optional.of(properties), Optional.of(isDryRun)));
    }

    private int change(String pattern, HiddenProperties.Change change) {
        return each(
                pattern,
                graph ->
                        session.server()
                                .call(
                                        AccessEndpoints.HIDE_PROPERTIES,
                                        new AccessEndpoints.HideRequest(graph, change)),
                change.dryRun().orElse(false));
    }

    /**
     * Sends the request to each matching graph. A failure does not stop it, so that the later
     * graphs are still protected.
     */
    private int each(String pattern, Function<String, HiddenProperties> request, boolean isDryRun) {
        var answers = new ArrayList<HiddenProperties>();
        List<String> graphs = pattern.contains("*") ? matching(pattern) : List.of(pattern);
        for (String graph : graphs) {
            try {
                answers.add(request.apply(graph));
            } catch (ClientException e) {
                if (graphs.size() == 1) {
                    throw e;
                }
                session.terminal().err().println("%s failed: %s".formatted(graph, e.detail()));
            }
        }
        var _ = session.answer(new Answers(answers), all -> print(all.graphs(), isDryRun));
        return answers.size() == graphs.size() ? 0 : 1;
    }

    private List<String> matching(String pattern) {
        var names = new ArrayList<String>();
        for (Graph.Page page :
                session.server()
                        .pages(
                                GraphEndpoints.LIST_GRAPHS,
                                each ->
                                        new GraphEndpoints.ListGraphsRequest(
                                                Optional.of(pattern), Optional.empty(), each))) {
            page.graphs().forEach(graph -> names.add(graph.name()));
            page.offline().ifPresent(all -> all.forEach(graph -> names.add(graph.name())));
        }
        if (names.isEmpty()) {
            throw UsageErrors.of("No graph matches '%s'".formatted(pattern));
        }
        return names;
    }

    private void print(List<HiddenProperties> graphs, boolean isDryRun) {
        for (HiddenProperties graph : graphs) {
            session.print(
                    "%s %s %s"
                            .formatted(
                                    graph.graph(),
                                    isDryRun ? "would hide" : "hides",
                                    graph.properties().isEmpty()
                                            ? "nothing on main"
                                            : String.join(", ", graph.properties())));
            List<String> others =
                    graph.marks().stream()
                            .filter(mark -> !graph.properties().contains(mark))
                            .toList();
            if (!others.isEmpty()) {
                session.print("  marked as " + String.join(", ", graph.marks()));
            }
            graph.warnings().orElse(List.of()).forEach(each -> session.print("  " + each));
        }
        print(
                "Tokens that cannot read them, nor export, merge or import",
                graphs,
                HiddenProperties.AffectedReaders::tokens);
        print(
                "Users who cannot read them, nor export, merge or import",
                graphs,
                HiddenProperties.AffectedReaders::users);
        print(
                "Replicas that stop until their token has the right 'unmask'",
                graphs,
                HiddenProperties.AffectedReaders::replicas);
    }

    private void print(
            String title,
            List<HiddenProperties> graphs,
            Function<HiddenProperties.AffectedReaders, List<String>> kind) {
        List<String> all =
                graphs.stream()
                        .flatMap(graph -> graph.losing().stream())
                        .flatMap(each -> kind.apply(each).stream())
                        .distinct()
                        .toList();
        if (!all.isEmpty()) {
            session.print(title + ":");
            all.forEach(each -> session.print("  " + each));
        }
    }
}
