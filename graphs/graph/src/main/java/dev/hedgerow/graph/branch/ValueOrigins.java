package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.write.KeyParser;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Reader.Entry;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commits that set values. A row has the commit that wrote it, so its earlier versions
 * are read one by one until the value differs. A merge is followed into the merged branch.
 *
 * <p>It keeps some states open, because the rows of a request often have the same commits.
 */
public final class ValueOrigins implements AutoCloseable {
    /** The maximum number of versions of a row that are read for one value. */
    private static final int VERSIONS_MAX = 200;

    /** The maximum number of commits that are searched for one deletion. */
    private static final int SEARCHED_MAX = 1_000;

    private static final int OPEN_MAX = 64;

    private final GraphContext graphContext;
    private final Map<State, BranchSnapshot> open = new LinkedHashMap<>(16, 0.75f, true);

    public ValueOrigins(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    /** A branch at a timestamp. */
    public record State(BranchRecord branch, CommitTimestamp at) {
        private State before(CommitTimestamp commit) {
            return new State(branch, new CommitTimestamp(commit.value() - 1));
        }
    }

    /** A part of a row: one property, or all values. The row is null if it does not exist. */
    @FunctionalInterface
    public interface Part extends Function<@Nullable Map<Integer, Object>, @Nullable Object> {}

    /**
     * A version of a row.
     *
     * @param values null for a row that does not exist
     * @param writer see {@link History#lastChange}; empty for a row that does not exist and has no
     *     tombstone
     */
    private record Version(
            @Nullable Map<Integer, Object> values, Optional<CommitTimestamp> writer) {}

    /** See {@code Graph.origins}. */
    public static Map<EntityKey.NodeKey, Commit> ofNodes(
            GraphContext context, ViewAddress address, List<EntityKey.NodeKey> nodes, Part part) {
        var found = new HashMap<EntityKey.NodeKey, Commit>();
        try (var now = context.store().snapshot();
                var origins = new ValueOrigins(context)) {
            ResolvedView view = ResolvedView.resolve(now, context, address);
            var state = new State(view.branch(), view.at());
            var keys = new KeyParser(context.rows(view.branch().schemaVersion()));
            for (EntityKey.NodeKey node : nodes) {
                Ref ref = keys.ref(node);
                if (origins.has(state, ref, row -> part.apply(row) != null, true)) {
                    origins.of(state, ref, part).ifPresent(commit -> found.put(node, commit));
                }
            }
        }
        return found;
    }

    /** The commit that set the value which a part of a row has in a state. */
    public Optional<Commit> of(State state, Ref ref, Part part) {
        Optional<Commit> origin = Optional.empty();
        for (Optional<Setter> next = setter(state, ref, part);
                next.isPresent();
                next = next.get().merged().flatMap(from -> setter(from, ref, part))) {
            origin = Optional.of(next.get().commit());
        }
        return origin;
    }

    /** Whether the part of the row has the value in the state. */
    public boolean has(State state, Ref ref, Part part, @Nullable Object value) {
        return read(state, ref)
                .filter(version -> Objects.equals(part.apply(version.values()), value))
                .isPresent();
    }

    /**
     * The commit that set a value in the lineage of a state.
     *
     * @param merged the state from which that commit has merged the value
     */
    private record Setter(Commit commit, Optional<State> merged) {}

    private Optional<Setter> setter(State state, Ref ref, Part part) {
        State at = state;
        Optional<Version> version = read(at, ref);
        for (int i = 0; i < VERSIONS_MAX && version.isPresent(); i++) {
            State present = at;
            Optional<CommitTimestamp> writer =
                    version.get().writer().or(() -> deletion(present, ref));
            if (writer.isEmpty()) {
                return Optional.empty();
            }
            Object value = part.apply(version.get().values());
            at = state.before(writer.get());
            version = read(at, ref);
            if (version.isEmpty() || !Objects.equals(part.apply(version.get().values()), value)) {
                Commit commit = commit(state, writer.get());
                return Optional.of(
                        new Setter(
                                commit,
                                merged(at, commit).filter(from -> has(from, ref, part, value))));
            }
        }
        return Optional.empty();
    }

    /** The state that a commit has merged. */
    private Optional<State> merged(State before, Commit merge) {
        if (merge.mergeParent().isEmpty()) {
            return Optional.empty();
        }
        CommitTimestamp parent = merge.mergeParent().get();
        try {
            var then = snapshot(before).layers().top().reader();
            return Optional.of(
                    new State(ResolvedView.branchOf(then, graphContext.id(), parent), parent));
        } catch (HedgerowException e) {
            if (e.failure() == Failure.HISTORY_GONE || e.failure() == Failure.COMMIT_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Commit commit(State state, CommitTimestamp id) {
        return History.log(snapshot(state), Optional.of(id.next()), 1).getFirst();
    }

    /** Empty if the store no longer keeps the state. */
    private Optional<Version> read(State state, Ref ref) {
        try {
            BranchSnapshot then = snapshot(state);
            RowMapper rows = graphContext.rows(then.branch().schemaVersion());
            if (rows.schema().find(ref.type()).isEmpty()) {
                return Optional.of(new Version(null, Optional.empty()));
            }
            Entry entry = then.layers().topmost(space -> space.row(ref)).orElse(null);
            if (entry == null) {
                return Optional.of(new Version(null, Optional.empty()));
            }
            CommitTimestamp written = TypeRowCodec.version(entry);
            return Optional.of(
                    Layer.isRow(entry)
                            ? new Version(
                                    rows.values(ref, entry.value()),
                                    Optional.of(
                                            History.lastChange(graphContext, then, ref, written)
                                                    .id()))
                            : new Version(null, Optional.of(written)));
        } catch (HedgerowException e) {
            if (e.failure() == Failure.HISTORY_GONE) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * The newest commit that deleted a row, which has no tombstone on a branch without ancestors.
     */
    private Optional<CommitTimestamp> deletion(State state, Ref ref) {
        BranchSnapshot then = snapshot(state);
        RowMapper rows = graphContext.rows(then.branch().schemaVersion());
        if (rows.schema().find(ref.type()).isEmpty()) {
            return Optional.empty();
        }
        EntityType type = rows.of(ref).type();
        List<Commit> log = History.log(then, Optional.empty(), SEARCHED_MAX);
        for (Commit commit : log) {
            // a commit from before an edge type got more ends counts it by its declared name
            if (commit.counts().of(type.name()).deleted() > 0
                    || commit.counts().of(type.declaredName()).deleted() > 0) {
                Optional<Version> before = read(state.before(commit.id()), ref);
                if (before.isEmpty()) {
                    return Optional.empty();
                }
                if (before.get().values() != null) {
                    return Optional.of(commit.id());
                }
            }
        }
        return Optional.empty();
    }

    private BranchSnapshot snapshot(State state) {
        BranchSnapshot known = open.get(state);
        if (known != null) {
            return known;
        }
        var opened = BranchSnapshot.open(graphContext, state.branch(), state.at());
        open.put(state, opened);
        if (open.size() > OPEN_MAX) {
            var eldest = open.entrySet().iterator();
            eldest.next().getValue().close();
            eldest.remove();
        }
        return opened;
    }

    @Override
    public void close() {
        open.values().forEach(BranchSnapshot::close);
        open.clear();
    }
}
