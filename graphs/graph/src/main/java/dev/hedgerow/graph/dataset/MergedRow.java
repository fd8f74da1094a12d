package dev.hedgerow.graph.dataset;

import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.PlannedRows;
import dev.hedgerow.graph.baseline.RowDecisions;
import dev.hedgerow.graph.baseline.RowParts;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.TargetType;
import dev.hedgerow.graph.load.tables.JoinedRows;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.TextValues;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One key of an import, with its row in the baseline, the branch and the files. It decodes on
 * demand.
 */
final class MergedRow {
    /** The table of a row that several tables have. No sync removes it. */
    private static final String SHARED = ":";

    final TargetType type;
    final byte[] key;
    final Baseline.@Nullable Imported imported;
    final List<FileRow> files = new ArrayList<>(1);

    /** Whether it is a relationship of a node that the import deletes. */
    boolean isOrphan;

    private final byte @Nullable [] stored;
    private @Nullable Ref ref;
    private @Nullable Map<Integer, Object> base;
    private @Nullable Map<Integer, Object> ours;

    MergedRow(
            TargetType type,
            byte[] key,
            Baseline.@Nullable Imported imported,
            Optional<Reader.Entry> stored) {
        this.type = type;
        this.key = key;
        this.imported = imported;
        this.stored = stored.map(Reader.Entry::value).orElse(null);
    }

    Ref ref() {
        if (ref == null) {
            ref = SortKeys.ref(key);
        }
        return ref;
    }

    boolean isInFiles() {
        return !files.isEmpty();
    }

    boolean isInGraph() {
        return stored != null;
    }

    boolean isOwned() {
        return imported != null && imported.isOwned();
    }

    /** The same row, as if no release had had it. */
    MergedRow asNew() {
        var row = new MergedRow(type, key, null, Optional.empty());
        row.files.addAll(files);
        return row;
    }

    RowDecisions decisions() {
        return imported == null ? RowDecisions.NONE : imported.decisions();
    }

    /** Whether its edits stay without a conflict if the files remove it. */
    boolean outlivesRemoval(ImportRequest.@Nullable Table table) {
        return decisions().outlivesRemoval() || (table != null && table.isDropped());
    }

    /** Whether an earlier release has removed it. */
    boolean isAbsent() {
        return decisions().isAbsent();
    }

    /** Whether a user has changed or deleted the imported row. */
    boolean isEdited() {
        return imported != null && !Objects.equals(base(), ours());
    }

    private boolean isUnedited() {
        return stored != null
                && imported != null
                && RowParts.areEqual(type.rows(), stored, imported.values());
    }

    /** Whether all three versions are surely equal, as they are for most rows. */
    boolean isUnchanged() {
        return imported != null
                && !isAbsent()
                && files.size() == 1
                && isUnedited()
                && files.getFirst().table().equals(imported.table())
                && files.getFirst().isStoredAs(imported.values());
    }

    /** See {@link Baseline.Imported#table}. */
    String table() {
        String first = imported != null ? imported.table() : files.getFirst().table();
        for (FileRow file : files) {
            if (!file.table().equals(first)) {
                return SHARED;
            }
        }
        return first;
    }

    byte[] location() {
        return isInFiles() ? files.getFirst().location() : PlannedRows.NO_FILE;
    }

    @Nullable Map<Integer, Object> ours() {
        if (ours == null && stored != null) {
            ours = type.rows().decode(stored);
        }
        return ours;
    }

    @Nullable Map<Integer, Object> base() {
        if (base == null && imported != null) {
            base = isUnedited() ? ours() : aligned(type.rows().decode(imported.values()));
        }
        return base;
    }

    /** A row with the values of the files. */
    Map<Integer, Object> onto(@Nullable Map<Integer, Object> row) {
        Map<Integer, Object> result = row;
        for (FileRow file : files) {
            result = file.onto(result);
        }
        return aligned(withKnownTypes(Objects.requireNonNull(result)));
    }

