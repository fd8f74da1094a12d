package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.Committer;
import dev.hedgerow.graph.write.RowApplier;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a large load changes, in key order, each with its stored version.
 *
 * <p>A load also changes rows that its input does not name. So this is a merge of three sorted
 * streams:
 *
 * <ul>
 *   <li>the input;
 *   <li>the stored relationships of the nodes that the load deletes ({@link #cascade});
 *   <li>in the mode {@code sync}, the stored rows of each type that the input has. Those that the
 *       input lacks are deleted.
 * </ul>
 *
 * <p>Of equal keys the input wins. {@link #take} reports repeated keys and failed preconditions.
 * The caller goes through the types in sort order, so all deleted nodes are known before the first
 * relationship is read.
 */
final class LoadedRows implements AutoCloseable {
    private final PeekingCursor input;
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final Optional<String> sync;
    private final Violations violations;
    private final ExternalSorter cascadeSorter;
    private @Nullable PeekingCursor cascaded;
    private @Nullable LoadedType type;
    private Iterator<Entry> stored = Collections.emptyIterator();
    private byte @Nullable [] nextStoredKey;
    private final List<String> outdated = new ArrayList<>();
    private boolean hasRepeatedKeys;

    /**
     * @param sorted the rows of the load, in the form of {@link LoadedRow}
     * @param sync the source location for rows that the load lacks; empty if they stay
     */
    LoadedRows(
            Iterator<KeyedBytes> sorted,
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            LoadRequest.Limits limits,
            Optional<String> sync,
            Violations violations) {
        this.input = new PeekingCursor(sorted);
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
        this.sync = sync;
        this.violations = violations;
        cascadeSorter = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /**
     * A row and its stored version.
     *
     * @param hasDeletedEnd whether it is a relationship of a deleted node
     */
    record Match(LoadedRow row, Optional<Entry> before, boolean hasDeletedEnd) {}

    /**
     * Deletes the relationships of a deleted node. All nodes come before the first relationship.
     */
    void cascade(LoadedRow node) {
        assert cascaded == null : "a node is deleted after the first relationship was read";
        byte[] location = node.encodedLocation();
        var ref = (Ref.NodeRef) node.ref();
        for (EdgeType edge : rowMapper.schema().edges()) {
            if (edge.from().number() == ref.type()) {
                for (Entry entry : branchOverlay.scan(s -> s.outgoing(edge.number(), ref.key()))) {
                    cascadeSorter.add(LoadedRow.key(GraphKeys.edge(entry.key())), location);
                }
            }
            if (edge.to().number() == ref.type()) {
                for (Entry entry : branchOverlay.scan(s -> s.incoming(edge.number(), ref.key()))) {
                    cascadeSorter.add(LoadedRow.key(GraphKeys.incoming(entry.key())), location);
                }
            }
        }
    }

    /** The next row of the type; null after the last. Types must be requested in order. */
    @Nullable LoadedRow peek(LoadedType requested) {
        enterType(requested);
        KeyedBytes row = input.peek(requested.sortPrefix());
        KeyedBytes edge = cascaded == null ? null : cascaded.peek(requested.sortPrefix());
        boolean edgeFirst = edge != null && isBefore(edge.key(), row);
        KeyedBytes first = edgeFirst ? edge : row;
        if (nextStoredKey != null && isBefore(nextStoredKey, first)) {
            return LoadedRow.deleted(
                    requested, nextStoredKey, SourceLocations.encode(sync.orElseThrow()));
        }
        if (first == null) {
            return null;
        }
        return edgeFirst
                ? LoadedRow.deleted(requested, first.key(), first.value())
                : LoadedRow.read(requested, first);
    }

    private static boolean isBefore(byte[] key, @Nullable KeyedBytes other) {
        return other == null || Arrays.compareUnsigned(key, other.key()) < 0;
    }

    private void enterType(LoadedType requested) {
        if (type == requested) {
            return;
        }
        type = requested;
        if (cascaded == null && requested.type() instanceof EdgeType) {
            cascaded = new PeekingCursor(cascadeSorter.sorted());
        }
        boolean isSynced = sync.isPresent() && input.peek(requested.sortPrefix()) != null;
        stored =
                isSynced
                        ? branchOverlay.scan(space -> space.rows(requested.type())).iterator()
                        : Collections.emptyIterator();
        advanceStored();
    }

    private void advanceStored() {
        nextStoredKey = null;
        if (stored.hasNext()) {
            var key = stored.next().key();
            nextStoredKey =
                    LoadedRow.key(
                            type != null && type.type() instanceof NodeType
                                    ? GraphKeys.node(key)
                                    : GraphKeys.edge(key));
        }
    }

    /** Takes the row that {@link #peek} returned. */
    Match take(LoadedRow row) {
        byte[] key = row.key();
        if (nextStoredKey != null && Arrays.equals(nextStoredKey, key)) {
            advanceStored();
        }
        boolean hasDeletedEnd = false;
        if (cascaded != null && cascaded.has(key)) {
            cascaded.skip();
            hasDeletedEnd = true;
        }
        KeyedBytes next = input.peek();
        if (next != null && Arrays.equals(next.key(), key)) {
            takeInput(row);
        }
        Optional<Entry> before = row.before();
        Optional<CommitTimestamp> version = row.ifVersion();
        if (version.isPresent() && !before.map(TypeRowCodec::version).equals(version)) {
            if (outdated.size() < Committer.CONFLICT_KEYS_MAX) {
                outdated.add(rowMapper.key(row.ref()).toString());
            }
        } else if (before.isPresent() && row.mustBeAbsent()) {
            violations.add(RowApplier.existing(row.location(), rowMapper.key(row.ref())));
        } else if (before.isEmpty() && row.mustBePresent()) {
            violations.add(RowApplier.absent(row.location(), rowMapper.key(row.ref())));
        }
        return new Match(row, before, hasDeletedEnd);
    }

    /**
     * The keys of rows whose {@code ifVersion} does not match, up to a limit. Empty if rows are
     * repeated, which is an error itself.
     */
    List<String> outdated() {
        return hasRepeatedKeys ? List.of() : outdated;
    }

    /** Whether every row of the input was taken. */
    boolean isExhausted() {
        return input.peek() == null;
    }

    private void takeInput(LoadedRow row) {
        input.next();
        KeyedBytes next = input.peek();
        while (next != null && Arrays.equals(next.key(), row.key())) {
            String location = LoadedRow.read(row.type(), next).location();
            violations.add(repeated(location, row.location(), rowMapper.key(row.ref()), name(row)));
            hasRepeatedKeys = true;
            input.next();
            next = input.peek();
        }
    }

    /** The id of an open graph's row can be derived from its unique values, which then say more. */
    private String name(LoadedRow row) {
        TypeRowCodec codec = row.type().rows();
        return Optional.of(row)
                .filter(_ ->
                        codec.isOpen()
                                && !row.isDeletion()
                                && !row.isRefused()
                                && (!row.isPartial() || row.isComplete()))
                .map(_ -> OpenRow.of(codec.decode(row.row())))
                .filter(open -> !open.identity().isEmpty())
                .map(OpenRow::caption)
                .orElseGet(() -> rowMapper.key(row.ref()).toString());
    }

    /** Reports two rows of a load for the same node or relationship. */
    private static Violation repeated(String location, String first, EntityKey key, String name) {
        return new Violation(
                location,
                "%s already appears in %s".formatted(name, first),
                key instanceof EntityKey.EdgeKey
                        ? "keep one of the rows; @key or @multi in the schema allows parallel relationships"
                        : "keep one of the rows");
    }

    @Override
    public void close() {
        cascadeSorter.close();
    }
}
