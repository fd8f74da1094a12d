package dev.hedgerow.graph.commit;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Key;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that relationships have their nodes, in one pass by source and one by target. The passes
 * also count the changes at each node for the {@link DegreeCheck}, and the second writes the index
 * of incoming relationships.
 */
final class EndpointCheck implements AutoCloseable {
    private static final List<Change.Kind> KINDS = List.of(Change.Kind.values());

    private final TargetBranch target;
    private final CheckOptions options;
    private final ChangedNodes nodes;
    private final DegreeCheck degrees;
    private final Violations violations;

    /** From {@link TargetType#byTarget} to the kind of the change and its source location. */
    private final ExternalSorter incoming;

    /** The types of the added relationships, in order. */
    private final List<TargetType> types = new ArrayList<>();

    private @Nullable Pass bySource;

    EndpointCheck(
            TargetBranch target,
            LoadRequest.Limits limits,
            CheckOptions options,
            ChangedNodes nodes,
            DegreeCheck degrees,
            Violations violations) {
        this.target = target;
        this.options = options;
        this.nodes = nodes;
        this.degrees = degrees;
        this.violations = violations;
        incoming = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /** Adds a relationship. They follow all nodes, and ascend. */
    void add(RowChange edge) {
        TargetType type = edge.type();
        // A stored relationship has its ends, unless the same commit deletes them.
        boolean isInDoubt =
                edge.exists()
                        && (edge.hasDeletedEnd()
                                || options.newRules().isRewritten().test(type.type().number()));
        if (edge.isStored() == edge.exists() && !isInDoubt) {
            return;
        }
        if (bySource == null || types.getLast() != type) {
            endSources();
            types.add(type);
            bySource = new Pass(type, true);
        }
        bySource.add(edge.key(), edge.kind(), edge::location);
        if (options.byTarget().isEmpty()) {
            byte[] location = edge.location();
            incoming.add(
                    type.byTarget(edge.key(), 0, edge.key().length),
                    ByteBuffer.allocate(1 + location.length)
                            .put((byte) KINDS.indexOf(edge.kind()))
                            .put(location)
                            .array());
        }
    }

    private void endSources() {
        if (bySource != null) {
            bySource.endNode();
        }
    }

    /**
     * Makes the pass by target.
     *
     * @param step runs for each relationship
     */
    void finish(ChangeSink sink, Runnable step) {
        if (types.isEmpty()) {
            return;
        }
        endSources();
        Key prefix = target.state().space().incomingPrefix();
        var sorted = new PeekingCursor(incoming.sorted());
        for (TargetType type : types) {
            var pass = new Pass(type, false);
            Edges edges =
                    (key, kind, location) -> {
                        step.run();
                        switch (kind) {
                            case INSERTED ->
                                    sink.put(
                                            prefix.with(key, 0, key.length), BranchOverlay.PRESENT);
                            case DELETED -> sink.remove(prefix.with(key, 0, key.length));
                            case UPDATED -> {}
                        }
                        pass.add(key, kind, location);
                    };
            options.byTarget()
                    .ifPresentOrElse(
                            order ->
                                    order.each(
                                            type,
                                            (key, location) ->
                                                    edges.add(key, Change.Kind.INSERTED, location)),
                            () -> read(sorted, type, edges));
            pass.endNode();
        }
        assert sorted.peek() == null : "a relationship is missing from the index of incoming ones";
    }

    private static void read(PeekingCursor sorted, TargetType type, Edges out) {
        for (KeyedBytes next = sorted.peek(type.number());
                next != null;
                next = sorted.peek(type.number())) {
            byte[] value = next.value();
            out.add(
                    next.key(),
                    KINDS.get(value[0]),
                    () -> Arrays.copyOfRange(value, 1, value.length));
            sorted.next();
        }
    }

    /** Receives relationships in the order of one of their ends. */
    private interface Edges {
        void add(byte[] key, Change.Kind kind, Supplier<byte[]> location);
    }

    /** The relationships of one type, in the order of their sources or targets. */
    private final class Pass implements Edges {
        private final EdgeType type;
        private final boolean isSource;

        /** The offset of the source or target in a key. */
        private final int offset;

        private final boolean hasEnds = options.byTarget().isPresent();
        private final boolean isLimited;
        private final Predicate<byte[]> existing;

        /** The key of the first relationship at the current node. */
        private byte @Nullable [] first;

        private byte[] firstLocation = {};
        private @Nullable Boolean exists;
        private long inserted;
        private long deleted;

        Pass(TargetType of, boolean isSource) {
            this.isSource = isSource;
            type = (EdgeType) of.type();
            offset = (isSource ? of.sortPrefix() : of.number()).length;
            isLimited = degrees.isLimited(type, isSource);
            existing = hasEnds ? _ -> true : nodes.existing(type.end(isSource));
        }

        @Override
        public void add(byte[] key, Change.Kind kind, Supplier<byte[]> location) {
            if (hasEnds && !isLimited) {
                return;
            }
            if (first == null || !SortKeys.haveSameEnd(first, key, offset)) {
                endNode();
                first = key;
                firstLocation = isLimited ? location.get() : firstLocation;
            }
            inserted += kind == Change.Kind.INSERTED ? 1 : 0;
            deleted += kind == Change.Kind.DELETED ? 1 : 0;
            if (kind != Change.Kind.DELETED
                    && !exists(key)
                    && !options.unread().canHave(type.end(isSource))) {
                EdgeRef edge = isSource ? (EdgeRef) SortKeys.ref(key) : SortKeys.edgeByTarget(key);
                violations.add(
                        RowViolations.endMissing(
                                target.place(location.get()), target.rows(), edge, isSource));
            }
        }

        private boolean exists(byte[] key) {
            if (exists == null) {
                exists = existing.test(SortKeys.nodeKeyAt(key, offset));
            }
            return exists;
        }

        void endNode() {
            // A moved relationship keeps the degree, and conflicts with others that delete it.
            if (first != null && isLimited && inserted != deleted && exists(first)) {
                degrees.add(
                        type,
                        isSource,
                        SortKeys.nodeKeyAt(first, offset),
                        inserted,
                        deleted,
                        firstLocation);
            }
            first = null;
            exists = null;
            inserted = 0;
            deleted = 0;
        }
    }

    @Override
    public void close() {
        incoming.close();
    }
}
