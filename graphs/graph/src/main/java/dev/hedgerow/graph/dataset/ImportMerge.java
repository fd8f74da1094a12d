package dev.hedgerow.graph.dataset;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.ImportRequest.Identity;
import dev.hedgerow.graph.ImportRequest.Kind;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeConflict.Mention;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.baseline.PlannedRows;
import dev.hedgerow.graph.baseline.RowDecisions;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SortedRecords;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.graph.commit.TargetType;
import dev.hedgerow.graph.merge.ImportConflicts;
import dev.hedgerow.graph.merge.ToOneRelationships.Version;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.ErasedNodes;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The three-way merge of an import: one pass over the files, the baseline and the branch, in key
 * order. All nodes are decided before the first relationship, whose outcome depends on its ends.
 *
 * <p>The baseline always advances to the files, whichever side wins. So a decision holds until the
 * files have a value that nobody has overruled yet: see {@link RowDecisions}.
 */
final class ImportMerge implements AutoCloseable {
    private static final int KEY_BYTES = 150;
    private static final byte[] NEW = {};
    private static final byte[] STORED = {1};

    final ImportWrites writes;

    private final ImportRequest request;
    private final BranchOverlay branch;
    private final RowMapper rows;
    private final Baseline baseline;

    private final FileRows files;
    private final PlannedRows out;
    private final SourceLocations locations;
    private final ImportConflicts conflicts;

    private final boolean hasReferences;
    private final int progressRows;
    private final Map<Integer, TargetType> types = new LinkedHashMap<>();
    private final Map<Integer, String> typedTables = new HashMap<>();
    private final IdentityChecks identities;
    private final MemoryReservation memory = new MemoryReservation();

    private final RemovedNodes removedNodes = new RemovedNodes(memory);
    private final RowCaptions captions;
    private final Counts.Tally withdrawn = new Counts.Tally();
    private final MovedRelationships moved;

    /** The keys of the files' nodes, whose reference columns replace their relationships. */
    private final SortedRecords sources;

    /** The relationships of the nodes that the import deletes. */
    private final ExternalSorter orphans;

    /** The nodes that the files and the graph disagree about. */
    private final Map<Ref, NodeOutcome> outcomes = new HashMap<>();

    ImportMerge(
            ImportRequest request,
            Datasets datasets,
            ErasedNodes erased,
            FileRows files,
            ImportConflicts conflicts,
            SourceLocations locations,
            PlannedRows out) {
        this.request = request;
        this.files = files;
        this.conflicts = conflicts;
        this.locations = locations;
        this.out = out;
        branch = datasets.state;
        rows = datasets.rows;
        baseline = datasets.baseline(request.files().after().name());
        writes = new ImportWrites(request, datasets, files.violations(), locations, out);
        identities = new IdentityChecks(request, datasets, erased, this::refuse);
        captions = new RowCaptions(rows, row -> ends(row).stream().map(this::read).toList());
        conflicts.nodesReturnAs(node -> outcomes.containsKey(node) ? read(node).base() : Map.of());
        hasReferences =
                request.files().tables().values().stream()
                        .anyMatch(table -> table.kind().isReference());
        for (TargetType type : TargetBranch.scanned(branch, rows, new SourceLocations()).types()) {
            if (!Schema.isSystem(type.type().name())) {
                types.put(type.type().number(), type);
                typedTables.put(type.type().number(), Dataset.nameOf(type.type()));
            }
        }
        LoadRequest.Limits limits = datasets.context.loads();
        progressRows = limits.progressRows();
        moved = new MovedRelationships(limits);
        orphans = new ExternalSorter(limits.folder(), limits.partBytes());
        sources = new SortedRecords(limits.folder());
    }

    /**
     * @param progress receives the number of compared rows, and can throw
     */
    void run(LongConsumer progress) {
        var sorted = new PeekingCursor(files.sorted());
        var compared = new AtomicLong();
        Consumer<MergedRow> report =
                _ -> {
                    if (compared.incrementAndGet() % progressRows == 0) {
                        progress.accept(compared.get());
                    }
                };
        var deleted = new PeekingCursor(Collections.emptyIterator());
        for (TargetType type : types.values()) {
            if (type.type() instanceof NodeType) {
                join(type, sorted, deleted, report.andThen(this::mergeNode));
            }
        }
        deleted = new PeekingCursor(orphans.sorted());
        for (TargetType type : types.values()) {
            if (type.type() instanceof EdgeType edge) {
                var pass = new RelationshipPass(edge);
                join(type, sorted, deleted, report.andThen(pass::merge));
                pass.endSource();
            }
        }
        moved.eachMissing(
                request.files().syncs(),
                (from, to) ->
                        to.ifPresentOrElse(
                                each -> move(read(from), read(each)),
                                () -> removeRelationship(read(from), false)));
    }

