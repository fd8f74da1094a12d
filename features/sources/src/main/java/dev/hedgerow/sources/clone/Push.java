package dev.hedgerow.sources.clone;

import dev.hedgerow.api.Source;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.sources.clone.PushedBranch.Attempt;
import dev.hedgerow.sources.clone.PushedBranch.Round;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Proposes a local branch to the origin, with the requests that any writer can make (decision
 * 0166). One thread uses it, once.
 *
 * <p>The first round creates a branch at the base, loads the rows and opens a review. A later one
 * loads into a side branch, which starts at the previous round, and merges that. So it is atomic,
 * and what others have changed in the review survives or conflicts.
 */
final class Push {
    private static final int COMMITS_MAX = 1_000;
    private static final int MESSAGE_MAX = 2_000;
    private static final int LISTED_MAX = 9;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration SCHEMA_MAX = Duration.ofMinutes(10);

    private final Core core;
    private final Graph graph;
    private final Branch local;
    private final ServerRemote origin;
    private final Source.PushBranch request;
    private final Progress progress;
    private PushedBranch state;
    private long rows;

    Push(
            Core core,
            Graph graph,
            ServerRemote origin,
            Source.PushBranch request,
            Progress progress) {
        this.core = core;
        this.graph = graph;
        this.origin = origin;
        this.request = request;
        this.progress = progress;
        local = graph.branch(request.branch());
        state = read();
    }

    private PushedBranch read() {
        if (local.name().equals(Branch.MAIN)) {
            throw Call.invalid("Cannot push main: name your own branch as GRAPH@BRANCH");
        }
        if (request.message().orElse("").length() > MESSAGE_MAX) {
            throw Call.invalid(
                    "The message must have at most %,d characters".formatted(MESSAGE_MAX));
        }
        String graphId = core.store().transact(tx -> Puller.checkpoint(tx, graph)).graphId();
        if (!origin.state().graphId().equals(graphId)) {
            throw cannot("the origin was restored or replaced. Run 'hedgerow pull' first");
        }
        Map<String, PushedBranch> others = core.store().transact(tx -> PushedBranch.all(tx, graph));
        others.values().removeIf(each -> !each.graphId().equals(graphId));
        Optional<PushedBranch> own = Optional.ofNullable(others.remove(local.created().toString()));
        var sources = new TreeSet<>(List.of(local.created()));
        graph.thirdBranches(MergeRequest.of(local.name(), Branch.MAIN, local.actor()), _ -> false)
                .forEach(each -> sources.add(each.branch().created()));
        List<CommitTimestamp> merged =
                commitsAfter(CommitTimestamp.ZERO).stream()
                        .flatMap(each -> each.mergeParent().stream())
                        .toList();
        for (PushedBranch other : others.values()) {
            if (!Collections.disjoint(other.sources(), sources)
                    || other.last().map(Round::commit).filter(merged::contains).isPresent()) {
                throw cannot(
                        "it has commits that were already pushed with the branch '%s'. %s"
                                .formatted(other.branch(), continuation(local.created())));
            }
        }
        String name = own.map(PushedBranch::name).or(request::name).orElse(local.name());
        if (!request.name().orElse(name).equals(name)) {
            throw cannot("it was already pushed as '%s', and must keep that name".formatted(name));
        }
        return new PushedBranch(
                local.name(),
                sources,
                graphId,
                name,
                own.flatMap(PushedBranch::last),
                own.flatMap(PushedBranch::pending));
    }

    private HedgerowException cannot(String reason) {
        return HedgerowException.of(
                Failure.WRONG_STATE, "Cannot push '%s': %s".formatted(local.name(), reason));
    }

    /** The newest local commits after a timestamp, oldest first. */
    private List<Commit> commitsAfter(CommitTimestamp after) {
        return graph.log(local.name(), Optional.empty(), COMMITS_MAX).stream()
                .takeWhile(each -> each.id().isAfter(after) && !each.branch().equals(Branch.MAIN))
                .toList()
                .reversed();
    }

    private String continuation(CommitTimestamp after) {
        List<String> later =
                commitsAfter(after).stream()
                        .filter(each -> each.mergeParent().isEmpty())
                        .map(each -> each.id().toString())
                        .toList();
        return "Pull, and continue on a new branch"
                + (later.isEmpty()
                        ? ""
                        : ". 'hedgerow cherry-pick' copies the later commits to it:\n"
                                + listed(later));
    }

