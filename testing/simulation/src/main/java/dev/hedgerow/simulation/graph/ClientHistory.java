package dev.hedgerow.simulation.graph;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.WorkloadStatistics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** The requests, responses and reads of all clients. It is outside of the simulated server. */
final class ClientHistory {
    /** A view of a branch, as text with versions. */
    record ObservedView(String branch, CommitTimestamp commit, String text) {}

    private final List<Request> requests = new ArrayList<>();
    private final List<ObservedView> seen = new ArrayList<>();
    private final List<String> branches = new ArrayList<>(List.of(Branch.MAIN));
    private final List<String> spare = new ArrayList<>();
    private final Set<String> dropped = new TreeSet<>();
    private final Map<ModelKey, CommitTimestamp> versions = new TreeMap<>();
    private final List<CommitTimestamp> commits = new ArrayList<>();
    private final Map<CommitTimestamp, String> branchesOfCommits = new TreeMap<>();
    private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();
    private ObservedCommits observedCommits = new ObservedCommits(CommitTimestamp.ZERO, Map.of());

    Request begin(Command command, Optional<IdempotencyKey> key) {
        var request = new Request(requests.size(), command, key, observedCommits);
        requests.add(request);
        return request;
    }

    List<Request> requests() {
        return requests;
    }

    List<ObservedView> seen() {
        return seen;
    }

    WorkloadStatistics.Counts counts() {
        return counts;
    }

    ObservedCommits observed() {
        return observedCommits;
    }

    /** Branches that are never deleted; the first is main. */
    List<String> branches() {
        return branches;
    }

    /** Branches that can be deleted. */
    List<String> spare() {
        return spare;
    }

    Map<ModelKey, CommitTimestamp> versions() {
        return versions;
    }

    Optional<CommitTimestamp> earlier(RandomGenerator random) {
        return commits.isEmpty()
                ? Optional.empty()
                : Optional.of(commits.get(random.nextInt(commits.size())));
    }

    /** The branch of one of the {@link #earlier} commits. */
    String branchOf(CommitTimestamp commit) {
        return Objects.requireNonNull(branchesOfCommits.get(commit));
    }

    /** Records a write or merge on the branch, at the commit. */
    void done(Request request, String branch, CommitTimestamp commit, boolean changed) {
        answer(request, commit, changed);
        observedCommits = observedCommits.with(branch, commit);
        if (changed) {
            commits.add(commit);
            branchesOfCommits.put(commit, branch);
        }
    }

    /** Records a new branch. */
    void forked(Request request, String name, CommitTimestamp created) {
        if (request.answers().isEmpty()) {
            (name.startsWith("spare") ? spare : branches).add(name);
        }
        answer(request, created, true);
        observedCommits = observedCommits.with(created);
    }

    private void answer(Request request, CommitTimestamp commit, boolean changed) {
        for (var earlier : request.answers()) {
            if (earlier instanceof Request.Answer.Done(CommitTimestamp first, boolean _)) {
                InvariantViolation.unless(
                        first.equals(commit), "%s is now reported at %s", request, commit);
                counts.replay();
            }
        }
        request.answer(new Request.Answer.Done(commit, changed));
        counts.acknowledge();
    }

    void dropped(String name) {
        dropped.add(name);
        counts.acknowledge();
    }

    Set<String> dropped() {
        return dropped;
    }

    void recordView(ObservedView view, BranchState branchState) {
        seen.add(view);
        observedCommits = observedCommits.with(view.branch(), view.commit());
        branchState.rows().forEach((modelKey, row) -> versions.put(modelKey, row.version()));
    }

    /** Records a view of an old timestamp. */
    void recordPastView(ObservedView view) {
        seen.add(view);
    }
}
