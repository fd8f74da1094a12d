package dev.hedgerow.memory;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ChangedRow.State;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.reviews.ChangeInterpreter;
import dev.hedgerow.search.CaseFolder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of a memory's review while {@link FactChanges} collects its rows. Its texts are not
 * escaped yet.
 */
final class PendingEntry {
    /**
     * Marked entries come first, and those without an entity last. Under a heading, similar texts
     * meet, so that repetitions are seen.
     */
    static final Comparator<ChangeInterpreter.Entry> ORDER =
            Comparator.comparing(
                            (ChangeInterpreter.Entry entry) -> entry.view().warnings().isEmpty())
                    .thenComparing(entry ->
                            entry.view().about().isEmpty() && entry.view().kind().equals("fact"))
                    .thenComparing(entry -> CaseFolder.unaccented(entry.view().heading()))
                    .thenComparing(entry -> entry.view().heading())
                    .thenComparing(entry -> entry.view().kind())
                    .thenComparing(entry -> entry.view().before().isEmpty())
                    .thenComparing(entry -> !entry.view().pinned())
                    .thenComparing(entry -> entry.view().scope().orElse(""))
                    .thenComparing(entry -> entry.view().when().orElse(""))
                    .thenComparing(entry -> entry.view().text().orElse(""));

    private static final String FACT = "fact";
    private static final String LINK = "link";
    private static final int LINE_TEXT_MAX = 180;
    private static final Set<String> OF_FACTS =
            Set.of(
                    MemorySchema.TEXT,
                    MemorySchema.SCOPE,
                    MemorySchema.WHEN,
                    MemorySchema.PINNED,
                    MemorySchema.EARLIER);

    private final String kind;
    private final Optional<State> before;
    private final Optional<State> after;
    private final Optional<String> text;
    private final List<EntityKey> rows = new ArrayList<>();
    private final Set<String> replaced = new LinkedHashSet<>();
    private final Set<String> entities = new LinkedHashSet<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final List<String> warnings = new ArrayList<>();

    /** What other agents can recall only after this entry. */
    private final List<String> added = new ArrayList<>();

    private boolean deletes;

    /** The names that it gains. Their entities can replace those of a scope that it leaves. */
    private final Set<String> attached = new HashSet<>();

    /** Whether it gets an {@code ABOUT} to an entity that the target has. */
    private boolean isAboutKnown;

    private PendingEntry(
            String kind,
            Optional<State> before,
            Optional<State> after,
            Function<State, String> naming) {
        this.kind = kind;
        this.before = before;
        this.after = after;
        this.text = after.map(naming);
        Optional<String> old = before.map(naming);
        if (!old.equals(text)) {
            old.ifPresent(replaced::add);
            text.ifPresent(added::add);
        }
    }

    /**
     * @param about its entities before the change
     */
    static PendingEntry ofFact(ChangedRow row, List<String> about) {
        PendingEntry entry =
                ofFact(
                        labelled(row.before(), MemorySchema.FACT),
                        labelled(row.after(), MemorySchema.FACT),
                        about);
        entry.rows.add(row.change().key());
        entry.noteOthers(
                row,
                MemorySchema.FACT,
                entry.before.isPresent() && entry.after.isPresent()
                        ? Set.of(MemorySchema.TEXT, MemorySchema.EARLIER)
                        : OF_FACTS);
        return entry;
    }

    /** A fact that only gains or loses entities. */
    static PendingEntry ofUnchangedFact(State state, List<String> about) {
        return ofFact(Optional.of(state), Optional.of(state), about);
    }

    private static PendingEntry ofFact(
            Optional<State> before, Optional<State> after, List<String> about) {
        var entry =
                new PendingEntry(
                        FACT, before, after, state -> text(state, MemorySchema.TEXT).orElse(""));
        entry.entities.addAll(about);
        return entry;
    }

