package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.GraphHistory;
import dev.hedgerow.cypher.GraphHistory.Ends;
import dev.hedgerow.cypher.GraphHistory.Rows;
import dev.hedgerow.cypher.GraphHistory.State;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.kernel.ResourceAccount;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedures that read the {@link GraphHistory}, and the signatures of those that change
 * branches.
 */
final class VersionProcedures {
    private static final String CHANGE =
            "change: STRING, kind: STRING, elementId: STRING, labels: LIST, before: MAP, after: MAP, changed: LIST, addedLabels: LIST, removedLabels: LIST, startId: STRING, endId: STRING, entity: ANY";
    private static final String COMMIT =
            "commit: STRING, time: DATETIME, actor: STRING, message: STRING";
    private static final List<String> COMMIT_KEYS = List.of("commit", "time", "actor", "message");

    private VersionProcedures() {}

    /** The value of a column, which is computed only if the query yields it. */
    private interface Cell extends Supplier<@Nullable Object> {}

    static List<Procedure> all() {
        return List.of(
                Procedure.reading(
                        "hedgerow.changes() YIELD " + CHANGE,
                        "The changes that a check judges, or that the branch has made since its merge base. See [Versions in Cypher](../how-to/versions/versions-in-cypher.md).",
                        call ->
                                stream(
                                        call,
                                        (history, account) -> history.changes(account),
                                        each -> change(call, each, true))),
                Procedure.reading(
                        "hedgerow.diff(from: ANY, to?: ANY) YIELD " + CHANGE,
                        "The changes between two branches, tags, commits or times. `to` is by default the version of the query.",
                        VersionProcedures::diff),
                Procedure.reading(
                        "hedgerow.history(entity: ANY) YIELD "
                                + COMMIT
                                + ", "
                                + CHANGE
                                + ", merged: LIST, mergedTruncated: BOOLEAN, author: STRING, blame: MAP",
                        "The changes of a node, a relationship or an element id, newest first. For a merge, `merged` has up to 20 commits that made the change, each with what it has `changed`, and `mergedTruncated` says whether there are more. `blame` has the `author`, `commit` and `review` of each changed property, and `author` is who wrote all of the change.",
                        VersionProcedures::history),
                Procedure.reading(
                        "hedgerow.log() YIELD " + COMMIT,
                        "The commits up to the version of the query, newest first.",
                        call ->
                                stream(
                                        call,
                                        GraphHistory::log,
                                        each -> cells(commit(each).toArray()))),
                Procedure.reading(
                        "hedgerow.branches() YIELD name: STRING, head: STRING, parent: STRING, protected: BOOLEAN",
                        "The branches of the graph.",
                        call ->
                                stream(
                                        call,
                                        GraphHistory::branches,
                                        each ->
                                                cells(
                                                        each.name(),
                                                        each.head(),
                                                        each.parent().orElse(null),
                                                        each.isProtected()))),
                Procedure.reading(
                        "hedgerow.reviews() YIELD id: STRING, state: STRING, from: STRING, into: STRING, title: STRING, author: STRING, commit: STRING, reviewer: STRING, answer: STRING",
                        "The reviews of the graph, newest first. `answer` says why one needs changes or was closed.",
                        VersionProcedures::reviews),
                command(
                        "hedgerow.branch.create(name: STRING, options?: MAP) YIELD name: STRING, head: STRING, created: BOOLEAN",
                        "Creates a branch. Options: `from`, `ttl`, `deleteOnMerge`."),
                command(
                        "hedgerow.tag.create(name: STRING, options?: MAP) YIELD name: STRING, commit: STRING, created: BOOLEAN",
                        "Creates a tag. Option: `at`."),
                command(
                        "hedgerow.merge(from: STRING, options?: MAP) YIELD outcome: STRING, commit: STRING, review: STRING, conflicts: LIST",
                        "Merges a branch, or opens a review if the caller may not. Options: `into`, `message`, `reason`, `ifFrom`, `dryRun`."),
                command(
                        "hedgerow.revert(commit: STRING, options?: MAP) YIELD outcome: STRING, commit: STRING, conflicts: LIST",
                        "Undoes one commit of the session's branch. Option: `reason`."));
    }

    private static Procedure command(String signature, String description) {
        return Procedure.of(
                signature,
                description,
                Procedure.Mode.DBMS,
                _ -> {
                    throw new IllegalStateException("a command has no plan: " + signature);
                });
    }

    private static void diff(Call call) {
        Object from = view(call, 0);
        Optional<Object> to = call.value(1) == null ? Optional.empty() : Optional.of(view(call, 1));
        stream(
                call,
                (history, account) -> history.diff(from, to, account),
                each -> change(call, each, true));
    }

    private static Object view(Call call, int index) {
        return call.value(index) instanceof ZonedDateTime time
                ? time.toInstant()
                : call.get(String.class, index);
    }

