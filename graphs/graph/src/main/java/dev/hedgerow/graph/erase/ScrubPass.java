package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RetainedBranches;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Store.Version;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the stored versions of all branches, also of dropped ones. Ancestors come first: a
 * tombstone must stay until the entry that it hides is gone.
 */
final class ScrubPass {
    static final int VERSIONS_PER_CHECK = 4_096;
    private static final String ROWS = "row versions";
    private static final String INDEXES = "index entries";

    private final GraphContext graph;
    private final Traces traces;
    private final EarlierValues earlier;
    private final Edits edits;
    private final CommitTimestamp upTo;
    private final LongConsumer progress;
    private long scanned;
    private boolean hasFound;

    /**
     * @param progress receives the number of versions that were read
     */
    ScrubPass(
            GraphContext graph,
            Traces traces,
            EarlierValues earlier,
            Edits edits,
            CommitTimestamp upTo,
            LongConsumer progress) {
        this.graph = graph;
        this.traces = traces;
        this.earlier = earlier;
        this.edits = edits;
        this.upTo = upTo;
        this.progress = progress;
    }

    /**
     * @param ownMessage of the commits of this erasure
     * @return whether it found anything of which a writer can have made a copy
     */
    boolean run(String ownMessage) {
        long branches;
        try (var now = graph.store().snapshot()) {
            branches = GraphKeys.branchCount(now, graph.id());
        }
        for (long number = 0; number < branches; number++) {
            var space = new BranchKeys(graph.id(), number);
            Optional<Segment> lineage = lineage(number);
            for (EntityType type : traces.types()) {
                scrubIndexes(space, type);
                scrubUniques(space, type, lineage.map(Segment::base));
                scrubRows(space, type);
            }
            scrubBackfill(space);
            hasFound |=
                    new LogScrubber(graph, traces, edits, this::versions, space, ownMessage)
                            .run(lineage.isPresent());
            edits.flush();
        }
        scrubTags();
        edits.flush();
        return hasFound;
    }

    /** Empty for a dropped branch. */
    private Optional<Segment> lineage(long number) {
        try (var now = graph.store().snapshot()) {
            return RetainedBranches.find(now, graph.id(), number)
                    .map(branch -> graph.lineage(branch, now.stamp()));
        }
    }

    private void scrubTags() {
        for (Version version : versions(GraphKeys.tags(graph.id()))) {
            NamedFields tag = version.value().map(Tuple::decode).map(NamedFields::of).orElse(null);
            if (tag != null && traces.isNamedIn(tag.string(BranchRecord.TAG_MESSAGE))) {
                Tuple erased = tag.with(BranchRecord.TAG_MESSAGE, LogScrubber.ERASED).tuple();
                rewrite("tag messages", version, Optional.of(erased.encode()));
            }
        }
    }

    private Iterable<Version> versions(KeyRange keys) {
        return () ->
                StreamSupport.stream(graph.store().versions().scan(keys, upTo).spliterator(), false)
                        .map(this::counted)
                        .iterator();
    }

    private Version counted(Version version) {
        if (scanned++ % VERSIONS_PER_CHECK == 0) {
            progress.accept(scanned);
        }
        return version;
    }

    private void scrubRows(BranchKeys space, EntityType type) {
        int number = type.number();
        if (traces.hasRows()) {
            erase(space.ofType("i", number), INDEXES, key -> traces.has(GraphKeys.incoming(key)));
            erase(space.rows(type), ROWS, key -> traces.has(GraphKeys.ref(type, key)));
        }
        if (traces.hasType(number)) {
            erase(space.ofType("c", number), INDEXES, _ -> true);
            erase(space.ofType("z", number), INDEXES, _ -> true);
        } else if (!traces.erasesSingleRows() || number == Schema.DATASET.number()) {
            for (Version version : versions(space.rows(type))) {
                version.value()
                        .flatMap(row -> traces.stripped(GraphKeys.ref(type, version.key()), row))
                        .ifPresent(row -> rewrite(ROWS, version, Optional.of(row)));
            }
        } else if (traces.changesRowsOf(number)) {
            for (Version version : versions(space.rows(type))) {
                version.value()
                        .flatMap(row -> earlier.stripped(GraphKeys.ref(type, version.key()), row))
                        .ifPresent(row -> rewrite(ROWS, version, Optional.of(row)));
            }
        }
    }

