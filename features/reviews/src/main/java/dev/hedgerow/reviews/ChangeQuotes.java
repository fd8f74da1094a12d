package dev.hedgerow.reviews;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.ChangeView.Caption;
import dev.hedgerow.api.ChangeView.Field;
import dev.hedgerow.api.ChangeView.Quote;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.History;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Builds and stores the quotes of a timeline. A hundred of them fit into one stored value. */
final class ChangeQuotes {
    private static final int FIELDS_MAX = 4;
    private static final int CHARS_MAX = 80;
    private static final int TEXT_MAX = 400;

    private ChangeQuotes() {}

    static Quote of(History.Change change) {
        return of(change, FIELDS_MAX, CHARS_MAX);
    }

    static Quote of(History.Change change, int fieldsMax, int charsMax) {
        UnaryOperator<String> value = text -> Excerpts.cut(text, charsMax);
        List<Field> fields = change.view().fields();
        return new Quote(
                Optional.of(change.op()),
                cut(change.view().label()),
                change.view().nodes().stream()
                        .map(node ->
                                new Caption(
                                        cut(node.label()),
                                        cut(node.text()),
                                        node.key().map(ChangeQuotes::cut),
                                        node.warning()))
                        .toList(),
                fields.stream()
                        .limit(fieldsMax)
                        .map(each ->
                                field(
                                        cut(each.name()),
                                        each.kind(),
                                        each.before().map(value),
                                        each.after().map(value)))
                        .toList(),
                Math.max(0, fields.size() - fieldsMax));
    }

    static Quote of(ChangeInterpreter.Entry change) {
        ChangeView.Entry entry = change.texts().view(TEXT_MAX);
        Optional<String> before =
                entry.before().stream().findFirst().map(text -> Excerpts.cut(text, TEXT_MAX));
        Optional<String> after = entry.text().map(text -> Excerpts.cut(text, TEXT_MAX));

        return new Quote(
                Optional.of(RowViews.op(change.kind())),
                entry.kind(),
                List.of(),
                List.of(field("text", "text", before, after)),
                Math.max(0, entry.before().size() - 1));
    }

    /** The text that the quote of an entry adds, if any. */
    static Stream<String> newText(Quote quote) {
        return quote.fields().stream()
                .filter(each -> each.name().equals("text"))
                .flatMap(each -> each.after().stream());
    }

    static Quote ofGroup(String title) {
        return new Quote(Optional.empty(), title, List.of(), List.of(), 0);
    }

    static Quote ofConflict(String id, String choice) {
        return new Quote(
                Optional.empty(),
                id,
                List.of(),
                List.of(field("resolution", "text", Optional.empty(), Optional.of(choice))),
                0);
    }

    private static String cut(String text) {
        return Excerpts.cut(text, CHARS_MAX);
    }

    private static Field field(
            String name, String kind, Optional<String> before, Optional<String> after) {
        return new Field(
                name, kind, before, after, Optional.empty(), Optional.empty(), Optional.empty());
    }

    static NamedFields encode(Quote quote) {
        return NamedFields.NONE
                .with("op", quote.op().orElse(null))
                .with("label", quote.label())
                .with("nodes", quote.nodes().stream().map(ChangeQuotes::encode).toList())
                .with("fields", quote.fields().stream().map(ChangeQuotes::encode).toList())
                .with("unlistedFields", (long) quote.unlistedFields());
    }

    private static Tuple encode(Caption node) {
        return NamedFields.NONE
                .with("label", node.label())
                .with("text", node.text())
                .with("key", node.key().orElse(null))
                .with("warning", node.warning().orElse(null))
                .tuple();
    }

    private static Tuple encode(Field field) {
        return NamedFields.NONE
                .with("name", field.name())
                .with("kind", field.kind())
                .with("before", field.before().orElse(null))
                .with("after", field.after().orElse(null))
                .tuple();
    }

    static Quote decode(NamedFields row) {
        return new Quote(
                row.find("op", String.class),
                row.string("label"),
                row.rows("nodes")
                        .map(node ->
                                new Caption(
                                        node.string("label"),
                                        node.string("text"),
                                        node.find("key", String.class),
                                        node.find("warning", String.class)))
                        .toList(),
                row.rows("fields")
                        .map(each ->
                                field(
                                        each.string("name"),
                                        each.string("kind"),
                                        each.find("before", String.class),
                                        each.find("after", String.class)))
                        .toList(),
                row.get("unlistedFields", Long.class).intValue());
    }
}
