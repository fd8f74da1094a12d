package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.Lineage;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SchemaVersions;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The path from any commit of a graph to a view: back to their common ancestor, then forwards. Only
 * rows that the log entries on this path list can differ. Their values are read from the view, so
 * the other commit can be older than the retention.
 *
 * <p>A schema change rewrites no rows. A type or property that only the view has is therefore
 * empty, or has its filler, in all rows that the path does not list. The exception is one that some
 * version of the schema has dropped: its stored values are only hidden, so the whole type is read.
 */
public final class CommitPath {
    /** The number of a property that stands for the type itself. */
    private static final int TYPE = 0;

    private final GraphContext context;
    private final BranchSnapshot view;
    private final Lineage from;
    private final Lineage to;

    /**
     * @param to the lineage of the view
     */
    public CommitPath(GraphContext context, Lineage from, BranchSnapshot view, Lineage to) {
        this.context = context;
        this.view = view;
        this.from = from;
        this.to = to;
    }

    /** The lineage of a commit that a branch contains. */
    public static Lineage lineage(BranchRecord branch, CommitTimestamp commit, int schemaVersion) {
        var segments = new ArrayList<Lineage.Segment>();
        for (BranchRecord.Ancestor each : branch.lineage(commit)) {
            if (each.upTo().equals(commit)) {
                // the branches above only inherit the commit
                segments.clear();
            }
            segments.add(new Lineage.Segment(each.branch(), each.name(), each.upTo()));
        }
        return new Lineage(schemaVersion, segments);
    }

    /** See {@code Graph.lineage}. */
    public static Lineage lineage(GraphContext context, CommitTimestamp commit) {
        try (var now = context.store().snapshot()) {
            BranchRecord branch = ResolvedView.branchOf(now, context.id(), commit);
            Entry entry =
                    now.get(new BranchKeys(context.id(), branch.number()).commit(commit))
                            .orElseThrow();
            return lineage(
                    branch, commit, CommitCodec.decode(branch.name(), entry).schemaVersion());
        }
    }

    /** Receives log entries, and returns whether to continue. */
    @FunctionalInterface
    private interface Visitor {
        boolean visit(Reader reader, BranchKeys space, Entry entry);
    }

    /** Returns false if the visitor stopped, or if the log of the first commit was deleted. */
    private boolean walk(Visitor visitor) {
        CommitTimestamp common = from.commonUntil(to);
        if (from.commit().isAfter(common)) {
            try (var now = context.store().snapshot()) {
                boolean exists =
                        BranchRecord.find(now, context.id(), from.tip().name())
                                .filter(branch -> branch.number() == from.tip().branch())
                                .isPresent();
                if (!exists || !walk(now, from, common, visitor)) {
                    return false;
                }
            }
        }
        return walk(reader(), to, common, visitor);
    }

    private Reader reader() {
        return view.layers().layers().getFirst().reader();
    }

    private boolean walk(Reader reader, Lineage side, CommitTimestamp after, Visitor visitor) {
        for (Lineage.Segment segment : side.segments().reversed()) {
            if (segment.upTo().isAfter(after)) {
                var space = new BranchKeys(context.id(), segment.branch());
                KeyRange log =
                        space.log()
                                .after(space.commit(after))
                                .before(space.commit(segment.upTo().next()));
                for (Entry entry : reader.stream(log)) {
                    if (!visitor.visit(reader, space, entry)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /**
     * See {@code GraphView.distanceFrom}.
     *
     * @param count the number of rows of a type in the view
     */
    public Optional<Commit.Distance> distance(long max, ToLongFunction<EntityType> count) {
        long[] commits = {0};
        long[] rows = {uncertainTypes().stream().mapToLong(count).sum()};
        boolean complete =
                rows[0] <= max
                        && walk((_, _, entry) -> {
                            rows[0] += CommitCodec.decode("", entry).counts().total();
                            return ++commits[0] + rows[0] <= max;
                        });
        return complete ? Optional.of(new Commit.Distance(commits[0], rows[0])) : Optional.empty();
    }

    /** See {@code GraphView.changesFrom}. */
    public Optional<List<Change>> changes() {
        RowMapper mapper = context.rows(to.schemaVersion());
        Map<Ref, Change> changes = new LinkedHashMap<>();
        for (EntityType type : uncertainTypes()) {
            for (Entry entry : view.layers().scan(space -> space.rows(type))) {
                Ref ref = GraphKeys.ref(type, entry.key());
                changes.put(ref, change(mapper, ref, Optional.of(entry)));
            }
        }
        boolean complete =
                walk((reader, space, entry) ->
                        CommitCodec.changed(
                                reader,
                                space,
                                entry,
                                key -> {
                                    if (mapper.schema().find(key.ref().type()).isPresent()) {
                                        changes.computeIfAbsent(
                                                key.ref(),
                                                ref ->
                                                        change(
                                                                mapper,
                                                                ref,
                                                                view.layers()
                                                                        .get(each ->
                                                                                each.row(ref))));
                                    }
                                    return true;
                                }));
        return complete ? Optional.of(List.copyOf(changes.values())) : Optional.empty();
    }

    private static Change change(RowMapper mapper, Ref ref, Optional<Entry> row) {
        return row.isEmpty()
                ? mapper.change(Change.Kind.DELETED, ref, null, null)
                : mapper.change(
                        Change.Kind.UPDATED, ref, null, mapper.values(ref, row.get().value()));
    }

    /** A type, or one of its properties. */
    private record Part(int type, int property) {}

    /** The types in which rows that the path does not list can differ too. */
    private List<EntityType> uncertainTypes() {
        if (from.schemaVersion() == to.schemaVersion()) {
            return List.of();
        }
        Schema before = context.rows(from.schemaVersion()).schema();
        Set<Part> reappearing = parts(to.schemaVersion());
        reappearing.removeAll(parts(from.schemaVersion()));
        if (!reappearing.isEmpty()) {
            reappearing.retainAll(droppedParts());
        }
        return types(to.schemaVersion()).stream()
                .filter(type ->
                        reappearing.stream().anyMatch(part -> part.type() == type.number())
                                || before.find(type.number())
                                        .filter(old -> !hasSameFillers(old, type))
                                        .isPresent())
                .toList();
    }

    private static boolean hasSameFillers(EntityType one, EntityType other) {
        for (Property property : one.properties()) {
            Optional<Property> twin = other.shape().find(property.number());
            if (twin.isPresent() && !twin.get().filler().equals(property.filler())) {
                return false;
            }
        }
        return true;
    }

    /** What any version of the schema lacks, although a version that it was made from has it. */
    private Set<Part> droppedParts() {
        var dropped = new HashSet<Part>();
        try (var now = context.store().snapshot()) {
            for (int version = SchemaVersions.newest(now, context.id()); version > 1; version--) {
                Set<Part> kept = parts(version);
                for (int parent : SchemaVersions.parents(now, context.id(), version)) {
                    parts(parent).stream()
                            .filter(part -> !kept.contains(part))
                            .forEach(dropped::add);
                }
            }
        }
        return dropped;
    }

    private Set<Part> parts(int version) {
        var parts = new HashSet<Part>();
        for (EntityType type : types(version)) {
            parts.add(new Part(type.number(), TYPE));
            type.properties().forEach(each -> parts.add(new Part(type.number(), each.number())));
        }
        return parts;
    }

    private List<EntityType> types(int version) {
        Schema schema = context.rows(version).schema();
        var types = new ArrayList<EntityType>(schema.nodes());
        types.addAll(schema.edges());
        return types;
    }
}
