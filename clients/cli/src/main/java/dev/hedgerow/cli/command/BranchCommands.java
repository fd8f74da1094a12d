package dev.hedgerow.cli.command;

import static dev.hedgerow.cli.terminal.Table.column;

import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.History;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphClient;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code branch create|list|protect|unprotect|delete|unify}. */
@Command(name = "branch")
public final class BranchCommands {
    private final Session session;

    public BranchCommands(Session session) {
        this.session = session;
    }

    @Command(name = "create")
    int create(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--from", paramLabel = "VIEW") Optional<String> start,
            @Option(names = "--ttl", paramLabel = "DURATION") Optional<String> ttl,
            @Option(names = "--delete-on-merge") boolean onMerge) {
        String from = start.orElse(graphAddress.branch());
        var body =
                new History.CreateBranch(
                        Optional.of(name), Optional.of(from), RuleCommands.lifetime(ttl, onMerge));
        History.Branch made =
                session.server()
                        .call(
                                BranchEndpoints.CREATE_BRANCH,
                                new BranchEndpoints.CreateBranchRequest(
                                        graphAddress.graph(), body));
        return session.answer(
                made,
                b ->
                        session.print(
                                "Created branch %s of %s from %s at %s"
                                        .formatted(b.name(), b.graph(), from, b.commit())));
    }

    @Command(name = "list")
    int list(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Option(names = "--tree") boolean asTree,
            @Option(names = "--below", paramLabel = "BRANCH") Optional<String> root) {
        if (asTree || root.isPresent()) {
            return session.answer(
                    calls(graphAddress).branchTree(root.orElse(GraphAddress.MAIN)),
                    tree -> session.table(treeTable(tree.branches()), ""));
        }
        List<History.Branch> all = calls(graphAddress).branches();
        var table =
                Table.<History.Branch>with(
                        column("BRANCH", History.Branch::name),
                        column("HEAD", History.Branch::commit),
                        column("FROM", branch -> branch.parent().orElse("")),
                        column("AT", branch -> branch.forkedAt().orElse("")),
                        column("CREATED", branch -> TextFormat.moment(branch.createdAt())),
                        column("PROTECTED", BranchCommands::protection),
                        column("ENDS", BranchCommands::end));
        return session.answer(all, _ -> session.table(table.apply(all), "There are no branches."));
    }

    private static Table treeTable(List<History.TreeEntry> entries) {
        var indents = new HashMap<String, Integer>();
        entries.forEach(entry -> indents.put(entry.name(), entry.indent()));
        // From the last row upwards: the columns whose line goes on to a fork further down.
        var open = new BitSet();
        var rows = new ArrayDeque<List<String>>();
        for (History.TreeEntry entry : entries.reversed()) {
            int from = entry.parent().map(indents::get).orElse(0);
            var lines = new StringBuilder();
            for (int i = 0; i < entry.indent(); i++) {
                String passing = open.get(i) ? "│  " : "   ";
                lines.append(i != from ? passing : open.get(i) ? "├─ " : "└─ ");
            }
            open.clear(entry.indent(), Integer.MAX_VALUE);
            open.set(from);
            rows.push(
                    List.of(
                            lines + entry.name(),
                            Integer.toString(entry.depth()),
                            entry.parent().orElse(""),
                            entry.commit().orElse("deleted"),
                            entry.isProtected() ? "yes" : ""));
        }
        Table table = Table.of("BRANCH", ">DEPTH", "FROM", "HEAD", "PROTECTED");
        rows.forEach(table::row);
        return table;
    }

    private static String protection(History.Branch branch) {
        return (branch.allowSelfMerge() ? "yes, self-merge" : branch.isProtected() ? "yes" : "")
                + (branch.approvals() == 0
                        ? ""
                        : ", " + TextFormat.plural(branch.approvals(), "approval"));
    }

    private static String end(History.Branch branch) {
        return Stream.of(
                        TextFormat.moment(branch.expiresAt()),
                        branch.deleteOnMerge() ? "when merged" : "")
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", or "));
    }

    @Command(name = "protect")
    int protect(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--allow-self-merge") boolean selfMerge,
            @Option(names = "--approvals", paramLabel = "N") Optional<Integer> approvals) {
        return session.answer(
                calls(graphAddress)
                        .protectBranch(
                                name,
                                new History.ChangeBranch(true, Optional.of(selfMerge), approvals)),
                b ->
                        session.print(
                                "Protected branch %s of %s%s"
                                        .formatted(
                                                name,
                                                b.graph(),
                                                b.approvals() == 0
                                                        ? "; administrators can still write to it"
                                                        : "; a review needs "
                                                                + TextFormat.plural(
                                                                        b.approvals(),
                                                                        "approval"))));
    }

    @Command(name = "unprotect")
    int unprotect(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "NAME") String name) {
        return session.answer(
                calls(graphAddress)
                        .protectBranch(name, new History.ChangeBranch(false, Optional.empty())),
                b -> session.print("Unprotected branch %s of %s".formatted(name, b.graph())));
    }

    @Command(name = "delete")
    int delete(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--with-forks") boolean withForks,
            @Option(names = "--yes") boolean yes)
            throws IOException {
        if (withForks) {
            return deleteTree(calls(graphAddress), name, yes);
        }
        if (!yes
                && !isConfirmed(
                        calls(graphAddress), name, _ -> "the commits that no fork shares")) {
            return 1;
        }
        return session.answer(
                calls(graphAddress).deleteBranch(name),
                b ->
                        session.print(
                                "Deleted branch %s of %s, was %s"
                                        .formatted(name, b.graph(), b.commit())));
    }

    /** Does not ask about a missing branch or main, which the server refuses to delete. */
    private boolean isConfirmed(GraphClient graph, String name, IntFunction<String> lossByForks)
            throws IOException {
        int forks = graph.branchTree(name).branches().getFirst().descendants();
        return name.equals(GraphAddress.MAIN)
                || Confirmation.given(session, name, lossByForks.apply(forks));
    }

    private int deleteTree(GraphClient graph, String name, boolean yes) throws IOException {
        if (!yes && !isConfirmed(graph, name, forks -> "its " + TextFormat.plural(forks, "fork"))) {
            return 1;
        }
        return session.answer(
                graph.deleteBranchTree(name),
                tree ->
                        session.print(
                                "Deleted branch %s of %s and %s"
                                        .formatted(
                                                name,
                                                tree.graph(),
                                                TextFormat.plural(
                                                        Math.max(0, tree.branches() - 1),
                                                        "fork"))));
    }

    @Command(name = "unify")
    int unify(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "BRANCH") String from,
            @Option(names = "--into", paramLabel = "BRANCH") Optional<String> target,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT")
                    Optional<String> message) {
        String into = target.orElse(graphAddress.targetOf(from));
        var request = new History.Unify(from, Optional.of(into), message);
        while (true) {
            WriteResult written = calls(graphAddress).unify(request);
            if (written.counts().isEmpty()) {
                return session.answer(
                        written,
                        last ->
                                session.print(
                                        "%s at %s has no duplicates with %s"
                                                .formatted(from, last.commit(), into)));
            }
            if (!session.json()) {
                session.print(
                        "Committed %s: %s"
                                .formatted(written.commit(), CellFormat.changes(written.counts())));
            }
        }
    }

    private GraphClient calls(GraphAddress graphAddress) {
        return session.server().graph(graphAddress.graph());
    }
}
