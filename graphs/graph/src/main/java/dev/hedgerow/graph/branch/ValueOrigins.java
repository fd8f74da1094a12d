package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.ValueOrigin;
import dev.hedgerow.graph.Commit.ValueOrigin.Field;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.branch.RowFields.Part;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.KeyParser;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Blame: finds the commits that set values (docs/internals/graphs.md). A row has the commit that
 * wrote it, so its earlier versions are read one by one until the value differs. As in {@code git
 * blame}, a commit passes a value on to its first parent if that has it, and otherwise to the state
 * that it merged or restored. A search that reaches a limit or the retention names no commit.
 *
 * <p>It keeps some states open, because the rows of a request often have the same commits.
 */
public final class ValueOrigins implements AutoCloseable {
    /** The maximum number of versions of a row that are read in one search. */
    private static final int VERSIONS_MAX = 1_000;

    /** The maximum number of commits that are searched for one deletion. */
    private static final int SEARCHED_MAX = 1_000;

    private static final int OPEN_MAX = 64;

    private final GraphContext graphContext;
    private final Map<State, BranchSnapshot> open = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * The commits in results. One commit, with its message and resolvers, can be in all of them.
     */
    private final Map<CommitTimestamp, Commit> shared = new HashMap<>();

    private final MemoryReservation memory = new MemoryReservation();

    /**
     * A search compares versions of a row, so it pays for copies of the widest that it has read.
     */
    private long widestRowBytes;