    Counts counts() {
        return writes.counts.counts().minus(withdrawn.counts());
    }

    private void join(
            TargetType type,
            PeekingCursor sorted,
            PeekingCursor deleted,
            Consumer<MergedRow> merge) {
        byte[] prefix = type.sortPrefix();
        Iterator<Baseline.Imported> all = baseline.scan(type.type());
        Baseline.Imported imported = Baseline.next(all);
        while (true) {
            byte[] key =
                    first(
                            first(imported == null ? null : imported.key(), sorted.peek(prefix)),
                            deleted.peek(prefix));
            if (key == null) {
                return;
            }
            boolean isKnown = imported != null && Arrays.equals(imported.key(), key);
            var row = new MergedRow(type, key, isKnown ? imported : null, type.stored(key));
            imported = isKnown ? Baseline.next(all) : imported;
            for (; sorted.has(key); sorted.next()) {
                addFileRow(row, files.row(Objects.requireNonNull(sorted.peek()), row));
            }
            row.isOrphan = deleted.has(key);
            if (row.isOrphan) {
                deleted.skip();
            }
            ImportRequest.Table table = row.isInFiles() || row.imported == null ? null : table(row);
            if (table != null) {
                identities.checkMissing(row, tableName(row), table);
            }
            merge.accept(row);
        }
    }

    private static byte @Nullable [] first(byte @Nullable [] key, @Nullable KeyedBytes other) {
        return other != null && (key == null || Arrays.compareUnsigned(other.key(), key) < 0)
                ? other.key()
                : key;
    }

    private void addFileRow(MergedRow row, FileRow file) {
        if (row.isInFiles()
                && row.files.stream().anyMatch(each -> each.table().equals(file.table()))) {
            refuse(
                    row,
                    "also matches the row in " + locations.decode(file.location()),
                    "keep one of the rows, or correct its key in the graph");
        } else {
            row.files.add(file);
        }
    }

    private MergedRow read(Ref ref) {
        return new MergedRow(
                Objects.requireNonNull(types.get(ref.type())),
                SortKeys.of(ref),
                baseline.get(ref),
                branch.get(space -> space.row(ref)));
    }

    private String tableName(MergedRow row) {
        return row.type.rows().isOpen()
                ? row.table()
                : Objects.requireNonNull(typedTables.get(row.type.type().number()));
    }

    /** Null if the files lack the table. */
    private ImportRequest.@Nullable Table table(MergedRow row) {
        return request.files().tables().get(tableName(row));
    }

    private void remember(Ref node, NodeOutcome outcome) {
        memory.accept(KEY_BYTES + Sizes.of(node.tuple()));
        outcomes.put(node, outcome);
    }

    private void rememberAbsent(MergedRow node, boolean isKept) {
        remember(
                node.ref(),
                !node.isInGraph()
                        ? NodeOutcome.DELETED
                        : isKept ? NodeOutcome.KEPT : NodeOutcome.RELEASED);
    }

    private void mergeNode(MergedRow row) {
        ImportRequest.Table table = table(row);
        if (!row.isInFiles()) {
            if (row.isAbsent()) {
                rememberAbsent(row, row.decisions().outlivesRemoval());
            } else if (table != null && request.files().syncs()) {
                removeNode(row, table);
            } else if (!row.isInGraph()) {
                remember(row.ref(), NodeOutcome.DELETED);
            }
            return;
        }
        if (hasReferences) {
            sources.add(
                    row.type.type(),
                    Arrays.copyOfRange(row.key, row.type.sortPrefix().length, row.key.length),
                    row.isInGraph() ? STORED : NEW);
        }
        if (table == null
                && row.imported == null
                && !row.isInGraph()
                && baseline.hasLostEnd(row.ref())) {
            // A reference has not changed, and must not create the node that somebody has deleted.
            baseline.stage(
                    new Baseline.Imported(
                            row.key, row.type.rows().encode(row.theirs()), false, row.table()),
                    out);
            remember(row.ref(), NodeOutcome.DELETED);
        } else if (!isSettled(row)) {
            Map<Integer, Object> theirs = row.theirs();
            Map<Integer, Object> result = merged(row, theirs);
            writes.advance(row, theirs, result);
            if (!row.isInGraph() && row.imported != null) {
                remember(row.ref(), result == null ? NodeOutcome.DELETED : NodeOutcome.RESTORED);
            }
        }
    }