    private static String listed(List<String> lines) {
        return lines.stream()
                        .limit(LISTED_MAX)
                        .map(Push::headline)
                        .collect(Collectors.joining("\n"))
                + (lines.size() > LISTED_MAX
                        ? "\nand %d more".formatted(lines.size() - LISTED_MAX)
                        : "");
    }

    /** The first line, which fits a title. */
    private static String headline(String text) {
        String line = text.strip().lines().findFirst().orElse("");
        return line.length() <= 200
                ? line
                : line.substring(0, line.offsetByCodePoints(200, -1)) + "…";
    }

    Source.Pushed run() {
        boolean replaces = request.replace().orElse(false);
        state.last().ifPresent(last -> requireUnfinished(last, replaces));
        Optional<Attempt> interrupted =
                state.pending().filter(_ -> !replaces || state.last().isEmpty());
        interrupted.ifPresent(attempt -> send(attempt, patches(attempt, state.last())));
        CommitTimestamp head = graph.head(local.name());
        if (interrupted.filter(each -> each.commit().equals(head)).isEmpty()) {
            interrupted
                    .flatMap(_ -> state.last())
                    .ifPresent(last -> requireUnfinished(last, replaces));
            begin(head, state.last().filter(_ -> !replaces));
        }
        Round last = state.last().orElseThrow();
        boolean lacksSeed =
                origin.state()
                        .seed()
                        .filter(seed -> !seed.equals(graph.schema(Branch.MAIN).seed()))
                        .isPresent();
        return new Source.Pushed(
                state.name(),
                last.review(),
                reviewState(last),
                origin.link(last.review()),
                rows,
                lacksSeed
                        ? List.of(
                                "This clone was created without the right to write, so a merge does not join its new nodes with equal ones of other branches.")
                        : List.of());
    }

    private String reviewState(Round round) {
        return origin.get("reviews/" + round.review()).get("state").word();
    }

    private void requireUnfinished(Round last, boolean replaces) {
        String now = reviewState(last);
        if (now.equals("merged")) {
            throw cannot(
                    "its review %s is merged. %s"
                            .formatted(last.review(), continuation(last.commit())));
        }
        if (now.equals("closed") && !replaces) {
            throw cannot(
                    "its review %s is closed. Start a new one with --replace"
                            .formatted(last.review()));
        }
    }

