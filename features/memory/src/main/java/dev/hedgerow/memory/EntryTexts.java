package dev.hedgerow.memory;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Change;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.reviews.ChangeInterpreter;
import dev.hedgerow.search.CaseFolder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts of a finished entry. Entries share the names of entities, so nothing is escaped or
 * joined until a page shows it.
 *
 * @param raw only its notes and warnings are escaped. The texts of a link are its type.
 * @param ends the names at the ends of a link; otherwise empty
 */
record EntryTexts(Change.Kind change, ChangeView.Entry raw, List<String> ends)
        implements ChangeInterpreter.Texts {
    /**
     * Marked entries come first, and those without an entity last. Under a heading, similar texts
     * meet, so that repetitions are seen.
     */
    static final Comparator<EntryTexts> ORDER =
            Comparator.comparing((EntryTexts entry) -> entry.raw.warnings().isEmpty())
                    .thenComparing(
                            entry -> entry.raw.about().isEmpty() && entry.raw.kind().equals("fact"))
                    .thenComparing(entry -> CaseFolder.unaccented(entry.raw.heading()))
                    .thenComparing(entry -> entry.raw.heading())
                    .thenComparing(entry -> entry.raw.kind())
                    .thenComparing(entry -> entry.raw.before().isEmpty())
                    .thenComparing(entry -> !entry.raw.pinned())
                    .thenComparing(entry -> entry.raw.scope().orElse(""))
                    .thenComparing(entry -> entry.raw.when().orElse(""))
                    .thenComparing(entry -> entry.ends.isEmpty() ? "" : entry.ends.getFirst())
                    .thenComparing(entry -> entry.raw.text().orElse(""))
                    .thenComparing(entry -> entry.ends.isEmpty() ? "" : entry.ends.getLast());

    /** A rendered string is in the view, and twice in the text while that is joined. */
    private static final int COPIES = 3;

    /** One of the texts of an entry with these ends, escaped and cut to a length. */
    static String escaped(String text, List<String> ends, int max) {
        // The names are quoted, so that none can pose as a type or as another link.
        return ends.isEmpty()
                ? ValueTexts.escaped(Excerpts.cut(text, max))
                : "%s -%s-> %s"
                        .formatted(
                                ValueTexts.of(ends.getFirst()),
                                ValueTexts.property(text),
                                ValueTexts.of(ends.getLast()));
    }

    private static String charged(String part) {
        ResourceAccount.current().reserve(COPIES * HeapSize.of(part));
        return part;
    }

    @Override
    public ChangeView.Entry view(int max) {
        Function<String, String> text = each -> charged(escaped(each, ends, max));
        Function<String, String> name = each -> charged(escaped(each, List.of(), max));
        long listed = max == Excerpts.WHOLE ? max : 0;
        return new ChangeView.Entry(
                raw.kind(),
                ValueTexts.escaped(raw.heading()),
                raw.text().map(text),
                raw.before().stream().map(text).toList(),
                raw.about().stream().limit(listed).map(name).toList(),
                raw.scope().map(name),
                raw.when().map(name),
                raw.pinned(),
                raw.notes().stream().limit(listed).map(EntryTexts::charged).toList(),
                raw.warnings().stream().map(EntryTexts::charged).toList(),
                raw.erasable());
    }

    @Override
    public String line() {
        return line(PendingEntry.LINE_TEXT_MAX);
    }

    /** The change with its texts, each cut to a length. */
    private String line(int textMax) {
        Function<String, String> shown =
                each ->
                        ends.isEmpty()
                                ? ValueTexts.of(Excerpts.cut(each, textMax))
                                : escaped(each, ends, textMax);
        String old =
                raw.before().stream()
                        .limit(textMax == Excerpts.WHOLE ? textMax : 2)
                        .map(shown)
                        .collect(Collectors.joining(", "));
        return "%s %s%s%s%s"
                .formatted(
                        ChangeView.sign(RowViews.op(change)),
                        raw.kind().equals("entity") ? "entity " : "",
                        old,
                        old.isEmpty() || raw.text().isEmpty() ? "" : " → ",
                        raw.text().map(shown).orElse(""));
    }

    @Override
    public String text(ChangeView.Entry view) {
        var details = new ArrayList<String>();
        if (!view.about().isEmpty() && !view.about().equals(List.of(view.heading()))) {
            details.add(
                    view.about().stream()
                            .map(ValueTexts::quoted)
                            .collect(Collectors.joining(", ", "about ", "")));
        }
        view.scope().ifPresent(scope -> details.add("scope " + ValueTexts.quoted(scope)));
        view.when().ifPresent(when -> details.add("when " + ValueTexts.quoted(when)));
        if (view.pinned()) {
            details.add("pinned");
        }
        return Stream.of(
                        Stream.of(
                                line(Excerpts.WHOLE)
                                        + (details.isEmpty()
                                                ? ""
                                                : "  (" + String.join("; ", details) + ")")),
                        view.warnings().stream().map("! "::concat),
                        view.notes().stream())
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n  "));
    }
}
