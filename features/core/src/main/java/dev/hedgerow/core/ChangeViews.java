package dev.hedgerow.core;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.ChangeView.Caption;
import dev.hedgerow.api.ChangeView.Field;
import dev.hedgerow.api.ChangeView.Span;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The one presentation of a changed row, which console, command line, MCP and Python show. */
public final class ChangeViews {
    private static final List<String> KINDS =
            List.of("row", "text", "value", "vector", "identifier");

    /** Characters of a value, and of an unchanged part of a text, in a line. */
    private static final int VALUE_MAX = 300;

    private static final int CONTEXT = 30;

    private static final int FIELDS_MAX = 12;
    private static final Pattern MARKER = Pattern.compile("\\[-|-]|\\{\\+|\\+}");

    private ChangeViews() {}

    static ChangeView of(ChangedRow row, Captions captions) {
        var fields = new ArrayList<Field>();
        if (row.before().isPresent() && row.after().isPresent()) {
            addOfRow("labels", row, ChangedRow.State::label, fields);
            addOfRow("identity", row, state -> ValueTexts.of(state.unique()), fields);
            if (row.isReplaced()) {
                fields.add(
                        new Field(
                                "entity",
                                "row",
                                Optional.of("deleted"),
                                Optional.of("created again"),
                                Optional.empty(),
                                Optional.empty()));
            }
        }
        row.differing()
                .forEach(name ->
                        fields.add(
                                field(
                                        name,
                                        ChangedRow.value(row.before(), name),
                                        ChangedRow.value(row.after(), name))));
        fields.sort(
                Comparator.comparingInt((Field field) -> KINDS.indexOf(field.kind()))
                        .thenComparingInt(field ->
                                field.kind().equals("text")
                                        ? -field.after().or(field::before).orElseThrow().length()
                                        : 0));
        List<Caption> nodes = row.nodes().stream().map(captions::of).toList();
        String subject =
                nodes.size() == 1
                        ? text(nodes.getFirst())
                        : "%s -%s-> %s"
                                .formatted(
                                        text(nodes.getFirst()), row.label(), text(nodes.getLast()));
        return new ChangeView(
                ChangedRow.id(row.change().key()),
                row.label(),
                nodes,
                fields,
                subject,
                details(row, nodes, fields));
    }

    private static void addOfRow(
            String name,
            ChangedRow row,
            Function<ChangedRow.State, String> part,
            List<Field> fields) {
        if (!row.before().map(part).equals(row.after().map(part))) {
            fields.add(
                    new Field(
                            name,
                            "row",
                            row.before().map(part),
                            row.after().map(part),
                            Optional.empty(),
                            Optional.empty()));
        }
    }

    private static Field field(String name, @Nullable Object before, @Nullable Object after) {
        List<Object> values = Stream.of(before, after).filter(Objects::nonNull).toList();
        List<double[]> vectors =
                values.stream().flatMap(each -> ValueTexts.vector(each).stream()).toList();
        String kind =
                values.stream().allMatch(ValueTexts::isIdentifier)
                        ? "identifier"
                        : values.stream().allMatch(String.class::isInstance)
                                ? "text"
                                : vectors.isEmpty() ? "value" : "vector";
        Function<Object, String> shown =
                value ->
                        kind.equals("text")
                                ? ValueTexts.escaped((String) value)
                                : ValueTexts.of(value);
        return new Field(
                ValueTexts.escaped(name),
                kind,
                Optional.ofNullable(before).map(shown),
                Optional.ofNullable(after).map(shown),
                kind.equals("text") && before instanceof String old && after instanceof String now
                        ? ValueTexts.words(old, now)
                        : Optional.empty(),
                vectors.size() == 2
                        ? ValueTexts.cosine(vectors.getFirst(), vectors.getLast())
                        : Optional.empty());
    }

