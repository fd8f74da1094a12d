package dev.hedgerow.simulation.graph;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The semantics of writes and merges in their simplest form: on whole states, without indexes. */
final class ReferenceSemantics {
    private ReferenceSemantics() {}

    /** The effect of a request on a state. */
    sealed interface Result {
        /** The values after the request; unchanged if it had no effect. */
        record Done(Map<ModelKey, Map<String, Object>> values) implements Result {}

        record Rejected(String why) implements Result {}

        record Conflict(String why) implements Result {}

        record UpToDate() implements Result {}
    }

    static Result write(BranchState branchState, CommitTimestamp head, Command.Write write) {
        if (write.loaded()
                && write.lines().stream().map(Command.RowChange::id).distinct().count()
                        < write.lines().size()) {
            return new Result.Rejected("a load has two rows about one thing");
        }
        if (write.ifHead().filter(requested -> !requested.equals(head)).isPresent()) {
            return new Result.Conflict("the head is " + head);
        }
        var values = branchState.copy();
        String violation = "";
        for (Command.RowChange rowChange : write.loaded() ? ofLoad(write.lines()) : write.lines()) {
            if (rowChange.ifVersion().isPresent()
                    && !rowChange
                            .ifVersion()
                            .equals(
                                    branchState
                                            .row(rowChange.id())
                                            .map(BranchState.Row::version))) {
                return new Result.Conflict(rowChange.id() + " has another version");
            }
            violation = violation.isEmpty() ? apply(values, rowChange) : violation;
        }
        return violation.isEmpty() ? checked(values) : new Result.Rejected(violation);
    }

    /** Applies a load: rows without an operation are merged, and deletions come first. */
    private static List<Command.RowChange> ofLoad(List<Command.RowChange> lines) {
        return lines.stream()
                .map(rowChange ->
                        rowChange.op() == RowOperation.DEFAULT
                                ? new Command.RowChange(
                                        RowOperation.MERGE,
                                        rowChange.id(),
                                        rowChange.values(),
                                        rowChange.ifVersion())
                                : rowChange)
                .sorted(
                        Comparator.comparingInt(rowChange ->
                                rowChange.op() != RowOperation.DELETE
                                        ? 2
                                        : rowChange.id().isEdge() ? 0 : 1))
                .toList();
    }

    private static Result checked(Map<ModelKey, Map<String, Object>> values) {
        return BranchState.EMPTY
                .with(values, CommitTimestamp.ZERO)
                .broken()
                .<Result>map(Result.Rejected::new)
                .orElseGet(() -> new Result.Done(values));
    }

    private static String apply(
            Map<ModelKey, Map<String, Object>> values, Command.RowChange rowChange) {
        ModelKey modelKey = rowChange.id();
        boolean there = values.containsKey(modelKey);
        if (there && rowChange.op() == RowOperation.INSERT) {
            return modelKey + " exists already";
        }
        if (!there
                && (rowChange.op() == RowOperation.UPDATE
                        || rowChange.op() == RowOperation.DELETE)) {
            return "there is no " + modelKey;
        }
        if (rowChange.op() == RowOperation.DELETE) {
            values.keySet().removeIf(other -> other.equals(modelKey) || other.touches(modelKey));
            return "";
        }
        boolean whole =
                rowChange.op() == RowOperation.INSERT || rowChange.op() == RowOperation.UPSERT;
        var after = new TreeMap<String, Object>(whole || !there ? Map.of() : values.get(modelKey));
        if (!modelKey.isEdge()) {
            after.put("name", modelKey.names().getFirst());
        }
        rowChange
                .values()
                .forEach((name, value) -> {
                    if (value == null) {
                        after.remove(name);
                    } else {
                        after.put(name, value);
                    }
                });
        values.put(modelKey, after);
        return "";
    }

    /**
     * The three states of a merge.
     *
     * @param changed the entities that their side has changed
     * @param winner whether their side wins conflicts
     */
    record Sides(
            BranchState base,
            BranchState ours,
            BranchState theirs,
            Set<ModelKey> changed,
            Optional<Boolean> winner) {}

    static Result merge(Sides sides) {
        var values = sides.ours().copy();
        Set<ModelKey> disputed = disputedMemberships(sides);
        if (!disputed.isEmpty() && sides.winner().isEmpty()) {
            return new Result.Conflict(disputed + " are rival memberships");
        }
        disputed.forEach(edge ->
                put(
                        values,
                        edge,
                        (sides.winner().orElseThrow() ? sides.theirs() : sides.ours())
                                .values(edge)));
        for (ModelKey modelKey : sides.changed()) {
            if (disputed.contains(modelKey)) {
                continue;
            }
            var merged = merge(sides, modelKey);
            if (merged.conflict && sides.winner().isEmpty()) {
                return new Result.Conflict(modelKey + " was changed on both sides");
            }
            put(values, modelKey, merged.values);
        }
        var conflict = nodesGone(sides, values).or(() -> edgesLost(sides, values));
        keepEdges(sides, sides.ours(), sides.theirs(), values);
        keepEdges(sides, sides.theirs(), sides.ours(), values);
        return conflict.<Result>map(Result.Conflict::new).orElseGet(() -> checked(values));
    }

