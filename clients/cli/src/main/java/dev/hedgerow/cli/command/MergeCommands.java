package dev.hedgerow.cli.command;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Counts;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.session.Conflicts;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.ChangeTable;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code merge}, and the output of previews that others share. */
@Command
public final class MergeCommands {
    /** Rows that a preview lists. */
    private static final int SHOWN_CHANGES = 20;

    private final Session session;

    public MergeCommands(Session session) {
        this.session = session;
    }

    @Command(name = "merge")
    int merge(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "FROM") String from,
            @Option(names = "--into", paramLabel = "BRANCH") Optional<String> target,
            @Option(names = "--dry-run") boolean preview,
            @Option(names = "--take", paramLabel = "ours|theirs|sum") Optional<String> take,
            @Option(names = "--resolve", paramLabel = "ENTITY[.PROPERTY]=SIDE")
                    List<String> resolve,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT")
                    Optional<String> message,
            @Option(names = "--reason", paramLabel = "TEXT") Optional<String> reason) {
        String into = target.orElse(graphAddress.targetOf(from));
        GraphClient calls = session.server().graph(graphAddress.graph());
        if (preview) {
            if (take.isPresent() || resolve != null || message.isPresent() || reason.isPresent()) {
                throw UsageErrors.of(
                        "Cannot combine --dry-run with --take, --resolve, --message or --reason");
            }
            return session.answer(calls.dryRunMerge(from, into), this::print);
        }
        var resolutions = Conflicts.parsed(resolve == null ? List.of() : resolve);
        try {
            WriteResult writeResult =
                    merged(
                            calls,
                            new History.Merge(
                                    from,
                                    Optional.of(into),
                                    Optional.of(resolutions),
                                    take,
                                    Optional.empty(),
                                    Optional.empty(),
                                    message,
                                    reason));
            return session.answer(writeResult, w -> printMerged(from, into, w));
        } catch (ClientException e) {
            Conflicts.print(session, e);
            throw e;
        }
    }

    private void printMerged(String from, String into, WriteResult merge) {
        session.print(
                "Merged %s into %s of %s at %s: %s"
                        .formatted(
                                from, into, merge.graph(), merge.commit(), rows(merge.counts())));
    }

    private WriteResult merged(GraphClient calls, History.Merge merge) {
        try (ProgressBar progressBar =
                new ProgressBar(session.terminal(), session.environment().clock())) {
            return calls.merge(merge, shown(progressBar, "merging"));
        }
    }

    /** Shows the progress of a long write. */
    static Consumer<Operation.Progress> shown(ProgressBar bar, String action) {
        return progress ->
                bar.show(
                        action,
                        progress.done(),
                        progress.total().orElse(0L),
                        TextFormat.count(progress.done()) + " " + progress.unit());
    }

    /** A merge may change the schema alone. */
    static String rows(Map<String, Counts> counts) {
        return counts.isEmpty() ? "no rows changed" : CellFormat.counts(counts);
    }

    void print(History.MergePreview preview) {
        print("Merging %s (%s) into".formatted(preview.from(), preview.fromCommit()), preview);
    }

    /**
     * @param action the words before the name of the branch that would change
     */
    void print(String action, History.MergePreview preview) {
        print(action, preview, () -> changes(preview));
    }

    void print(String action, History.MergePreview preview, Runnable changes) {
        session.print(
                "%s %s (%s): %s, %s"
                        .formatted(
                                action,
                                preview.into(),
                                preview.intoCommit(),
                                rows(preview.counts()),
                                preview.inConflict() == 0
                                        ? "no conflicts"
                                        : TextFormat.plural(preview.inConflict(), "conflict")));
        preview.schema().forEach(step -> session.print("  schema: " + step));
        changes.run();
        if (!preview.conflicts().isEmpty()) {
            Conflicts.table(preview.conflicts()).print(session.terminal(), "  ");
            Conflicts.printProblems(session, preview.conflicts());
        }
        if (!preview.violations().isEmpty()) {
            session.print("The merge would be rejected:");
            preview.violations()
                    .forEach(violation ->
                            session.print("  " + TextFormat.plain(violation.toString())));
        }
        if (preview.next().isPresent()) {
            session.print("  … and more conflicts");
        }
        session.warn(preview.warnings());
    }

    private void changes(History.MergePreview preview) {
        if (preview.recreated() > 0) {
            session.print("  " + ChangeView.recreated(preview.recreated()));
        }
        List<History.Change> shown = preview.changes().stream().limit(SHOWN_CHANGES).toList();
        long changes = preview.counts().values().stream().mapToLong(Counts::all).sum();
        if (preview.changes().size() > SHOWN_CHANGES) {
            if (changes > preview.changes().size()) {
                session.print(
                        "  In the first %s of %s; the others can change other properties:"
                                .formatted(
                                        TextFormat.count(preview.changes().size()),
                                        TextFormat.plural(changes, "change")));
            }
            byProperty(preview.changes()).print(session.terminal(), "  ");
        }
        if (!shown.isEmpty()) {
            ChangeTable.of(shown).print(session.terminal(), "  ");
        }
        if (changes > shown.size()) {
            long more = changes - shown.size();
            session.print("  … and %s more".formatted(TextFormat.plural(more, "change")));
        }
    }

    /** How many updated rows get another value of each property, and how many lose it. */
    private static Table byProperty(List<History.Change> changes) {
        Map<String, long[]> counts = new TreeMap<>();
        for (History.Change change : changes) {
            if (!change.op().equals("update")) {
                continue;
            }
            String type = change.edge().isEmpty() ? change.type() : change.edge();
            var after = change.data().orElse(Map.of());
            change.before()
                    .orElse(Map.of())
                    .forEach((name, before) -> {
                        Object now = after.get(name);
                        if (!Objects.equals(before, now)) {
                            long[] count =
                                    counts.computeIfAbsent(type + "." + name, _ -> new long[2]);
                            count[now == null ? 1 : 0]++;
                        }
                    });
        }
        Table table = Table.of("PROPERTY", "CHANGED", "NOW WITHOUT A VALUE");
        counts.forEach((name, count) ->
                table.row(name, TextFormat.count(count[0]), TextFormat.count(count[1])));
        return table;
    }
}
