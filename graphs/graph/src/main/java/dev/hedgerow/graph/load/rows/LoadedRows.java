package dev.hedgerow.graph.load.rows;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.ChangeChecker;
import dev.hedgerow.graph.commit.ChangeSink;
import dev.hedgerow.graph.commit.CheckOptions;
import dev.hedgerow.graph.commit.CheckedChanges;
import dev.hedgerow.graph.commit.Committer;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.commit.RowChange;
import dev.hedgerow.graph.commit.RowViolations;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.graph.commit.TargetType;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.RowValidator;
import dev.hedgerow.graph.write.TypedRow;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns the sorted rows of a load or a large merge into changes, by a join with the stored rows.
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
 * <p>Of equal keys the input wins. Repeated keys and failed preconditions are reported here. Nodes
 * sort first, so all deleted nodes are known before the first relationship is read.
 */
public final class LoadedRows implements AutoCloseable {
    private final TargetBranch target;
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final Mode mode;
    private final Violations violations;
    private final ExternalSorter cascadeSorter;
    private PeekingCursor input = new PeekingCursor(Collections.emptyIterator());
    private @Nullable PeekingCursor cascaded;
    private Iterator<Entry> stored = Collections.emptyIterator();
    private byte @Nullable [] nextStoredKey;
    private final List<String> outdated = new ArrayList<>();
    private boolean hasRepeatedKeys;

    /** How the input is applied to the stored rows. */
    public sealed interface Mode {
        /** A deleted node takes its relationships along, and an equal row is not written. */
        record Load() implements Mode {}

        /**
         * A load that also deletes the stored rows that it lacks.
         *
         * @param place the source location that violations show for these deletions
         */
        record Sync(String place) implements Mode {}

        /** The rows are complete: each is written, and no other. */
        record Merge() implements Mode {}
    }