    /** The memberships of the people whose team both sides have changed differently. */
    private static Set<ModelKey> disputedMemberships(Sides sides) {
        var disputed = new TreeSet<ModelKey>();
        for (ModelKey person : sides.ours().rows().keySet()) {
            var base = membership(sides.base(), person);
            var ours = membership(sides.ours(), person);
            var theirs = membership(sides.theirs(), person);
            var edges = new TreeSet<ModelKey>();
            List.of(base, ours, theirs).forEach(each -> edges.addAll(each.keySet()));
            if (sides.theirs().values(person) != null
                    && !ours.equals(base)
                    && !theirs.equals(base)
                    && !ours.keySet().equals(theirs.keySet())
                    && edges.size() > 1) {
                disputed.addAll(edges);
            }
        }
        return disputed;
    }

    private static Map<ModelKey, Map<String, Object>> membership(
            BranchState state, ModelKey person) {
        var found = state.copy();
        found.keySet()
                .removeIf(edge ->
                        !edge.type().equals(TestSchema.MEMBER) || !edge.source().equals(person));
        return found;
    }

    /** An edge that was deleted with a node comes back if the merge keeps both of its ends. */
    private static void keepEdges(
            Sides sides,
            BranchState kept,
            BranchState deleted,
            Map<ModelKey, Map<String, Object>> values) {
        kept.rows()
                .forEach((edge, row) -> {
                    if (edge.isEdge()
                            && row.values().equals(sides.base().values(edge))
                            && (deleted.values(edge.source()) == null
                                    || deleted.values(edge.target()) == null)
                            && (!edge.type().equals(TestSchema.MEMBER)
                                    || membership(deleted, edge.source()).isEmpty())
                            && values.containsKey(edge.source())
                            && values.containsKey(edge.target())) {
                        values.put(edge, row.values());
                    }
                });
    }

    private record Merged(@Nullable Map<String, Object> values, boolean conflict) {}

    private static Merged merge(Sides sides, ModelKey modelKey) {
        var base = sides.base().values(modelKey);
        var ours = sides.ours().values(modelKey);
        var theirs = sides.theirs().values(modelKey);
        if (Objects.equals(theirs, base) || Objects.equals(theirs, ours)) {
            return new Merged(ours, false);
        }
        if (Objects.equals(ours, base)) {
            return new Merged(theirs, false);
        }
        boolean theirsWins = sides.winner().orElse(false);
        if (ours == null || theirs == null) {
            return new Merged(theirsWins ? theirs : ours, true);
        }
        Set<String> names = new TreeSet<>(ours.keySet());
        names.addAll(theirs.keySet());
        var values = new TreeMap<String, Object>(ours);
        boolean conflict = false;
        for (String name : names) {
            Object before = base == null ? null : base.get(name);
            Object our = ours.get(name);
            Object their = theirs.get(name);
            boolean both =
                    !Objects.equals(our, their)
                            && !Objects.equals(before, our)
                            && !Objects.equals(before, their);
            conflict |= both;
            boolean takeTheirs = both ? theirsWins : Objects.equals(before, our);
            Object value = takeTheirs ? their : our;
            if (value == null) {
                values.remove(name);
            } else {
                values.put(name, value);
            }
        }
        return new Merged(values, conflict);
    }

    private static void put(
            Map<ModelKey, Map<String, Object>> values,
            ModelKey modelKey,
            @Nullable Map<String, Object> to) {
        if (to == null) {
            values.remove(modelKey);
        } else {
            values.put(modelKey, to);
        }
    }

    /** Conflicts of deleted nodes to which the other side added an edge. */
    private static Optional<String> nodesGone(
            Sides sides, Map<ModelKey, Map<String, Object>> values) {
        for (var entry : sides.ours().rows().entrySet()) {
            ModelKey node = entry.getKey();
            boolean deleted = !node.isEdge() && !values.containsKey(node);
            if (deleted && values.keySet().stream().anyMatch(modelKey -> modelKey.touches(node))) {
                if (sides.winner().isEmpty()) {
                    return Optional.of(node + " goes, and has an edge");
                } else if (sides.winner().get()) {
                    values.keySet().removeIf(modelKey -> modelKey.touches(node));
                } else {
                    values.put(node, entry.getValue().values());
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Conflicts of added edges whose source or target the other side deleted. A kept one brings it
     * back.
     */
    private static Optional<String> edgesLost(
            Sides sides, Map<ModelKey, Map<String, Object>> values) {
        var returning = new TreeSet<ModelKey>();
        for (ModelKey edge : new TreeSet<>(values.keySet())) {
            boolean lost =
                    edge.isEdge()
                            && !sides.ours().rows().containsKey(edge)
                            && !(values.containsKey(edge.source())
                                    && values.containsKey(edge.target()));
            if (lost && sides.winner().isEmpty()) {
                return Optional.of(edge + " comes, and an end is not there");
            }
            if (lost && !sides.winner().get()) {
                values.remove(edge);
            } else if (lost) {
                returning.addAll(List.of(edge.source(), edge.target()));
            }
        }
        returning.removeIf(values::containsKey);
        returning.forEach(node ->
                put(
                        values,
                        node,
                        sides.theirs().values(node) == null
                                ? sides.base().values(node)
                                : sides.theirs().values(node)));
        return Optional.empty();
    }
}
