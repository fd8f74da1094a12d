package dev.hedgerow.sources.clone;

import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints.ReceivePushRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CarriedMigrations;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.sources.clone.PushedBranch.Attempt;
import dev.hedgerow.sources.clone.PushedBranch.Round;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Proposes a local branch to the origin, where {@link PushReceiver} does the rest
 * (docs/internals/sources.md). It stores each attempt before its request, so that the next push
 * learns the outcome of a lost one. One thread uses it, once.
 */
final class Push {
    private static final int COMMITS_MAX = 1_000;
    private static final int MESSAGE_MAX = 2_000;
    private static final int LISTED_MAX = 9;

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
        Ancestry ancestry = Ancestry.of(graph, local.name());
        for (PushedBranch other : others.values()) {
            if (ancestry.hasCommitsOf(other)) {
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
                ancestry.sources(),
                graphId,
                name,
                own.flatMap(PushedBranch::last),
                own.flatMap(PushedBranch::pending));
    }

    private HedgerowException cannot(String reason) {
        return HedgerowException.of(
                Failure.WRONG_STATE, "Cannot push '%s': %s".formatted(local.name(), reason));
    }

    /**
     * The newest local commits after a timestamp, oldest first. If there can be more, the first one
     * stands for them, and so can have computed any property.
     */
    private List<Commit> commitsAfter(CommitTimestamp after) {
        var commits =
                new ArrayList<>(
                        graph.log(local.name(), Optional.empty(), COMMITS_MAX).stream()
                                .takeWhile(each ->
                                        each.id().isAfter(after)
                                                && !each.branch().equals(Branch.MAIN))
                                .toList()
                                .reversed());
        if (commits.size() == COMMITS_MAX) {
            commits.set(0, commits.getFirst().with(Commit.Derivation.UNKNOWN));
        }
        return commits;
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
                        : ". 'hedgerow cherry-pick' copies the later commits to it: "
                                + listed(later, ", "));
    }

    private static String listed(List<String> lines, String separator) {
        return lines.stream()
                        .limit(LISTED_MAX)
                        .map(Push::headline)
                        .collect(Collectors.joining(separator))
                + (lines.size() > LISTED_MAX
                        ? "%sand %d more".formatted(separator, lines.size() - LISTED_MAX)
                        : "");
    }

    /** The first line, which fits a title. */
    static String headline(String text) {
        String line = text.strip().lines().findFirst().orElse("");
        return line.length() <= 200
                ? line
                : line.substring(0, line.offsetByCodePoints(200, -1)) + "…";
    }

    Source.Pushed run() {
        boolean replaces = request.replace().orElse(false);
        // A replacement makes the outcome of a later round irrelevant.
        Optional<Attempt> interrupted =
                state.pending()
                        .filter(each -> !replaces || each.replaces() || state.last().isEmpty());
        Optional<Source.Received> finished = interrupted.map(each -> send(each, body(each)));
        CommitTimestamp head = graph.head(local.name());
        Source.Received received =
                finished.filter(_ -> interrupted.orElseThrow().commit().equals(head))
                        .orElseGet(() -> begin(head, replaces && state.last().isPresent()));
        return new Source.Pushed(
                state.name(),
                received.review(),
                received.state(),
                origin.link(received.review()),
                rows);
    }

    private Source.Received begin(CommitTimestamp head, boolean replaces) {
        Optional<Round> previous = state.last().filter(_ -> !replaces);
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
        requireCurrentMigrations(base);
        String message =
                request.message()
                        .orElseGet(() ->
                                summary(
                                        commitsAfter(
                                                previous.map(Round::commit)
                                                        .orElse(CommitTimestamp.ZERO))));
        var attempt =
                new Attempt(base, head, new Ids(core.environment()).body(), message, replaces);
        PushBody body = body(attempt);
        if (body.isEmpty() && previous.isEmpty()) {
            throw cannot("it has no changes");
        }
        return send(attempt, body);
    }

    /** The origin takes the base of a push for the state on which its migrations ran. */
    private void requireCurrentMigrations(CommitTimestamp base) {
        MergeRequest merge = MergeRequest.of(local.name(), Branch.MAIN, local.actor());
        List<String> stale = new CarriedMigrations(graph, merge).stale(base);
        if (!stale.isEmpty()) {
            throw HedgerowException.of(
                    Failure.CHECK_FAILED,
                    "Cannot push '%s': the migration %s has missed newer rows of main, which the branch has merged since. Apply it on a new branch, and push that"
                            .formatted(local.name(), stale.getFirst()));
        }
    }

    /** Its first line is the message of all pushed rows, so it must not be that of only some. */
    private String summary(List<Commit> commits) {
        List<String> messages = commits.stream().map(Commit::message).distinct().toList();
        return (messages.size() > 1
                        ? "Push %d commits of %s\n\n".formatted(commits.size(), local.name())
                        : "")
                + listed(messages.stream().filter(each -> !each.isBlank()).toList(), "\n");
    }

    private PushBody body(Attempt attempt) {
        Optional<CommitTimestamp> pushed =
                state.last().filter(_ -> !attempt.replaces()).map(Round::commit);
        boolean hasSeed =
                origin.state()
                        .seed()
                        .filter(seed -> !seed.equals(graph.schema(Branch.MAIN).seed()))
                        .isEmpty();
        var body = new PushBody(graph, attempt.message(), hasSeed);
        body.add(
                pushed.map(each -> new ViewAddress.AtTimestamp(local.name(), each))
                        .orElse(new ViewAddress.AtTimestamp(Branch.MAIN, attempt.base())),
                new ViewAddress.AtTimestamp(local.name(), attempt.commit()),
                commitsAfter(pushed.orElse(CommitTimestamp.ZERO)).stream()
                        .filter(each -> !each.id().isAfter(attempt.commit()))
                        .toList());
        return body;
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

    /** A rejection ends the attempt, and any other failure leaves it pending. */
    private Source.Received send(Attempt attempt, PushBody body) {
        Optional<Round> last = state.last();
        CommitTimestamp base =
                last.filter(_ -> !attempt.replaces())
                        .map(Round::copy)
                        .orElseGet(() -> inOrigin(attempt.base()));
        var target =
                new ReceivePushRequest(
                        origin.state().name(),
                        state.name(),
                        base.toString(),
                        last.map(Round::review),
                        attempt.replaces());
        store(last, Optional.of(attempt));
        progress.report(0, body.rows(), "rows", "pushed");
        Source.Received received;
        try {
            received =
                    origin.push(target, attempt.key(), body.encode(request.message().orElse("")));
        } catch (HedgerowException e) {
            if (ServerRemote.isRejection(e)) {
                store(last, Optional.empty());
            }
            throw e;
        }
        Optional<Round> round =
                received.commit()
                        .map(copy ->
                                new Round(
                                        attempt.base(),
                                        attempt.commit(),
                                        new Untrusted(copy).commit(),
                                        received.review(),
                                        Optional.empty()));
        store(round.or(() -> last), Optional.empty());
        if (round.isEmpty()) {
            throw cannot(
                    "its review %s is %s. %s"
                            .formatted(
                                    received.review(),
                                    received.state(),
                                    received.state().equals("merged")
                                            ? continuation(
                                                    last.map(Round::commit)
                                                            .orElse(CommitTimestamp.ZERO))
                                            : "Start a new one with --replace"));
        }
        rows += body.rows();
        return received;
    }
}
