package dev.hedgerow.core.change;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.ChangeView.Caption;
import dev.hedgerow.api.ChangeView.Field;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Node;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The one presentation of a changed row, which console, command line, MCP and Python show. */
public final class ChangeViews {
    private static final List<String> KINDS =
            List.of("row", "text", "value", "vector", "identifier");

    /** Characters of a value in a line. */
    public static final int VALUE_MAX = 300;

    /** After so many fields, a line has only the short values, and the names of the others. */
    private static final int FIELDS_MAX = 12;

    private static final int SHORT = 40;
    private static final double PARALLEL = 0.99;

    private ChangeViews() {}

    public static ChangeView of(ChangedRow row, Captions captions) {
        var fields = new ArrayList<Field>();
        if (row.before().isPresent() && row.after().isPresent()) {
            addOfRow("labels", row, ChangedRow.State::label, fields);
            // That of a typed row only changes with the schema, whose step says so once.
            if (row.isOpen()) {
                addOfRow("identity", row, state -> ValueTexts.of(state.unique()), fields);
            }
            if (row.change().isReplaced()) {
                fields.add(entity("deleted", "created again"));
            } else if (row.change().isJoined()) {
                fields.add(entity("created on both branches", "joined"));
            }
        }
        row.shown()
                .forEach(name ->
                        fields.add(
                                row.verb(name).equals(ChangedRow.KEPT)
                                        ? kept(name, row.after(name))
                                        : field(
                                                name,
                                                ChangedRow.value(row.before(), name),
                                                ChangedRow.value(row.after(), name))));
        List<String> key = row.relationshipKey();
        key.stream()
                .filter(name -> !row.shown().contains(name) && row.after(name) != null)
                .forEach(name -> fields.add(kept(name, row.after(name))));
        fields.sort(
                Comparator.comparing((Field field) -> !isKey(key, field))
                        .thenComparingInt(field -> KINDS.indexOf(field.kind()))
                        .thenComparingInt(field ->
                                field.kind().equals("text")
                                        ? -field.after().or(field::before).orElseThrow().length()
                                        : 0));
        List<Caption> nodes = row.nodes().stream().map(captions::of).toList();
        return new ChangeView(
                ChangedRow.id(row.change().key()),
                row.label(),
                nodes,
                fields,
                captions.subject(row.nodes(), row.label()),
                details(row, captions, nodes, fields));
    }

    private static boolean isKey(List<String> key, Field field) {
        return !field.kind().equals("row")
                && key.stream().map(ValueTexts::escaped).anyMatch(field.name()::equals);
    }