    private static void history(Call call) {
        Object entity = call.value(0);
        if (entity == null) {
            return;
        }

        String id =
                switch (entity) {
                    case NodeValue node when !node.isVirtual() -> node.id();
                    case RelationshipValue relationship when !relationship.isVirtual() ->
                            relationship.id();
                    default -> call.get(String.class, 0);
                };
        Optional<Ends> ends =
                Optional.ofNullable(entity instanceof NodeValue ? null : call.findRelationship(id))
                        .map(each -> new Ends(each.type(), each.source().id(), each.target().id()));
        stream(
                call,
                (history, account) -> history.history(id, ends, account),
                each -> {
                    var row = new ArrayList<>(cells(commit(each.commit()).toArray()));
                    row.addAll(change(call, each.change(), each.isComplete()));
                    row.add(() -> each.merged().stream().map(merged -> map(call, merged)).toList());
                    row.add(each::isMergedTruncated);
                    row.add(() -> each.author().orElse(null));
                    row.add(() -> blame(call, each));
                    return row;
                });
    }

    private static MapValue blame(Call call, GraphHistory.Revision revision) {
        var blame = new MapValue();
        revision.blame()
                .forEach((property, origin) -> {
                    var map = new MapValue();
                    map.put("author", origin.author().orElse(null), call.budget());
                    map.put("commit", origin.commit().orElse(null), call.budget());
                    map.put("review", origin.review().orElse(null), call.budget());
                    blame.put(property, map, call.budget());
                });
        return blame;
    }

    private static void reviews(Call call) {
        stream(
                call,
                (_, _) ->
                        Rows.<Dbms.Review>paged(last ->
                                call.offCpu(() -> call.dbms().reviews(last.map(Dbms.Review::id)))),
                each ->
                        cells(
                                each.id(),
                                each.state(),
                                each.from(),
                                each.into(),
                                each.title(),
                                each.author(),
                                each.commit().orElse(null),
                                each.reviewer().orElse(null),
                                each.answer().orElse(null)));
    }

    private static List<Object> commit(GraphHistory.Commit commit) {
        return List.of(
                commit.id(),
                commit.time().atZone(ZoneOffset.UTC),
                commit.actor(),
                commit.message());
    }

    private static MapValue map(Call call, GraphHistory.Revision merged) {
        var map = new MapValue();
        Iterator<Object> values = commit(merged.commit()).iterator();
        COMMIT_KEYS.forEach(key -> map.put(key, values.next(), call.budget()));
        map.put("changed", merged.isComplete() ? merged.change().changed() : null, call.budget());
        return map;
    }

    private static List<Cell> cells(@Nullable Object... values) {
        var cells = new ArrayList<Cell>();
        for (Object value : values) {
            cells.add(() -> value);
        }
        return cells;
    }

    /**
     * @param isComplete false if an earlier state exists, but is unknown
     */
    private static List<Cell> change(Call call, GraphHistory.Change change, boolean isComplete) {

        State before = change.before().orElse(State.NONE);
        State after = change.after().orElse(State.NONE);
        boolean isNode = change.ends().isEmpty();
        return List.of(
                () ->
                        change.after().isEmpty()
                                ? "deleted"
                                : change.before().isEmpty() && isComplete ? "created" : "updated",
                () -> isNode ? "node" : "relationship",
                change::id,
                () -> union(before.labels(), after.labels()).toList(),
                () -> change.before().map(State::properties).orElse(null),
                () -> change.after().map(State::properties).orElse(null),
                () -> isComplete ? change.changed() : null,
                () -> isComplete ? without(after.labels(), before.labels()) : null,
                () -> isComplete ? without(before.labels(), after.labels()) : null,
                () -> change.ends().map(Ends::start).orElse(null),
                () -> change.ends().map(Ends::end).orElse(null),
                () -> isNode ? call.findNode(change.id()) : call.findRelationship(change.id()));
    }

    private static Stream<String> union(Set<String> some, Set<String> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().sorted();
    }

    private static List<String> without(Set<String> some, Set<String> others) {
        return some.stream().filter(each -> !others.contains(each)).sorted().toList();
    }

    private static <T> void stream(
            Call call,
            BiFunction<GraphHistory, ResourceAccount, Rows<T>> open,
            Function<T, List<Cell>> columns) {
        call.dbms().checkReadsHistory(call.procedure().name().equals("hedgerow.changes"));
        Rows<T> rows =
                open.apply(
                        call.execution().context().statement().history(),
                        call.budget().forStorage());
        call.stream(
                new Call.Cursor() {
                    private @Nullable T ahead;
                    private boolean hasEnded;

                    @Override
                    public boolean hasNext() {
                        if (ahead == null && !hasEnded) {
                            call.budget().step();
                            ahead = rows.next();
                            if (ahead == null) {
                                close();
                            }
                        }
                        return ahead != null;
                    }

                    @Override
                    public List<@Nullable Object> next() {
                        List<Cell> cells =
                                columns.apply(Objects.requireNonNull(hasNext() ? ahead : null));
                        ahead = null;
                        return new LazyRow(call, cells);
                    }

                    @Override
                    public void close() {
                        if (!hasEnded) {
                            hasEnded = true;
                            rows.close();
                        }
                    }
                });
    }

    private static final class LazyRow extends AbstractList<@Nullable Object> {
        private final Call call;
        private final List<Cell> cells;

        LazyRow(Call call, List<Cell> cells) {
            this.call = call;
            this.cells = cells;
        }

        @Override
        public @Nullable Object get(int column) {
            Object value = cells.get(column).get();
            call.reserve(ValueSizes.of(value));
            return value;
        }

        @Override
        public int size() {
            return cells.size();
        }
    }
}