    private boolean isSettled(MergedRow row) {
        return row.isUnchanged() && (row.isOwned() || !request.overwrites());
    }

    private @Nullable Map<Integer, Object> merged(MergedRow row, Map<Integer, Object> theirs) {
        if (row.imported == null && !row.isInGraph()) {
            identities.checkNew(row, theirs);
        }
        identities.checkValues(row, theirs);
        if (theirs.equals(row.base())) {
            return !request.overwrites()
                    ? row.ours()
                    : row.isInGraph() ? row.onto(row.ours()) : theirs;
        }
        Map<Integer, Object> base = row.widened(row.base(), theirs);
        boolean isReplaced =
                base != null
                        && row.differsBeyondDropped(base, theirs, table(row))
                        && !identities.checkSameEntity(row, table(row));
        if (request.overwrites()) {
            return isReplaced || !row.isInGraph() ? theirs : row.onto(row.ours());
        }
        Set<Object> kept = writes.keptParts(row, table(row));
        return conflicts.merge(
                row.ref(),
                row.widened(row.decidedBase(theirs, kept), theirs),
                row.widened(writes.yielded(row, kept), theirs),
                theirs);
    }

    /**
     * Writes the result for a row that the files no longer have. An edited or shared row is
     * remembered, unless its number was its key: another row can get that.
     *
     * @param isDecided whether somebody has resolved its removal
     */
    private void remove(MergedRow row, @Nullable Map<Integer, Object> result, boolean isDecided) {
        ImportRequest.Table table = table(row);
        if ((isDecided || row.isEdited() || (!isReference(row) && writes.others.have(row)))
                && Objects.equals(result, row.ours())
                && table != null
                && table.identity() != Identity.POSITION) {
            writes.retain(row, isDecided);
            if (row.ref() instanceof Ref.NodeRef) {
                rememberAbsent(row, isDecided || row.decisions().outlivesRemoval());
            }
        } else {
            writes.forget(row, result);
        }
    }

    private boolean outlivesRemoval(MergedRow row) {
        return row.outlivesRemoval(table(row)) && !request.overwrites();
    }

    private boolean isReference(MergedRow row) {
        ImportRequest.Table table = row.imported == null ? null : table(row);
        return table != null && table.kind().isReference();
    }

    private void removeNode(MergedRow row, ImportRequest.Table table) {
        if (!writes.mayDelete(row)) {
            remove(row, row.ours(), false);
            return;
        }
        var node = (Ref.NodeRef) row.ref();
        // The references of an absent table have created it, so these files never had it.
        if (row.hasOnly(table.key())
                && rows.edges(branch, node)
                        .map(this::read)
                        .anyMatch(each -> each.imported != null && table(each) == null)) {
            return;
        }
        Optional<MergedRow> foreign =
                rows.edges(branch, node).map(this::read).filter(this::isForeign).findFirst();
        boolean isDisputed = foreign.isPresent() || writes.others.isEdited(row);
        Map<Integer, Object> result =
                foreign.isEmpty() || outlivesRemoval(row)
                        ? withoutRow(row, isDisputed)
                        : conflicts.choose(
                                node,
                                row.base(),
                                row.ours(),
                                null,
                                "it was removed from the files, and its relationship %s was added or changed in the graph"
                                        .formatted(captions.caption(foreign.get())),
                                captions.mention(foreign.get()));
        remove(row, result, isDisputed);
        if (result == null) {
            removedNodes.add(node);
            rows.edges(branch, node).forEach(edge -> orphans.add(SortKeys.of(edge), NEW));
        } else {
            writes.keptEdits++;
        }
        if (isDisputed) {
            remember(node, result == null ? NodeOutcome.DISCARDED : NodeOutcome.KEPT);
        }
    }

    /** Whether a relationship keeps a sync from deleting its node. */
    private boolean isForeign(MergedRow row) {
        boolean isOwn = isReference(row) ? writes.mayReplace(row) : writes.mayDelete(row);
        return isOwn
                ? writes.others.isEdited(row)
                : row.imported != null || !writes.others.haveLeft(row);
    }

    private @Nullable Map<Integer, Object> withoutRow(MergedRow row, boolean isDisputed) {
        if (!isDisputed || !row.isInGraph()) {
            return null;
        }
        return outlivesRemoval(row)
                ? row.ours()
                : conflicts.removed(row.ref(), row.base(), row.ours());
    }

