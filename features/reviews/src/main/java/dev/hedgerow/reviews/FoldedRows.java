package dev.hedgerow.reviews;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangeViews;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.graph.Change.Kind;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.SameValue;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes the rows of a group by column. Every property is named, with the number of rows that
 * have it, and either with all its distinct values or with the number of rows that are not shown.
 * So a summary never looks complete unless it is. The memory is bounded, whatever the number of
 * rows.
 */
final class FoldedRows {
    /** A column with more distinct values lists only its frequent and its rare ones. */
    private static final int LISTED_MAX = 30;

    private static final int FREQUENT = 3;
    private static final int RARE_MAX = 5;
    private static final int RARE_FACTOR = 10;

    /** The distinct values that are counted in one column, and in all columns together. */
    private static final int DISTINCT_MAX = 256;

    private static final int VALUES_MAX = 30_000;
    private static final int TEXT_MAX = 300;

    /** Identifiers and times are listed only if they are nearly constant. */
    private static final int IDENTIFIERS_MAX = 3;

    private static final int COLUMNS_MAX = 1_000;

    /** The characters of all values that are longer than {@link #SHORT}. */
    private static final int CHARACTERS_MAX = 20_000;

    private static final int SHORT = 40;
    private static final int LINE = 100;
    private static final String OLD = "old";
    private static final String LARGEST = "largest changes";
    private static final int LARGEST_MAX = 3;

    /** So few digits that the rounding of floats does not make equal changes differ. */
    private static final MathContext DISTANCE = new MathContext(6);

    private final Map<String, Column> columns = new TreeMap<>();
    private final Map<String, Long> rows = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private long characters;
    private long unnamed;

    private int counted;

    /** The values that updates overwrite. Only their rare ones are reported. */
    private @Nullable FoldedRows overwritten;

    /** Empty if the review has no index, so that rows have neither captions nor usable ids. */
    private final Optional<Captions> captions;

    FoldedRows(Optional<Captions> captions) {
        this.captions = captions;
    }

    /**
     * @param lines the columns for a terminal
     * @param unlisted the number of values in properties beyond {@link #COLUMNS_MAX}
     */
    record Summary(List<ChangeView.Column> columns, long unlisted, List<String> lines) {
        static final Summary NONE = new Summary(List.of(), 0, List.of());
        private static final int OBJECT_BYTES = 150;

        long bytes() {
            return 2L * lines.stream().mapToLong(String::length).sum()
                    + columns.stream()
                            .mapToLong(column -> OBJECT_BYTES + 2L * column.name().length())
                            .sum()
                    + columns.stream()
                            .flatMap(column -> column.values().stream())
                            .mapToLong(value -> OBJECT_BYTES + 2L * value.text().length())
                            .sum();
        }
    }

    /** The first row with a value. */
    private record Example(EntityKey key, List<EntityKey.NodeKey> nodes) {}

    /**
     * @param text for a terminal: a literal, or the word diff of a long string
     * @param plain the value itself, without quotes
     */
    private record Value(
            String text, String plain, boolean isString, Optional<Example> example, long rows) {
        Value incremented() {
            return new Value(text, plain, isString, example, rows + 1);
        }
    }

    /** An update of a number. */
    private record Shift(BigDecimal distance, Number from, Number to, Example row) {}

    /** A property, or a part of the rows such as their sources. */
    private static final class Column {
        private final String owner;
        private final String name;
        private final boolean isProperty;
        private long rows;
        private long hidden;
        private boolean hasOnlyNumbers = true;
        private @Nullable Number min;
        private @Nullable Number max;
        private final Set<String> verbs = new TreeSet<>();

        /**
         * The updates that move a number farthest, in that order, and the distance of the least.
         */
        private final List<Shift> largest = new ArrayList<>();

        private @Nullable BigDecimal least;

        /** The last value and its hash: a default is the same object in all rows. */
        private @Nullable Object last;

        private @Nullable ByteBuffer lastHash;

        /** By the hash of the whole value; null once there are too many to count. */
        private @Nullable Map<ByteBuffer, Value> values = new LinkedHashMap<>();

        Column(String owner, String name, boolean isProperty) {
            this.owner = owner;
            this.name = name;
            this.isProperty = isProperty;
        }

        void extendRange(Number number) {
            if (min == null || Double.compare(number.doubleValue(), min.doubleValue()) < 0) {
                min = number;
            }
            if (max == null || Double.compare(number.doubleValue(), max.doubleValue()) > 0) {
                max = number;
            }
        }

