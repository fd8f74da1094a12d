package dev.hedgerow.simulation.graph;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.simulation.InvariantViolation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Executes the log on the model, and compares every response and every view with it. */
final class GraphCheck {
    private final ClientHistory clientHistory;
    private final HistoryChecker historyChecker;
    private final ReferenceModel referenceModel = new ReferenceModel();
    private final Map<String, Request> requests = new LinkedHashMap<>();
    private final Map<String, ViewAddress> origins = new TreeMap<>();
    private final Map<String, CommitTimestamp> happened = new TreeMap<>();
    private final Map<CommitTimestamp, Integer> schemas = new TreeMap<>();

    GraphCheck(ClientHistory clientHistory, Graph graph) {
        this.clientHistory = clientHistory;
        this.historyChecker = new HistoryChecker(graph);
        clientHistory.requests().forEach(request -> requests.put(request.actor(), request));
        for (Request request : clientHistory.requests()) {
            if (request.act() instanceof Command.Fork(String name, ViewAddress from)) {
                origins.put(name, from);
            }
        }
    }

    void run() {
        for (String name : clientHistory.dropped()) {
            InvariantViolation.unless(
                    !historyChecker.branches().containsKey(name),
                    "%s was dropped and is there",
                    name);
        }
        historyChecker.events().forEach(this::replay);
        clientHistory.requests().forEach(this::checkAnswers);
        clientHistory.seen().forEach(this::checkView);
        for (String branch : historyChecker.branches().keySet()) {
            CommitTimestamp now = CommitTimestamp.MAX;
            historyChecker.check(
                    branch, referenceModel.at(branch, now), referenceModel.head(branch, now));
        }
    }

    private void replay(HistoryChecker.Event event) {
        switch (event) {
            case HistoryChecker.Event.Forked(Branch branch) -> fork(branch);
            case HistoryChecker.Event.Committed(Commit commit) -> commit(commit);
        }
    }

    private void happened(Request request, CommitTimestamp commitTimestamp) {
        InvariantViolation.unless(
                !request.hasFailed(), "%s failed, and happened at %s", request, commitTimestamp);
        InvariantViolation.unless(
                commitTimestamp.isAfter(request.before().anything()),
                "%s happened at %s, and %s had been acknowledged before",
                request,
                commitTimestamp,
                request.before().anything());
        var twice = happened.put(request.actor(), commitTimestamp);
        InvariantViolation.unless(
                twice == null, "%s happened at %s and at %s", request, twice, commitTimestamp);
    }

    private Request by(String actor) {
        var request = requests.get(actor);
        if (request == null) {
            throw new InvariantViolation("no client requested the commit of %s".formatted(actor));
        }
        return request;
    }

    private void fork(Branch branch) {
        var request = by(branch.actor());
        happened(request, branch.created());
        String parent = branch.parent().orElseThrow();
        if (!isLive(forkedFrom(branch.name()))) {
            forkOfDeleted(request, branch);
            return;
        }
        if (request.act() instanceof Command.Fork(var _, ViewAddress from)) {
            boolean right =
                    switch (from) {
                        case ViewAddress.AtCommit(CommitTimestamp at) ->
                                branch.fork().equals(at)
                                        && referenceModel.branchOf(at).equals(Optional.of(parent));
                        case ViewAddress.Head(String head) ->
                                parent.equals(head)
                                        && !request.before().head(parent).isAfter(branch.fork())
                                        && branch.created().isAfter(branch.fork());
                        case ViewAddress.AtTime _,
                                ViewAddress.AtTimestamp _,
                                ViewAddress.Ancestor _,
                                ViewAddress.Abbreviated _ ->
                                false;
                    };
            InvariantViolation.unless(right, "%s made %s", request, branch);
        }
        referenceModel.fork(branch.name(), parent, branch.fork(), branch.created());
    }

    private boolean isLive(String branch) {
        return historyChecker.branches().containsKey(branch);
    }

    /** The branch that a client has asked to fork. */
    private String forkedFrom(String name) {
        ViewAddress from = Objects.requireNonNull(origins.get(name));
        return from instanceof ViewAddress.AtCommit(CommitTimestamp at)
                ? clientHistory.branchOf(at)
                : ((ViewAddress.Head) from).branch();
    }