    private List<Ref> ends(MergedRow row) {
        var edge = (Ref.EdgeRef) row.ref();
        return List.of(
                rows.endOf(edge.type(), edge.from(), true),
                rows.endOf(edge.type(), edge.to(), false));
    }

    private boolean hasEnd(MergedRow row, NodeOutcome outcome) {
        return !outcomes.isEmpty()
                && ends(row).stream().anyMatch(end -> outcomes.get(end) == outcome);
    }

    private boolean lacksEnd(MergedRow row) {
        return hasEnd(row, NodeOutcome.DELETED) || hasEnd(row, NodeOutcome.NEEDED);
    }

    private boolean returnsWithEnd(MergedRow row) {
        return !row.isInGraph() && hasEnd(row, NodeOutcome.RESTORED) && !lacksEnd(row);
    }

    /**
     * @param isReplaced whether its row is still in the files, with other ends or none
     */
    private void removeRelationship(MergedRow row, boolean isReplaced) {
        if (isReplaced) {
            var _ = identities.checkSameEntity(row, table(row));
        }
        // A node that outlives its row keeps its relationships, like its other values. Their
        // baselines stay for its return, as do those of the references of any remembered node.
        if (!isReplaced
                && ((row.isInGraph() && hasEnd(row, NodeOutcome.KEPT))
                        || (isReference(row) && outcomes.containsKey(ends(row).getFirst())))) {
            return;
        }
        boolean stays =
                isReplaced ? !writes.mayReplace(row) : isReference(row) || !writes.mayDelete(row);
        boolean isDisputed = !stays && writes.others.isEdited(row);
        Map<Integer, Object> result = stays ? row.ours() : withoutRow(row, isDisputed);
        writes.keptEdits += !stays && result != null ? 1 : 0;
        remove(row, result, isDisputed);
    }

    /**
     * A relationship with other ends is already planned as a new one, which a conflict can
     * withdraw.
     */
    private void move(MergedRow from, MergedRow to) {
        if (Objects.requireNonNull(table(from)).identity() == Identity.FILE) {
            refuse(
                    from,
                    "was imported from another file, and these files use its key with different endpoints",
                    "if it has moved, supply all files of the table with --sync. Otherwise, give it another key");
        }
        Map<Integer, Object> base = Objects.requireNonNull(from.base());
        if (base.equals(from.ours()) || to.isInGraph() || lacksEnd(to)) {
            removeRelationship(from, true);
            if (!from.isInGraph()) {
                // It has moved, so no deletion must wait for its return.
                writes.forget(from, null);
            }
            return;
        }
        var _ = identities.checkSameEntity(from, table(from));
        boolean stays =
                Objects.equals(
                        from.ours(),
                        conflicts.choose(
                                from.ref(),
                                base,
                                from.ours(),
                                base,
                                "the files change its endpoints, and it was %s in the graph"
                                        .formatted(from.isInGraph() ? "changed" : "deleted")));
        if (!stays) {
            writes.forget(from, null);
        } else {
            remove(from, from.ours(), false);
            out.cancel(to.ref());
            withdrawn.add(from.countedAs(base), Change.Kind.INSERTED);
            writes.keptEdits++;
        }
    }

    /** Merges a relationship of the files, and returns whether the graph has it afterwards. */
    private boolean mergeRelationship(MergedRow row) {
        Map<Integer, Object> theirs = row.theirs();
        Map<Integer, Object> result = merged(row, theirs);
        if (theirs.equals(row.base()) && returnsWithEnd(row)) {
            result = theirs;
        }
        // If another resolution restores an end, the conflict of this relationship is still raised,
        // so that its resolution is not rejected as unknown.
        if (row.imported == null
                && !row.isInGraph()
                && (lacksEnd(row) || (returnsWithEnd(row) && conflicts.isResolved(row.ref())))) {
            Mention source = captions.mention(read(ends(row).getFirst()));
            Mention target = captions.mention(read(ends(row).getLast()));
            result =
                    conflicts.choose(
                            row.ref(),
                            null,
                            null,
                            theirs,
                            "the files add it from %s to %s"
                                    .formatted(source.text(), target.text()),
                            source,
                            target);
        }
        if (result != null && lacksEnd(row)) {
            restoreEnds(row);
        }
        writes.advance(row, theirs, result);
        return result != null;
    }