        void addShift(ChangedRow row, Number from, Number to) {
            if (!Double.isFinite(from.doubleValue()) || !Double.isFinite(to.doubleValue())) {
                return;
            }
            BigDecimal distance =
                    SameValue.decimal(to).subtract(SameValue.decimal(from), DISTANCE).abs();
            least = least == null ? distance : least.min(distance);
            largest.add(
                    new Shift(distance, from, to, new Example(row.change().key(), row.nodes())));
            largest.sort(Comparator.comparing(Shift::distance).reversed());
            if (largest.size() > LARGEST_MAX) {
                largest.removeLast();
            }
        }

        List<Value> byFrequency() {
            return values == null
                    ? List.of()
                    : values.values().stream()
                            .sorted(Comparator.comparingLong(Value::rows).reversed())
                            .toList();
        }
    }

    /**
     * Adds a row.
     *
     * @param owner see {@link ChangeView.Column#scope}
     * @param parts what identifies the row, such as its {@code source}, as text
     * @param isSample whether the group shows the row itself
     */
    void add(ChangedRow row, String owner, Map<String, String> parts, boolean isSample) {
        rows.merge(owner, 1L, Long::sum);
        if (row.change().kind() == Kind.UPDATED && owner.isEmpty()) {
            overwritten = overwritten == null ? new FoldedRows(captions) : overwritten;
            overwritten.addOld(row);
        }

        parts.forEach((part, text) ->
                column(part, owner, false, isSample)
                        .ifPresent(column -> add(column, row, DISTINCT_MAX, text, () -> text)));
        for (String name : row.shown()) {
            String verb = row.verb(name);
            if (verb.isEmpty()) {
                continue;
            }
            column(escaped(name), owner, true, isSample)
                    .ifPresent(column -> {
                        // a review without an index folds rows whose verbs differ
                        column.verbs.add(verb);
                        boolean isDeleted = row.change().kind() == Kind.DELETED;
                        Object value =
                                isDeleted
                                        ? row.before().orElseThrow().properties().get(name)
                                        : row.after(name);
                        int max =
                                ValueTexts.vector(value).isPresent()
                                        ? 0
                                        : value != null && ValueTexts.isIdentifier(value)
                                                ? IDENTIFIERS_MAX
                                                : DISTINCT_MAX;
                        if (row.after(name) instanceof Number to
                                && row.before().map(old -> old.properties().get(name)).orElse(null)
                                        instanceof Number from) {
                            column.addShift(row, from, to);
                        }
                        if (value instanceof Number number && column.hasOnlyNumbers) {
                            column.extendRange(number);
                        } else if (value != null) {
                            column.hasOnlyNumbers = false;
                            column.min = null;
                            column.max = null;
                        }
                        add(
                                column,
                                row,
                                max,
                                value,
                                () ->
                                        isDeleted
                                                ? ChangeViews.side(null, value)
                                                : ChangeViews.outcome(row, name));
                    });
        }
    }

    private void addOld(ChangedRow row) {
        rows.merge(OLD, 1L, Long::sum);
        for (String name : row.shown()) {
            Object value = row.before().orElseThrow().properties().get(name);
            if (value != null
                    && !value.equals(row.after(name))
                    && ValueTexts.vector(value).isEmpty()) {
                column(escaped(name), OLD, true, false)
                        .ifPresent(column ->
                                add(
                                        column,
                                        row,
                                        DISTINCT_MAX,
                                        value,
                                        () -> ChangeViews.side(null, value)));
            }
        }
    }

    private void reportRare(List<ChangeView.Column> views, List<String> lines) {
        for (Column column : columns.values()) {
            List<Value> values = column.byFrequency();
            List<Value> rare = rare(column, values);
            if (!rare.isEmpty()) {
                views.add(view(column, values, rare));
                rare.reversed()
                        .forEach(value ->
                                lines.add(rareLine("the old " + column.name, column, value)));
            }
        }
    }

    /** Reports nothing if all numbers move equally far. */
    private void reportLargest(Column column, List<ChangeView.Column> views, List<String> lines) {
        var values = new ArrayList<ChangeView.ValueCount>();
        for (Shift shift : column.largest) {
            if (shift.distance().compareTo(column.least) > 0) {
                String row =
                        shift.row().nodes().stream()
                                .map(node ->
                                        captions.map(all -> all.line(node))
                                                .orElseGet(() -> ValueTexts.of(node.key())))
                                .collect(Collectors.joining(" -> "));
                String text =
                        "%s: %s → %s"
                                .formatted(
                                        Excerpts.cut(row, TEXT_MAX),
                                        ValueTexts.of(shift.from()),
                                        ValueTexts.of(shift.to()));
                Optional<String> id = captions.map(_ -> ChangedRow.id(shift.row().key()));
                if (values.isEmpty()) {
                    lines.add("%s of %s:".formatted(LARGEST, column.name));
                }
                lines.add("  " + text + id.map(" (%s)"::formatted).orElse(""));
                values.add(new ChangeView.ValueCount("value", text, 1, false, id));
            }
        }
        int size = values.size();
        if (size > 0) {
            views.add(
                    new ChangeView.Column(
                            LARGEST,
                            column.name,
                            true,
                            size,
                            size,
                            Optional.of(size),
                            values,
                            Optional.empty(),
                            Optional.empty()));
        }
    }

