package dev.hedgerow.simulation.graph;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Feed;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.simulation.InvariantViolation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks branches, log and feed against the model. */
final class HistoryChecker {
    private static final int PAGE = 7;

    private final Graph graph;
    private final Map<String, Branch> branches = new TreeMap<>();
    private final Map<String, Commit> origins = new TreeMap<>();
    private final TreeMap<CommitTimestamp, Event> events = new TreeMap<>();

    /** A change of the graph. */
    sealed interface Event {
        record Forked(Branch branch) implements Event {}

        record Committed(Commit commit) implements Event {}
    }

    HistoryChecker(Graph graph) {
        this.graph = graph;
        for (Branch branch : graph.branches(Optional.empty(), 1000)) {
            branches.put(branch.name(), branch);
            if (branch.parent().isPresent()) {
                put(branch.created(), new Event.Forked(branch));
            }
            List<Commit> log = log(branch.name()).reversed();
            for (int i = 0; i < log.size(); i++) {
                Commit commit = log.get(i);
                put(commit.id(), new Event.Committed(commit));
                if (i > 0 && !commit.branch().equals(log.get(i - 1).branch())) {
                    inherited(commit.branch(), log.get(i - 1));
                }
            }
            if (!log.getLast().branch().equals(branch.name())) {
                inherited(branch.name(), log.getLast());
            }
        }
    }

    private void inherited(String branch, Commit commit) {
        Commit other = origins.put(branch, commit);
        InvariantViolation.unless(
                other == null || other.equals(commit),
                "%s begins at %s and at %s",
                branch,
                other,
                commit);
    }

    /**
     * The last commit that a branch has inherited. The logs of its forks also tell that of a
     * deleted one.
     */
    Commit origin(String branch) {
        return Objects.requireNonNull(origins.get(branch));
    }

    private void put(CommitTimestamp commitTimestamp, Event event) {
        var before = events.put(commitTimestamp, event);
        InvariantViolation.unless(
                before == null || before.equals(event),
                "%s has two stories: %s and %s",
                commitTimestamp,
                before,
                event);
    }

    private List<Commit> log(String branch) {
        var log = new ArrayList<Commit>();
        Optional<CommitTimestamp> before = Optional.empty();
        while (true) {
            List<Commit> page = graph.log(branch, before, PAGE);
            log.addAll(page);
            if (page.size() < PAGE) {
                return log;
            }
            before = Optional.of(page.getLast().id());
        }
    }

    Map<String, Branch> branches() {
        return branches;
    }

    /** The events in the order of their timestamps. */
    Collection<Event> events() {
        return events.values();
    }

    /**
     * Checks that the branch has the expected state, that its log ends with the head, and that its
     * feed leads to this state.
     */
    void check(String branch, BranchState model, CommitTimestamp head) {
        try (var view = graph.view(new ViewAddress.Head(branch))) {
            BranchState branchState = Snapshots.read(view);
            same(branch + " ends", model.toString(), branchState.toString());
            same(branch + "'s view", head, view.commit());
            checkFinding(branch, view, model);
        }
        same(branch + "'s head", head, graph.head(branch));
        var log = log(branch);
        same(branch + "'s log", head, log.getFirst().id());
        var fed = new ArrayList<Commit>();
        same(branch + "'s feed", model.toString(), feed(branch, fed).toString());
        same(branch + "'s feed and log", log.reversed(), fed);
    }

    /** Checks a search by age, which uses an index if the branch has one. */
    private static void checkFinding(String branch, GraphView view, BranchState model) {
        NodeType person = view.schema().node(TestSchema.PERSON).orElseThrow();
        for (long age = 0; age < 3; age++) {
            Object requested = age;
            var there =
                    model.rows().entrySet().stream()
                            .filter(row -> row.getKey().type().equals(TestSchema.PERSON))
                            .filter(row -> requested.equals(row.getValue().values().get("age")))
                            .map(row -> row.getKey().names().getFirst())
                            .toList();
            var found =
                    view
                            .find(
                                    person,
                                    Map.<String, @Nullable Object>of("age", age),
                                    Optional.empty(),
                                    100)
                            .stream()
                            .map(node -> node.key().getFirst())
                            .toList();
            same(branch + "'s people of " + age, there, found);
        }
    }

    /** Checks that the commit has the expected state. */
    void checkCommit(Commit commit, BranchState model) {
        try (var view = graph.view(new ViewAddress.AtCommit(commit.id()))) {
            same(commit.toString(), model.toString(), Snapshots.read(view).toString());
        }
    }

    private static void same(String what, Object model, Object graph) {
        InvariantViolation.unless(
                model.equals(graph), "%s:%n%s%nin the model:%n%s", what, graph, model);
    }

    private BranchState feed(String branch, List<Commit> fed) {
        var rows = new TreeMap<ModelKey, BranchState.Row>();
        Feed.Position after = Feed.Position.START;
        while (true) {
            Feed page = graph.feed(branch, after, PAGE, PAGE);
            for (Feed.Part part : page.parts()) {
                if (part.isLast()) {
                    fed.add(part.commit());
                }
                part.changes().forEach(change -> apply(rows, change));
            }
            after = page.next();
            if (page.parts().isEmpty()) {
                return new BranchState(rows);
            }
        }
    }

    private static void apply(Map<ModelKey, BranchState.Row> rows, Change change) {
        ModelKey modelKey = ModelKey.of(change.key());
        Optional<BranchState.Row> row =
                switch (change) {
                    case Change.OfNode(var _, var _, var _, var after, var _) ->
                            after.map(node ->
                                    new BranchState.Row(
                                            Snapshots.given(node.properties()), node.version()));
                    case Change.OfEdge(var _, var _, var _, var after) ->
                            after.map(edge ->
                                    new BranchState.Row(
                                            Snapshots.given(edge.properties()), edge.version()));
                };
        boolean there = rows.containsKey(modelKey);
        boolean right =
                switch (change.kind()) {
                    case INSERTED -> !there && row.isPresent();
                    case UPDATED -> there && row.isPresent();
                    case DELETED -> there && row.isEmpty();
                };
        InvariantViolation.unless(
                right, "the feed says %s of what was %s", change, rows.get(modelKey));
        row.ifPresentOrElse(after -> rows.put(modelKey, after), () -> rows.remove(modelKey));
    }
}