    /** Brings back the ends of a relationship that a user has deleted. */
    private void restoreEnds(MergedRow row) {
        for (Ref end : ends(row)) {
            if (outcomes.replace(end, NodeOutcome.DELETED, NodeOutcome.NEEDED)) {
                MergedRow node = read(end);
                writes.write(node, node.base());
                Baseline.Imported old = Objects.requireNonNull(node.imported);
                if (!old.isOwned() || !old.decisions().equals(RowDecisions.NONE)) {
                    baseline.put(old.owned().with(RowDecisions.NONE), out);
                }
            }
        }
    }

    private void refuse(MergedRow row, String problem, String fix) {
        files.violations()
                .add(
                        locations.decode(row.location()),
                        "'%s' %s".formatted(captions.caption(row), problem),
                        fix);
    }

    /** Merges the relationships of one stored type, which come ordered by source and target. */
    private final class RelationshipPass {
        private final PeekingCursor inFiles;
        private final boolean hasStored;

        /** By table, the new single reference of the current source. */
        private final Map<String, MergedRow> added = new TreeMap<>();

        /** By table, the single reference that the current source had in the baseline. */
        private final Map<String, MergedRow> removed = new HashMap<>();

        /** The tables whose reference for the current source is in both the files and the graph. */
        private final Set<String> agreed = new HashSet<>();

        /**
         * The single references of the current source that both the files and the graph gave up.
         */
        private final List<MergedRow> absent = new ArrayList<>();

        private byte[] source = {};
        private Tuple lastMissing = Tuple.of();
        private @Nullable MergedRow lastAdded;

        RelationshipPass(EdgeType type) {
            inFiles = new PeekingCursor(sources.of(type.from()));
            hasStored = branch.count(type) > 0;
        }

        void merge(MergedRow row) {
            if (row.isOrphan || (!row.isInFiles() && hasEnd(row, NodeOutcome.DISCARDED))) {
                removeOrphan(row);
                return;
            }
            ImportRequest.Table table = table(row);
            boolean syncs = table != null && request.files().syncs();
            Kind kind = table == null ? Kind.ROWS : table.kind();
            if (row.isAbsent() && !row.isInFiles()) {
                if (kind == Kind.REFERENCE && !row.isInGraph() && enterSource(row)) {
                    absent.add(row);
                }
                return;
            }
            if (table != null && kind == Kind.MOVABLE) {
                moved.add(tableName(row), row.ownKey(table.key()), row);
            }
            if (isSettled(row)) {
                return;
            }
            if (table != null && !syncs && files.isKeyless(row)) {
                checkParallel(row);
            }
            boolean isReplaced = kind.isReference() && enterSource(row);
            if (row.isInFiles()) {
                boolean canClash =
                        kind == Kind.REFERENCE
                                && isReplaced
                                && Objects.requireNonNull(inFiles.peek()).value().length > 0
                                && !row.isInGraph();
                boolean isDeferred = canClash && added.putIfAbsent(tableName(row), row) == null;
                if (!isDeferred && mergeRelationship(row) && isReplaced) {
                    agreed.add(tableName(row));
                }
            } else if (isReplaced || (syncs && kind != Kind.MOVABLE)) {
                removed.put(isReplaced ? tableName(row) : "", row);
                removeRelationship(row, isReplaced);
            } else if (!syncs && returnsWithEnd(row)) {
                writes.write(row, row.base());
            }
        }

        /** Returns whether the files have the source of a reference. */
        private boolean enterSource(MergedRow row) {
            if (!Arrays.equals(source, row.source())) {
                endSource();
                source = row.source();
            }
            return inFiles.has(source);
        }

        private void removeOrphan(MergedRow row) {
            if (row.isInFiles()) {
                refuse(row, "refers to a node that the sync deletes", "add that node to the files");
            }
            if (isReference(row) && !row.isAbsent() && enterSource(row)) {
                removed.put(tableName(row), row);
            }
            writes.forget(row, null);
        }

        /**
         * Decides the changed single references of a node. The graph may have moved them elsewhere.
         */
        void endSource() {
            added.forEach((table, row) -> setReference(removed.remove(table), row));
            removed.forEach((table, old) -> {
                if (!table.isEmpty()
                        && !old.isInGraph()
                        && Objects.requireNonNull(table(old)).kind() == Kind.REFERENCE) {
                    if (agreed.contains(table)) {
                        writes.forget(old, null);
                    } else {
                        clearReference(old);
                    }
                }
            });
            absent.stream()
                    .filter(row -> agreed.contains(tableName(row)))
                    .forEach(row -> writes.forget(row, null));
            absent.clear();
            added.clear();
            removed.clear();
            agreed.clear();
        }