    static PendingEntry ofLink(ChangedRow row, String from, String to) {
        // The names are quoted, so that none can pose as a type or as another link.
        var entry =
                new PendingEntry(
                        LINK,
                        row.before(),
                        row.after(),
                        state ->
                                "%s -%s-> %s"
                                        .formatted(
                                                ValueTexts.of(from),
                                                ValueTexts.property(state.labels().getFirst()),
                                                ValueTexts.of(to)));
        entry.rows.add(row.change().key());
        entry.entities.add(from);
        String type = row.after().or(row::before).orElseThrow().labels().getFirst();
        entry.noteOthers(row, type, row.before().isEmpty() ? Set.of(MemorySchema.SCOPE) : Set.of());
        if (type.equals(MemorySchema.SAME_AS) && row.after().isPresent()) {
            entry.notes.add("These two are one entity from now on.");
        }
        return entry;
    }

    static PendingEntry ofEntity(ChangedRow row) {
        String label = FactChanges.entityLabel(row);
        var entry =
                new PendingEntry(
                        "entity",
                        labelled(row.before(), label),
                        labelled(row.after(), label),
                        state -> text(state, MemorySchema.NAME).orElse(""));
        entry.rows.add(row.change().key());
        entry.entities.add(entry.text.orElseGet(() -> entry.replaced.iterator().next()));
        entry.noteOthers(row, label, Set.of(MemorySchema.NAME));
        return entry;
    }

    private static Optional<State> labelled(Optional<State> state, String label) {
        return state.filter(each -> each.labels().contains(label));
    }

    /** A property as text, whatever its type. */
    static Optional<String> text(State state, String property) {
        return Optional.ofNullable(state.properties().get(property))
                .map(value -> value instanceof String text ? text : ValueTexts.of(value));
    }

    /** Notes the labels and properties of a row that the entry does not show otherwise. */
    private void noteOthers(ChangedRow row, String label, Set<String> shown) {
        row.effectsOnRow("relabelled").forEach(effect -> notes.add("It is %s.".formatted(effect)));
        if (!row.after().or(row::before).orElseThrow().labels().equals(List.of(label))) {
            notes.add("Its labels are %s.".formatted(row.label()));
        }
        for (String name : row.shown()) {
            if (!shown.contains(name) && row.after().isPresent()) {
                Function<Optional<State>, String> value =
                        state ->
                                state.map(each -> each.properties().get(name))
                                        .map(ValueTexts::of)
                                        .orElse("none");
                notes.add(
                        "%s: %s%s"
                                .formatted(
                                        ValueTexts.property(name),
                                        row.before().isPresent()
                                                        && !row.verb(name).equals(ChangedRow.KEPT)
                                                ? value.apply(row.before()) + " → "
                                                : "",
                                        value.apply(row.after())));
            }
        }
    }

    void addAbout(ChangedRow row, String name, boolean isNewEntity) {
        isAboutKnown |= row.after().isPresent() && !isNewEntity;
        rows.add(row.change().key());
        noteOthers(row, MemorySchema.ABOUT, Set.of());
        boolean stays = before.isPresent() && after.isPresent();
        if (row.after().isPresent()) {
            added.add(name);
            attached.add(name);
            boolean moves = notes.remove(noLongerAbout(name));
            if (entities.add(name) && stays && !moves) {
                notes.add("It is now also about %s.".formatted(ValueTexts.of(name)));
            }
        } else if (stays) {
            deletes = true;
            if (!attached.contains(name)) {
                entities.remove(name);
                notes.add(noLongerAbout(name));
            }
        }
    }

    private static String noLongerAbout(String name) {
        return "It is no longer about %s.".formatted(ValueTexts.of(name));
    }

    /** This fact is deleted for a replacement that a conflict keeps out. */
    void warnOfLost(PendingEntry rival) {
        warnings.add(
                "It was replaced by %s, which a conflict keeps out of the merge. Leave this out to keep it."
                        .formatted(ValueTexts.of(rival.text.orElseThrow())));
    }

    void noteDeleted(String entity) {
        notes.add("The entity %s is deleted too.".formatted(ValueTexts.of(entity)));
    }

    Set<String> entities() {
        return entities;
    }

    private static List<String> earlier(Optional<State> state) {
        return StoredFact.strings(
                state.map(each -> each.properties().get(MemorySchema.EARLIER)).orElse(null));
    }

