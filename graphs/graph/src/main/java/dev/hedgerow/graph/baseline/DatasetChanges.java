package dev.hedgerow.graph.baseline;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.Dataset.Consequence.Weight;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a reviewer how a merge changes what later imports do.
 *
 * <p>An ordinary import changes a row and its baseline alike, and the review shows the row. Any
 * other change of a hidden row could make a later import delete a row, undo a correction or skip an
 * update.
 */
public final class DatasetChanges implements AutoCloseable {
    private static final int TABLES_LISTED = 50;
    private static final int FILES_LISTED = 5;
    private static final int SETTING_MAX = 600;

    private final Datasets before;
    private final Datasets after;
    private final RowMapper rows;
    private final TreeSet<String> mappings = new TreeSet<>();
    private final Map<String, Map<Kind, Found>> found = new TreeMap<>();
    private final Map<String, Long> routine = new TreeMap<>();
    private long tables;

    private enum Kind {
        OWNED("takes ownership of %s. A later sync deletes those that its files lack"),
        FORGOTTEN(
                "stops tracking or owning %s. A later sync keeps them, and an import can bring deleted ones back"),
        DELETED(
                "stops tracking %s, already deleted on the target branch. A later import can bring such rows back"),
        EDITED(
                "replaces manual edits with imported values in %s. A later import changes these without a conflict"),
        RECORDED(
                "records imported values that this merge does not write, for %s. A later import can overwrite the values that equal them, and keeps the others as manual edits"),
        OVERRULED("records new values of its files for %s, whose manual edits stay"),
        ABSENT("remembers the manual edits of %s, which its files no longer have"),
        RETURNED("has %s in its files again, and the manual edits stay");

        private final String sentence;

        Kind(String sentence) {
            this.sentence = sentence;
        }

        Weight weight() {
            return this == OVERRULED || this == ABSENT || this == RETURNED
                    ? Weight.ROUTINE
                    : Weight.WARNING;
        }
    }

    private record Found(long rows, String example) {
        String text() {
            return rows == 1
                    ? "the row " + example
                    : "%,d rows, such as %s".formatted(rows, example);
        }

        Found plus(Found other) {
            return new Found(
                    rows + other.rows,
                    example.compareTo(other.example) <= 0 ? example : other.example);
        }
    }

    /** The versions of a node or relationship in a merge; null for no row. */
    public record Visible(
            @Nullable Map<Integer, Object> base,
            @Nullable Map<Integer, Object> ours,
            @Nullable Map<Integer, Object> theirs) {}

    /**
     * @param rows has the schema after the merge
     */
    public DatasetChanges(
            GraphContext context, BranchOverlay ours, BranchOverlay theirs, RowMapper rows) {
        before = new Datasets(context, ours, rows);
        after = new Datasets(context, theirs, rows);
        this.rows = rows;
    }

    /** Adds a hidden row that the merge writes, and returns whether a reviewer must know of it. */
    public boolean add(Ref.NodeRef hidden, Change change, Function<Ref, Visible> versions) {
        String dataset = hidden.key().string(0);
        if (hidden.type() == Schema.DATASET.number()) {
            tables++;
            mappings.add("Dataset '%s' %s.".formatted(dataset, describe(hidden, change)));
            if (mappings.size() > TABLES_LISTED) {
                mappings.pollLast();
            }
            return true;
        }
        Ref ref = Baseline.subject(hidden);
        if (rows.schema().find(ref.type()).isEmpty()) {
            return false;
        }
        Baseline.Imported old =
                before.baseline(dataset).resolve(ref, change.oldValues().orElse(null));
        Baseline.Imported now =
                after.baseline(dataset).resolve(ref, change.newValues().orElse(null));
        Visible row = versions.apply(ref);
        Optional<Kind> kind = kind(ref, before.baseline(dataset), old, now, row);
        kind.ifPresent(each -> {
            byte[] values = Objects.requireNonNull(now == null ? old : now).values();
            String caption =
                    rows.of(ref).isOpen()
                            ? OpenRow.of(
                                            Objects.requireNonNullElseGet(
                                                    row.ours(), () -> rows.values(ref, values)))
                                    .caption()
                            : rows.key(ref).toString();
            found.computeIfAbsent(dataset, _ -> new TreeMap<>())
                    .merge(each, new Found(1, caption), Found::plus);
        });
        if (kind.isEmpty() && now != null) {
            routine.merge(dataset, 1L, Long::sum);
        }
        return kind.isPresent();
    }

