package dev.hedgerow.cli.access;

import dev.hedgerow.api.AuditEntry;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.cli.session.JsonOutput;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.kernel.Clock;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.SerializationFeature;

/** The command {@code audit}. */
public final class AuditCommand {
    private static final Duration POLL = Duration.ofSeconds(2);

    private final Session session;

    public AuditCommand(Session session) {
        this.session = session;
    }

    @Command(name = "audit")
    int audit(
            @Option(names = "--since", paramLabel = "TIME") Optional<String> since,
            @Option(names = "--user", paramLabel = "NAME") Optional<String> user,
            @Option(names = "--graph", paramLabel = "NAME") Optional<String> graph,
            @Option(names = "--after", paramLabel = "CURSOR") Optional<String> after,
            @Option(names = "--follow") boolean follow)
            throws IOException {
        Clock clock = session.environment().clock();
        Optional<String> from =
                since.map(text ->
                        text.contains("-")
                                ? text
                                : clock.instant().minus(OptionUnits.duration(text)).toString());
        return print(from, user, graph, after, follow);
    }

    private int print(
            Optional<String> from,
            Optional<String> user,
            Optional<String> graph,
            Optional<String> after,
            boolean follow)
            throws IOException {
        Optional<String> cursor = after;
        Optional<List<String>> silent = Optional.empty();
        boolean mayBeMisspelt = user.isPresent() && after.isEmpty();
        while (true) {
            var next = new PageRequest(PageRequest.LIMIT_MAX, cursor);
            var request = new UserEndpoints.ListAuditRequest(from, user, graph, false, next);
            AuditEntry.Page page = session.server().call(UserEndpoints.LIST_AUDIT, request);
            print(page);
            mayBeMisspelt &= page.entries().isEmpty();
            if (mayBeMisspelt && !page.more()) {
                mayBeMisspelt = false;
                session.terminal()
                        .err()
                        .printf(
                                "No audit entries match the user or token '%s'. Check the name with 'hedgerow auth user list' or 'hedgerow token list'.%n",
                                user.orElseThrow());
            }
            cursor = Optional.of(page.cursor()).filter(text -> !text.isEmpty());
            if (!page.silentCells().equals(silent)) {
                silent = page.silentCells();
                session.warnOfSilent(silent);
            }
            session.terminal().out().flush();
            session.terminal().check();
            if (!page.more() && !follow) {
                return silent.isEmpty() ? 0 : 1;
            }
            if (!page.more()) {
                session.environment().clock().sleep(POLL);
            }
        }
    }

    private static String json(Object value) {
        return JsonOutput.MAPPER
                .writer()
                .without(SerializationFeature.INDENT_OUTPUT)
                .writeValueAsString(value);
    }

    private static String line(AuditEntry entry) {
        String who =
                Stream.of(entry.user(), entry.client())
                        .flatMap(Optional::stream)
                        .collect(Collectors.joining(" via "));
        String what =
                Stream.of(
                                entry.graph(),
                                entry.object(),
                                entry.result().map("(%s)"::formatted),
                                entry.address().map("from "::concat),
                                Optional.of(entry.count() + " times")
                                        .filter(_ -> entry.count() > 1))
                        .flatMap(Optional::stream)
                        .collect(Collectors.joining(" "));
        return "%s  %-9s  %s: %s  %s"
                .formatted(
                        entry.time().truncatedTo(ChronoUnit.SECONDS),
                        entry.outcome(),
                        who.isEmpty() ? "unknown" : who,
                        entry.action(),
                        what)
                .strip();
    }

    private void print(AuditEntry.Page page) {
        page.entries().forEach(each -> session.print(session.json() ? json(each) : line(each)));

        if (session.json() && !page.entries().isEmpty()) {
            session.print(json(Map.of("cursor", page.cursor())));
        }
    }
}