    public ValueOrigins(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    /** A branch at a timestamp. */
    public record State(BranchRecord branch, CommitTimestamp at) {
        private State before(CommitTimestamp commit) {
            return new State(branch, new CommitTimestamp(commit.value() - 1));
        }
    }

    /**
     * A version of a row.
     *
     * @param values null for a row that does not exist
     * @param writer see {@link History#lastChange}; empty for a row that does not exist and has no
     *     tombstone
     * @param isOfSchema whether that commit has changed only the schema, and not the stored row
     */
    private record Version(
            @Nullable Map<Integer, Object> values,
            Optional<EntityType> type,
            Optional<CommitTimestamp> writer,
            boolean isOfSchema) {
        static Version absent(Optional<CommitTimestamp> writer) {
            return new Version(null, Optional.empty(), writer, false);
        }

        /** See {@link RowFields#comparable}. */
        Version comparable(Optional<EntityType> other) {
            if (values == null) {
                return this;
            }
            EntityType own = type.orElseThrow();
            return new Version(
                    RowFields.comparable(own, values, other.orElse(own)), type, writer, isOfSchema);
        }
    }

    /** See {@code Graph.origins}. */
    public static Map<EntityKey.NodeKey, ValueOrigin> ofNodes(
            GraphContext context, ViewAddress address, List<EntityKey.NodeKey> nodes, Part part) {
        var found = new HashMap<EntityKey.NodeKey, ValueOrigin>();
        try (var origins = new ValueOrigins(context)) {
            State state = origins.resolve(address);
            var keys = new KeyParser(context.rows(state.branch().schemaVersion()));
            for (EntityKey.NodeKey node : nodes) {
                Ref ref = keys.ref(node);
                origins.read(state, ref)
                        .filter(row -> part.apply(row.values()) != null)
                        .ifPresent(row ->
                                found.putAll(
                                        origins.search(
                                                state, ref, row.type(), Map.of(node, part))));
            }
        }
        return found;
    }

    /** See {@code Graph.blame}. */
    public Map<Field, ValueOrigin> blame(ViewAddress address, EntityKey entity) {
        State state = resolve(address);
        RowMapper rows = graphContext.rows(snapshot(state).branch().schemaVersion());
        Ref ref = new KeyParser(rows).ref(entity);
        Map<Integer, Object> row = read(state, ref).map(Version::values).orElse(null);
        EntityType type = rows.of(ref).type();
        return search(state, ref, Optional.of(type), RowFields.differing(type, null, row));
    }

    /** The origins of the fields that a commit has changed. */
    Map<Field, ValueOrigin> blame(Commit.Revision revision) {
        Commit commit = revision.commit();
        Change change = revision.change();
        EntityType type = RowFields.type(change);
        Map<Field, Part> fields = RowFields.differing(change);
        RowMapper rows = graphContext.rows(commit.schemaVersion());
        boolean isOwn = revision.complete() && source(commit).isEmpty();
        // A merge can delete a row and rename its type at once.
        if (!isOwn
                && rows.schema()
                        .find(type.number())
                        .filter(now -> now.name().equals(type.name()))
                        .isPresent()) {
            return search(
                    resolve(new ViewAddress.AtCommit(commit.id())),
                    new KeyParser(rows).ref(change.key()),
                    Optional.of(type),
                    fields);
        }
        var origin =
                new ValueOrigin(
                        Optional.of(commit).filter(_ -> isOwn),
                        Optional.empty(),
                        Optional.empty(),
                        commit.id());
        var origins = new LinkedHashMap<Field, ValueOrigin>();
        fields.keySet().forEach(field -> origins.put(field, origin));
        return origins;
    }

    private State resolve(ViewAddress address) {
        try (var now = graphContext.store().snapshot()) {
            ResolvedView view = ResolvedView.resolve(now, graphContext, address);
            return new State(view.branch(), view.at());
        }
    }

    /** The {@link ValueOrigin#commit} of the value that a part of a row has in a state. */
    public Optional<Commit> of(State state, Ref ref, Part part) {
        Optional<EntityType> type = read(state, ref).flatMap(Version::type);
        return search(state, ref, type, Map.of(part, part)).values().iterator().next().commit();
    }

    /** Whether the part of the row has the value in the state. */
    public boolean has(State state, Ref ref, Part part, @Nullable Object value) {
        return read(state, ref)
                .filter(version -> Objects.equals(part.apply(version.values()), value))
                .isPresent();
    }

    /**
     * Parts whose values the search has traced to a state.
     *
     * @param path the merge and the review that it has passed, without a commit
     */
    private record Suspect<K>(State state, List<K> parts, ValueOrigin path) {}

    /**
     * Traces all parts together, so that the number of reads does not depend on theirs.
     *
     * @param type whose numbers the parts read; empty for that of each version
     */
    private <K> Map<K, ValueOrigin> search(
            State start, Ref ref, Optional<EntityType> type, Map<K, Part> parts) {
        var found = new LinkedHashMap<K, ValueOrigin>();
        var unknown =
                new ValueOrigin(Optional.empty(), Optional.empty(), Optional.empty(), start.at());
        parts.keySet().forEach(key -> found.put(key, unknown));
        var suspects = new ArrayDeque<Suspect<K>>();
        suspects.add(new Suspect<>(start, List.copyOf(parts.keySet()), unknown));
        for (int i = 0; i < VERSIONS_MAX && !suspects.isEmpty(); i++) {
            ResourceAccount.current().checkpoint();
            examine(suspects.remove(), ref, type, parts, found).stream()
                    .filter(next -> !next.parts().isEmpty())
                    .forEach(suspects::add);
        }
        return found;
    }

    /**
     * Records what the last writer of a row tells about each part, and returns what its parents had
     * already.
     */
    private <K> List<Suspect<K>> examine(
            Suspect<K> suspect,
            Ref ref,
            Optional<EntityType> type,
            Map<K, Part> parts,
            Map<K, ValueOrigin> found) {
        State state = suspect.state();
        Function<State, Optional<Version>> reader =
                each -> read(each, ref).map(row -> row.comparable(type));
        Optional<Version> version = reader.apply(state);
        Optional<CommitTimestamp> writer =
                version.flatMap(row -> row.writer().or(() -> deletion(state, ref)));
        if (writer.isEmpty()) {
            return List.of();
        }
        Map<Integer, Object> row = version.orElseThrow().values();
        Commit commit = commit(state, writer.get());
        State parent = state.before(commit.id());
        Optional<Version> before =
                reader.apply(parent)
                        .or(() ->
                                absentBefore(commit)
                                        .filter(_ -> !version.orElseThrow().isOfSchema()));
        Optional<State> source = merged(parent, commit);
        Optional<Version> copied = source.flatMap(reader);
        ValueOrigin path = suspect.path();
        var past = new ValueOrigin(Optional.empty(), path.merge(), path.review(), commit.id());
        var through =
                new ValueOrigin(
                        Optional.empty(),
                        path.merge().or(() -> commit.mergeParent().map(_ -> commit.id())),
                        path.review().or(commit.provenance()::review),
                        commit.id());
        var inParent = new ArrayList<K>();
        var inSource = new ArrayList<K>();
        for (K key : suspect.parts()) {
            Part part = Objects.requireNonNull(parts.get(key));
            Predicate<Version> hasValue =
                    other -> Objects.equals(part.apply(other.values()), part.apply(row));
            if (before.stream().allMatch(hasValue)) {
                inParent.add(key);
                found.put(key, past);
            } else if (copied.filter(hasValue).isPresent()) {
                inSource.add(key);
                found.put(key, through);
            } else {
                Commit setter = shared.computeIfAbsent(commit.id(), _ -> charged(commit));
                Optional<Commit> own =
                        source(commit).isEmpty()
                                ? Optional.of(setter)
                                : copied.flatMap(_ -> resolved(setter, ref, part, row));
                found.put(
                        key, new ValueOrigin(own, through.merge(), through.review(), commit.id()));
            }
        }
        return Stream.concat(
                        Stream.of(new Suspect<>(parent, inParent, past)),
                        source.map(each -> new Suspect<>(each, inSource, through)).stream())
                .toList();
    }

    private Commit charged(Commit commit) {
        Map<String, String> resolvers = commit.provenance().resolvers();
        memory.accept(HeapSize.of(List.of(commit.message(), resolvers, resolvers.keySet())));
        return commit;
    }

    /**
     * The log outlasts the retention, and proves that a row was new if its commit only inserted
     * rows.
     */
    private static Optional<Version> absentBefore(Commit commit) {
        boolean onlyInserts =
                commit.counts().total() > 0
                        && commit.counts().byType().values().stream()
                                .allMatch(each -> each.total() == each.inserted());
        return onlyInserts ? Optional.of(Version.absent(Optional.empty())) : Optional.empty();
    }

    /**
     * The merge with the resolver of a part as its actor; empty if a policy or conversion computed
     * the value.
     */
    private Optional<Commit> resolved(
            Commit merge, Ref ref, Part part, @Nullable Map<Integer, Object> row) {
        RowMapper rows = graphContext.rows(merge.schemaVersion());
        String entity = rows.key(ref).toString();
        String property = part.property().map(name -> "." + name).orElse("");
        var conflicts = new ArrayList<>(List.of(entity + property, entity));
        if (row != null && rows.of(ref).isOpen()) {
            OpenRow.of(row).labels().forEach(label -> conflicts.add(":" + label + property));
        }
        return conflicts.stream()
                .flatMap(id -> Stream.ofNullable(merge.provenance().resolvers().get(id)))
                .findFirst()
                .map(actor ->
                        new Commit(
                                merge.id(),
                                merge.branch(),
                                merge.mergeParent(),
                                actor,
                                merge.message(),
                                merge.counts(),
                                merge.schemaVersion(),
                                merge.provenance().withAuthor(Optional.of(actor))));
    }

    private static Optional<CommitTimestamp> source(Commit commit) {
        return commit.mergeParent().or(commit.provenance()::restored);
    }

    /** The state that a commit has merged or restored, if the store keeps it. */
    private Optional<State> merged(State before, Commit merge) {
        if (source(merge).isEmpty()) {
            return Optional.empty();
        }
        CommitTimestamp parent = source(merge).orElseThrow();
        try {
            var then = snapshot(before).layers().top().reader();
            BranchRecord branch = ResolvedView.branchOf(then, graphContext.id(), parent);

            return Optional.of(new State(branch, parent));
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
                return Optional.of(Version.absent(Optional.empty()));
            }
            Entry entry = then.layers().topmost(space -> space.row(ref)).orElse(null);
            if (entry == null) {
                return Optional.of(Version.absent(Optional.empty()));
            }
            CommitTimestamp written = TypeRowCodec.version(entry);
            if (!Layer.isRow(entry)) {
                return Optional.of(Version.absent(Optional.of(written)));
            }
            CommitTimestamp writer = History.lastChange(graphContext, then, ref, written).id();
            Map<Integer, Object> values = rows.values(ref, entry.value());
            long growth = Sizes.of(values) - widestRowBytes;
            if (growth > 0) {
                Sizes.charge(growth);
                widestRowBytes += growth;
            }
            return Optional.of(
                    new Version(
                            values,
                            Optional.of(rows.of(ref).type()),
                            Optional.of(writer),
                            writer.isAfter(written)));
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
            // a commit from before a relationship type got more ends counts it by its declared name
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
        memory.close();
        Sizes.refund(widestRowBytes);
    }
}