        private void setReference(@Nullable MergedRow old, MergedRow row) {
            // Beside the imported relationship, another one is an addition and no move.
            boolean isIntact = old != null && writes.mayReplace(old);
            MergedRow rival = isIntact ? null : rivals(row).findFirst().orElse(null);
            boolean isDeleted =
                    old != null && !old.isInGraph() && !hasEnd(old, NodeOutcome.RESTORED);
            if (row.imported == null
                    && (rival != null || isDeleted)
                    && !filesWin(old, rival, row)) {
                writes.advance(row, row.theirs(), null);
            } else if (mergeRelationship(isIntact && row.isAbsent() ? row.asNew() : row)) {
                if (rival != null) {
                    rivals(row).forEach(each -> writes.write(each, null));
                }
                follow(old, row);
            }
        }

        /** The graph has the reference of the files again, which ends the decisions about it. */
        private void follow(@Nullable MergedRow old, MergedRow row) {
            agreed.add(tableName(row));
            if (old != null && !old.isInGraph()) {
                writes.forget(old, null);
            }
        }

        /** The files have emptied a reference whose relationship the graph no longer has. */
        private void clearReference(MergedRow old) {
            MergedRow rival = rivals(old).findFirst().orElse(null);
            if (rival == null
                    || rivals(old).anyMatch(each -> each.imported != null && !each.isAbsent())) {
                return;
            }
            boolean isDecided =
                    Stream.concat(
                                    Stream.of(old),
                                    absent.stream()
                                            .filter(each -> tableName(each).equals(tableName(old))))
                            .anyMatch(ImportMerge.this::outlivesRemoval);
            if (!isDecided && filesWin(old, rival, null)) {
                rivals(old).forEach(each -> writes.write(each, null));
                follow(old, old);
            } else {
                writes.keptEdits++;
                remove(old, null, true);
            }
        }

        /** Settles the conflict of a reference, and restores the old one if the base wins. */
        private boolean filesWin(
                @Nullable MergedRow old, @Nullable MergedRow rival, @Nullable MergedRow next) {
            MergedRow any = Objects.requireNonNull(next == null ? old : next);
            boolean canReturn = old == null || !removedNodes.contains(ends(old).getLast());
            Resolution.Choice choice =
                    conflicts.chooseReference(
                            ends(any).getFirst(),
                            version(old, MergedRow::base),
                            version(rival, MergedRow::ours),
                            version(next, MergedRow::theirs),
                            canReturn);
            if (choice instanceof Resolution.Base) {
                rivals(any)
                        .filter(each -> old == null || !each.ref().equals(old.ref()))
                        .forEach(each -> writes.write(each, null));
                if (old != null) {
                    restoreEnds(old);
                    writes.write(old, old.base());
                }
            }
            return choice instanceof Resolution.Theirs;
        }

        private static @Nullable Version version(
                @Nullable MergedRow row, Function<MergedRow, @Nullable Map<Integer, Object>> side) {
            return row == null
                    ? null
                    : new Version((Ref.EdgeRef) row.ref(), Objects.requireNonNull(side.apply(row)));
        }

        /** The stored relationships with the same source and type. */
        private Stream<MergedRow> rivals(MergedRow row) {
            var edge = (Ref.EdgeRef) row.ref();
            return !hasStored
                    ? Stream.empty()
                    : RowMapper.outgoing(branch, edge.type(), edge.from())
                            .filter(each ->
                                    !row.type.rows().isOpen()
                                            || each.key().string(0).equals(edge.key().string(0)))
                            .map(ImportMerge.this::read);
        }

        private void checkParallel(MergedRow row) {
            if (row.isInFiles() && row.imported != null) {
                return;
            }
            if (row.isInFiles()) {
                lastAdded = row;
            } else {
                lastMissing = row.parallels();
            }
            if (lastAdded != null && lastMissing.equals(lastAdded.parallels())) {
                refuse(
                        lastAdded,
                        "is ambiguous: it could be new or changed, because the files omit an earlier relationship with the same endpoints",
                        "name their key (--by TYPE=PROPERTY, or @key in a schema), or replace them with --sync");
                lastAdded = null;
            }
        }
    }

    @Override
    public void close() {
        try (memory;
                moved;
                sources) {
            orphans.close();
        }
    }
}
