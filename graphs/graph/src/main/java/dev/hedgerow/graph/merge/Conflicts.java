package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeConflict.Side;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.load.tables.JoinedRow;
import dev.hedgerow.graph.migration.DroppedWrites;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The conflicts of one merge: their resolutions, their number, and one page of those without a
 * resolution, ordered by id.
 */
final class Conflicts {
    private static final int CONFLICT_BYTES = 600;

    private final boolean isOfBranches;
    private final SideNames names;
    private final RowMapper rowMapper;
    private final Map<String, Resolution> resolutions;
    private final @Nullable Resolution otherwise;
    private final Violations violations;
    private final TreeMap<String, ConflictRow> conflicts = new TreeMap<>();
    private final MergePreview.Page listing;
    private final Set<String> used = new HashSet<>();
    private BiConsumer<String, Supplier<ConflictRow>> onConflict = (_, _) -> {};
    private @Nullable String last;
    private long total;
    private boolean discardsWrites;

    Conflicts(
            RowMapper rowMapper,
            MergeRequest request,
            Violations violations,
            MergePreview.Page listing) {
        this.isOfBranches = request.source() == MergeRequest.Source.BRANCH;
        this.names = SideNames.of(request);
        this.rowMapper = rowMapper;
        this.resolutions = request.resolutions();
        this.otherwise = request.otherwise().orElse(null);
        this.violations = violations;
        this.listing = listing;
    }

    /**
     * A conflict with its row.
     *
     * @param property its number, or {@link RowVersions#WHOLE_ROW}
     * @param ours the key of our version, which need not be that of the base
     * @param theirs the same for their version
     */
    record ConflictRow(
            MergeConflict conflict, RowVersions row, int property, Ref ours, Ref theirs) {
        ConflictRow(MergeConflict conflict, RowVersions row, int property) {
            this(conflict, row, property, row.ref(), row.ref());
        }

        /** A to-one conflict also holds its own copy of the source node. */
        long bytes() {
            Optional<OpenRow> source =
                    conflict.row().filter(_ -> conflict.kind() == MergeConflict.Kind.TO_ONE);
            return row.bytes()
                    + source.map(node -> Sizes.of(node.properties().values())).orElse(0L);
        }

        /** Its approximate heap. The conflict can hold a second copy of the row's values. */
        long heapBytes() {
            return CONFLICT_BYTES
                    + bytes()
                    + HeapSize.of(
                            Arrays.asList(
                                    row.base(),
                                    row.ours(),
                                    row.theirs(),
                                    conflict.id(),
                                    conflict.problem()));
        }
    }

    /** Passes the conflicts of all pages to a listener, with their ids. */
    void onConflict(BiConsumer<String, Supplier<ConflictRow>> listener) {
        onConflict = listener;
    }

    /** Whether a branch is merged, and not a single commit. */
    boolean isOfBranches() {
        return isOfBranches;
    }

    /** The listed conflicts, ordered by id. */
    List<ConflictRow> listed() {
        return List.copyOf(conflicts.values());
    }

    /** The number of all conflicts, including those that are not listed. */
    long total() {
        return total;
    }

    /** Whether a resolution has discarded a write to a dropped part. */
    boolean discardsWrites() {
        return discardsWrites;
    }

    String digest(RowVersions row, int property) {
        return ConflictDigest.of(rowMapper.of(row.ref()), row, property);
    }

    /**
     * Records a conflict. The same one can be found several times in a row.
     *
     * @param choice null if it has no resolution
     */
    void add(String id, Resolution.@Nullable Choice choice, Supplier<ConflictRow> conflict) {
        if ((choice != null && !listing.listsResolved())
                || id.equals(last)
                || conflicts.containsKey(id)) {
            return;
        }
        last = id;
        total++;
        onConflict.accept(id, conflict);
        boolean isListed =
                listing.conflicts() > 0
                        && listing.after().filter(after -> id.compareTo(after) <= 0).isEmpty()
                        && (conflicts.size() < listing.conflicts()
                                || id.compareTo(conflicts.lastKey()) < 0);
        if (isListed) {
            ConflictRow listed = conflict.get();
            Sizes.charge(listed.bytes());
            conflicts.put(id, listed);
            if (conflicts.size() > listing.conflicts()) {
                Sizes.refund(conflicts.pollLastEntry().getValue().bytes());
            }
        }
    }