    private Optional<Column> column(
            String name, String owner, boolean isProperty, boolean isSample) {
        String title =
                (owner.isEmpty() ? "" : owner + ".") + (isProperty ? name : "(" + name + ")");
        if (columns.size() == COLUMNS_MAX && !columns.containsKey(title)) {
            unnamed++;
            return Optional.empty();
        }
        Column column = columns.computeIfAbsent(title, _ -> new Column(owner, name, isProperty));
        column.rows++;
        column.hidden += isSample ? 0 : 1;
        return Optional.of(column);
    }

    private String escaped(String property) {
        return names.size() < COLUMNS_MAX || names.containsKey(property)
                ? names.computeIfAbsent(property, ValueTexts::property)
                : ValueTexts.property(property);
    }

    @SuppressWarnings("ReferenceEquality")
    private void add(
            Column column,
            ChangedRow row,
            int max,
            @Nullable Object value,
            Supplier<String> shown) {
        Map<ByteBuffer, Value> values = column.values;
        if (values == null) {
            return;
        }
        ByteBuffer hash =
                column.lastHash != null && column.last == value
                        ? column.lastHash
                        : ByteBuffer.wrap(Digests.sha256(ValueTexts.of(value)));
        column.last = value;
        column.lastHash = hash;
        Value known = values.get(hash);
        if (known != null) {
            values.put(hash, known.incremented());
            return;
        }
        String text = values.size() < max && counted < VALUES_MAX ? shown.get() : null;
        // Long values that cannot be listed must not use up the characters of other columns.
        if (text == null
                || (text.length() > SHORT
                        && (characters > CHARACTERS_MAX || values.size() >= LISTED_MAX))) {
            counted -= values.size();
            column.values = null;
            return;
        }
        counted++;
        characters += text.length() > SHORT ? text.length() : 0;
        String plain =
                !column.isProperty
                        ? text
                        : value instanceof String string
                                ? ValueTexts.escaped(string)
                                : ValueTexts.of(value);
        values.put(
                hash,
                new Value(
                        text,
                        Excerpts.cut(plain, TEXT_MAX),
                        column.isProperty && value instanceof String,
                        captions.map(_ -> new Example(row.change().key(), row.nodes())),
                        1));
    }

    /** The short value that an update gives to all rows. */
    private Optional<String> constant(Column column) {
        return Optional.ofNullable(column.values)
                .filter(values -> values.size() == 1 && isInAll(column))
                .map(values -> values.values().iterator().next().text())
                .filter(text -> text.length() <= SHORT);
    }

    private boolean varies(Column column) {
        return column.hidden > 0
                && (column.values == null
                        || column.values.size() > 1
                        || (column.isProperty && !isInAll(column)));
    }

    private boolean isInAll(Column column) {
        return column.rows == total(column);
    }

    private long total(Column column) {
        return rows.getOrDefault(column.owner, 0L);
    }

    /** What the updates do to properties, such as {@code admin becomes true}. */
    List<String> effects() {
        var effects = new ArrayList<String>();
        columns.forEach((name, column) -> {
            if (column.isProperty) {
                effects.add(
                        name
                                + " "
                                + constant(column)
                                        .filter(_ -> column.last != null)
                                        .map(text ->
                                                (column.verbs.equals(Set.of(ChangedRow.KEPT))
                                                                ? "stays "
                                                                : "becomes ")
                                                        + text)
                                        .orElse(String.join(" or ", column.verbs)));
            }
        });
        return effects;
    }

    /**
     * The values that are {@link #RARE_FACTOR} times less frequent than that of the median row,
     * where a missing property counts as one value. In a long tail only the unique values stand
     * out, or none.
     */
    private List<Value> rare(Column column, List<Value> values) {
        var counts = new ArrayList<>(values.stream().map(Value::rows).toList());
        counts.add(total(column) - column.rows);
        counts.sort(Comparator.reverseOrder());
        long covered = 0;
        for (long count : counts) {
            covered += count;
            if (2 * covered >= total(column)) {
                List<Value> rare =
                        values.stream()
                                .filter(value -> value.rows() * RARE_FACTOR <= count)
                                .toList();
                List<Value> unique = rare.stream().filter(value -> value.rows() == 1).toList();
                return rare.size() <= RARE_MAX
                        ? rare
                        : unique.size() <= RARE_MAX ? unique : List.of();
            }
        }
        return List.of();
    }