    private Optional<Kind> kind(
            Ref ref,
            Baseline baseline,
            Baseline.@Nullable Imported old,
            Baseline.@Nullable Imported now,
            Visible row) {
        if (now == null) {
            boolean isDeleted = row.base() != null && row.ours() != null && row.theirs() == null;
            return old == null || isDeleted
                    ? Optional.empty()
                    : Optional.of(
                            row.ours() == null && row.theirs() == null
                                    ? Kind.DELETED
                                    : Kind.FORGOTTEN);
        }
        if (now.decisions().isAbsent()) {
            return Optional.of(
                    old != null
                                    && (now.decisions().outlivesRemoval()
                                            || !baseline.parts(ref, old)
                                                    .equals(RowParts.of(rows.of(ref), row.ours())))
                            ? Kind.ABSENT
                            : Kind.FORGOTTEN);
        }
        boolean isInserted = row.base() == null && row.ours() == null && row.theirs() != null;
        boolean wasOwned = old != null && old.isOwned();
        boolean hasOtherTable = old != null && !old.table().equals(now.table());
        if (now.isOwned() && (hasOtherTable || (!wasOwned && row.ours() != null))) {
            return Optional.of(Kind.OWNED);
        }
        if (!now.isOwned() && (wasOwned || isInserted)) {
            return Optional.of(Kind.FORGOTTEN);
        }
        return ofValues(ref, baseline, old, now, row);
    }

    /** The kind for a row that the files have, and whose owner is no surprise. */
    private Optional<Kind> ofValues(
            Ref ref,
            Baseline baseline,
            Baseline.@Nullable Imported old,
            Baseline.Imported now,
            Visible row) {
        TypeRowCodec type = rows.of(ref);
        Map<?, Object> known = baseline.parts(ref, old);
        Map<?, Object> recorded = baseline.parts(ref, now);
        Map<?, Object> ours = RowParts.of(type, row.ours());
        Map<?, Object> theirs = RowParts.of(type, row.theirs());
        Set<Object> written = RowParts.differing(RowParts.of(type, row.base()), theirs);
        written.retainAll(RowParts.differing(ours, theirs));
        written.removeAll(RowParts.differing(recorded, theirs));
        Set<Object> unwritten = RowParts.differing(known, recorded);
        unwritten.removeAll(written);
        Set<Object> edited = RowParts.differing(known, ours);
        boolean isKnown =
                old == null
                        ? row.base() == null && row.ours() == null && row.theirs() != null
                        : old.isOwned() == now.isOwned();
        // An edit stays one if it differed from the baseline, and still does.
        boolean staysEdited =
                (row.ours() == null && row.theirs() == null)
                        || (edited.containsAll(unwritten)
                                && RowParts.differing(recorded, ours).containsAll(unwritten));
        if (!isKnown || (!unwritten.isEmpty() && (old == null || !staysEdited))) {
            return Optional.of(Kind.RECORDED);
        }
        if (!Collections.disjoint(written, edited)) {
            return Optional.of(Kind.EDITED);
        }
        RowDecisions earlier = old == null ? RowDecisions.NONE : old.decisions();
        if (earlier.isAbsent()) {
            return Optional.of(Kind.RETURNED);
        }
        return Optional.of(Kind.OVERRULED)
                .filter(_ -> !unwritten.isEmpty() || now.decisions().exceeds(earlier));
    }

    private String describe(Ref.NodeRef hidden, Change change) {
        Optional<Dataset.Table> old =
                change.oldValues().flatMap(row -> before.mappings.table(hidden, row));
        Dataset.Table now =
                change.newValues().flatMap(row -> after.mappings.table(hidden, row)).orElse(null);
        boolean isHeader = hidden.key().string(2).equals(Dataset.GRAPH_FILES);
        String table = isHeader ? "graph files" : hidden.key().string(2);
        if (now == null) {
            return isHeader
                    ? "is deleted. Its next import is a first import, and its sync deletes nothing"
                    : "forgets the mapping of " + table;
        }
        boolean isInitial = change.newValues().orElseThrow().containsKey(ImportMappings.INITIAL);
        var steps = new ArrayList<String>();
        if (isInitial != change.oldValues().orElse(Map.of()).containsKey(ImportMappings.INITIAL)) {
            steps.add(
                    isInitial
                            ? "takes ownership of all rows of the graph's first import, so a later sync deletes those that its files lack"
                            : "stops tracking the rows of the graph's first import, so a later sync keeps them");
        } else if (isHeader && old.isEmpty()) {
            steps.add(
                    "is new, and its later syncs delete the rows that it has created and its files lack");
        }
        if (!now.key().equals(old.map(Dataset.Table::key).orElse(List.of()))) {
            steps.add("finds %s by %s".formatted(table, now.key()));
        }
        if (!now.files().equals(old.map(Dataset.Table::files).orElse(List.of()))) {
            steps.add(
                    "expects %s in %s%s, so a sync of these files deletes its other rows there"
                            .formatted(
                                    table,
                                    now.files().stream().limit(FILES_LISTED).toList(),
                                    now.files().size() > FILES_LISTED
                                            ? " and %d more"
                                                    .formatted(now.files().size() - FILES_LISTED)
                                            : ""));
        }
        List<String> settings =
                changedSettings(old.map(DatasetChanges::settings).orElse(Map.of()), settings(now));
        if (!settings.isEmpty()) {
            steps.add(
                    "reads %s with %s, which decides what later imports write and a sync deletes"
                            .formatted(table, String.join(", ", settings)));
        }
        return steps.isEmpty() ? "maps " + table : String.join("; it ", steps);
    }