    private static Field entity(String before, String after) {
        return new Field(
                "entity",
                "row",
                Optional.of(before),
                Optional.of(after),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static Field kept(String name, @Nullable Object value) {
        Field plain = field(name, null, value);
        return new Field(
                plain.name(),
                plain.kind(),
                plain.after(),
                plain.after(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(true));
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
                                : vectors.size() < values.size() ? "value" : "vector";
        Function<Object, String> shown =
                value ->
                        kind.equals("text")
                                ? ValueTexts.escaped((String) value)
                                : ValueTexts.of(value);
        Optional<String> was = Optional.ofNullable(before).map(shown);
        Optional<Double> similarity =
                vectors.size() == 2
                        ? ValueTexts.cosine(vectors.getFirst(), vectors.getLast())
                        : Optional.empty();
        // the cosine of a vector that was only scaled would say that nothing has changed
        String scale =
                similarity
                        .filter(cosine -> cosine > PARALLEL)
                        .map(_ -> ValueTexts.scale(vectors.getFirst(), vectors.getLast()))
                        .filter(factor -> factor < PARALLEL || 1 / factor < PARALLEL)
                        .map(factor -> String.format(Locale.ROOT, " × %.3g", factor))
                        .orElse("");
        Optional<String> is = Optional.ofNullable(after).map(shown).map(text -> text + scale);
        // two long lists that are cut can look the same, so they get a diff too
        boolean isLong =
                kind.equals("value")
                        && was.isPresent()
                        && is.filter(text -> text.length() > VALUE_MAX).isPresent();
        return new Field(
                ValueTexts.escaped(name),
                kind,
                was,
                is,
                kind.equals("text") && before instanceof String old && after instanceof String now
                        ? ValueTexts.words(old, now, ValueTexts::escaped)
                        : isLong
                                ? ValueTexts.words(was.get(), is.orElseThrow(), text -> text)
                                : Optional.empty(),
                similarity,
                Optional.empty());
    }

    /**
     * One side of a conflict as short text: a word diff or a similarity against the base, if there
     * is one.
     */
    public static String side(@Nullable Object base, @Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Node node ->
                    Excerpts.cut(
                            ValueTexts.of(
                                    ChangedRow.State.of(node.type(), node.values()).properties()),
                            VALUE_MAX);
            case Edge edge ->
                    Excerpts.cut(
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
                                : Change.Kind.INSERTED,
                        VALUE_MAX);
            }
        };
    }

    /** What a property becomes, as short text: its value, or the diff of a long one. */
    public static String outcome(ChangedRow row, String property) {
        Field field =
                row.verb(property).equals(ChangedRow.KEPT)
                        ? kept(property, row.after(property))
                        : field(
                                property,
                                ChangedRow.value(row.before(), property),
                                row.after(property));
        boolean isEdit =
                field.words().isPresent() && field.after().orElseThrow().length() > VALUE_MAX;
        return field.after().isEmpty()
                ? "null"
                : text(field, isEdit ? Change.Kind.UPDATED : Change.Kind.INSERTED, VALUE_MAX);
    }

    private static String details(
            ChangedRow row, Captions captions, List<Caption> nodes, List<Field> fields) {
        Change.Kind kind = row.change().kind();
        var others = new ArrayList<>(fields);
        var parts = new ArrayList<String>();
        // the caption of a new or deleted node is not repeated
        if (kind != Change.Kind.UPDATED && nodes.size() == 1) {
            String caption = nodes.getFirst().text();
            captions.property(row.last())
                    .filter(name ->
                            others.removeIf(field ->
                                    field.name().equals(ValueTexts.escaped(name))
                                            && field.after()
                                                    .or(field::before)
                                                    .equals(Optional.of(caption))))
                    .filter(name -> !captions.isUsual(row, name))
                    .ifPresent(name -> parts.add("as " + ValueTexts.property(name)));
        }
        boolean isWhole = row.change().key().type().equals(Schema.QUERIES);
        var named = new ArrayList<String>();
        for (Field field : others) {
            String name = ValueTexts.name(field.name());
            String text = text(field, kind, isWhole ? Excerpts.WHOLE : VALUE_MAX);
            boolean hasRoom =
                    kind == Change.Kind.DELETED
                            ? parts.isEmpty()
                            : parts.size() < FIELDS_MAX || text.length() <= SHORT;
            boolean saysLittle = kind != Change.Kind.UPDATED && field.kind().equals("identifier");
            if (isWhole
                    || row.change().isJoined()
                    || isKey(row.relationshipKey(), field)
                    || (hasRoom && !saysLittle)) {
                parts.add(name + ": " + text);
            } else {
                named.add(name);
            }
        }
        if (!named.isEmpty()) {
            parts.add("also " + String.join(", ", named));
        }
        if (row.change().key() instanceof EntityKey.EdgeKey edge) {
            Captions.mixedKey(edge.key(), row.last()).ifPresent(parts::add);
        }
        return String.join(", ", parts);
    }

    static String text(Caption caption) {
        return caption.label()
                + " "
                + ValueTexts.quoted(caption.text())
                + caption.key().map(key -> " " + key).orElse("")
                + caption.warning().map(warning -> " (" + warning + ")").orElse("");
    }

    /**
     * @param max the characters of a value
     */
    private static String text(Field field, Change.Kind kind, int max) {
        UnaryOperator<String> quote =
                field.kind().equals("text") ? ValueTexts::quoted : text -> text;
        UnaryOperator<String> shown =
                value -> quote.apply(Excerpts.cut(value, max)) + Excerpts.unread(value, max);
        Optional<String> before = field.before().map(shown);
        Optional<String> after = field.after().map(shown);
        if (kind != Change.Kind.UPDATED || field.kept().orElse(false)) {
            return after.or(() -> before).orElseThrow();
        }
        return field.words()
                .map(words -> quote.apply(Excerpts.line(words, max)) + Excerpts.unread(words, max))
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
}