    /**
     * The branch has lost its fork point with its parent, so its log has to tell where it began.
     */
    private void forkOfDeleted(Request request, Branch branch) {
        String first = forkedFrom(branch.name());
        String nearest = first;
        while (!isLive(nearest)) {
            nearest = forkedFrom(nearest);
        }
        Commit origin = historyChecker.origin(branch.name());
        boolean beginsRight =
                origins.get(branch.name()) instanceof ViewAddress.AtCommit(CommitTimestamp at)
                        ? origin.id().equals(at)
                        : !request.before().head(first).isAfter(origin.id());
        InvariantViolation.unless(
                beginsRight && branch.parent().equals(Optional.of(nearest)),
                "%s made %s at %s, whose nearest ancestor is %s",
                request,
                branch,
                origin,
                nearest);
        referenceModel.fork(branch.name(), origin.branch(), origin.id(), branch.created());
    }

    private void commit(Commit commit) {
        schemas.put(commit.id(), commit.schemaVersion());
        if (commit.actor().equals(TestSchema.FOUNDER)) {
            referenceModel.commit(commit.branch(), commit.id(), BranchState.EMPTY);
            return;
        }
        if (!referenceModel.has(commit.branch())) {
            Commit origin = historyChecker.origin(commit.branch());
            referenceModel.fork(commit.branch(), origin.branch(), origin.id(), commit.id());
        }
        var request = by(commit.actor());
        happened(request, commit.id());
        BranchState before = referenceModel.at(commit.branch(), commit.id());
        var result = expected(request, commit);
        if (!(result instanceof ReferenceSemantics.Result.Done(var values))) {
            throw new InvariantViolation(
                    "%s happened as %s, but the model says %s on%n%s"
                            .formatted(request, commit, result, before));
        }
        BranchState after = before.with(values, commit.id());
        Counts counts = counts(before, after);
        InvariantViolation.unless(
                commit.counts().equals(counts),
                "%s says %s, the model says %s of %s",
                commit,
                commit.counts(),
                counts,
                request);
        historyChecker.checkCommit(commit, after);
        if (request.act() instanceof Command.Merge(String from, String into, var _)) {
            CommitTimestamp seen = commit.mergeParent().orElseThrow();
            referenceModel.merge(from, seen, into, commit.id(), after);
        } else {
            referenceModel.commit(commit.branch(), commit.id(), after);
        }
    }

    private ReferenceSemantics.Result expected(Request request, Commit commit) {
        CommitTimestamp now = commit.id();
        return switch (request.act()) {
            case Command.Write write -> {
                InvariantViolation.unless(
                        write.branch().equals(commit.branch()), "%s is no %s", commit, request);
                yield ReferenceSemantics.write(
                        referenceModel.at(write.branch(), now),
                        referenceModel.head(write.branch(), now),
                        write);
            }
            case Command.Merge merge -> {
                CommitTimestamp seen = commit.mergeParent().orElseThrow();
                InvariantViolation.unless(
                        merge.into().equals(commit.branch())
                                && !request.before().head(merge.from()).isAfter(seen)
                                && referenceModel.head(merge.from(), seen).equals(seen),
                        "%s is no %s",
                        commit,
                        request);
                var result = referenceModel.merge(merge, seen, now);
                // the other branch can have a new schema and no new rows
                Integer schema = schemas.get(referenceModel.head(merge.into(), now));
                yield result instanceof ReferenceSemantics.Result.UpToDate
                                && !Objects.equals(schema, commit.schemaVersion())
                        ? new ReferenceSemantics.Result.Done(
                                referenceModel.at(merge.into(), now).copy())
                        : result;
            }
            case Command.Apply apply -> {
                InvariantViolation.unless(
                        apply.branch().equals(commit.branch()), "%s is no %s", commit, request);
                yield new ReferenceSemantics.Result.Done(
                        referenceModel.at(commit.branch(), now).copy());
            }
            case Command.Fork _, Command.Drop _ ->
                    throw new InvariantViolation(
                            "%s made the commit %s".formatted(request, commit));
        };
    }

