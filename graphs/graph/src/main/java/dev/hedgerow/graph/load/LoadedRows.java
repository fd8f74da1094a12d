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
 * The rows that a large load changes, in key order: the rows of the load, and stored rows that it
 * deletes. These are edges of deleted nodes and, in the mode {@code sync}, rows that the load
 * lacks.
 */
final class LoadedRows implements AutoCloseable {
    private final PeekingCursor loaded;
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final Optional<String> sync;
    private final Violations violations;
    private final ExternalSorter edges;
    private @Nullable PeekingCursor deleted;
    private @Nullable LoadedType type;
    private Iterator<Entry> stored = Collections.emptyIterator();
    private byte @Nullable [] lacking;
    private final List<String> outdated = new ArrayList<>();
    private boolean repeats;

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
        this.loaded = new PeekingCursor(sorted);
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
        this.sync = sync;
        this.violations = violations;
        edges = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /**
     * A row and its stored version.
     *
     * @param orphan whether it is an edge of a deleted node
     */
    record Found(LoadedRow row, Optional<Entry> before, boolean orphan) {}

    /** Deletes the edges of a deleted node. All nodes come before the first edge. */
    void deleteEdges(LoadedRow node) {
        byte[] place = node.placeText();
        var ref = (Ref.NodeRef) node.ref();
        for (EdgeType edge : rowMapper.schema().edges()) {
            if (edge.from().number() == ref.type()) {
                for (Entry entry : branchOverlay.scan(s -> s.outgoing(edge.number(), ref.key()))) {
                    edges.add(LoadedRow.key(GraphKeys.edge(entry.key())), place);
                }
            }
            if (edge.to().number() == ref.type()) {
                for (Entry entry : branchOverlay.scan(s -> s.incoming(edge.number(), ref.key()))) {
                    edges.add(LoadedRow.key(GraphKeys.incoming(entry.key())), place);
                }
            }
        }
    }

    /** The next row of the type; null after the last. Types must be requested in order. */
    @Nullable LoadedRow peek(LoadedType requested) {
        begin(requested);
        KeyedBytes row = loaded.peek(requested.head());
        KeyedBytes edge = deleted == null ? null : deleted.peek(requested.head());
        boolean edgeFirst = edge != null && isBefore(edge.key(), row);
        KeyedBytes first = edgeFirst ? edge : row;
        if (lacking != null && isBefore(lacking, first)) {
            return LoadedRow.deleted(requested, lacking, Places.encode(sync.orElseThrow()));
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

    private void begin(LoadedType requested) {
        if (type == requested) {
            return;
        }
        type = requested;
        if (deleted == null && requested.type() instanceof EdgeType) {
            deleted = new PeekingCursor(edges.sorted());
        }
        boolean compared = sync.isPresent() && loaded.peek(requested.head()) != null;
        stored =
                compared
                        ? branchOverlay.scan(space -> space.rows(requested.type())).iterator()
                        : Collections.emptyIterator();
        advance();
    }

    private void advance() {
        lacking = null;
        if (stored.hasNext()) {
            var key = stored.next().key();
            lacking =
                    LoadedRow.key(
                            type != null && type.type() instanceof NodeType
                                    ? GraphKeys.node(key)
                                    : GraphKeys.edge(key));
        }
    }

    /** Takes the row that {@link #peek} returned. */
    Found take(LoadedRow row) {
        byte[] key = row.key();
        if (lacking != null && Arrays.equals(lacking, key)) {
            advance();
        }
        boolean orphan = false;
        if (deleted != null && deleted.has(key)) {
            deleted.skip();
            orphan = true;
        }
        KeyedBytes next = loaded.peek();
        if (next != null && Arrays.equals(next.key(), key)) {
            takeLoaded(row);
        }
        Optional<Entry> before = row.before();
        Optional<CommitTimestamp> version = row.ifVersion();
        if (version.isPresent() && !before.map(TypeRowCodec::version).equals(version)) {
            if (outdated.size() < Committer.CONFLICT_KEYS_MAX) {
                outdated.add(rowMapper.key(row.ref()).toString());
            }
        } else if (before.isPresent() && row.mustBeAbsent()) {
            violations.add(RowApplier.existing(row.place(), rowMapper.key(row.ref())));
        } else if (before.isEmpty() && row.mustBePresent()) {
            violations.add(RowApplier.absent(row.place(), rowMapper.key(row.ref())));
        }
        return new Found(row, before, orphan);
    }

    /**
     * The keys of rows whose {@code ifVersion} does not match, up to a limit. Empty if rows are
     * repeated, which is an error itself.
     */
    List<String> outdated() {
        return repeats ? List.of() : outdated;
    }

    private void takeLoaded(LoadedRow row) {
        loaded.next();
        KeyedBytes next = loaded.peek();
        while (next != null && Arrays.equals(next.key(), row.key())) {
            String place = LoadedRow.read(row.type(), next).place();
            violations.add(repeated(place, row.place(), rowMapper.key(row.ref()), name(row)));
            repeats = true;
            loaded.next();
            next = loaded.peek();
        }
    }

    /** The id of an open graph's row can be derived from its unique values, which then say more. */
    private String name(LoadedRow row) {
        TypeRowCodec codec = row.type().rows();
        return Optional.of(row)
                .filter(_ -> codec.isOpen() && !row.goes() && !row.isRefused() && !row.isPart())
                .map(_ -> OpenRow.of(codec.decode(row.row())))
                .filter(open -> !open.identity().isEmpty())
                .map(OpenRow::caption)
                .orElseGet(() -> rowMapper.key(row.ref()).toString());
    }

    /** Reports two rows of a load for the same node or edge. */
    private static Violation repeated(String place, String first, EntityKey key, String name) {
        return new Violation(
                place,
                "%s is already in %s".formatted(name, first),
                key instanceof EntityKey.EdgeKey
                        ? "keep one of the rows; @key or @multi in the schema allows parallel edges"
                        : "keep one of the rows");
    }

    @Override
    public void close() {
        edges.close();
    }
}