    /**
     * The choice for a conflict; null if there is none for its present values.
     *
     * @param digest of the three values
     */
    Resolution.@Nullable Choice choice(String id, Supplier<String> digest) {
        return choice(id, digest, () -> false);
    }

    /** The same for a conflict that can have a sum. */
    Resolution.@Nullable Choice choice(String id, Supplier<String> digest, BooleanSupplier hasSum) {
        Resolution otherwise =
                this.otherwise instanceof Resolution.Sum && !hasSum.getAsBoolean()
                        ? null
                        : this.otherwise;
        if (isResolved(id)) {
            used.add(id);
        }
        Resolution resolution = resolutions.getOrDefault(id, otherwise);
        if (resolution instanceof Resolution.Decision(String seen, Resolution.Choice choice, _)) {
            if (seen.equals(digest.get())) {
                return choice;
            }
            resolution = otherwise;
        }
        return resolution instanceof Resolution.Choice choice ? choice : null;
    }

    /** Fails with INVALID_REQUEST if a resolution names no conflict. */
    void requireResolutionsUsed() {
        for (String id : resolutions.keySet()) {
            if (!used.contains(id)) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "Unknown conflict %s: preview the merge to list its conflicts"
                                .formatted(id));
            }
        }
    }

    /** Whether the request names this conflict. */
    boolean isResolved(String id) {
        return resolutions.containsKey(id);
    }

    /** The id of the conflict of a property. */
    String idOf(RowVersions row, String property) {
        return rowMapper.key(row.ref()) + "." + property;
    }

    /** The id under which the request resolves it. {@code :Label.property} stands for many. */
    String resolvedId(RowVersions row, String property) {
        Stream<String> labels =
                Stream.of(row.ours(), row.theirs())
                        .filter(side -> side != null && rowMapper.of(row.ref()).isOpen())
                        .flatMap(side -> OpenRow.of(side).labels().stream());
        String id = idOf(row, property);
        return Stream.concat(Stream.of(id), labels.map(label -> ":" + label + "." + property))
                .filter(this::isResolved)
                .findFirst()
                .orElse(id);
    }

    /** A write to a dropped part is a conflict that only the side of the drop can win. */
    void dropped(DroppedWrites.Write write, boolean byOurs) {
        int number = write.property().map(Property::number).orElse(RowVersions.WHOLE_ROW);
        Map<Integer, Object> other = write.property().isEmpty() ? null : Map.of();
        var row =
                new RowVersions(
                        write.ref(),
                        write.base(),
                        byOurs ? write.values() : other,
                        byOurs ? other : write.values());
        EntityKey key = write.rows().key(write.ref());
        String id = key + write.property().map(property -> "." + property.name()).orElse("");
        String digest = ConflictDigest.of(write.rows().of(write.ref()), row, number);
        String problem = key + ": " + describe(write, byOurs);
        Function<@Nullable Map<Integer, Object>, Side> side =
                values -> {
                    Map<Integer, Object> shown = RowConverter.shown(JoinedRow.settled(values));
                    return Side.of(
                            shown == null || write.property().isEmpty()
                                    ? write.rows().entity(write.ref(), shown)
                                    : shown.get(number));
                };
        Resolution.Choice choice = choice(id, () -> digest);
        discardsWrites |= choice != null;
        add(
                id,
                choice,
                () ->
                        new ConflictRow(
                                new MergeConflict(
                                        id,
                                        MergeConflict.Kind.DROPPED_AND_CHANGED,
                                        key,
                                        write.property().map(Property::name),
                                        side.apply(row.base()),
                                        side.apply(row.ours()),
                                        side.apply(row.theirs()),
                                        digest,
                                        problem,
                                        Optional.empty(),
                                        List.of(),
                                        List.of(
                                                byOurs
                                                        ? MergeConflict.Choice.THEIRS
                                                        : MergeConflict.Choice.OURS)),
                                row,
                                number));
        if (choice != null
                && !(byOurs
                        ? choice instanceof Resolution.Theirs
                        : choice instanceof Resolution.Ours)) {
            violations.add(
                    id,
                    "this write does not fit the merged schema",
                    "choose %s to discard it, and write it again afterwards: its type or property was dropped, or the key has changed"
                            .formatted(byOurs ? "theirs" : "ours"));
        }
    }

    private String describe(DroppedWrites.Write write, boolean byOurs) {
        String writer = byOurs ? names.ours() : names.theirs();
        String other = byOurs ? names.theirs() : names.ours();
        return write.property()
                .map(each -> "%s was set %s and dropped %s".formatted(each.name(), writer, other))
                .orElseGet(() ->
                        "it was changed %s, and its type was dropped or got a new key %s"
                                .formatted(writer, other));
    }

    /** The entity for people. The key of an open graph's entity tells them nothing. */
    String caption(RowVersions row) {
        return open(row).map(OpenRow::caption).orElseGet(() -> rowMapper.key(row.ref()).toString());
    }

    /** An open graph's entity as ours has it, or else theirs. */
    Optional<OpenRow> open(RowVersions row) {
        return Optional.ofNullable(row.ours() == null ? row.theirs() : row.ours())
                .filter(_ -> rowMapper.of(row.ref()).isOpen())
                .map(OpenRow::of);
    }

    /**
     * Takes two nodes with the same unique values as a conflict, if each has them from another
     * side.
     */
    BiPredicate<Ref, Ref> duplicates(Function<Ref, RowVersions> read) {
        return (one, other) ->
                one instanceof Ref.NodeRef
                        && rowMapper.of(one).isOpen()
                        && (duplicate(read.apply(one), read.apply(other))
                                || duplicate(read.apply(other), read.apply(one)));
    }

    private boolean duplicate(RowVersions our, RowVersions their) {
        TypeRowCodec codec = rowMapper.of(our.ref());
        Optional<Tuple> values =
                codec.uniques().stream()
                        .flatMap(rule ->
                                codec
                                        .unique(rule, our.ref(), our.ours())
                                        .filter(taken ->
                                                codec.unique(rule, their.ref(), their.theirs())
                                                        .equals(Optional.of(taken)))
                                        .stream())
                        .findFirst();
        var row = new RowVersions(their.ref(), null, our.ours(), their.theirs());
        EntityKey key = rowMapper.key(their.ref());
        String id = key + "=" + rowMapper.key(our.ref());
        values.ifPresent(taken ->
                add(
                        id,
                        null,
                        () ->
                                new ConflictRow(
                                        new MergeConflict(
                                                id,
                                                MergeConflict.Kind.DUPLICATE,
                                                key,
                                                Optional.empty(),
                                                Side.of(null),
                                                Side.of(rowMapper.entity(our.ref(), our.ours())),
                                                Side.of(
                                                        rowMapper.entity(
                                                                their.ref(), their.theirs())),
                                                digest(row, RowVersions.WHOLE_ROW),
                                                "%s: each branch has its own node with the %s; unify them"
                                                        .formatted(
                                                                caption(row),
                                                                codec.describe(taken)),
                                                open(row),
                                                List.of(),
                                                List.of()),
                                        row,
                                        RowVersions.WHOLE_ROW,
                                        our.ref(),
                                        their.ref())));
        return values.isPresent();
    }
}
