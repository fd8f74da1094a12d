package dev.hedgerow.memory;

import dev.hedgerow.core.route.Call;
import dev.hedgerow.search.CaseFolder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A fact as a request leaves it. Only the properties that the request changes are written. */
final class FactDraft {
    private final Optional<StoredFact> stored;
    private final Map<String, @Nullable Object> values = new HashMap<>();
    private final Set<String> about = new LinkedHashSet<>();
    private String normalized;
    private final Optional<String> scope;
    private Optional<Period> when = Optional.empty();
    private boolean isPinned;

    FactDraft(StoredFact fact) {
        stored = Optional.of(fact);
        normalized = StoredFact.normalized(fact.text());
        scope = fact.scope();
        when = fact.when();
        isPinned = fact.isPinned();
    }

    FactDraft(String text, Optional<String> scope) {
        stored = Optional.empty();
        normalized = StoredFact.normalized(text);
        this.scope = scope;
        values.put(MemorySchema.TEXT, text);
        values.put(MemorySchema.SCOPE, scope.orElse(null));
    }

    /** Empty for a new fact. */
    Optional<StoredFact> stored() {
        return stored;
    }

    Optional<String> scope() {
        return scope;
    }

    boolean isPinned() {
        return isPinned;
    }

    /** Whether its scope gets one more pinned fact. */
    boolean gainsPin() {
        return isPinned && stored.filter(StoredFact::isPinned).isEmpty();
    }

    /** One text can be true of two times, which are two facts. */
    boolean says(String text, Optional<String> in, Optional<Period> time) {
        return scope.equals(in)
                && (when.isEmpty() || time.isEmpty() || when.equals(time))
                && normalized.equals(StoredFact.normalized(text));
    }

    FactDraft gain(List<String> entities, Optional<Period> time, Optional<Boolean> pinned) {
        about.addAll(entities);
        if (time.isPresent() && !time.equals(when)) {
            setWhen(time);
        }
        pinned.filter(wanted -> wanted != isPinned).ifPresent(this::setPinned);
        return this;
    }

    private void setWhen(Optional<Period> time) {
        when = time;
        values.put(MemorySchema.WHEN, time.map(Period::text).orElse(null));
    }

    private void setPinned(boolean pinned) {
        isPinned = pinned;
        values.put(MemorySchema.PINNED, pinned ? true : null);
    }

    /**
     * Gives it a new text in place of some facts. Only texts that {@code main} has had become
     * former ones, or a replacement would be a way past the review.
     *
     * @param replaced the stored fact, and those that are deleted for it
     * @param merged the versions of these that {@code main} has
     * @throws HedgerowException INVALID_REQUEST if {@code earlier} cannot tell a review all that is
     *     replaced
     */
    void replace(
            String text,
            Optional<Period> time,
            List<StoredFact> replaced,
            List<StoredFact> merged) {
        normalized = StoredFact.normalized(text);
        var unreviewed = new ArrayList<String>();
        for (StoredFact fact : replaced) {
            Optional<StoredFact> main =
                    merged.stream().filter(each -> each.key().equals(fact.key())).findFirst();
            List<String> settled = main.map(StoredFact::earlier).orElse(List.of());
            if (main.filter(each -> each.text().equals(fact.text())).isPresent()
                    || settled.contains(fact.text())) {
                unreviewed.add(fact.text());
            }
            fact.earlier().stream()
                    .filter(each -> !settled.contains(each))
                    .forEach(unreviewed::add);
        }
        if (others(unreviewed.stream()).size() > MemorySchema.EARLIER_MAX) {
            throw Call.invalid(
                    ("A fact cannot replace more than %d reviewed facts; nothing was changed."
                                    + " Replace fewer, and forget the others")
                            .formatted(MemorySchema.EARLIER_MAX));
        }
        List<String> earlier =
                others(Stream.concat(unreviewed.stream(), replaced.getFirst().earlier().stream()))
                        .stream()
                        .limit(MemorySchema.EARLIER_MAX)
                        .toList();
        values.put(MemorySchema.TEXT, text);
        values.put(MemorySchema.EARLIER, earlier.isEmpty() ? null : earlier);
        setWhen(time);
        if (!isPinned && replaced.stream().anyMatch(StoredFact::isPinned)) {
            setPinned(true);
        }
    }

    /** The texts that differ from each other and from the present one. */
    private List<String> others(Stream<String> texts) {
        var seen = new HashSet<>(List.of(normalized));
        return texts.filter(each -> seen.add(StoredFact.normalized(each))).toList();
    }

    /**
     * @param spelling gives the stored name of an entity
     */
    Map<String, Object> parameter(Function<String, String> spelling) {

        List<String> before = stored.map(StoredFact::about).orElse(List.of());
        var linked = new HashSet<String>();
        before.forEach(name -> linked.add(CaseFolder.caseless(name)));
        List<String> added =
                about.stream()
                        .filter(name -> linked.add(CaseFolder.caseless(name)))
                        .map(spelling)
                        .toList();
        return Map.of(
                "key",
                stored.map(StoredFact::key).orElse(""),
                "values",
                values,
                "global",
                scope.isEmpty() ? added : List.of(),
                "scoped",
                scope.isEmpty() ? List.of() : added);
    }
}