    /**
     * One side of a conflict as short text: a word diff or a similarity against the base, if there
     * is one.
     */
    public static String side(@Nullable Object base, @Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Node node ->
                    ValueTexts.cut(
                            ValueTexts.of(
                                    ChangedRow.State.of(node.type(), node.values()).properties()),
                            VALUE_MAX);
            case Edge edge ->
                    ValueTexts.cut(
                            ValueTexts.of(
                                    ChangedRow.State.of(edge.type(), edge.values()).properties()),
                            VALUE_MAX);
            default -> {
                Field field =
                        field(
                                "",
                                base instanceof Node || base instanceof Edge ? null : base,
                                value);
                yield text(
                        field,
                        field.words().isPresent() || field.similarity().isPresent()
                                ? Change.Kind.UPDATED
                                : Change.Kind.INSERTED);
            }
        };
    }

    private static String details(ChangedRow row, List<Caption> nodes, List<Field> fields) {
        Change.Kind kind = row.change().kind();
        // of a new or deleted row, what says little is only counted
        var others = new ArrayList<>(fields);
        if (kind != Change.Kind.UPDATED && nodes.size() == 1) {
            fields.stream()
                    .filter(field ->
                            field.after()
                                    .or(field::before)
                                    .equals(Optional.of(nodes.getFirst().text())))
                    .findFirst()
                    .ifPresent(others::remove);
        }
        List<String> parts =
                others.stream()
                        .filter(field ->
                                kind == Change.Kind.UPDATED
                                        || (!field.kind().equals("identifier")
                                                && !List.of("", "[]")
                                                        .contains(
                                                                field.after()
                                                                        .or(field::before)
                                                                        .orElseThrow())))
                        .limit(kind == Change.Kind.DELETED ? 1 : FIELDS_MAX)
                        .map(field -> ValueTexts.name(field.name()) + ": " + text(field, kind))
                        .collect(Collectors.toCollection(ArrayList::new));
        if (parts.size() < others.size()) {
            parts.add("+%d more".formatted(others.size() - parts.size()));
        }
        return String.join(", ", parts);
    }

    private static String text(Caption caption) {
        return caption.label()
                + " "
                + ValueTexts.quoted(caption.text())
                + caption.key().map(key -> " " + key).orElse("");
    }

    private static String text(Field field, Change.Kind kind) {
        UnaryOperator<String> shown =
                value ->
                        field.kind().equals("text")
                                ? ValueTexts.quoted(ValueTexts.cut(value, VALUE_MAX))
                                : ValueTexts.cut(value, VALUE_MAX);
        Optional<String> before = field.before().map(shown);
        Optional<String> after = field.after().map(shown);
        if (kind != Change.Kind.UPDATED) {
            return after.or(() -> before).orElseThrow();
        }
        return field.words()
                .map(ChangeViews::text)
                .or(() ->
                        field.similarity()
                                .map(cosine ->
                                        String.format(
                                                Locale.ROOT,
                                                "%s, similarity %.2f",
                                                after.orElseThrow(),
                                                cosine)))
                .orElseGet(() -> before.orElse("null") + " → " + after.orElse("null"));
    }

    /** With the markers of {@code git diff --word-diff}. */
    private static String text(List<Span> words) {
        var line = new StringBuilder();
        for (Span span : words) {
            String text =
                    MARKER.matcher(span.text())
                            .replaceAll(found ->
                                    found.group().charAt(0) + "\\\\" + found.group().charAt(1));
            int length = text.codePointCount(0, text.length());
            line.append(
                    switch (span.op()) {
                        case "delete" -> "[-" + ValueTexts.cut(text, VALUE_MAX) + "-]";
                        case "insert" -> "{+" + ValueTexts.cut(text, VALUE_MAX) + "+}";
                        default ->
                                length <= 2 * CONTEXT
                                        ? text
                                        : ValueTexts.cut(text, CONTEXT)
                                                + text.substring(
                                                        text.offsetByCodePoints(
                                                                0, length - CONTEXT));
                    });
        }
        return ValueTexts.quoted(line.toString());
    }
}
