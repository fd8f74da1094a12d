package dev.hedgerow.cli.command;

import dev.hedgerow.api.History;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.session.Conflicts;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.GraphClient.Pick;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands {@code history} and {@code blame}, which show who changed a node, {@code revert} and
 * {@code cherry-pick}.
 */
@Command
public final class HistoryCommands {
    private static final String UNKNOWN = "(unknown)";

    private final Session session;

    /** The options of {@code revert} and {@code cherry-pick}. */
    static final class PickOptions {
        @Option(names = "--dry-run")
        boolean preview;

        @Option(names = "--take", paramLabel = "ours|theirs|sum")
        Optional<String> take = Optional.empty();

        @Option(names = "--resolve", paramLabel = "ENTITY[.PROPERTY]=SIDE")
        @Nullable List<String> resolve;

        @Option(names = "--if-head", paramLabel = "COMMIT")
        Optional<String> ifHead = Optional.empty();

        @Option(names = "--reason", paramLabel = "TEXT")
        Optional<String> reason = Optional.empty();

        @Option(
                names = {"-m", "--message"},
                paramLabel = "TEXT")
        Optional<String> message = Optional.empty();
    }

    public HistoryCommands(Session session) {
        this.session = session;
    }

    @Command(name = "history")
    int history(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress graphAddress,
            @Parameters(arity = "1..2", paramLabel = "TYPE KEY") List<String> node,
            @Option(
                            names = {"-n", "--limit"},
                            paramLabel = "N",
                            defaultValue = "20")
                    int limit) {
        String text = node.size() == 1 ? node.getFirst() : "%s[%s]".formatted(node.toArray());
        int bracket = text.indexOf('[');
        if (bracket < 1 || !text.endsWith("]")) {
            throw UsageErrors.of(
                    "Invalid node '%s': expected its type and key, such as Customer C17"
                            .formatted(text));
        }
        String type = text.substring(0, bracket);
        String key = text.substring(bracket + 1, text.length() - 1).replace(", ", ",");
        History.NodeHistory found =
                session.server()
                        .graph(graphAddress.graph())
                        .history(type, key, graphAddress.branch(), Optional.of(limit));
        return session.answer(found, this::print);
    }

    private void print(History.NodeHistory history) {
        Table table = Table.of("AT", "BY", "CHANGE", "ROW", "PROPERTIES", "COMMIT", "MESSAGE");
        for (History.NodeChange commit : history.commits()) {
            print(table, "", commit);
            for (History.NodeChange merged : commit.merged()) {
                print(table, "  %s: ".formatted(merged.branch()), merged);
            }
        }
        table.print(session.terminal());
        history.commits().stream()
                .filter(History.NodeChange::mergedTruncated)
                .forEach(merge ->
                        session.print(
                                "The merge %s contains older changes than the %d shown."
                                        .formatted(merge.commit(), merge.merged().size())));
        if (history.next().isPresent()) {
            session.print("… and older changes; -n shows more");
        } else if (!history.complete()) {
            session.print("Older changes are no longer kept.");
        }
    }

    private static void print(Table table, String branch, History.NodeChange commit) {
        History.Change change = commit.changes().getFirst();
        table.row(
                branch + TextFormat.moment(Optional.of(commit.at())),
                authors(commit),
                change.op(),
                change.view().subject(),
                change.view().details(),
                commit.commit() + commit.review().map(" (review #%s)"::formatted).orElse(""),
                commit.message());
    }

    private static String authors(History.NodeChange commit) {
        String authors =
                commit.blame().stream()
                        .map(each -> each.author().orElse(UNKNOWN))
                        .distinct()
                        .collect(Collectors.joining(", "));
        return authors.isEmpty() || authors.equals(commit.actor())
                ? commit.actor()
                : "%s (committed by %s)".formatted(authors, commit.actor());
    }

    @Command(name = "blame")
    int blame(
            @Parameters(index = "0", paramLabel = "GRAPH[@VIEW]") GraphAddress address,
            @Parameters(index = "1", paramLabel = "TYPE") String type,
            @Parameters(index = "2", arity = "0..1", paramLabel = "KEY") Optional<String> key,
            @Option(names = "--from", paramLabel = "KEY") Optional<String> from,
            @Option(names = "--to", paramLabel = "KEY") Optional<String> to) {
        var request =
                new RowEndpoints.BlameRequest(address.graph(), type, key, from, to, address.at());
        return session.answer(session.server().call(RowEndpoints.BLAME, request), this::printBlame);
    }