    /** How a table is read, as sets by name. Defaults are absent. */
    private static Map<String, List<?>> settings(Dataset.Table table) {
        var all = new HashMap<String, List<?>>();
        if (JsonTree.parse(table.options()).map(JsonTree::root).orElse("")
                instanceof Map<?, ?> options) {
            options.forEach((name, value) ->
                    all.put(
                            name.toString(),
                            value instanceof List<?> list
                                    ? list.stream().map(DatasetChanges::inWords).toList()
                                    : Stream.ofNullable(value).toList()));
        } else if (!table.options().isEmpty()) {
            all.put("options", List.of(table.options()));
        }
        all.put(
                "types",
                table.declaration()
                        .lines()
                        .map(String::strip)
                        .filter(line -> line.length() > 1)
                        .toList());
        all.put(
                "columns",
                Stream.of(table.properties(), table.references())
                        .flatMap(each -> each.entrySet().stream())
                        .map(each ->
                                each.getKey().equals(each.getValue())
                                        ? each.getKey()
                                        : each.getKey() + " as " + each.getValue())
                        .toList());
        all.put("formats", List.copyOf(table.parseRules().formats().entrySet()));
        all.put("repeated keys", List.copyOf(table.parseRules().repeated().entrySet()));
        return all;
    }

    /** An element of an option. An answer about a column or file reads "city renamed to town". */
    private static String inWords(@Nullable Object element) {
        if (!(element instanceof Map<?, ?> answer && answer.get("kind") instanceof String kind)) {
            return String.valueOf(element);
        }
        boolean isOfFile = "".equals(answer.get("column"));
        return (isOfFile ? "its file" : answer.get("column"))
                + " "
                + kind.toLowerCase(Locale.ROOT)
                + ("".equals(answer.get("name"))
                        ? ""
                        : (isOfFile ? " from " : " to ") + answer.get("name"))
                + (Objects.equals(answer.get("active"), false) ? " (not in use)" : "");
    }

    private static List<String> changedSettings(
            Map<String, List<?>> before, Map<String, List<?>> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .<String>mapMulti((name, out) -> {
                    List<?> old = before.getOrDefault(name, List.of());
                    List<?> now = after.getOrDefault(name, List.of());
                    if (!old.equals(now)) {
                        String removed = without(old, now);
                        String added = without(now, old);
                        out.accept(
                                removed.equals(added)
                                        ? name + " in another order"
                                        : "%s %s → %s".formatted(name, removed, added));
                    }
                })
                .toList();
    }

    private static String without(List<?> values, List<?> others) {
        var rest = new LinkedHashSet<Object>(values);
        others.forEach(rest::remove);
        String text = rest.toString();
        return text.length() <= SETTING_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, SETTING_MAX / 2))
                        + "… %,d in all]".formatted(rest.size());
    }

    /** One sentence for each change, in a fixed order. */
    public List<Dataset.Consequence> consequences() {
        var all = new ArrayList<Dataset.Consequence>();
        found.forEach((dataset, kinds) ->
                kinds.forEach((kind, each) ->
                        all.add(
                                new Dataset.Consequence(
                                        "Dataset '%s' %s."
                                                .formatted(
                                                        dataset,
                                                        kind.sentence.formatted(each.text())),
                                        kind.weight()))));
        var sentences = new ArrayList<>(mappings);
        if (tables > TABLES_LISTED) {
            sentences.add(
                    "%,d more mappings change, which can make a later sync delete rows: compare 'hedgerow graph dataset list' of both branches."
                            .formatted(tables - mappings.size()));
        }
        sentences.forEach(each -> all.add(new Dataset.Consequence(each, Weight.WARNING)));
        routine.forEach((dataset, count) ->
                all.add(
                        new Dataset.Consequence(
                                "Dataset '%s' records %,d changed %s as imported, so its later imports can change or delete them."
                                        .formatted(dataset, count, count == 1 ? "row" : "rows"),
                                Weight.VISIBLE)));
        return all;
    }

    @Override
    public void close() {
        try (before) {
            after.close();
        }
    }
}
