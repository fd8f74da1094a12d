package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.Derivation;
import dev.hedgerow.graph.Commit.Provenance;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the log entries of commits. The value is {@code (actor, message, merge parent or null,
 * schema version, counts, changes, settled, authors)}, followed by {@code (review, restored commit,
 * origin's commit, (conflict, resolver)…, author if known)} if the commit has a {@link Provenance}
 * or a {@link Derivation}, and by {@code (identity, computed property…)} for the latter. The
 * changes are bytes, which need not be decoded to list commits; or null, if they are in separate
 * chunks; or the timestamp at which the bulk load began that contains them. All forms are {@code
 * (node or edge, kind, type, key, key, …)…}.
 */
public final class CommitCodec {
    /**
     * The maximum size of changed keys in the log entry, and the approximate size of a separate
     * chunk.
     */
    static final int INLINE_MAX = 16 * 1024;

    public static final int CHUNK_BYTES = 256 * 1024;

    /** The position of the changed keys in a log entry. */
    private static final int CHANGES = 5;

    private static final int PROVENANCE = 8;
    private static final int DERIVATION = 9;

    private CommitCodec() {}

    /** A changed key. */
    public record ChangedKey(Change.Kind kind, Ref ref) {}

    /**
     * The properties of a commit without its changes.
     *
     * @param settled whether it is a merge that can have kept a row against a commit that it
     *     brings. No retained log need have such a row among the changes.
     * @param authors of the commits that a merge brings, whose branch can be dropped later
     */
    public record Head(
            String actor,
            String message,
            Optional<CommitTimestamp> mergeParent,
            int schemaVersion,
            boolean settled,
            List<String> authors,
            Provenance provenance,
            Derivation derivation) {
        /** A commit that is no merge. */
        public Head(
                String actor,
                String message,
                Optional<CommitTimestamp> mergeParent,
                int schemaVersion) {
            this(
                    actor,
                    message,
                    mergeParent,
                    schemaVersion,
                    false,
                    List.of(),
                    Provenance.NONE,
                    Derivation.NONE);
        }

        public Head with(Provenance other) {
            return new Head(
                    actor,
                    message,
                    mergeParent,
                    schemaVersion,
                    settled,
                    authors,
                    other,
                    derivation);
        }

        public Head withMessage(String other) {
            return new Head(
                    actor,
                    other,
                    mergeParent,
                    schemaVersion,
                    settled,
                    authors,
                    provenance,
                    derivation);
        }

        public Head with(Derivation other) {
            return new Head(
                    actor,
                    message,
                    mergeParent,
                    schemaVersion,
                    settled,
                    authors,
                    provenance,
                    other);
        }
    }

    static Tuple entry(Head head, Counts counts, @Nullable Object changes) {
        Tuple entry =
                Tuple.of(
                        head.actor(),
                        head.message(),
                        head.mergeParent().orElse(null),
                        head.schemaVersion(),
                        encode(counts),
                        changes,
                        head.settled(),
                        Tuple.ofAll(head.authors()));
        return with(entry, head.provenance(), head.derivation());
    }

    /** The fields of a log entry, with null for the changed keys, which are most of its bytes. */
    private static Tuple withoutChanges(Entry entry) {
        var cursor = new TupleCursor();
        cursor.begin(entry.value(), 0, entry.value().length);
        var fields = new ArrayList<@Nullable Object>();
        while (cursor.at() < entry.value().length) {
            if (fields.size() == CHANGES) {
                cursor.skip(1);
                fields.add(null);
            } else {
                fields.add(cursor.element());
            }
        }
        return Tuple.ofAll(fields);
    }

    public static Commit decode(String branch, Entry entry) {
        Tuple value = withoutChanges(entry);
        return new Commit(
                stamp(entry.key()),
                branch,
                value.isNull(2) ? Optional.empty() : Optional.of(value.stamp(2)),
                value.string(0),
                value.string(1),
                decodeCounts(value.tuple(4)),
                Math.toIntExact(value.number(3)),
                value.size() > PROVENANCE ? provenance(value.tuple(PROVENANCE)) : Provenance.NONE,
                derivation(value));
    }

    private static Derivation derivation(Tuple entry) {
        if (entry.size() <= DERIVATION) {
            return Derivation.NONE;
        }
        Tuple parts = entry.tuple(DERIVATION);
        return new Derivation(
                IntStream.range(1, parts.size())
                        .mapToObj(parts::string)
                        .collect(Collectors.toSet()),
                parts.number(0));
    }

    private static Tuple with(Tuple entry, Provenance provenance, Derivation derivation) {
        boolean isDerived = !derivation.equals(Derivation.NONE);
        var fields = new ArrayList<@Nullable Object>(entry.elements().subList(0, PROVENANCE));
        if (isDerived || !provenance.equals(Provenance.NONE)) {
            var parts = new ArrayList<@Nullable Object>();
            parts.add(provenance.review().orElse(null));
            parts.add(provenance.restored().orElse(null));
            parts.add(provenance.origin().orElse(null));
            provenance
                    .resolvers()
                    .forEach((conflict, actor) -> parts.add(Tuple.of(conflict, actor)));
            provenance.author().ifPresent(parts::add);
            fields.add(Tuple.ofAll(parts));
        }
        if (isDerived) {
            fields.add(
                    Tuple.of(derivation.identity())
                            .with(derivation.computed().stream().sorted().toArray()));
        }
        return Tuple.ofAll(fields);
    }

    private static Provenance provenance(Tuple parts) {
        var resolvers = new TreeMap<String, String>();
        Optional<String> author = Optional.empty();
        for (int i = 3; i < parts.size(); i++) {
            if (parts.get(i) instanceof Tuple each) {
                resolvers.put(each.string(0), each.string(1));
            } else {
                author = Optional.of(parts.string(i));
            }
        }
        return new Provenance(
                parts.isNull(0) ? Optional.empty() : Optional.of(parts.string(0)),
                parts.isNull(1) ? Optional.empty() : Optional.of(parts.stamp(1)),
                resolvers,
                parts.isNull(2) ? Optional.empty() : Optional.of(parts.stamp(2)),
                author);
    }

    /** The actor of a commit, and those of the commits that it merges. */
    public static List<String> authors(Entry entry) {
        Tuple value = withoutChanges(entry);
        var authors = new ArrayList<>(List.of(value.string(0)));
        value.tuple(7).elements().forEach(each -> authors.add(String.valueOf(each)));
        return authors;
    }

    public static Derivation derivation(Entry entry) {
        return derivation(withoutChanges(entry));
    }

    /** Whether the commit is a merge that can have kept a row. */
    public static boolean isSettled(Entry entry) {
        return withoutChanges(entry).bool(6);
    }

    public static CommitTimestamp stamp(Key commit) {
        return GraphKeys.inBranch(commit).stamp(1);
    }

    /** The changed keys of a commit. */
    public static List<ChangedKey> changed(Reader reader, BranchKeys space, Entry entry) {
        var changed = new ArrayList<ChangedKey>();
        var _ = changed(reader, space, entry, changed::add);
        return changed;
    }

    /**
     * All changed keys of a commit, in order.
     *
     * @param more receives a key, and returns whether to continue
     * @return false if it stopped early
     */
    public static boolean changed(
            Reader reader, BranchKeys space, Entry entry, Predicate<ChangedKey> more) {
        for (List<ChangedKey> chunk : changedChunks(reader, space, entry)) {
            if (!chunk.stream().allMatch(more)) {
                return false;
            }
        }
        return true;
    }

    /** The same keys in chunks, which are read on demand because each is large. */
    public static Iterable<List<ChangedKey>> changedChunks(
            Reader reader, BranchKeys space, Entry entry) {
        return () -> chunkStream(reader, space, entry, 0).map(Chunk::keys).iterator();
    }

    /** Consecutive changed keys of a commit. Keys in the log entry itself are chunk 0. */
    public record Chunk(int number, List<ChangedKey> keys) {}

    /** The chunks of a commit from a number on, without a read of the earlier ones. */
    public static Iterable<Chunk> chunks(Reader reader, BranchKeys space, Entry entry, int first) {
        return () -> chunkStream(reader, space, entry, first).iterator();
    }

    private static Stream<Chunk> chunkStream(
            Reader reader, BranchKeys space, Entry entry, int first) {
        return switch (entry.tuple().get(CHANGES)) {
            case byte[] inline ->
                    first == 0 ? Stream.of(new Chunk(0, decode(inline))) : Stream.empty();
            case CommitTimestamp load -> storedChunks(reader, space, load, first);
            case null -> storedChunks(reader, space, stamp(entry.key()), first);
            default ->
                    throw HedgerowException.corrupt(
                            "The commit log entry %s is damaged".formatted(entry.key()));
        };
    }

    /** One chunk is in memory at a time. */
    private static Stream<Chunk> storedChunks(
            Reader reader, BranchKeys space, CommitTimestamp written, int from) {
        KeyRange range = space.chunks(written).startingAt(space.chunk(written, from));
        Function<KeyRange, List<Entry>> first =
                rest -> reader.scan(rest, 1, Reader.Direction.ASCENDING);
        return Stream.iterate(
                        first.apply(range),
                        next -> !next.isEmpty(),
                        last -> first.apply(range.after(last.getFirst().key())))
                .map(List::getFirst)
                .map(chunk ->
                        new Chunk(
                                Math.toIntExact(GraphKeys.inBranch(chunk.key()).number(2)),
                                decode(chunk.tuple().bytes(0))));
    }

    /** The header of a group of keys of one type with the same kind of change. */
    public static Tuple group(Change.Kind kind, EntityType type) {
        return Tuple.of(type instanceof NodeType, letter(kind), type.number());
    }

    private static boolean sameGroup(ChangedKey a, ChangedKey b) {
        return a.kind() == b.kind()
                && a.ref().type() == b.ref().type()
                && a.ref() instanceof NodeRef == b.ref() instanceof NodeRef;
    }

    private static String letter(Change.Kind kind) {
        return switch (kind) {
            case INSERTED -> "i";
            case UPDATED -> "u";
            case DELETED -> "d";
        };
    }

    private static Change.Kind kind(String letter) {
        return switch (letter) {
            case "i" -> Change.Kind.INSERTED;
            case "u" -> Change.Kind.UPDATED;
            case "d" -> Change.Kind.DELETED;
            default ->
                    throw HedgerowException.corrupt(
                            "Corrupt commit log entry: unknown change type " + letter);
        };
    }

    /** The chunks with the changed keys of a log entry; empty if it has them itself. */
    public static Optional<KeyRange> chunksOf(BranchKeys space, Entry entry) {
        return switch (entry.tuple().get(CHANGES)) {
            case CommitTimestamp load -> Optional.of(space.chunks(load));
            case null -> Optional.of(space.chunks(stamp(entry.key())));
            default -> Optional.empty();
        };
    }

    /** The encoded changed keys of a log entry without chunks. */
    public static byte[] inline(Entry entry) {
        return entry.tuple().bytes(CHANGES);
    }

    /**
     * The value of a log entry with another message, counts and provenance, and perhaps other
     * inline keys.
     */
    public static byte[] edited(
            Entry entry,
            String message,
            Counts counts,
            Provenance provenance,
            Optional<byte[]> inline) {
        var fields = new ArrayList<@Nullable Object>(entry.tuple().elements());
        fields.set(1, message);
        fields.set(4, encode(counts));
        inline.ifPresent(keys -> fields.set(CHANGES, keys));
        return with(Tuple.ofAll(fields), provenance, derivation(entry.tuple())).encode();
    }

    /** Encodes changed keys as one chunk, whatever their size. */
    public static byte[] encode(List<ChangedKey> changed) {
        var groups = new ArrayList<List<@Nullable Object>>();
        ChangedKey before = null;
        for (ChangedKey change : changed) {
            if (before == null || !sameGroup(before, change)) {
                groups.add(
                        new ArrayList<>(
                                List.of(
                                        change.ref() instanceof NodeRef,
                                        letter(change.kind()),
                                        change.ref().type())));
            }
            groups.getLast().add(change.ref().tuple());
            before = change;
        }
        return Tuple.ofAll(groups.stream().map(Tuple::ofAll).toList()).encode();
    }

    /** Decodes a chunk, or inline keys. */
    public static List<ChangedKey> decode(byte[] bytes) {
        var changed = new ArrayList<ChangedKey>();
        Tuple groups = Tuple.decode(bytes);
        for (int g = 0; g < groups.size(); g++) {
            Tuple group = groups.tuple(g);
            boolean node = group.bool(0);
            Change.Kind kind = kind(group.string(1));
            int type = Math.toIntExact(group.number(2));
            for (int i = 3; i < group.size(); i++) {
                Tuple key = group.tuple(i);
                Ref ref =
                        node
                                ? new NodeRef(type, key)
                                : new EdgeRef(type, key.tuple(0), key.tuple(1), key.from(2));
                changed.add(new ChangedKey(kind, ref));
            }
        }
        return changed;
    }

    static Tuple encode(Counts counts) {
        var rows = new ArrayList<@Nullable Object>();
        counts.byType()
                .forEach((type, count) ->
                        rows.add(
                                Tuple.of(
                                        type, count.inserted(), count.updated(), count.deleted())));
        return Tuple.ofAll(rows);
    }

    static Counts decodeCounts(Tuple counts) {
        var byType = new TreeMap<String, Counts.OfType>();
        for (int i = 0; i < counts.size(); i++) {
            Tuple row = counts.tuple(i);
            byType.put(
                    row.string(0), new Counts.OfType(row.number(1), row.number(2), row.number(3)));
        }
        return new Counts(byType);
    }
}
