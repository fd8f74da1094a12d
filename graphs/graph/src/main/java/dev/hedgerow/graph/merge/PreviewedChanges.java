package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.baseline.DatasetChanges;
import dev.hedgerow.graph.branch.ChangePage;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.migration.MergeSchemas;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.MigrationRecords;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.SameValue;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.DescribedStep;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCodec;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts and lists the changes of a preview.
 *
 * <p>The rows that a merge writes are not its whole effect. A new schema can also change what
 * queries read from rows that stay as they are stored: by a default, a rename or a drop. So the
 * {@linkplain MergePreview.Page#isVisible visible} changes compare each row of such a type under
 * the schema before the merge with the same row under the schema after it. A converted value that
 * is {@linkplain SameValue the same} is no change.
 *
 * <p>Their digest is SHA-256 over the sorted hashes of the rows, because small and large merges
 * find the rows in different orders. The hash of a row covers only the parts that differ, and the
 * {@linkplain MergePreview.Page#naming names} of its nodes. A commit on the target branch therefore
 * changes the digest only if it changes the effect, or whom a reader takes it to be about. The ends
 * of relationships are sorted too, so that each is read once. A reader sees all of a {@linkplain
 * Change#isJoined joined} node, so its hash covers the whole row.
 */
final class PreviewedChanges implements ChangePage.Sink, AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int FILLER_BYTES = 100;
    private static final byte[] NOTHING = {};

    private final boolean isVisible;
    private final boolean listsRecreated;
    private final MergeSides sides;
    private final BranchOverlay ours;
    private final RowMapper before;
    private final RowMapper after;
    private final ChangePage page;
    private final DatasetChanges datasets;
    private final Map<Long, Dataset.Consequence> migrations = new TreeMap<>();
    private long chosenJoins;
    private final Counts.Tally tally = new Counts.Tally();
    private final Counts.Tally recreated = new Counts.Tally();

    /** By number, the types of the target branch whose stored rows read differently afterwards. */
    private final Map<Integer, EntityType> redefined = new TreeMap<>();

    /** The hashes of the long fillers of these types. */
    private final IdentityHashMap<Object, Object> fillers = new IdentityHashMap<>();

    private final ExternalSorter written;
    private final ExternalSorter hashes;
    private final ExternalSorter ends;
    private final Optional<Function<Node, String>> naming;
    private final MessageDigest sha = IdempotencyRecord.newDigest();

    PreviewedChanges(
            GraphContext context, MergeSides sides, MergePreview.Page listing, ChangePage page) {
        MergeSchemas schemas = sides.schemas();
        isVisible = listing.isVisible();
        listsRecreated = listing.listsRecreated();
        this.sides = sides;
        ours = sides.ours();
        before = context.rows(schemas.target().version());
        after = schemas.rows();
        this.page = page;
        datasets = new DatasetChanges(context, ours, sides.theirs(), after);
        if (isVisible) {
            context.history()
                    .redefined(before.schema(), after.schema())
                    .forEach(type -> redefined.put(type.number(), type));
        }
        Stream.of(before, after)
                .flatMap(rows ->
                        redefined.keySet().stream()
                                .flatMap(type -> rows.schema().find(type).stream()))
                .flatMap(type -> type.properties().stream())
                .flatMap(property -> property.filler().stream())
                .forEach(filler -> {
                    byte[] bytes = RowCodec.encodeByName(Map.of("", filler)).encode();
                    if (bytes.length > FILLER_BYTES) {
                        fillers.put(filler, sha.digest(bytes));
                    }
                });
        written = new ExternalSorter(context.loads().folder(), BUFFER_BYTES);
        hashes = new ExternalSorter(context.loads().folder(), BUFFER_BYTES);
        ends = new ExternalSorter(context.loads().folder(), BUFFER_BYTES);
        naming = listing.naming();
    }

    /** Whether {@link #finish} reads rows that no commit has changed. */
    boolean readsWholeTypes() {
        return !redefined.isEmpty();
    }

    /** Adds a row that the merge writes. */
    @Override
    public void add(Ref ref, Change.Kind kind, Schema schema, Supplier<Change> stored) {
        if (ref.isHidden()) {
            addHidden((Ref.NodeRef) ref, stored);
        } else if (!isVisible) {
            tally.add(after.typeName(ref), kind);
            page.add(ref, kind, schema, stored);
        } else if (redefined.containsKey(ref.type())) {
            written.add(key(ref), NOTHING);
            compare(
                    ref,
                    ours.get(space -> space.row(ref))
                            .map(row -> before.values(ref, row.value()))
                            .orElse(null),
                    stored.get().newValues().orElse(null));
        } else {
            Change change = stored.get();
            // the target can still store rows of a type that it has dropped
            compare(
                    ref,
                    change.oldValues().filter(_ -> has(before, ref)).orElse(null),
                    change.newValues().orElse(null));
        }
    }

    private List<Dataset.Consequence> joins() {
        String sentence =
                "The branch has resolved %d id %s by joining different entities. Later merges take them for one, and report no collision."
                        .formatted(chosenJoins, chosenJoins == 1 ? "collision" : "collisions");
        return chosenJoins == 0
                ? List.of()
                : List.of(
                        new Dataset.Consequence(
                                sentence,
                                Dataset.Consequence.Weight.WARNING,
                                Dataset.Consequence.Subject.RESOLUTION));
    }

    private void addHidden(Ref.NodeRef ref, Supplier<Change> stored) {
        if (!isVisible) {
            return;
        }
        ResourceAccount.current().checkpoint();
        Change change = stored.get();
        boolean isMigration = ref.type() == Schema.MIGRATION.number();
        if (isMigration) {
            String file =
                    MigrationRecords.decode(
                                    ref, change.newValues().or(change::oldValues).orElseThrow())
                            .file();
            String sentence =
                    change.newValues().isPresent()
                            ? "Migration %s counts as applied, so 'apply' skips it, and rejects different content with the same number."
                            : "Migration %s no longer counts as applied, so 'apply' runs it again.";
            migrations.put(
                    ref.key().number(0),
                    new Dataset.Consequence(
                            sentence.formatted(file),
                            Dataset.Consequence.Weight.WARNING,
                            Dataset.Consequence.Subject.MIGRATION));
        }
        if (isMigration
                || datasets.add(
                        ref,
                        change,
                        row ->
                                new DatasetChanges.Visible(
                                        sides.base(row),
                                        sides.read(ours, row),
                                        sides.read(sides.theirs(), row)))) {
            Tuple row =
                    Tuple.of(
                            ref.type(),
                            ref.key(),
                            encoded(parts(after, ref, change.newValues().orElse(null))));
            hashes.add(sha.digest(row.encode()), NOTHING);
        }
    }

    /**
     * Adds a node that is joined into the target's without changing it. It is listed if it gains a
     * label or property that way, because the source's relationships then attach to more than their
     * author saw.
     */
    void addAbsorbed(RowVersions row) {
        Ref ref = row.ref();
        if (!isVisible || !has(before, ref) || Schema.isSystem(after.typeName(ref))) {
            return;
        }
        Map<String, Object> result = parts(after, ref, row.ours());
        if (parts(after, ref, row.theirs()).keySet().containsAll(result.keySet())
                && labels(ref, row.theirs()).containsAll(labels(ref, row.ours()))) {
            return;
        }
        Map<Integer, Object> old =
                before.values(ref, ours.get(space -> space.row(ref)).orElseThrow().value());
        // Otherwise the schema changes the row, and compare lists it.
        Map<String, Object> stored = parts(before, ref, old);
        if (stored.keySet().equals(result.keySet())
                && stored.keySet().stream()
                        .allMatch(name -> SameValue.test(stored.get(name), result.get(name)))) {
            list(ref, joined(ref, old, row.ours()), new TreeMap<>(), result);
        }
    }

    private List<String> labels(Ref ref, @Nullable Map<Integer, Object> row) {
        return row != null && after.of(ref).isOpen() ? OpenRow.of(row).labels() : List.of();
    }

    private Change joined(
            Ref ref, @Nullable Map<Integer, Object> old, @Nullable Map<Integer, Object> now) {
        var node = (Change.OfNode) Change.between(before.entity(ref, old), after.entity(ref, now));
        return new Change.OfNode(node.kind(), node.key(), node.before(), node.after(), true);
    }

    /** One read of the base rules out an ordinary update. */
    private boolean isJoin(Ref ref, Map<Integer, Object> old) {
        Map<Integer, Object> base = sides.base(ref);
        boolean isInherited =
                base != null
                        && (!after.of(ref).isOpen()
                                || Objects.equals(
                                        base.get(OpenRow.IDENTITY), old.get(OpenRow.IDENTITY)));
        return !isInherited && sides.versions(ref).isCreatedTwice();
    }

    private static boolean has(RowMapper rows, Ref ref) {
        return rows.schema().find(ref.type()).isPresent();
    }

    /**
     * The preview, after all rows that the merge writes were added.
     *
     * @param from the merged commit
     */
    MergePreview preview(
            CommitTimestamp from, MergeOutcome.Conflicts conflicts, List<Violation> violations) {
        List<DescribedStep> steps = DescribedStep.between(before.schema(), after.schema());
        String digest = isVisible ? finish(steps) : "";
        return new MergePreview(
                from,
                ours.head(),
                after.schema(),
                steps,
                Stream.of(datasets.consequences(), migrations.values(), joins())
                        .flatMap(Collection::stream)
                        .toList(),
                tally.counts(),
                recreated.counts(),
                page.changes(),
                page.next(),
                conflicts.conflicts(),
                conflicts.total(),
                violations,
                digest);
    }

    /** Adds the rows that only the schema changes, and returns the digest. */
    private String finish(List<DescribedStep> steps) {
        var isWritten = new PeekingCursor(written.sorted());
        for (EntityType type : redefined.values()) {
            for (Entry row : ours.scan(space -> space.rows(type))) {
                Ref ref = GraphKeys.ref(type, row.key());
                if (!isWritten.has(key(ref))) {
                    compare(
                            ref,
                            before.values(ref, row.value()),
                            has(after, ref) ? after.values(ref, row.value()) : null);
                }
            }
        }
        nameEnds();
        hashes.sorted().forEachRemaining(row -> sha.update(row.key()));
        sha.update(Tuple.ofAll(steps.stream().map(DescribedStep::text).toList()).encode());
        datasets.consequences().forEach(each -> sha.update(Tuple.of(each.sentence()).encode()));
        return HexFormat.of().formatHex(sha.digest());
    }

    /** An end that the target lacks is a new row, whose hash covers all of its values. */
    private void nameEnds() {
        byte[] last = NOTHING;
        for (var sorted = ends.sorted(); sorted.hasNext(); ) {
            byte[] next = sorted.next().key();
            if (!Arrays.equals(last, next)) {
                Tuple end = Tuple.decode(next);
                var ref = new Ref.NodeRef((int) end.number(0), end.tuple(1));
                ours.get(space -> space.row(ref))
                        .ifPresent(row ->
                                name(ref, before.entity(ref, before.values(ref, row.value()))));
            }
            last = next;
        }
    }

    private void addEnd(NodeType type, Tuple key) {
        if (before.schema().find(type.number()).isPresent()) {
            ends.add(Tuple.of(type.number(), key).encode(), NOTHING);
        }
    }

    private void name(Ref ref, @Nullable Object entity) {
        if (entity instanceof Node node) {
            Tuple name = Tuple.of(ref.type(), ref.tuple(), naming.orElseThrow().apply(node));
            hashes.add(sha.digest(name.encode()), NOTHING);
        }
    }

    /** Orders rows as the scans of {@link #finish} find them. */
    private static byte[] key(Ref ref) {
        return Tuple.of(ref.type(), SortKeys.of(ref)).encode();
    }

    private void compare(
            Ref ref, @Nullable Map<Integer, Object> old, @Nullable Map<Integer, Object> now) {
        ResourceAccount.current().checkpoint();
        Map<String, Object> removed = parts(before, ref, old);
        Map<String, Object> added = parts(after, ref, now);
        removed.entrySet()
                .removeIf(part ->
                        SameValue.test(part.getValue(), added.get(part.getKey()))
                                && added.remove(part.getKey()) != null);
        if (removed.isEmpty() && added.isEmpty()) {
            return;
        }
        if (ref instanceof Ref.NodeRef && old != null && now != null && isJoin(ref, old)) {
            list(ref, joined(ref, old, now), removed, parts(after, ref, now));
        } else {
            list(
                    ref,
                    Change.between(before.entity(ref, old), after.entity(ref, now)),
                    removed,
                    added);
        }
    }

    private void list(
            Ref ref, Change change, Map<String, Object> removed, Map<String, Object> added) {
        Schema schema = (change.kind() == Change.Kind.DELETED ? before : after).schema();
        tally.add(change.key().type(), change.kind());
        boolean isRecreated = change.isRecreated();
        if (isRecreated) {
            recreated.add(change.key().type(), change.kind());
        }
        if (isRecreated == listsRecreated) {
            page.add(ref, change.kind(), schema, () -> change);
        } else {
            page.visit(ref, () -> change);
        }
        boolean isRetired = change.key().type().equals(OpenRow.RETIRED);
        // The review of a collision shows it as a conflict, but not one that its branch has
        // resolved.
        if (isRetired
                && ref instanceof Ref.NodeRef id
                && Incarnations.isChosen(id)
                && sides.theirs().has(ref)) {
            chosenJoins++;
            hashes.add(sha.digest(ref.tuple().encode()), NOTHING);
        }
        if (!isRetired) {
            Tuple row =
                    Tuple.of(
                            ref.type(),
                            change.key().type(),
                            ref.tuple(),
                            encoded(removed),
                            encoded(added));
            hashes.add(sha.digest(row.encode()), NOTHING);
            if (naming.isPresent() && ref instanceof Ref.EdgeRef edge) {
                EdgeType type = schema.edge(ref.type());
                addEnd(type.from(), edge.from());
                addEnd(type.to(), edge.to());
            } else if (naming.isPresent()
                    && change instanceof Change.OfNode node
                    && node.kind() == Change.Kind.UPDATED) {
                name(ref, node.before().orElseThrow());
                name(ref, node.after().orElseThrow());
            }
        }
    }

    /** A filler can be long and is the same object in all rows, so it is hashed once. */
    private Tuple encoded(Map<String, Object> parts) {
        parts.replaceAll((_, value) -> fillers.getOrDefault(value, value));
        return RowCodec.encodeByName(parts);
    }

    /** What a query reads of a row, by name: its type and each property. Empty without a row. */
    private static Map<String, Object> parts(
            RowMapper rows, Ref ref, @Nullable Map<Integer, Object> values) {
        var parts = new TreeMap<String, Object>();
        if (values == null) {
            return parts;
        }
        EntityType type = rows.of(ref).type();
        parts.put("", type.declaredName());
        for (Property property : type.properties()) {
            switch (values.get(property.number())) {
                case null -> {}
                case OpenValues.ByName open ->
                        open.forEach((name, value) ->
                                parts.put("." + name, OpenValues.ByName.of(Map.of(name, value))));
                case Object value -> parts.put(":" + property.name(), value);
            }
        }
        return parts;
    }

    @Override
    public void close() {
        try (written;
                ends;
                datasets) {
            hashes.close();
        }
    }
}