    /**
     * The {@linkplain StoredFact#normalized normalized} texts of the facts that may be deleted for
     * this one.
     */
    List<String> replacedTexts() {
        return after.isEmpty()
                ? List.of()
                : Stream.of(
                                replaced.stream(),
                                text.stream()
                                        .filter(_ -> before.isPresent() && !before.equals(after)),
                                earlier(after).stream()
                                        .filter(each -> !earlier(before).contains(each)))
                        .flatMap(texts -> texts)
                        .map(StoredFact::normalized)
                        .toList();
    }

    /** The normalized text of a fact that is deleted. */
    Optional<String> deletedText() {
        return after.isPresent()
                ? Optional.empty()
                : replaced.stream().findFirst().map(StoredFact::normalized);
    }

    /** Equal for deleted facts that are copies. */
    List<Object> statement() {
        return List.of(deletedText(), property(MemorySchema.SCOPE), property(MemorySchema.WHEN));
    }

    private Optional<String> property(String name) {
        return after.or(() -> before)
                .filter(_ -> kind.equals(FACT) || name.equals(MemorySchema.SCOPE))
                .flatMap(state -> text(state, name));
    }

    Optional<String> scope() {
        return property(MemorySchema.SCOPE);
    }

    /** Takes over the deletion of another fact. */
    void absorb(PendingEntry deleted) {
        deletes = true;
        rows.addAll(deleted.rows);
        replaced.addAll(deleted.replaced);
        notes.addAll(deleted.notes);
        Optional<String> scope = deleted.property(MemorySchema.SCOPE);
        Optional<String> when = deleted.property(MemorySchema.WHEN);
        if (!scope.equals(property(MemorySchema.SCOPE))
                || (when.isPresent() && !when.equals(property(MemorySchema.WHEN)))) {
            notes.add(
                    "%s%s is deleted in %s."
                            .formatted(
                                    ValueTexts.of(deleted.replaced.iterator().next()),
                                    when.map(time -> " of " + ValueTexts.of(time)).orElse(""),
                                    scope.map(name -> "the scope " + ValueTexts.of(name))
                                            .orElse("all scopes")));
        }
    }

    /**
     * Whether {@code earlier} has anything but up to five texts that the target has or had in these
     * facts.
     */
    private boolean hasForeignEarlier() {
        Object value =
                after.filter(_ -> kind.equals(FACT))
                        .map(state -> state.properties().get(MemorySchema.EARLIER))
                        .orElse(null);
        if (value == null
                || value.equals(
                        before.map(state -> state.properties().get(MemorySchema.EARLIER))
                                .orElse(null))) {
            return false;
        }
        var known = new HashSet<>(earlier(before));
        Stream.concat(
                        replaced.stream(),
                        before.flatMap(state -> text(state, MemorySchema.TEXT)).stream())
                .forEach(each -> known.add(Arguments.first(each, Arguments.TEXT_MAX)));
        return !(value instanceof List<?> list
                && list.size() <= MemorySchema.EARLIER_MAX
                && known.containsAll(list));
    }

    /** A text as it is compared with those that were refused, of which only the start is stored. */
    static String comparable(String escaped) {
        return StoredFact.normalized(Excerpts.cut(escaped, LINE_TEXT_MAX));
    }

    private Change.Kind change() {
        return after.isEmpty()
                ? Change.Kind.DELETED
                : before.isEmpty() && replaced.isEmpty()
                        ? Change.Kind.INSERTED
                        : Change.Kind.UPDATED;
    }

    /** The change with its texts, each cut to a length. */
    private String line(int textMax) {
        Function<String, String> shown =
                each -> kind.equals(LINK) ? each : ValueTexts.of(Excerpts.cut(each, textMax));
        String old =
                replaced.stream()
                        .limit(textMax == Excerpts.WHOLE ? textMax : 2)
                        .map(shown)
                        .collect(Collectors.joining(", "));
        return "%s %s%s%s%s"
                .formatted(
                        ChangeView.sign(RowViews.op(change())),
                        kind.equals("entity") ? "entity " : "",
                        old,
                        old.isEmpty() || text.isEmpty() ? "" : " → ",
                        text.map(shown).orElse(""));
    }