    private static Counts counts(BranchState before, BranchState after) {
        var changes = new TreeMap<String, long[]>();
        for (ModelKey modelKey : after.differences(before)) {
            int kind = before.row(modelKey).isEmpty() ? 0 : after.row(modelKey).isEmpty() ? 2 : 1;
            changes.computeIfAbsent(modelKey.type(), _ -> new long[3])[kind]++;
        }
        var byType = new TreeMap<String, Counts.OfType>();
        changes.forEach((type, n) -> byType.put(type, new Counts.OfType(n[0], n[1], n[2])));
        return new Counts(byType);
    }

    private void checkAnswers(Request request) {
        for (var answer : request.answers()) {
            switch (answer) {
                case Request.Answer.Done(CommitTimestamp commit, boolean changed) -> {
                    if (isLive(branch(request.act()))) {
                        checkDone(request, commit, changed);
                    }
                }
                case Request.Answer.Refused(var how, CommitTimestamp until) ->
                        checkRefused(request, how, until);
            }
        }
    }

    private static String branch(Command command) {
        return switch (command) {
            case Command.Write write -> write.branch();
            case Command.Merge merge -> merge.into();
            case Command.Apply apply -> apply.branch();
            case Command.Fork fork -> fork.name();
            case Command.Drop drop -> drop.name();
        };
    }

    private void checkDone(Request request, CommitTimestamp commit, boolean changed) {
        if (changed) {
            InvariantViolation.unless(
                    commit.equals(happened.get(request.actor())),
                    "%s is in the log at %s",
                    request,
                    happened.get(request.actor()));
        } else if (request.act() instanceof Command.Write write) {
            BranchState branchState = referenceModel.at(write.branch(), commit);
            var result =
                    ReferenceSemantics.write(
                            branchState, referenceModel.head(write.branch(), commit), write);
            boolean same =
                    result instanceof ReferenceSemantics.Result.Done(var values)
                            && branchState.with(values, CommitTimestamp.MAX).equals(branchState);
            InvariantViolation.unless(
                    same && !request.before().head(write.branch()).isAfter(commit),
                    "%s changed nothing, but the model says %s on%n%s",
                    request,
                    result,
                    branchState);
        }
    }

    /**
     * Checks a refusal: at some time between request and response, its reason must have been true.
     */
    private void checkRefused(Request request, Class<?> how, CommitTimestamp until) {
        if (!(request.act() instanceof Command.Merge || isLive(branch(request.act())))) {
            return;
        }
        CommitTimestamp first = request.before().anything();
        if (refusedAt(request, how, first)) {
            return;
        }
        for (CommitTimestamp moment : referenceModel.moments(first, until)) {
            if (refusedAt(request, how, moment)) {
                return;
            }
        }
        throw new InvariantViolation(
                "%s was refused as %s, and that was never right up to %s; at first the branch was%n%s"
                        .formatted(
                                request,
                                how.getSimpleName(),
                                until,
                                referenceModel.at(branch(request.act()), first)));
    }

    private boolean refusedAt(Request request, Class<?> how, CommitTimestamp moment) {
        ReferenceSemantics.Result result =
                switch (request.act()) {
                    case Command.Write write ->
                            ReferenceSemantics.write(
                                    referenceModel.at(write.branch(), moment),
                                    referenceModel.head(write.branch(), moment),
                                    write);
                    case Command.Merge merge -> referenceModel.merge(merge, moment, moment);
                    case Command.Fork _, Command.Drop _, Command.Apply _ ->
                            throw new IllegalStateException("never refused: " + request);
                };
        return how.isInstance(result);
    }

    private void checkView(ClientHistory.ObservedView seen) {
        var branch =
                seen.branch().isEmpty()
                        ? referenceModel.branchOf(seen.commit())
                        : Optional.of(seen.branch()).filter(referenceModel::has);
        branch.ifPresent(name ->
                InvariantViolation.unless(
                        referenceModel.at(name, seen.commit()).toString().equals(seen.text()),
                        "a view of %s at %s showed%n%s%nbut the model has%n%s",
                        name,
                        seen.commit(),
                        seen.text(),
                        referenceModel.at(name, seen.commit())));
    }
}
