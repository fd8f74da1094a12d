package dev.hedgerow.memory;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ChangedRow.State;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.ResourceAccount;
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
import java.util.stream.Stream;

/**
 * An entry of a memory's review while {@link FactChanges} collects its rows. Its texts are not
 * escaped yet.
 */
final class PendingEntry {
    private static final String FACT = "fact";
    private static final String LINK = "link";
    static final int LINE_TEXT_MAX = 180;

    /** An element of a set. */
    private static final int MEMBER_BYTES = 64;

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

    /** See {@link EntryTexts#ends}. */
    private List<String> ends = List.of();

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
        ResourceAccount.current().reserve((long) MEMBER_BYTES * about.size());
        entry.entities.addAll(about);
        return entry;
    }

    static PendingEntry ofLink(ChangedRow row, String from, String to) {
        var entry =
                new PendingEntry(
                        LINK, row.before(), row.after(), state -> state.labels().getFirst());
        entry.ends = List.of(from, to);
        entry.rows.add(row.change().key());
        entry.entities.add(from);
        String type = row.after().or(row::before).orElseThrow().labels().getFirst();
        entry.noteOthers(row, type, row.before().isEmpty() ? Set.of(MemorySchema.SCOPE) : Set.of());
        if (type.equals(MemorySchema.SAME_AS) && row.after().isPresent()) {
            entry.note("These two are one entity from now on.");
        }
        return entry;
    }

    static PendingEntry ofEntity(ChangedRow row, String name) {
        String label = FactChanges.entityLabel(row);
        var entry =
                new PendingEntry(
                        "entity",
                        labelled(row.before(), label),
                        labelled(row.after(), label),
                        state -> text(state, MemorySchema.NAME).orElse(""));
        entry.rows.add(row.change().key());
        entry.entities.add(name);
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

    private void note(String sentence) {
        notes.add(charged(sentence));
    }

    /** Escapes and the names of other rows can make a sentence much larger than its own row. */
    private static String charged(String sentence) {
        ResourceAccount.current().reserve(MEMBER_BYTES + HeapSize.of(sentence));
        return sentence;
    }

    /** Notes the labels and properties of a row that the entry does not show otherwise. */
    private void noteOthers(ChangedRow row, String label, Set<String> shown) {
        row.effectsOnRow("relabelled").forEach(effect -> note("It is %s.".formatted(effect)));
        if (!row.after().or(row::before).orElseThrow().labels().equals(List.of(label))) {
            note("Its labels are %s.".formatted(row.label()));
        }
        for (String name : row.shown()) {
            if (!shown.contains(name) && row.after().isPresent()) {
                Function<Optional<State>, String> value =
                        state ->
                                state.map(each -> each.properties().get(name))
                                        .map(ValueTexts::of)
                                        .orElse("none");
                note(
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
                note("It is now also about %s.".formatted(ValueTexts.of(name)));
            }
        } else if (stays) {
            deletes = true;
            if (!attached.contains(name)) {
                entities.remove(name);
                note(noLongerAbout(name));
            }
        }
    }

    private static String noLongerAbout(String name) {
        return "It is no longer about %s.".formatted(ValueTexts.of(name));
    }

    /** This fact is deleted for a replacement that a conflict keeps out. */
    void warnOfLost(PendingEntry rival) {
        String replacement = rival.text.orElseThrow();
        warnings.add(
                charged(
                        "It was replaced by %s%s, which a conflict keeps out of the merge. Leave this out to keep it."
                                .formatted(
                                        ValueTexts.of(
                                                Excerpts.cut(replacement, Arguments.TEXT_MAX)),
                                        Excerpts.unread(replacement, Arguments.TEXT_MAX))));
    }

    void noteDeleted(String entity) {
        note("The entity %s is deleted too.".formatted(ValueTexts.of(entity)));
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
        var known = new HashSet<>(earlier(before));
        return after.isEmpty()
                ? List.of()
                : Stream.of(
                                replaced.stream(),
                                text.stream()
                                        .filter(_ -> before.isPresent() && !before.equals(after)),
                                earlier(after).stream().filter(each -> !known.contains(each)))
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
            note(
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

    /**
     * @param uses by caseless name, the number of entries about an entity
     * @param refused the {@link #comparable} texts that reviewers have refused
     * @param counted the names whose bytes are in other entries, compared by identity
     */
    ChangeInterpreter.Entry finish(
            Map<String, Integer> uses, Set<String> refused, Set<String> counted) {
        ResourceAccount.current().checkpoint();
        boolean isForeign = hasForeignEarlier();
        if (isForeign) {
            note(
                    "It brings former texts that the target does not have: "
                            + property(MemorySchema.EARLIER).orElseThrow());
        }
        Optional<String> start = text.map(each -> EntryTexts.escaped(each, ends, LINE_TEXT_MAX));
        mark(start.map(PendingEntry::comparable).filter(refused::contains).isPresent());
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
                                .orElse("About no entity");

        var view =
                new ChangeView.Entry(
                        kind,
                        heading,
                        text,
                        List.copyOf(replaced),
                        kind.equals(FACT) ? entities.stream().sorted().toList() : List.of(),
                        property(MemorySchema.SCOPE),
                        property(MemorySchema.WHEN),
                        isPinned,
                        List.copyOf(notes),
                        warnings,
                        kind.equals(FACT) && change() == Change.Kind.INSERTED);
        long bytes =
                Stream.of(List.of(heading), view.about(), ends)
                        .flatMap(List::stream)
                        .mapToLong(name -> Long.BYTES + (counted.add(name) ? HeapSize.of(name) : 0))
                        .sum();
        bytes += HeapSize.of(List.of(text.orElse(""), view.before(), view.notes(), warnings));
        bytes += HeapSize.of(List.of(view.scope().orElse(""), view.when().orElse("")));
        return new ChangeInterpreter.Entry(
                rows,
                change(),
                new EntryTexts(change(), view, ends),
                bytes,
                view.erasable(),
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
                        ends.stream().filter(_ -> !added.isEmpty()),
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
