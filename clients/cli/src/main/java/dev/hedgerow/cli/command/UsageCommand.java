package dev.hedgerow.cli.command;

import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.Usage;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code usage}. */
public final class UsageCommand {
    private final Session session;

    public UsageCommand(Session session) {
        this.session = session;
    }

    @Command(name = "usage")
    int usage(
            @Parameters(arity = "0..1", paramLabel = "PATTERN") Optional<String> pattern,
            @Option(names = "--since", paramLabel = "DAY") Optional<String> since,
            @Option(names = "--until", paramLabel = "DAY") Optional<String> until,
            @Option(names = "--by", paramLabel = "UNIT") Optional<String> by,
            @Option(names = "--all-tenants") boolean allTenants) {
        List<Usage> all =
                session
                        .server()
                        .pages(
                                GraphEndpoints.LIST_USAGE,
                                page ->
                                        new GraphEndpoints.ListUsageRequest(
                                                pattern, since, until, by, allTenants, page))
                        .stream()
                        .flatMap(page -> page.usage().stream())
                        .sorted(
                                Comparator.comparing(Usage::day)
                                        .thenComparing(Usage::tenant)
                                        .thenComparing(each -> each.graph().orElse("")))
                        .toList();
        return session.answer(new Usage.Page(all, Optional.empty()), _ -> print(all, pattern));
    }

    private void print(List<Usage> all, Optional<String> pattern) {
        Table table =
                Table.of(
                        "DAY",
                        "TENANT",
                        "GRAPH",
                        "REQUESTS",
                        "EXECUTION",
                        "ROWS WRITTEN",
                        "STORED",
                        "ID");
        all.forEach(each ->
                table.row(
                        each.day(),
                        each.tenant(),
                        each.graph().orElse(pattern.orElse("*")),
                        TextFormat.count(each.requests()),
                        String.format(Locale.ROOT, "%,.3f s", each.executionMs() / 1e3),
                        TextFormat.count(each.rowsWritten()),
                        TextFormat.bytes(each.storedBytes()),
                        each.graphId().orElse("")));
        session.table(table, "No usage is recorded for these graphs and days.");
    }
}
