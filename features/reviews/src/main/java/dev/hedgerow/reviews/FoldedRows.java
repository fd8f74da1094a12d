package dev.hedgerow.reviews;

import dev.hedgerow.core.Digests;
import dev.hedgerow.core.change.ChangeViews;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.graph.Change.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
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
import org.jspecify.annotations.Nullable;

/**
 * What the rows of a group have besides its samples. Every property is named, with the number of
 * rows that have it, and either with all its distinct values or with the number of unread ones. So
 * a fold never looks complete unless it is. The memory is bounded, whatever the number of rows.
 */
final class FoldedRows {
    private static final int DISTINCT_MAX = 30;

    /** Identifiers and times are listed only if they are nearly constant. */
    private static final int IDENTIFIERS_MAX = 3;

    private static final int COLUMNS_MAX = 1_000;

    /** The characters of all values that are longer than {@link #SHORT}. */
    private static final int CHARACTERS_MAX = 20_000;

    private static final int SHORT = 40;
    private static final int LINE = 160;

    private final Map<String, Column> columns = new TreeMap<>();
    private final Map<String, Long> rows = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private long characters;
    private long unnamed;

    private record Value(String text, long rows) {}

    /** A property, or a part of the rows such as their sources. */
    private static final class Column {
        private final String owner;
        private final boolean isProperty;
        private long rows;
        private long unread;
        private final Set<String> verbs = new TreeSet<>();

        /** The last value and its hash: a default is the same object in all rows. */
        private @Nullable Object last;

        private @Nullable ByteBuffer lastHash;

        /** By the hash of the whole value; null once there are too many to list. */
        private @Nullable Map<ByteBuffer, Value> values = new LinkedHashMap<>();

        Column(String owner, boolean isProperty) {
            this.owner = owner;
            this.isProperty = isProperty;
        }
    }

    /**
     * Adds a row.
     *
     * @param owner the type of a relationship that goes with a node of the group; otherwise empty
     * @param parts what identifies the row, such as its {@code source}, as text
     * @param isSample whether the group shows the row itself
     */
    void add(ChangedRow row, String owner, Map<String, String> parts, boolean isSample) {
        rows.merge(owner, 1L, Long::sum);
        String prefix = owner.isEmpty() ? "" : owner + ".";
        parts.forEach((part, text) ->
                column(prefix + "(" + part + ")", owner, false, isSample)
                        .ifPresent(column -> add(column, DISTINCT_MAX, text, () -> text)));
        for (String name : row.shown()) {
            String verb = row.verb(name);
            if (verb.isEmpty()) {
                continue;
            }
            column(prefix + escaped(name), owner, true, isSample)
                    .ifPresent(column -> {
                        // a review without an index folds rows whose verbs differ
                        column.verbs.add(verb);
                        Object value = row.after(name);
                        int max =
                                row.change().kind() == Kind.DELETED
                                                || ValueTexts.vector(value).isPresent()
                                        ? 0
                                        : value != null && ValueTexts.isIdentifier(value)
                                                ? IDENTIFIERS_MAX
                                                : DISTINCT_MAX;
                        add(column, max, value, () -> ChangeViews.outcome(row, name));
                    });
        }
    }

    private Optional<Column> column(
            String name, String owner, boolean isProperty, boolean isSample) {
        if (columns.size() == COLUMNS_MAX && !columns.containsKey(name)) {
            unnamed++;
            return Optional.empty();
        }
        Column column = columns.computeIfAbsent(name, _ -> new Column(owner, isProperty));
        column.rows++;
        column.unread += isSample ? 0 : 1;
        return Optional.of(column);
    }

    private String escaped(String property) {
        return names.size() < COLUMNS_MAX || names.containsKey(property)
                ? names.computeIfAbsent(property, ValueTexts::property)
                : ValueTexts.property(property);
    }

    @SuppressWarnings("ReferenceEquality")
    private void add(Column column, int max, @Nullable Object value, Supplier<String> shown) {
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
            values.put(hash, new Value(known.text(), known.rows() + 1));
            return;
        }
        String text = values.size() < max ? shown.get() : null;
        if (text == null || (text.length() > SHORT && characters > CHARACTERS_MAX)) {
            column.values = null;
        } else {
            characters += text.length() > SHORT ? text.length() : 0;
            values.put(hash, new Value(text, 1));
        }
    }

    /** The short value that an update gives to all rows. */
    private Optional<String> constant(Column column) {
        return Optional.ofNullable(column.values)
                .filter(values -> values.size() == 1 && isInAll(column))
                .map(values -> values.values().iterator().next().text())
                .filter(text -> text.length() <= SHORT);
    }

    private boolean varies(Column column) {
        return column.unread > 0
                && (column.values == null
                        || column.values.size() > 1
                        || (column.isProperty && !isInAll(column)));
    }

    private boolean isInAll(Column column) {
        return column.rows == rows.getOrDefault(column.owner, 0L);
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
     * The distinct values by property, and then what is unread.
     *
     * @param hasEffects whether the reader also gets the {@link #effects}
     */
    List<String> lines(boolean hasEffects) {
        var lines = new ArrayList<String>();
        var unread = new ArrayList<String>();
        columns.forEach((name, column) -> {
            Map<ByteBuffer, Value> values = column.values;
            String title =
                    !column.isProperty || isInAll(column)
                            ? name
                            : String.format(
                                    Locale.ROOT,
                                    "%s (%,d of %,d)",
                                    name,
                                    column.rows,
                                    rows.get(column.owner));
            if (values == null && column.unread > 0) {
                unread.add(String.format(Locale.ROOT, "%,d × %s", column.unread, title));
            } else if (values != null
                    && !(hasEffects && column.isProperty && constant(column).isPresent())) {
                List<String> texts =
                        values.values().stream().map(each -> text(each, values.size())).toList();
                String line = String.join(", ", texts);
                if (line.length() <= LINE || texts.size() == 1) {
                    lines.add(title + ": " + line);
                } else {
                    lines.add(title + ":");
                    texts.forEach(text -> lines.add("  " + text));
                }
            }
        });
        if (unnamed > 0) {
            unread.add(String.format(Locale.ROOT, "%,d values of further properties", unnamed));
        }
        if (unread.isEmpty() && columns.values().stream().filter(this::varies).count() > 1) {
            unread.add("which of these values are in the same row");
        }
        if (!unread.isEmpty()) {
            lines.add(unread.stream().collect(Collectors.joining(", ", "Unread: ", "")));
        }
        return lines;
    }

    private static String text(Value value, int distinct) {
        return value.rows() == 1 || distinct == 1
                ? value.text()
                : String.format(Locale.ROOT, "%,d × %s", value.rows(), value.text());
    }
}