    /**
     * @param hasEffects whether the reader also gets the {@link #effects}
     */
    Summary summary(boolean hasEffects) {
        var views = new ArrayList<ChangeView.Column>();
        var lines = new ArrayList<String>();
        var listings = new ArrayList<String>();
        var hidden = new ArrayList<Column>();
        columns.forEach((name, column) -> {
            List<Value> values = column.byFrequency();
            List<Value> rare = rare(column, values);
            views.add(view(column, values, rare));
            rare.reversed().forEach(value -> lines.add(rareLine(name, column, value)));
            String title =
                    !column.isProperty || isInAll(column)
                            ? name
                            : String.format(
                                    Locale.ROOT,
                                    "%s (%,d of %,d)",
                                    name,
                                    column.rows,
                                    total(column));
            if (values.isEmpty() || values.size() > LISTED_MAX) {
                hidden.add(column);
                if (column.min != null) {
                    listings.add(
                            "%s: from %s to %s"
                                    .formatted(
                                            title,
                                            ValueTexts.of(column.min),
                                            ValueTexts.of(column.max)));
                }
            } else if (!(hasEffects && column.isProperty && constant(column).isPresent())) {
                addListing(listings, title, values);
            }
        });
        if (overwritten != null) {
            overwritten.reportRare(views, lines);
        }
        columns.values().forEach(column -> reportLargest(column, views, lines));
        lines.addAll(listings);
        notShown(hidden).ifPresent(lines::add);
        return new Summary(views, unnamed, lines);
    }

    private ChangeView.Column view(Column column, List<Value> values, List<Value> rare) {
        List<ChangeView.ValueCount> listed =
                IntStream.range(0, values.size())
                        .filter(i ->
                                values.size() <= LISTED_MAX
                                        || i < FREQUENT
                                        || rare.contains(values.get(i)))
                        .mapToObj(i -> view(values.get(i), rare.contains(values.get(i))))
                        .toList();
        return new ChangeView.Column(
                column.owner,
                column.name,
                column.isProperty,
                column.rows,
                total(column),
                Optional.ofNullable(column.values).map(Map::size),
                listed,
                Optional.ofNullable(column.min).map(ValueTexts::of),
                Optional.ofNullable(column.max).map(ValueTexts::of));
    }

    private static ChangeView.ValueCount view(Value value, boolean isRare) {
        return new ChangeView.ValueCount(
                value.isString() ? "text" : "value",
                value.plain(),
                value.rows(),
                isRare,
                value.example().filter(_ -> isRare).map(row -> ChangedRow.id(row.key())));
    }

    private String rareLine(String name, Column column, Value value) {
        String line =
                String.format(
                        Locale.ROOT,
                        "! %s is %s in only %,d of %,d",
                        name,
                        value.text(),
                        value.rows(),
                        total(column));
        if (value.example().isEmpty()) {
            return line;
        }
        Example row = value.example().get();
        return "%s%s %s (%s)"
                .formatted(
                        line,
                        value.rows() == 1 ? ":" : ", such as",
                        row.nodes().stream()
                                .map(captions.orElseThrow()::line)
                                .collect(Collectors.joining(" -> ")),
                        ChangedRow.id(row.key()));
    }

    private static void addListing(List<String> lines, String title, List<Value> values) {
        lines.add(title + ": " + text(values.getFirst(), values.size()));
        for (Value value : values.subList(1, values.size())) {
            String text = text(value, values.size());
            String line = lines.removeLast() + ",";
            lines.addAll(
                    line.length() + text.length() < LINE
                            ? List.of(line + " " + text)
                            : List.of(line, "  " + text));
        }
    }

    private Optional<String> notShown(List<Column> hidden) {
        var namesByRows = new LinkedHashMap<String, List<String>>();
        for (Column column : hidden) {
            if (column.hidden > 0) {
                String noun = column.owner.isEmpty() ? "more row" : column.owner + " relationship";
                namesByRows
                        .computeIfAbsent(
                                String.format(
                                        Locale.ROOT,
                                        "%,d %s%s",
                                        column.hidden,
                                        noun,
                                        column.hidden == 1 ? "" : "s"),
                                _ -> new ArrayList<>())
                        .add(
                                column.isProperty
                                        ? column.name
                                        : column.name.equals("node")
                                                ? "the name"
                                                : "the " + column.name);
            }
        }
        var parts = new ArrayList<String>();
        namesByRows.forEach((which, all) -> parts.add(String.join(", ", all) + " of " + which));
        if (unnamed > 0) {
            parts.add(String.format(Locale.ROOT, "%,d values of further properties", unnamed));
        }
        if (parts.isEmpty() && columns.values().stream().filter(this::varies).count() > 1) {
            parts.add("which row has which value");
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of("Not shown: " + String.join("; ", parts));
    }

    private static String text(Value value, int distinct) {
        return value.rows() == 1 || distinct == 1
                ? value.text()
                : String.format(Locale.ROOT, "%,d × %s", value.rows(), value.text());
    }
}