    private void printBlame(History.Blame blame) {
        Table table = Table.of("PROPERTY", "VALUE", "AUTHOR", "REVIEW", "COMMIT", "AT", "MESSAGE");
        for (History.ValueOrigin each : blame.values()) {
            String name =
                    switch (each.kind()) {
                        case "entity" -> "(created)";
                        case "label" -> ":" + each.name();
                        default -> each.name();
                    };
            table.row(
                    name,
                    each.text().orElse(""),
                    each.author().orElse(UNKNOWN),
                    each.review().orElse(""),
                    each.commit().orElse(""),
                    TextFormat.moment(each.at()),
                    each.message().orElse(""));
        }
        table.print(session.terminal());
    }

    @Command(name = "revert")
    int revert(
            @Parameters(index = "0", paramLabel = "GRAPH[@BRANCH]") GraphAddress graphAddress,
            @Parameters(index = "1", arity = "0..1", paramLabel = "COMMIT") Optional<String> commit,
            @Option(names = "--to", paramLabel = "TIME|COMMIT|TAG") Optional<String> to,
            @Option(names = "--revert-checks") boolean revertsChecks,
            @Mixin PickOptions options) {
        if (revertsChecks && to.isEmpty()) {
            throw UsageErrors.of(
                    "Cannot use --revert-checks without --to: the revert of one commit undoes all of it");
        }
        if (commit.isPresent() == to.isPresent()) {
            throw UsageErrors.of(
                    "Specify either the commit to undo, or --to with the state to return to");
        }
        return to.isPresent()
                ? revertTo(graphAddress, to.get(), revertsChecks, options)
                : pick(Pick.REVERT, graphAddress, commit.orElseThrow(), options);
    }

    private int revertTo(
            GraphAddress address, String to, boolean revertsChecks, PickOptions options) {
        if (options.take.isPresent() || options.resolve != null) {
            throw UsageErrors.of(
                    "Cannot combine --to with --take or --resolve: reverting to a state causes no conflicts");
        }
        var request =
                new History.RevertTo(
                        to,
                        Optional.of(address.branch()),
                        options.ifHead,
                        options.message,
                        Optional.of(options.preview),
                        Optional.of(revertsChecks),
                        options.reason);
        WriteResult result;
        try (var bar = new ProgressBar(session.terminal(), session.environment().clock())) {
            result =
                    session.server()
                            .graph(address.graph())
                            .revertTo(request, MergeCommands.shown(bar, "reverting"));
        }

        session.warn(result.warnings());
        String summary =
                "Reverted %s@%s to %s. New commit %s: %s"
                        .formatted(
                                result.graph(),
                                result.branch(),
                                to,
                                result.commit(),
                                CellFormat.changes(result.counts()));
        return session.answer(
                result, r -> new RowCommands(session).printWritten(summary, r, options.preview));
    }

    @Command(name = "cherry-pick")
    int cherryPick(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress graphAddress,
            @Parameters(paramLabel = "COMMIT") String commit,
            @Mixin PickOptions options) {
        return pick(Pick.CHERRY_PICK, graphAddress, commit, options);
    }

    private int pick(Pick kind, GraphAddress graphAddress, String commit, PickOptions options) {
        var pick =
                new History.Pick(
                        commit,
                        Optional.of(graphAddress.branch()),
                        Optional.ofNullable(options.resolve).map(Conflicts::parsed),
                        options.take,
                        options.ifHead,
                        options.message,
                        options.reason);
        GraphClient calls = session.server().graph(graphAddress.graph());
        var merges = new MergeCommands(session);
        boolean reverts = kind == Pick.REVERT;
        if (options.preview) {
            if (Stream.of(
                            pick.take(),
                            pick.resolutions(),
                            pick.ifHead(),
                            pick.message(),
                            pick.reason())
                    .anyMatch(Optional::isPresent)) {
                throw UsageErrors.of(
                        "Cannot combine --dry-run with options for conflicts or for the commit: a dry run resolves and commits nothing");
            }
            return session.answer(
                    calls.dryRunPick(kind, pick.commit(), graphAddress.branch()),
                    p ->
                            merges.print(
                                    "%s %s on"
                                            .formatted(
                                                    reverts ? "Reverting" : "Repeating",
                                                    named(commit)),
                                    p));
        }
        WriteResult result;
        try (var bar = new ProgressBar(session.terminal(), session.environment().clock())) {
            result =
                    calls.pick(
                            kind,
                            pick,
                            MergeCommands.shown(bar, reverts ? "reverting" : "repeating"));
        } catch (ClientException e) {
            Conflicts.print(session, e);
            throw e;
        }
        return session.answer(
                result,
                r ->
                        session.print(
                                "%s %s on %s of %s at %s: %s"
                                        .formatted(
                                                reverts ? "Reverted" : "Repeated",
                                                named(commit),
                                                r.branch(),
                                                r.graph(),
                                                r.commit(),
                                                MergeCommands.rows(r.counts()))));
    }

    private static String named(String revision) {
        return revision.startsWith("co_") ? revision : "the commit at " + revision;
    }
}
