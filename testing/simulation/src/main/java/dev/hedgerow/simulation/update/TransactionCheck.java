package dev.hedgerow.simulation.update;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.update.TransactionClient.End;
import dev.hedgerow.simulation.update.TransactionClient.Run;
import dev.hedgerow.simulation.update.TransactionClient.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Compares transactions with the model. Each statement, also of one that was aborted, saw exactly
 * one commit plus the changes of its own transaction. Each commit changes only rows that no other
 * commit has changed since, and a serializable transaction has the same results at the place of its
 * commit.
 */
final class TransactionCheck {
    private final Graph graph;
    private final List<Run> runs;

    /** The content of the graph after each commit. */
    private final NavigableMap<CommitTimestamp, Set<String>> states = new TreeMap<>();

    /** The rows that a transaction has replaced, and those that it has written. */
    private record Changes(Set<String> removed, Set<String> added) {
        Set<String> onto(Set<String> state, Run run) {
            InvariantViolation.unless(
                    state.containsAll(removed),
                    "%s has replaced %s, but another commit made %s: %s",
                    run.author,
                    removed,
                    state,
                    run.steps);
            var result = new ArrayList<>(state);
            result.removeAll(removed);
            result.addAll(added);
            return new TreeSet<>(CounterModel.of(result).content());
        }

        static Changes between(Set<String> before, Collection<String> after) {
            var removed = new TreeSet<>(before);
            after.forEach(removed::remove);
            var added = new TreeSet<>(after);
            added.removeAll(before);
            return new Changes(removed, added);
        }
    }

    TransactionCheck(Graph graph, List<Run> runs) {
        this.graph = graph;
        this.runs = runs;
    }

    void run() {
        Map<String, Run> open = new LinkedHashMap<>();
        runs.forEach(run -> open.put(run.author, run));
        states.put(CommitTimestamp.ZERO, Set.of());
        new TreeMap<>(UpdateCheck.log(graph))
                .forEach((commit, author) -> {
                    Run run = open.remove(author);
                    InvariantViolation.unless(
                            run != null && run.end != End.ABORTED,
                            "%s of %s must not exist",
                            commit,
                            author);
                    committed(Objects.requireNonNull(run), commit);
                });
        for (Run run : open.values()) {
            Changes changes = replay(run, Step::snapshot);
            InvariantViolation.unless(
                    run.end != End.COMMITTED
                            || (changes.added().isEmpty() && changes.removed().isEmpty()),
                    "%s is acknowledged, and has no commit",
                    run.author);
        }
        Set<String> stored = new TreeSet<>(UpdateCheck.stored(graph));
        InvariantViolation.unless(
                stored.equals(states.lastEntry().getValue()),
                "the graph has %s, and the model %s",
                stored,
                states.lastEntry());
    }

    private void committed(Run run, CommitTimestamp commit) {
        InvariantViolation.unless(
                run.end == End.UNKNOWN || run.commit.equals(Optional.of(commit)),
                "%s got %s, and has %s",
                run.author,
                run.commit,
                commit);
        Changes changes = replay(run, Step::snapshot);
        if (run.isSerializable) {
            Changes serial = replay(run, _ -> commit);
            InvariantViolation.unless(
                    serial.equals(changes),
                    "%s wrote %s, and alone it writes %s",
                    run.author,
                    changes,
                    serial);
        }
        states.put(commit, changes.onto(states.lastEntry().getValue(), run));
    }

    private Changes replay(Run run, Function<Step, CommitTimestamp> snapshot) {
        var changes = new Changes(Set.of(), Set.of());
        for (Step step : run.steps) {
            Set<String> committed =
                    Objects.requireNonNull(states.floorEntry(snapshot.apply(step))).getValue();
            Set<String> seen = changes.onto(committed, run);
            CounterModel model = CounterModel.of(seen);
            boolean isRight =
                    step.statement()
                            .map(statement -> model.apply(statement).equals(step.result()))
                            .orElseGet(() ->
                                    seen.size() == step.result().size()
                                            && step.result().containsAll(seen));
            InvariantViolation.unless(isRight, "%s of %s is wrong on %s", step, run.author, seen);
            changes = Changes.between(committed, model.content());
        }
        return changes;
    }
}