    private void begin(CommitTimestamp head, Optional<Round> previous) {
        CommitTimestamp base =
                graph.commit(
                        graph.mergeBase(local.name(), Branch.MAIN)
                                .orElseThrow(() ->
                                        cannot("it has no single merge base. Merge main into it")));
        if (!graph.head(local.name()).equals(head)) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "The branch has changed during the push: try again");
        }
        if (previous.filter(each -> !each.base().equals(base)).isPresent()) {
            throw cannot(
                    "it has merged main since its last push. Start a new review with --replace");
        }
        String message =
                request.message()
                        .orElseGet(() ->
                                listed(
                                        commitsAfter(
                                                        previous.map(Round::commit)
                                                                .orElse(CommitTimestamp.ZERO))
                                                .stream()
                                                .map(Commit::message)
                                                .filter(each -> !each.isBlank())
                                                .distinct()
                                                .toList()));
        var attempt =
                new Attempt(
                        base,
                        head,
                        new Ids(core.environment()).body().toLowerCase(Locale.ROOT),
                        message);
        List<Patch> patches = patches(attempt, previous);
        if (patches.isEmpty()) {
            if (previous.isEmpty()) {
                throw cannot("it has no changes");
            }
            request.message().ifPresent(_ -> openReview(attempt));
            return;
        }
        if (previous.isEmpty()) {
            state.last()
                    .ifPresent(last -> {
                        rehearse(attempt.step("trial"), patches);
                        withdraw(last);
                    });
            freeName();
        }
        store(previous, Optional.of(attempt));
        send(attempt, patches);
    }

    private List<Patch> patches(Attempt attempt, Optional<Round> previous) {
        return Patch.series(
                graph,
                previous.map(each -> new ViewAddress.AtTimestamp(local.name(), each.commit()))
                        .orElse(new ViewAddress.AtTimestamp(Branch.MAIN, attempt.base())),
                new ViewAddress.AtTimestamp(local.name(), attempt.commit()),
                commitsAfter(previous.map(Round::commit).orElse(CommitTimestamp.ZERO)).stream()
                        .filter(each -> !each.id().isAfter(attempt.commit()))
                        .toList());
    }

    private CommitTimestamp inOrigin(CommitTimestamp base) {
        return graph.log(Branch.MAIN, Optional.of(base.next()), 1)
                .getFirst()
                .provenance()
                .origin()
                .orElseThrow(() ->
                        cannot("it starts before the clone's first snapshot. Merge main into it"));
    }

    private void store(Optional<Round> last, Optional<Attempt> pending) {
        state = core.store().transact(tx -> state.with(last, pending).store(tx, graph, local));
    }

    /**
     * Writes to a temporary branch, so that the old review stays if the origin rejects the new one.
     */
    private void rehearse(Attempt attempt, List<Patch> patches) {
        String branch = sideBranch(attempt);
        var _ =
                post(
                        attempt,
                        "branches",
                        Map.of("name", branch, "from", inOrigin(attempt.base()).toString()));
        try {
            var _ = write(attempt, patches, branch);
        } finally {
            delete(branch);
        }
        rows = 0;
    }

    private String sideBranch(Attempt attempt) {
        return "%.85s.push-%08x".formatted(state.name(), attempt.key().hashCode());
    }

    private void withdraw(Round last) {
        requireUnfinished(last, true);
        if (!reviewState(last).equals("closed")) {
            var _ =
                    origin.send(
                            "POST",
                            "reviews/%s/close".formatted(last.review()),
                            Optional.empty(),
                            Map.of());
        }
        deleteBranches(last);
    }

    /**
     * Deletes the branch that an earlier push of this name has left, if all its commits are merged.
     */
    private void freeName() {
        core.store().transact(tx -> PushedBranch.all(tx, graph)).values().stream()
                .filter(each ->
                        each.graphId().equals(state.graphId()) && each.name().equals(state.name()))
                .flatMap(each -> each.last().stream())
                .reduce((_, later) -> later)
                .filter(this::hasBranch)
                .filter(round -> {
                    Untrusted review = origin.get("reviews/" + round.review());
                    return review.get("state").word().equals("merged")
                            && newest(state.name()).indexOf(review.get("commit").commit()) == 0;
                })
                .ifPresent(this::deleteBranches);
    }

    private void deleteBranches(Round last) {
        last.side().ifPresent(this::delete);
        if (hasBranch(last)) {
            delete(state.name());
        }
    }

    private boolean hasBranch(Round last) {
        return origin.send("GET", "branches/" + encoded(state.name()), Optional.empty(), null)
                .filter(branch -> branch.get("createdAt").text(100).equals(last.createdAt()))
                .isPresent();
    }

    private void delete(String branch) {
        var _ = origin.send("DELETE", "branches/" + encoded(branch), Optional.empty(), null);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private Untrusted post(Attempt attempt, String path, Object body) {
        progress.report(rows, 0, "rows", "pushed");
        return origin.send(
                        "POST",
                        path,
                        Optional.of(attempt.key() + "-" + path.split("\\W", 2)[0]),
                        body)
                .orElseThrow();
    }

    /**
     * Every step can be repeated. A rejection ends the attempt, and any other failure leaves it
     * pending.
     */
    private void send(Attempt attempt, List<Patch> patches) {
        Optional<Round> previous = state.last();
        String branch = previous.isEmpty() ? state.name() : sideBranch(attempt);
        Optional<String> createdAt = Optional.empty();
        boolean isMerged = false;
        Round round;
        try {
            createdAt =
                    Optional.of(
                            post(
                                            attempt,
                                            "branches",
                                            Map.of(
                                                    "name",
                                                    branch,
                                                    "from",
                                                    previous.map(Round::copy)
                                                            .orElseGet(
                                                                    () -> inOrigin(attempt.base()))
                                                            .toString()))
                                    .get("createdAt")
                                    .text(100));
            CommitTimestamp copy = write(attempt, patches, branch);
            Optional<CommitTimestamp> merge =
                    previous.flatMap(each -> merge(attempt, branch, each));
            isMerged = previous.isPresent();
            round =
                    new Round(
                            attempt.base(),
                            attempt.commit(),
                            merge.orElse(copy),
                            previous.filter(_ -> merge.isEmpty()).map(_ -> branch),
                            previous.map(Round::createdAt).orElse(createdAt.get()),
                            openReview(attempt));
        } catch (HedgerowException e) {
            if (ServerRemote.isRejection(e) && !isMerged) {
                store(previous, Optional.empty());
                createdAt.ifPresent(_ -> delete(branch));
            }
            throw e;
        }
        store(Optional.of(round), Optional.empty());
        previous.flatMap(Round::side).ifPresent(this::delete);
        if (previous.isPresent() && round.side().isEmpty()) {
            delete(branch);
        }
    }

    /** Returns the last commit. */
    private CommitTimestamp write(Attempt attempt, List<Patch> patches, String branch) {
        String load =
                "load?fromClone=true&on=%s&message=%s"
                        .formatted(encoded(branch), encoded(headline(attempt.message())));
        Optional<CommitTimestamp> loaded = Optional.empty();
        for (int i = 0; i < patches.size(); i++) {
            Attempt step = attempt.step(Integer.toString(i));
            Patch next = patches.get(i);
            next.schema().ifPresent(text -> applySchema(step, branch, text));
            loaded =
                    Optional.of(next.lines())
                            .filter(lines -> !lines.isEmpty())
                            .map(lines ->
                                    post(
                                                    step,
                                                    load,
                                                    String.join("\n", lines)
                                                            .getBytes(StandardCharsets.UTF_8))
                                            .get("commit")
                                            .commit());
            rows += next.lines().size();
        }
        return loaded.or(() -> newest(branch).stream().findFirst())
                .orElseThrow(() -> Untrusted.damaged("it has no commits"));
    }

    private List<CommitTimestamp> newest(String branch) {
        return origin.get("log?limit=2&on=" + encoded(branch)).get("commits").items().stream()
                .map(each -> each.get("commit").commit())
                .toList();
    }

    private void applySchema(Attempt attempt, String branch, String text) {
        Clock clock = core.environment().clock();
        Deadline deadline = clock.deadline(SCHEMA_MAX);
        Optional<Untrusted> operation =
                post(attempt, "schema/apply", Map.of("on", branch, "schema", text))
                        .find("operation");
        while (operation
                .filter(each -> !each.get("state").word().equals("succeeded"))
                .isPresent()) {
            if (operation.get().find("endedAt").isPresent()) {
                throw operation
                        .get()
                        .find("failure")
                        .map(each -> ServerRemote.rejection(422, each))
                        .orElseGet(() -> cannot("its schema change was cancelled in the origin"));
            }
            if (deadline.passed(clock)) {
                throw HedgerowException.of(
                        Failure.INPUT_OUTPUT,
                        "Timed out waiting for the origin to apply the pushed schema change. Push again once it has finished");
            }
            progress.report(rows, 0, "rows", "pushed");
            var _ =
                    ResourceAccount.current()
                            .offCpu(() -> {
                                clock.sleep(POLL);
                                return branch;
                            });
            operation =
                    Optional.of(
                            origin.send(
                                            "GET",
                                            "../../operations/" + operation.get().get("id").word(),
                                            Optional.empty(),
                                            null)
                                    .orElseThrow(() ->
                                            cannot(
                                                    "the origin no longer has a record of its schema change. Push again")));
        }
    }

    /**
     * Merges a side branch into the review's. Returns the commit if nobody else has changed that
     * branch.
     */
    private Optional<CommitTimestamp> merge(Attempt attempt, String side, Round previous) {
        requireUnfinished(previous, false);
        CommitTimestamp merge =
                post(
                                attempt,
                                "merge",
                                Map.of(
                                        "from",
                                        side,
                                        "into",
                                        state.name(),
                                        "message",
                                        attempt.message()))
                        .get("commit")
                        .commit();
        return Optional.of(merge)
                .filter(_ -> newest(state.name()).equals(List.of(merge, previous.copy())));
    }

    private String openReview(Attempt attempt) {
        return post(attempt, "reviews", Map.of("from", state.name(), "message", attempt.message()))
                .get("id")
                .word();
    }
}