    private void scrubIndexes(BranchKeys space, EntityType type) {
        int number = type.number();
        // without its progress, an index of old commits counts as incomplete and is not used
        erase(space.ofType("y", number), INDEXES, key -> hasRule(number, key));
        erase(
                space.ofType("x", number),
                INDEXES,
                key -> hasRule(number, key) || isErased(GraphKeys.indexed(type, key), key));
        for (Version version : versions(space.ofType("y", number))) {
            boolean namesRow =
                    traces.erasesSingleRows()
                            && version.value()
                                    .map(Tuple::decode)
                                    .filter(filled -> filled.size() > 1 && !filled.isNull(1))
                                    .filter(filled -> traces.has(Ref.of(type, filled.tuple(1))))
                                    .isPresent();
            if (namesRow) {
                rewrite(INDEXES, version, Optional.of(Tuple.of(false, null).encode()));
            }
        }
    }

    /**
     * The progress of a schema change has the key of a row, without its type. It can begin again.
     */
    private void scrubBackfill(BranchKeys space) {
        for (Version version : versions(KeyRange.single(space.migration()))) {
            version.value()
                    .map(Tuple::decode)
                    .filter(at -> traces.hasRows() && !at.isNull(1))
                    .map(at ->
                            version.with(
                                    Optional.of(
                                            Tuple.of(at.number(0), null, at.number(2)).encode())))
                    .ifPresent(next ->
                            edits.add(
                                    INDEXES, 0, next.key().bytes().length, tx -> tx.rewrite(next)));
        }
    }

    private boolean isErased(Ref row, Key entry) {
        return traces.has(row) || earlier.isOutdated(row, entry);
    }

    private boolean hasRule(int type, Key key) {
        return traces.hasRule(type, GraphKeys.inBranch(key).number(2));
    }

    /**
     * The key of an entry has the unique values, and its value the row. It goes if no other row has
     * ever had these values. A tombstone does not say whose entry it has replaced.
     */
    private void scrubUniques(BranchKeys space, EntityType type, Optional<Segment> ancestors) {
        KeyRange all = space.ofType("u", type.number());
        if (!traces.erasesSingleRows()) {
            erase(all, INDEXES, key -> hasRule(type.number(), key));
            return;
        }
        Key key = null;
        var own = new ArrayList<Version>();
        boolean isShared = false;
        for (Version version : versions(all)) {
            if (!version.key().equals(key)) {
                scrubUnique(key, own, isShared, ancestors);
                key = version.key();
                own.clear();
                isShared = false;
            }
            Optional<Ref> holder =
                    version.value()
                            .filter(value -> value.length > 0)
                            .map(value -> Ref.of(type, Tuple.decode(value)));
            boolean isOwn = holder.filter(ref -> isErased(ref, version.key())).isPresent();
            if (isOwn) {
                own.add(version);
            }
            isShared |= holder.isPresent() && !isOwn;
        }
        scrubUnique(key, own, isShared, ancestors);
    }

    private void scrubUnique(
            @Nullable Key key, List<Version> own, boolean isShared, Optional<Segment> ancestors) {
        if (key == null || (isShared && own.isEmpty())) {
            return;
        }
        if (isShared
                || ancestors.stream()
                        .flatMap(Segment::downwards)
                        .anyMatch(below -> hasVersion(below, key))) {
            Optional<byte[]> tombstone =
                    ancestors.isEmpty() ? Optional.empty() : Optional.of(BranchOverlay.TOMBSTONE);
            own.forEach(version -> rewrite(INDEXES, version, tombstone));
        } else {
            hasFound |= !own.isEmpty();
            edits.add(INDEXES, own.size(), key.bytes().length, tx -> tx.erase(key, upTo));
        }
    }

    private boolean hasVersion(Segment branch, Key key) {
        Key same = new BranchKeys(graph.id(), branch.branch()).rebased(key);
        return versions(KeyRange.single(same)).iterator().hasNext();
    }

    /** Erases all versions of the matching keys. */
    private void erase(KeyRange keys, String what, Predicate<Key> isErased) {
        Key key = null;
        boolean matches = false;
        long count = 0;
        for (Version version : versions(keys)) {
            if (!version.key().equals(key)) {
                erase(matches ? key : null, what, count);
                key = version.key();
                matches = isErased.test(key);
                count = 0;
            }
            count += version.value().filter(value -> value.length > 0).isPresent() ? 1 : 0;
        }
        erase(matches ? key : null, what, count);
    }

    private void erase(@Nullable Key key, String what, long versions) {
        if (key != null) {
            hasFound = true;
            edits.add(what, versions, key.bytes().length, tx -> tx.erase(key, upTo));
        }
    }

    private void rewrite(String what, Version version, Optional<byte[]> value) {
        hasFound = true;
        long size =
                (long) version.key().bytes().length + value.map(bytes -> bytes.length).orElse(0);
        edits.add(what, 1, size, tx -> tx.rewrite(version.with(value)));
    }
}