    /**
     * In an open graph, an unchanged cell stays an integer or date when its column gets floats or
     * times.
     */
    private Map<Integer, Object> withKnownTypes(Map<Integer, Object> row) {
        if (imported == null || table().isEmpty()) {
            return row;
        }
        Map<?, Object> known = parts(base());
        var parts = new LinkedHashMap<Object, Object>(parts(row));
        parts.replaceAll((part, value) -> {
            Object old = known.getOrDefault(part, value);
            return value instanceof String || old instanceof String || !isSameCell(old, value)
                    ? value
                    : old;
        });
        return RowParts.row(type.rows(), parts, row);
    }

    /** Whether widening a column turns one value into the other. */
    private static boolean isSameCell(Object value, Object wider) {
        return value.equals(wider)
                || Dataset.text(value).equals(Dataset.text(wider))
                || (!(value instanceof String)
                        && spelled(value)
                                .equals(
                                        spelled(
                                                wider instanceof String text
                                                        ? TextValues.guessed(text)
                                                        : wider)));
    }

    private static String spelled(Object value) {
        return Dataset.text(
                value instanceof LocalDate day ? day.atStartOfDay(ZoneOffset.UTC) : value);
    }

    /** What an id was derived from is no value, so all versions take that from the branch. */
    private Map<Integer, Object> aligned(Map<Integer, Object> row) {
        Map<Integer, Object> our = ours();
        return our == null ? row : withIdentity(row, _ -> OpenRow.names(our.get(OpenRow.IDENTITY)));
    }

    /** A row of a typed graph stays as it is. */
    Map<Integer, Object> withIdentity(
            Map<Integer, Object> row, UnaryOperator<List<String>> identity) {
        if (!type.rows().isOpen()) {
            return row;
        }
        OpenRow open = OpenRow.of(row);
        return new OpenRow(
                        open.id(),
                        open.labels(),
                        identity.apply(open.identity()),
                        open.properties())
                .values(type.type() instanceof NodeType);
    }

    /**
     * A version whose values have the types of the files, where nothing else differs. The mapping
     * of an open graph can widen a column, and no schema change converts the rows then, or drops
     * the row numbers of a former key.
     */
    @Nullable Map<Integer, Object> widened(
            @Nullable Map<Integer, Object> row, Map<Integer, Object> theirs) {
        if (row == null || imported == null || table().isEmpty()) {
            return row;
        }
        Map<?, Object> base = parts(base());
        Map<?, Object> next = parts(theirs);
        var parts = new LinkedHashMap<Object, Object>(parts(row));
        files.forEach(file -> file.retired().forEach(parts::remove));
        parts.replaceAll((part, value) -> {
            Object their = next.getOrDefault(part, value);
            return !their.equals(base.get(part)) && isSameCell(value, their) ? their : value;
        });
        return RowParts.row(type.rows(), parts, row);
    }

    Map<?, Object> parts(@Nullable Map<Integer, Object> row) {
        return RowParts.of(type.rows(), row);
    }

    /**
     * The base in which the files' return to a value that an edit has overruled is no change.
     *
     * @param kept parts whose change in the files does not count either
     */
    @Nullable Map<Integer, Object> decidedBase(Map<Integer, Object> theirs, Set<Object> kept) {
        if (decisions().overruled().isEmpty() && kept.isEmpty()) {
            return base();
        }
        Map<?, Object> next = parts(theirs);
        Map<?, Object> our = parts(ours());
        var parts = new LinkedHashMap<Object, Object>(parts(base()));
        for (Object part : RowParts.differing(parts, next)) {
            boolean isOwn = our.get(part) == null || !our.get(part).equals(parts.get(part));
            if (kept.contains(part) || (isOwn && decisions().overrules(part, next.get(part)))) {
                parts.compute(part, (_, _) -> next.get(part));
            }
        }
        return RowParts.row(type.rows(), parts, theirs);
    }

