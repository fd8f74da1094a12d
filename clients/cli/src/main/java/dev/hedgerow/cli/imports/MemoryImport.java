package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Memory;
import dev.hedgerow.api.MemoryEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.cli.session.ScopeOptions;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.kernel.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Adds the facts of files to a memory as an agent does, so its limits, its known texts and its
 * reviews apply. Each batch is a commit, and an interrupted import is completed by running it
 * again.
 */
record MemoryImport(ImportContext context, Optional<String> scope) {
    private static final int BATCH = 100;

    /**
     * @param facts the number of new ones
     * @param known the number of those that the memory had
     */
    record Result(
            String graph,
            int facts,
            int known,
            int links,
            Optional<Memory.Proposal> proposal,
            List<String> notes) {}

    /** Whether the files are for a memory. No others have a scope. */
    static boolean takes(List<InputFile> files, ScopeOptions scopes) {
        boolean takes = files.stream().map(InputFile::path).allMatch(MemoryFiles::canRead);
        if (!takes && scopes.isGiven()) {
            throw UsageErrors.of(
                    "A scope applies only to Markdown files and MCP memory server files: omit the scope or the other files");
        }
        return takes;
    }

    int run(boolean hasOptions) throws IOException {
        if (context.rules().dryRun()) {
            throw UsageErrors.of(
                    "Cannot use --dry-run when importing into a memory: run without --yes to see the number of facts first");
        }
        if (hasOptions
                || context.address().at().isPresent()
                || context.files().stream()
                        .anyMatch(file -> !file.targets().isEmpty() || !file.leftOut().isEmpty())) {
            throw UsageErrors.of(
                    "Cannot use a branch, mappings or table options when importing into a memory");
        }
        Session session = context.session();
        String graph = context.address().graph();
        var files = new MemoryFiles();
        for (InputFile file : context.files()) {
            files.read(file.path());
        }
        if (files.facts().isEmpty() && files.links().isEmpty()) {
            throw UsageErrors.of(
                    "The files contain no facts: expected at least one list item or paragraph");
        }
        boolean exists = exists(graph);
        String what =
                "%s and %s to the %smemory %s"
                        .formatted(
                                TextFormat.plural(files.facts().size(), "fact"),
                                TextFormat.plural(files.links().size(), "link"),
                                exists ? "" : "new ",
                                graph);
        if (context.ask("Add %s? [Y]es, [n]o:".formatted(what), "add " + what) != 'y') {
            session.print("Nothing was written.");
            return 1;
        }
        if (!exists) {
            var _ = session.server().graphs().create(graph);
        }
        Result result = write(graph, files);
        context.progressBar().close();
        return session.answer(result, this::print);
    }

    /** A token that is limited to the memory may ask this too. */
    private boolean exists(String graph) {
        try {
            var _ =
                    context.session()
                            .server()
                            .call(MemoryEndpoints.SHOW_MEMORY, new OfGraph(graph));
            return true;
        } catch (ClientException e) {
            if (!e.code().equals(Failure.GRAPH_NOT_FOUND.code())) {
                throw e;
            }
            return false;
        }
    }

    private Result write(String graph, MemoryFiles files) {
        var server = context.session().server();
        var added = new HashSet<String>();
        var all = new HashSet<String>();
        var notes = new ArrayList<>(files.notes());
        int total = Math.max(files.facts().size(), files.links().size());
        for (int from = 0; from < total; from += BATCH) {
            context.progressBar().show("remembering", from, total, TextFormat.count(from));
            var batch =
                    new Memory.Remember(
                            batch(files.facts(), from),
                            batch(files.links(), from),
                            Optional.empty(),
                            scope,
                            Optional.of(false));
            Memory.Written written =
                    server.call(
                            MemoryEndpoints.REMEMBER,
                            new MemoryEndpoints.RememberRequest(graph, batch));
            all.addAll(written.ids());
            written.ids().stream().filter(id -> !written.known().contains(id)).forEach(added::add);
            notes.addAll(written.warnings());
            // This write acknowledges decisions, so no later response has them.
            written.notices().stream()
                    .map(each ->
                            "Review %s: %s%s"
                                    .formatted(
                                            each.review(),
                                            each.headline(),
                                            each.text().map(": "::concat).orElse("")))
                    .filter(note -> !notes.contains(note))
                    .forEach(notes::add);
        }
        Optional<Memory.Proposal> proposal = Optional.empty();
        if (server.call(MemoryEndpoints.SHOW_MEMORY, new OfGraph(graph)).reviewed()) {
            var body =
                    new Memory.Propose(
                            Optional.of(context.message()).filter(_ -> !added.isEmpty()), scope);
            proposal =
                    Optional.of(
                            server.call(
                                    MemoryEndpoints.PROPOSE,
                                    new MemoryEndpoints.ProposeRequest(graph, body)));
        }
        return new Result(
                graph,
                added.size(),
                all.size() - added.size(),
                files.links().size(),
                proposal,
                notes);
    }

    private static <T> Optional<List<T>> batch(List<T> all, int from) {
        return Optional.of(
                all.subList(Math.min(from, all.size()), Math.min(from + BATCH, all.size())));
    }

    private void print(Result result) {
        Session session = context.session();
        result.notes().forEach(session::print);
        session.print(
                "Added %s to %s%s%s."
                        .formatted(
                                TextFormat.plural(result.facts(), "fact"),
                                result.graph(),
                                scope.map(", in the scope "::concat).orElse(""),
                                result.known() == 0
                                        ? ""
                                        : "; it had %s already"
                                                .formatted(TextFormat.count(result.known()))));
        result.proposal()
                .filter(proposal -> !proposal.state().equals(Optional.of("merged")))
                .flatMap(Memory.Proposal::review)
                .ifPresent(review ->
                        session.print(
                                "Agents recall them after the review: "
                                        + session.command("review show", result.graph(), review)));
    }
}