    /**
     * @param uses by caseless name, the number of entries about an entity
     * @param refused the {@link #comparable} texts that reviewers have refused
     */
    ChangeInterpreter.Entry finish(Map<String, Integer> uses, Set<String> refused) {
        boolean isForeign = hasForeignEarlier();
        if (isForeign) {
            notes.add(
                    "It brings former texts that the target does not have: "
                            + property(MemorySchema.EARLIER).orElseThrow());
        }
        String line = line(LINE_TEXT_MAX);
        Function<String, String> escaped = kind.equals(LINK) ? each -> each : ValueTexts::escaped;
        mark(text.map(escaped).map(PendingEntry::comparable).filter(refused::contains).isPresent());
        boolean isPinned =
                after.or(() -> before)
                        .filter(state ->
                                Boolean.TRUE.equals(state.properties().get(MemorySchema.PINNED)))
                        .isPresent();
        String heading =
                !warnings.isEmpty()
                        ? "Look at these first"
                        : entities.stream()
                                .min(
                                        Comparator.comparingInt((String name) ->
                                                        -uses.getOrDefault(
                                                                CaseFolder.caseless(name), 0))
                                                .thenComparing(name -> name))
                                .map(name ->
                                        ValueTexts.escaped(Excerpts.cut(name, Arguments.NAME_MAX)))
                                .orElse("About no entity");

        var view =
                new ChangeView.Entry(
                        kind,
                        heading,
                        text.map(escaped),
                        replaced.stream().map(escaped).toList(),
                        kind.equals(FACT)
                                ? entities.stream().sorted().map(ValueTexts::escaped).toList()
                                : List.of(),
                        property(MemorySchema.SCOPE).map(ValueTexts::escaped),
                        property(MemorySchema.WHEN).map(ValueTexts::escaped),
                        isPinned,
                        List.copyOf(notes),
                        warnings,
                        kind.equals(FACT) && change() == Change.Kind.INSERTED);
        return new ChangeInterpreter.Entry(
                rows,
                change(),
                view,
                line,
                terminalText(view),
                objection(view, isForeign),
                attachesFreely());
    }

    /**
     * A new text says what it is about. A fact that keeps its text gets only new entities for free.
     */
    private boolean attachesFreely() {
        return kind.equals(FACT)
                && after.filter(state -> state.labels().size() == 1).isPresent()
                && !(isAboutKnown
                        && before.flatMap(state -> text(state, MemorySchema.TEXT))
                                .equals(after.flatMap(state -> text(state, MemorySchema.TEXT))));
    }

    private void mark(boolean wasRefused) {
        Stream.of(
                        added.stream(),
                        notes.stream(),
                        property(MemorySchema.SCOPE).stream(),
                        property(MemorySchema.WHEN).stream())
                .flatMap(texts -> texts.filter(_ -> after.isPresent()))
                .flatMap(each -> Secrets.find(each).stream())
                .findFirst()
                .ifPresent(what -> warnings.add("It looks like %s.".formatted(what)));
        if (wasRefused && text.filter(added::contains).isPresent()) {
            warnings.add("An earlier review has left it out or rejected it.");
        }
    }

    private String terminalText(ChangeView.Entry view) {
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

    private Optional<String> objection(ChangeView.Entry view, boolean isForeign) {
        boolean joins =
                kind.equals(LINK)
                        && after.filter(state -> state.labels().contains(MemorySchema.SAME_AS))
                                .isPresent();
        boolean movesOrUnpins =
                before.isPresent()
                        && after.isPresent()
                        && Stream.of(MemorySchema.SCOPE, MemorySchema.PINNED, MemorySchema.EARLIER)
                                .anyMatch(name ->
                                        !text(before.get(), name).equals(text(after.get(), name)));
        return Optional.ofNullable(
                        !view.warnings().isEmpty()
                                ? "has a text that looks like a secret, or that was left out before"
                                : after.isEmpty()
                                        ? "forgets something"
                                        : deletes || !replaced.isEmpty() || isForeign
                                                ? "replaces something"
                                                : view.pinned()
                                                        ? "has a pinned fact"
                                                        : movesOrUnpins
                                                                ? "changes the scope, the pin or the former texts of a fact"
                                                                : joins
                                                                        ? "joins two entities"
                                                                        : null)
                .map("It %s, which no rule of a memory merges"::formatted);
    }
}
