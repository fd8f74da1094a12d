package dev.hedgerow.uploads;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.GraphSettings.ImportBranch;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.reviews.ReviewResource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The imports of a graph that wait in reviews. A job that runs every week must leave neither
 * duplicate nor outdated reviews, nor their branches.
 *
 * @param series stands for the actor, dataset and tables of a sync; empty for another import
 * @param hasChoices whether a person has resolved conflicts or changed a key, so that no sync may
 *     supersede it
 * @param input stands for the files and options
 * @param begun when this import began. It supersedes no later one
 */
record WaitingImports(
        Core core,
        ReviewResource reviews,
        Principal principal,
        Graph graph,
        String series,
        boolean hasChoices,
        String input,
        CommitTimestamp begun) {
    /** A review that waits, with its branch. */
    record OpenReview(String review, String branch, CommitTimestamp head) {}

    static WaitingImports of(
            Core core,
            ReviewResource reviews,
            Principal principal,
            Graph graph,
            ImportRequest.Files files,
            boolean hasResolutions,
            String input) {
        boolean changesKey =
                files.before().tables().stream()
                        .anyMatch(old ->
                                files.tables().containsKey(old.name())
                                        && !files.tables().get(old.name()).key().equals(old.key()));
        // The review of a new key conflicts with later edits of its target, so it is made again.
        Object target = changesKey ? graph.head(Branch.MAIN) : "";
        String series =
                files.syncs()
                        ? digest(
                                List.of(
                                        principal.actor(),
                                        files.after().name(),
                                        new TreeSet<>(files.tables().keySet())))
                        : "";
        try (var now = core.store().snapshot()) {
            return new WaitingImports(
                    core,
                    reviews,
                    principal,
                    graph,
                    series,
                    hasResolutions || changesKey,
                    digest(List.of(input, files.syncs(), files.after(), target)),
                    now.stamp());
        }
    }

    private static String digest(List<Object> parts) {
        return HexFormat.of().formatHex(Digests.sha256(parts.toString()));
    }

    private Map<String, ImportBranch> branches() {
        try (var now = core.store().snapshot()) {
            return GraphSettings.importBranches(now, graph.id());
        }
    }

    /** The review of the same input. What others have made of their own does not count. */
    Optional<OpenReview> identical() {
        for (var each : branches().entrySet()) {
            Optional<OpenReview> found =
                    graph.findBranch(each.getKey())
                            .filter(_ -> each.getValue().input().equals(input))
                            .filter(branch ->
                                    branch.actor().equals(principal.actor())
                                            || graph.head(branch.name())
                                                    .equals(each.getValue().commit()))
                            .flatMap(branch -> reviews.idOfOpen(graph, branch.name(), Branch.MAIN))
                            .map(id ->
                                    new OpenReview(id, each.getKey(), graph.head(each.getKey())));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Records the branch of this import, before its review is opened. */
    void add(String branch, CommitTimestamp commit) {
        var _ =
                core.store()
                        .transact(tx -> {
                            graph.findBranch(tx, branch)
                                    .ifPresent(_ ->
                                            GraphSettings.putImportBranch(
                                                    tx,
                                                    graph.id(),
                                                    branch,
                                                    new ImportBranch(
                                                            commit,
                                                            hasChoices ? "" : series,
                                                            input)));
                            return branch;
                        });
    }

    /**
     * Closes the reviews that this import supersedes, and deletes the branches of ended ones.
     *
     * @param review that of this import; empty if the graph has its files already
     */
    void tidy(Optional<String> review) {
        branches()
                .forEach((branch, each) -> {
                    if (!series.isEmpty()
                            && each.series().equals(series)
                            && !each.commit().isAfter(begun)
                            && !reviews.idOfOpen(graph, branch, Branch.MAIN).equals(review)) {
                        reviews.withdrawIfUntouched(
                                principal,
                                graph,
                                branch,
                                each.commit(),
                                review.map("Superseded by review %s."::formatted)
                                        .orElse("Superseded by a sync that changes nothing."));
                    }
                    core.branches().expiry().reviewed(graph, branch);
                });
    }
}