    public LoadedRows(
            TargetBranch target, LoadRequest.Limits limits, Mode mode, Violations violations) {
        this.target = target;
        this.mode = mode;
        this.violations = violations;
        branchOverlay = target.state();
        rowMapper = target.rows();
        cascadeSorter = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /**
     * Passes the changes in key order.
     *
     * @param sorted records of {@link LoadedRow}
     */
    public void join(Iterator<KeyedBytes> sorted, Consumer<RowChange> out) {
        input = new PeekingCursor(sorted);
        for (TargetType type = nextType(); type != null; type = nextType()) {
            for (LoadedRow row = peek(type); row != null; row = peek(type)) {
                out.accept(take(row));
                if (row.isDeletion()
                        && type.type() instanceof NodeType
                        && !(mode instanceof Mode.Merge)) {
                    cascade(row);
                }
            }
        }
    }

    /** Passes the changes of a first load, which has no stored rows, in key order. */
    public void join(RankedRows rows, Consumer<RowChange> out) {
        for (TargetType type : target.types()) {
            rows.rows(type, row -> out.accept(change(row, null)));
        }
    }

    /** Null after the last row. */
    private @Nullable TargetType nextType() {
        KeyedBytes row = input.peek();
        if (cascaded == null && (row == null || SortKeys.isOfRelationship(row.key()))) {
            cascaded = new PeekingCursor(cascadeSorter.sorted());
        }
        KeyedBytes edge = cascaded == null ? null : cascaded.peek();
        KeyedBytes first = edge != null && isBefore(edge.key(), row) ? edge : row;
        if (first == null) {
            return null;
        }
        TargetType type = target.typeOf(first.key());
        boolean isSynced = mode instanceof Mode.Sync && input.peek(type.sortPrefix()) != null;
        stored =
                isSynced
                        ? branchOverlay.scan(space -> space.rows(type.type())).iterator()
                        : Collections.emptyIterator();
        advanceStored(type);
        return type;
    }

    /** Deletes the relationships of a deleted node. */
    private void cascade(LoadedRow node) {
        assert cascaded == null : "a node is deleted after the first relationship was read";
        byte[] location = node.encodedLocation();
        rowMapper
                .edges(branchOverlay, (Ref.NodeRef) node.ref())
                .forEach(edge -> cascadeSorter.add(SortKeys.of(edge), location));
    }

    /** The next row of the type; null after the last. */
    private @Nullable LoadedRow peek(TargetType requested) {
        KeyedBytes row = input.peek(requested.sortPrefix());
        KeyedBytes edge = cascaded == null ? null : cascaded.peek(requested.sortPrefix());
        boolean edgeFirst = edge != null && isBefore(edge.key(), row);
        KeyedBytes first = edgeFirst ? edge : row;
        if (nextStoredKey != null
                && isBefore(nextStoredKey, first)
                && mode instanceof Mode.Sync(String place)) {
            return LoadedRow.deleted(requested, nextStoredKey, SourceLocations.encode(place));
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

    private void advanceStored(TargetType type) {
        nextStoredKey =
                stored.hasNext()
                        ? SortKeys.of(GraphKeys.ref(type.type(), stored.next().key()))
                        : null;
    }

    /** Takes the row that {@link #peek} returned. */
    private RowChange take(LoadedRow row) {
        byte[] key = row.key();
        if (nextStoredKey != null && Arrays.equals(nextStoredKey, key)) {
            advanceStored(row.type());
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
        Optional<Entry> before = row.type().stored(key);
        Optional<CommitTimestamp> version = row.ifVersion();
        if (version.isPresent() && !before.map(TypeRowCodec::version).equals(version)) {
            if (outdated.size() < Committer.CONFLICT_KEYS_MAX) {
                outdated.add(rowMapper.key(row.ref()).toString());
            }
        } else if (before.isPresent() && row.mustBeAbsent()) {
            violations.add(RowViolations.existing(row.location(), rowMapper.key(row.ref())));
        } else if (before.isEmpty() && row.mustBePresent()) {
            violations.add(RowViolations.absent(row.location(), rowMapper.key(row.ref())));
        }
        RowChange change = change(row, before.map(Entry::value).orElse(null));
        return hasDeletedEnd ? change.withDeletedEnd() : change;
    }

    private RowChange change(LoadedRow row, byte @Nullable [] before) {
        byte[] after = row.isDeletion() ? null : completed(row, before);
        var change = RowChange.ofRows(row.type(), row.key(), row.encodedLocation(), before, after);
        if (row.isRefused()) {
            return change.markRefused();
        }
        if (before == null) {
            return after == null
                    ? change.markUnchanged()
                    : row.isValidated() ? change.markValidated(row.unique()) : change;
        }
        boolean isSame =
                after != null
                        && !(mode instanceof Mode.Merge)
                        && (Arrays.equals(before, after)
                                || Objects.equals(change.before(), change.after()));
        return isSame ? change.markUnchanged() : change;
    }

    /**
     * The complete row: properties that it does not have are taken from the stored row or from the
     * defaults.
     */
    private byte[] completed(LoadedRow row, byte @Nullable [] before) {
        if (!row.isPartial() || (row.isComplete() && before == null)) {
            return row.row();
        }
        TypeRowCodec type = row.type().rows();
        Map<Integer, @Nullable Object> given = row.given();
        if (before != null) {
            return type.encode(
                    TypedRow.applied(
                            type.check(), type.decode(before), given, row.location(), violations));
        }
        Map<Integer, Object> whole =
                RowValidator.whole(type.check(), given, row.location(), violations);
        return type.encode(whole != null ? whole : TypedRow.over(Map.of(), given));
    }

    /**
     * The keys of rows whose {@code ifVersion} does not match, up to a limit. Empty if rows are
     * repeated, which is an error itself.
     */
    public List<String> outdated() {
        return hasRepeatedKeys ? List.of() : outdated;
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

    /**
     * Checks sorted records against a snapshot, for a writer whose rows have no {@code ifVersion}.
     */
    public static CheckedChanges check(
            GraphContext context,
            TargetBranch target,
            Iterator<KeyedBytes> sorted,
            ChangeSink sink,
            Violations violations,
            CheckOptions options) {
        Mode mode = options.isDirect() ? new Mode.Load() : new Mode.Merge();
        try (var rows = new LoadedRows(target, context.loads(), mode, violations);
                var checker = new ChangeChecker(context, target, sink, violations, options)) {
            rows.join(sorted, checker::add);
            return checker.finish();
        }
    }
}