    /**
     * Adds the values that the files give up and an edit has overruled, until the graph follows
     * again.
     */
    RowDecisions decisionsAfter(
            Map<Integer, Object> theirs, @Nullable Map<Integer, Object> result) {
        RowDecisions decisions = decisions().present();
        if (!isInGraph() && result != null) {
            return RowDecisions.NONE;
        }
        if (!isEdited() && decisions.overruled().isEmpty()) {
            return decisions;
        }
        Map<?, Object> old = parts(base());
        Map<?, Object> next = parts(theirs);
        Map<?, Object> our = parts(ours());
        Map<?, Object> merged = parts(result);
        for (Object part : RowParts.differing(old, next)) {
            Object value = our.get(part);
            if (!Objects.equals(value, merged.get(part))
                    || (value != null && value.equals(next.get(part)))) {
                decisions = decisions.without(Set.of(part));
            } else if (result == null || !Objects.equals(value, old.get(part))) {
                decisions = decisions.with(part, old.get(part));
            }
        }
        return decisions;
    }

    /** Whether two versions differ in more than the columns that the files have dropped. */
    boolean differsBeyondDropped(
            Map<Integer, Object> one,
            Map<Integer, Object> other,
            ImportRequest.@Nullable Table table) {
        return (table == null || table.droppedProperties().isEmpty())
                ? !one.equals(other)
                : !RowParts.differing(parts(one), parts(other)).stream()
                        .allMatch(part -> isDropped(part, table));
    }

    boolean isDropped(Object part, ImportRequest.Table table) {
        return table.droppedProperties().contains(nameOf(part));
    }

    String nameOf(Object part) {
        return part instanceof Integer number
                ? type.type().shape().property(number).name()
                : part.toString();
    }

    /** Whether a result undoes something that users have done to the row. */
    boolean losesEditTo(@Nullable Map<Integer, Object> result) {
        return !Objects.equals(base(), ours())
                && (ours() == null
                        || result == null
                        || !Collections.disjoint(
                                RowParts.differing(parts(base()), parts(ours())),
                                RowParts.differing(parts(ours()), parts(result))));
    }

    /** Whether the imported node has no more than a reference would have given it. */
    boolean hasOnly(List<String> key) {
        Map<Integer, Object> row = Objects.requireNonNull(base());
        return type.rows().isOpen()
                ? key.containsAll(OpenRow.of(row).properties().names())
                : type.type().properties().stream()
                        .allMatch(each ->
                                key.contains(each.name())
                                        || each.defaultValue()
                                                .equals(
                                                        Optional.ofNullable(
                                                                row.get(each.number()))));
    }

    /** The encoded key of a relationship's source. */
    byte[] source() {
        return SortKeys.nodeKeyAt(key, type.sortPrefix().length);
    }

    /** The key of a relationship without its id. */
    Tuple parallels() {
        var elements = ref().tuple().elements();
        return Tuple.ofAll(elements.subList(0, elements.size() - 1));
    }

    /** The encoded key of a relationship among parallel ones. */
    byte[] ownKey(List<String> properties) {
        if (!type.rows().isOpen()) {
            return Arrays.copyOfRange(
                    key, Tuple.end(key, Tuple.end(key, type.sortPrefix().length)), key.length);
        }
        OpenValues.ByName values = OpenRow.of(onto(base())).properties();
        return Tuple.ofAll(
                        properties.stream()
                                .map(name -> Dataset.text(values.getOrDefault(name, "")))
                                .toList())
                .encode();
    }

    /** The new baseline. */
    Map<Integer, Object> theirs() {
        Map<Integer, Object> theirs = onto(base());
        // A default is no manual edit.
        return imported == null && !isInGraph() ? completed(theirs) : theirs;
    }

    /** Adds the defaults of the properties that have no column. */
    Map<Integer, Object> completed(Map<Integer, Object> values) {
        if (type.rows().isOpen()) {
            return values;
        }
        var all = new HashMap<>(values);
        type.type()
                .properties()
                .forEach(each ->
                        each.defaultValue()
                                .ifPresent(value -> all.putIfAbsent(each.number(), value)));
        return all.size() == values.size() ? values : onto(all);
    }

    String countedAs(Map<Integer, Object> values) {
        return type.rows().isOpen() ? JoinedRows.countedAs(OpenRow.of(values)) : type.type().name();
    }
}
