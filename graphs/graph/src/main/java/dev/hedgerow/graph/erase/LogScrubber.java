package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitCodec.ChangedKey;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store.Version;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Removes erased rows from the log of one branch: from the changed keys and counts of its commits,
 * and from the counters of the types. A commit that changed them loses its message, which is by
 * default the statement with its literals.
 */
final class LogScrubber {
    static final String ERASED = "[erased]";

    private static final String ENTRIES = "log entries";

    private final GraphContext graph;
    private final Traces traces;
    private final Edits edits;
    private final Function<KeyRange, Iterable<Version>> versions;
    private final BranchKeys space;
    private final String ownMessage;
    private boolean hasFound;

    /** Whether the current log entry lists a row that loses earlier values. */
    private boolean hasChangedValues;

    LogScrubber(
            GraphContext graph,
            Traces traces,
            Edits edits,
            Function<KeyRange, Iterable<Version>> versions,
            BranchKeys space,
            String ownMessage) {
        this.graph = graph;
        this.traces = traces;
        this.edits = edits;
        this.versions = versions;
        this.space = space;
        this.ownMessage = ownMessage;
    }

    /**
     * @param hasCounters false for a dropped branch
     * @return whether the log listed erased rows
     */
    boolean run(boolean hasCounters) {
        for (Version version : versions.apply(space.log())) {
            if (version.value().isPresent()) {
                new LogEntry(version, hasCounters).scrub();
            }
        }
        if (!hasCounters && traces.hasRows()) {
            // garbage collection can have removed the entry of a chunk
            edits.flush();
            versions.apply(space.chunks()).forEach(this::scrubOrphan);
        }
        return hasFound;
    }

    /** Whether a commit lists an erased row, also if the retention has removed its versions. */
    static boolean lists(BranchKeys space, StoredRows stored, Traces traces) {
        Stream<byte[]> inline =
                stored.versions(space.log())
                        .filter(StoredRows::isRow)
                        .map(version ->
                                new Entry(
                                        version.key(),
                                        version.value().orElseThrow(),
                                        version.commit()))
                        .filter(entry -> CommitCodec.chunksOf(space, entry).isEmpty())
                        .map(CommitCodec::inline);
        Stream<byte[]> chunks =
                stored.versions(space.chunks())
                        .filter(StoredRows::isRow)
                        .map(chunk -> Tuple.decode(chunk.value().orElseThrow()).bytes(0));
        return Stream.concat(inline, chunks)
                .anyMatch(keys ->
                        StreamSupport.stream(CommitCodec.decode(keys).spliterator(), false)
                                .anyMatch(key -> traces.has(key.ref())));
    }

    private void scrubOrphan(Version chunk) {
        chunk.value()
                .flatMap(value -> split(Tuple.decode(value).bytes(0)))
                .ifPresent(keys ->
                        edits.add(
                                ENTRIES,
                                1,
                                keys.kept().length,
                                tx -> tx.rewrite(keys.asChunk(chunk))));
    }

    /** Encoded changed keys that stay, and those that go. */
    private record Split(byte[] kept, List<ChangedKey> erased) {
        Version asChunk(Version before) {
            return before.with(Optional.of(Tuple.of((Object) kept).encode()));
        }
    }

    private Optional<Split> split(byte[] encoded) {
        var kept = new ArrayList<ChangedKey>();
        var erased = new ArrayList<ChangedKey>();
        CommitCodec.decode(encoded)
                .forEach(key -> {
                    (traces.has(key.ref()) ? erased : kept).add(key);
                    hasChangedValues |= traces.changes(key.ref());
                });
        hasFound |= !erased.isEmpty();
        return erased.isEmpty()
                ? Optional.empty()
                : Optional.of(new Split(CommitCodec.encode(kept), erased));
    }

    /** One log entry. Each of its chunks changes atomically with its counts and the counters. */
    private final class LogEntry {
        private final Version version;
        private final Entry entry;
        private final Commit commit;
        private final boolean hasCounters;
        private final Map<String, Counts.OfType> counts;
        private final Commit.Provenance provenance;
        private boolean isEdited;

        LogEntry(Version version, boolean hasCounters) {
            this.version = version;
            this.entry = new Entry(version.key(), version.value().orElseThrow(), version.commit());
            this.hasCounters = hasCounters;
            commit = CommitCodec.decode("", entry);
            counts = new TreeMap<>(commit.counts().byType());
            var resolvers = new TreeMap<>(commit.provenance().resolvers());
            resolvers.keySet().removeIf(traces::isInConflict);
            provenance = commit.provenance().withResolvers(resolvers);
        }

        void scrub() {
            hasChangedValues = false;
            Optional<KeyRange> chunks = CommitCodec.chunksOf(space, entry);
            if (traces.hasRows() && chunks.isEmpty()) {
                split(CommitCodec.inline(entry)).ifPresent(keys -> edit(keys, Optional.empty()));
            } else if (traces.hasRows()) {
                for (Version chunk : versions.apply(chunks.orElseThrow())) {
                    chunk.value()
                            .flatMap(value -> split(Tuple.decode(value).bytes(0)))
                            .ifPresent(keys -> {
                                edit(keys, Optional.of(chunk));
                                // a transaction has one correction for each commit and type
                                edits.flush();
                            });
                }
            }
            String message = commit.message();
            boolean tells =
                    hasChangedValues
                            || traces.isNamedIn(message)
                            || (commit.counts().total() > 0 && traces.isSetBy(message));
            String kept = tells ? message() : message;
            if (!isEdited && !(kept.equals(message) && provenance.equals(commit.provenance()))) {
                Version next = edited(kept, Optional.empty());
                edits.add(ENTRIES, 1, entry.value().length, tx -> tx.rewrite(next));
            }
        }

        private void edit(Split keys, Optional<Version> chunk) {
            var deltas = new TreeMap<Integer, Long>();
            for (ChangedKey key : keys.erased()) {
                uncount(key);
                if (key.kind() != Change.Kind.UPDATED
                        && hasCounters
                        && !traces.hasType(key.ref().type())) {
                    deltas.merge(
                            key.ref().type(),
                            key.kind() == Change.Kind.INSERTED ? 1L : -1L,
                            Long::sum);
                }
            }
            Version next =
                    edited(
                            message(),
                            chunk.isEmpty() ? Optional.of(keys.kept()) : Optional.empty());
            edits.add(
                    ENTRIES,
                    isEdited ? 0 : 1,
                    entry.value().length + keys.kept().length,
                    tx -> {
                        tx.rewrite(next);
                        chunk.map(keys::asChunk).ifPresent(tx::rewrite);
                        deltas.forEach((type, delta) ->
                                ErasedRows.uncount(tx, space, type, commit.id(), delta));
                    });
            isEdited = true;
        }

        private void uncount(ChangedKey key) {
            graph.rows(commit.schemaVersion())
                    .schema()
                    .find(key.ref().type())
                    .ifPresent(type ->
                            counts.computeIfPresent(
                                    type.name(),
                                    (_, count) ->
                                            count.total() == 1
                                                    ? null
                                                    : count.plus(key.kind(), -1)));
        }

        private String message() {
            return commit.message().isEmpty() || commit.message().equals(ownMessage)
                    ? commit.message()
                    : ERASED;
        }

        private Version edited(String message, Optional<byte[]> inline) {
            return version.with(
                    Optional.of(
                            CommitCodec.edited(
                                    entry, message, new Counts(counts), provenance, inline)));
        }
    }
}
