package dev.hedgerow.memory;

import dev.hedgerow.search.CaseFolder;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Finds entities by name. Names that are {@linkplain CaseFolder#caseless caseless} equal are one
 * entity, and so are those that {@code SAME_AS} connects. The full-text index of the names gives
 * the candidates.
 *
 * @param includesUnused whether it also finds entities without any relationship, to delete them
 */
record EntityNames(MemoryView view, boolean includesUnused) {
    /** Of one search, and of the names that one request reaches. */
    private static final int NAMES_MAX = 100;

    private static final int BEST_MAX = 5;

    private static final String CANDIDATES =
            """
            WITH COLLECT { MATCH (e:ScopedEntity {scope: $scope}) RETURN e } AS own
            UNWIND $texts AS text
            WITH COLLECT { WITH text[0] AS name %s RETURN e } + COLLECT {
              UNWIND CASE WHEN size(own) > 0 THEN [$scoped] ELSE [] END AS target
              CALL hedgerow.search.text(target, text[1], {limit: $limit, among: own}) YIELD entity RETURN entity
            } + COLLECT {
              CALL hedgerow.search.text($target, text[1], {limit: $limit}) YIELD entity RETURN entity } AS found
            RETURN COLLECT {
              UNWIND found AS e
              WITH e WHERE e.name IS :: STRING NOT NULL AND size(e.name) <= %d
                AND (EXISTS { %s } OR ($unused AND NOT EXISTS { (e)--() }))
              RETURN e.name }\
            """
                    .formatted(Visibility.NAMED, Arguments.NAME_MAX, Visibility.USES);

    private static final String JOINED =
            """
            UNWIND $names AS name %s MATCH (e)-[r:SAME_AS]-(other:Entity|ScopedEntity)
            WHERE %s AND other.name IS :: STRING NOT NULL AND size(other.name) <= %d AND NOT other.name IN $known
            RETURN DISTINCT other.name LIMIT $limit\
            """
                    .formatted(Visibility.NAMED, Visibility.OF_RELATIONSHIP, Arguments.NAME_MAX);

    private static final Pattern WORD_CHARACTER =
            Pattern.compile("[\\p{L}\\p{N}\\p{M}&&[^" + CaseFolder.UNSPACED + "]]");

    EntityNames(MemoryView view) {
        this(view, false);
    }

    /**
     * For each name, the stored ones that have a term in common with it. An identical one is first.
     */
    private Map<String, List<String>> candidates(
            Collection<String> names, Function<String, String> words) {
        List<String> distinct = names.stream().distinct().toList();
        var found = new LinkedHashMap<String, List<String>>();
        if (!distinct.isEmpty()) {
            List<Object> lists =
                    view.column(
                            CANDIDATES,
                            Map.of(
                                    "texts",
                                    distinct.stream()
                                            .map(name -> List.of(name, words.apply(name)))
                                            .toList(),
                                    "unused",
                                    includesUnused,
                                    "scoped",
                                    MemorySchema.searched(
                                            MemorySchema.SCOPED_ENTITY, MemorySchema.NAME),
                                    "target",
                                    MemorySchema.searched(MemorySchema.ENTITY, MemorySchema.NAME),
                                    "limit",
                                    (long) NAMES_MAX));
            for (int i = 0; i < distinct.size(); i++) {
                found.put(
                        distinct.get(i),
                        StoredFact.strings(lists.get(i)).stream().distinct().toList());
            }
        }
        return found;
    }

    /** For each name, its stored spellings. */
    Map<String, List<String>> spellings(Collection<String> names) {
        Map<String, List<String>> found = candidates(names, CaseFolder::caseless);
        found.replaceAll((name, all) -> {
            String caseless = CaseFolder.caseless(name);
            return all.stream().filter(each -> CaseFolder.caseless(each).equals(caseless)).toList();
        });
        return found;
    }

    /** Whether {@link #withJoined} may have left names out. */
    static boolean isCut(Collection<String> stored, List<String> joined) {
        return joined.size() >= stored.stream().distinct().count() + NAMES_MAX;
    }

    /** Some stored names, and then the others of their entities. */
    List<String> withJoined(Collection<String> stored) {
        var all = new LinkedHashSet<>(stored);
        for (List<String> next = List.copyOf(all);
                !next.isEmpty() && !isCut(stored, List.copyOf(all)); ) {
            List<String> joined =
                    StoredFact.strings(
                            view.column(
                                    JOINED,
                                    Map.of(
                                            "names",
                                            next,
                                            "known",
                                            List.copyOf(all),
                                            "limit",
                                            (long) NAMES_MAX)));
            next =
                    spellings(joined.stream().filter(name -> !all.contains(name)).toList())
                            .values()
                            .stream()
                            .flatMap(List::stream)
                            .filter(all::add)
                            .toList();
        }
        return List.copyOf(all);
    }

    /** For each name, the stored ones that have it as whole words, or that it has. */
    Map<String, List<String>> resembling(Collection<String> names) {
        Map<String, List<String>> found = candidates(names, CaseFolder::caseless);
        found.replaceAll((name, all) ->
                all.stream().filter(each -> hasWords(each, name) || hasWords(name, each)).toList());
        return found;
    }

    /** The entities that a question names, each with the share of its name that it has. */
    Map<String, Double> namedBy(Question question) {
        var shares = new LinkedHashMap<String, Double>();
        for (String name :
                candidates(List.of(question.text()), _ -> question.words())
                        .getOrDefault(question.text(), List.of())) {
            shares.put(
                    name,
                    hasWords(question.text(), name) ? 1 : question.share(MemorySchema.terms(name)));
        }
        for (String name : best(shares)) {
            double share = shares.getOrDefault(name, 0.0);
            withJoined(List.of(name)).forEach(each -> shares.merge(each, share, Math::max));
        }
        return shares;
    }

    /** The few names of which a question has the most. */
    static List<String> best(Map<String, Double> shares) {
        return shares.entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(BEST_MAX)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Accents count only if both have some: Hung finds Hùng and Hưng, who are two people. */
    private static boolean hasWords(String text, String words) {
        String bareText = CaseFolder.unaccented(text);
        String bareWords = CaseFolder.unaccented(words);
        return contains(bareText, bareWords)
                && (bareText.equals(CaseFolder.caseless(text))
                        || bareWords.equals(CaseFolder.caseless(words))
                        || contains(CaseFolder.caseless(text), CaseFolder.caseless(words)));
    }

    private static boolean contains(String text, String words) {
        for (int at = text.indexOf(words);
                at >= 0 && !words.isEmpty();
                at = text.indexOf(words, at + 1)) {
            if (isBoundary(text, at) && isBoundary(text, at + words.length())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isBoundary(String text, int at) {
        return at == 0
                || at == text.length()
                || !WORD_CHARACTER.matcher(Character.toString(text.codePointBefore(at))).matches()
                || !WORD_CHARACTER.matcher(Character.toString(text.codePointAt(at))).matches();
    }
}
